/** Describes a chart over time, and converts its series into SVG paths. A null value leaves a gap in every shape. */

import type { Measure } from "../measures.ts";
import type { Span } from "../times.ts";

/** The share of its column that a bar fills. Narrow bars touch, because their gaps would flicker. */
const BAR_SHARE = 0.76;
const MAX_SEPARATE_BARS = 100;

/** One column of a chart. */
export type Column = Span & {
  /** The share of the expected data that the values contain. It is null if no data is expected yet. */
  readonly coverage: number | null;
};

export type Series = {
  readonly name: string;
  /** The CSS class that gives the colour. */
  readonly colour: string;
  /** Bars are stacked. A line joins the middles of the columns, and steps span each column. */
  readonly shape: "bars" | "line" | "steps";
  readonly isDashed?: true;
  /** One value for each column. */
  readonly values: readonly (number | null)[];
  /** Set for a series that is drawn below the axis. */
  readonly isDown?: true;
  /** The lowest and highest value of each column, which are drawn as a band. */
  readonly range?: readonly (readonly [low: number, high: number] | null)[];
  /** What the legend shows while no column is selected. */
  readonly summary?: string;
};

export type Chart = {
  /** Identifies the chart on its screen, and names its CSV file. */
  readonly id: string;
  readonly title: string;
  readonly measure: Measure;
  readonly columns: readonly Column[];
  readonly series: readonly Series[];
  /** The height of the plot in pixels. */
  readonly height?: number;
  /** The API path of a CSV file that has more than the chart shows. */
  readonly download?: string;
};

/** The vertical extent of each column of a series, or null for a gap. */
export type Extents = readonly (readonly [from: number, to: number] | null)[];

/** Returns the extents of each series. Bars begin where the earlier bars on their side of the axis end. */
export function extentsOf(series: readonly Series[]): readonly Extents[] {
  const reached = { up: [] as number[], down: [] as number[] };
  return series.map(({ shape, values, isDown }) =>
    values.map((value, at) => {
      if (value === null) return null;
      if (shape !== "bars") return isDown ? [-value, -value] : [value, value];
      const side = isDown ? reached.down : reached.up;
      const from = side[at] ?? 0;
      side[at] = from + (isDown ? -value : value);
      return [from, side[at]];
    }),
  );
}

/** Returns a path of rectangles. Each column is one unit wide. */
export function areaPath(extents: Extents, y: (value: number) => number, isBars: boolean): string {
  const width = isBars && extents.length <= MAX_SEPARATE_BARS ? BAR_SHARE : 1;
  const rectangles = extents.map((extent, at) =>
    extent === null || extent[0] === extent[1]
      ? ""
      : `M${at + (1 - width) / 2} ${y(extent[0])}h${width}V${y(extent[1])}h${-width}z`,
  );
  return rectangles.join("");
}

/** Returns the path of a line. A value between two gaps is drawn as a step, so that it stays visible. */
export function linePath({ shape, values, isDown }: Series, place: (value: number) => number): string {
  const y = (value: number) => place(isDown ? -value : value);
  const parts = values.map((value, at) => {
    if (value === null) return "";
    const isFirst = (values[at - 1] ?? null) === null;
    const isLast = (values[at + 1] ?? null) === null;
    if (shape === "line" && !(isFirst && isLast)) return `${isFirst ? "M" : "L"}${at + 0.5} ${y(value)}`;
    return `${isFirst ? `M${at} ` : "V"}${y(value)}h1`;
  });
  return parts.join("");
}
