/** What the bar chart and the price chart share. */

import type { VNode } from "preact";
import { sliderProps } from "../../shared/slider.ts";

export type ChartSelection = {
  /** The index of the selected column, or -1 for none. */
  readonly chosen: number;
  /** Describes the selected column for screen readers. */
  readonly description: string;
  onChoose(at: number): void;
};

/** Returns the props that let the user select one of a chart's `count` columns with the arrow keys. */
export function slider(
  label: string,
  count: number,
  selection: ChartSelection,
): ReturnType<typeof sliderProps> {
  const { chosen, description, onChoose } = selection;
  return sliderProps(label, description, { chosen, first: -1, last: count - 1, choose: onChoose });
}

/** Draws a labelled line at each multiple of `step` from `low` to `high`. */
export function GridLines(
  props: Readonly<Record<"low" | "high" | "step", number>> & {
    y(value: number): number;
    text(value: number): string;
  },
): VNode[] {
  const { low, high, step, y, text } = props;
  const lines: VNode[] = [];
  for (let value = Math.ceil(low / step) * step; value <= high; value += step)
    lines.push(
      <line class={value === 0 ? "zero" : undefined} x2="100%" y1={y(value)} y2={y(value)} />,
      <text x="100%" dx={6} y={y(value) + 4}>
        {text(value)}
      </text>,
    );
  return lines;
}
