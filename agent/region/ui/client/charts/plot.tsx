/** Draws the plot of a chart over time. Horizontal positions are percentages, so that text keeps its size at any width. */

import type { ComponentChildren, SVGAttributes, VNode } from "preact";
import { number } from "../../../../ui/shared/format.ts";
import { tickStep } from "../../../../ui/shared/tickStep.ts";
import { nowMs } from "../session.ts";
import { localTime, time } from "../times.ts";
import { areaPath, type Chart, type Column, type Extents, extentsOf, linePath } from "./series.ts";

const HEIGHT = 220;
const ABOVE = 28;
const BELOW = 36;
/** The strip below the plot that marks incomplete columns. */
const STRIP_GAP = 6;
const STRIP_HEIGHT = 4;
const PIXELS_PER_TICK = 36;
const DAY_MS = 86_400_000;

type Scale = { readonly low: number; readonly high: number; readonly step: number; y(value: number): number };
type Props = Omit<SVGAttributes<SVGElement>, "ref"> & { readonly chart: Chart; readonly chosen: number };
type AxisProps = { readonly columns: readonly Column[]; readonly y: number };

/** Renders the plot with its axes. `chosen` is the index of the selected column, or -1. */
export function Plot({ chart, chosen, ...attributes }: Props): VNode {
  const { columns, series, height = HEIGHT } = chart;
  const extents = extentsOf(series);
  const scale = scaleOf([...extents, ...series.map(({ range = [] }) => range)], height);
  const bottom = ABOVE + height;
  const whole = ABOVE + height + BELOW;
  const marks = (isMarked: (column: Column, at: number) => boolean, from = ABOVE, to = bottom) => {
    const marked: Extents = columns.map((column, at) => (isMarked(column, at) ? [from, to] : null));
    return areaPath(marked, (y) => y, false);
  };
  const stretched = { viewBox: `0 0 ${columns.length} ${whole}`, preserveAspectRatio: "none" };
  return (
    <svg class="bars plot" height={whole} {...attributes}>
      <svg {...stretched}>
        <path class="gap" d={marks(({ coverage }) => coverage === 0)} />
        <path class="partial" d={marks(isPartial, bottom + STRIP_GAP, bottom + STRIP_GAP + STRIP_HEIGHT)} />
      </svg>
      <ValueAxis measure={chart.measure} {...scale} />
      <svg {...stretched}>
        {series.map((one, at) => (
          <>
            {one.range && <path class={`band ${one.colour}`} d={areaPath(one.range, scale.y, false)} />}
            {one.shape === "bars" ? (
              <path class={`area ${one.colour}`} d={areaPath(extents[at] ?? [], scale.y, true)} />
            ) : (
              <path
                class={`stroke ${one.colour}${one.isDashed ? " dashed" : ""}`}
                d={linePath(one, scale.y)}
              />
            )}
          </>
        ))}
        <path class="chosen" d={marks((_, at) => at === chosen)} />
      </svg>
      <NowMark columns={columns} y={bottom} />
      <TimeAxis columns={columns} y={whole - 6} />
    </svg>
  );
}

export function isPartial({ coverage }: Column): boolean {
  return coverage !== null && coverage > 0 && coverage < 1;
}

/** Returns a scale that includes zero, and that begins and ends on a grid line. */
function scaleOf(extents: readonly Extents[], height: number): Scale {
  const values = extents.flat(2).filter((value) => value !== null);
  const least = values.reduce((one, other) => Math.min(one, other), 0);
  const most = values.reduce((one, other) => Math.max(one, other), least === 0 ? 1 : 0);
  const step = Math.max(1, tickStep(most - least, Math.floor(height / PIXELS_PER_TICK)));
  const low = Math.floor(least / step) * step;
  const high = Math.ceil(most / step) * step;
  const y = (value: number) => Math.round(10 * (ABOVE + ((high - value) * height) / (high - low))) / 10;
  return { low, high, step, y };
}

function ValueAxis({ measure, low, high, step, y }: Scale & Pick<Chart, "measure">): VNode {
  const { unit, size } = measure.unitFor(Math.max(high, -low) / 2);
  const digits = Math.max(0, -Math.floor(Math.log10(step / size)));
  const lines: ComponentChildren[] = [
    <text x="100%" dx={42} y={12} text-anchor="end">
      {unit}
    </text>,
  ];
  for (let value = low; value <= high; value += step)
    lines.push(
      <line class={value === 0 ? "zero" : undefined} x2="100%" y1={y(value)} y2={y(value)} />,
      <text x="100%" dx={42} y={y(value) + 4} text-anchor="end">
        {number(value / size, digits)}
      </text>,
    );
  return <g>{lines}</g>;
}

function NowMark({ columns, y }: AxisProps): VNode | null {
  const ms = nowMs();
  const at = columns.findIndex(({ fromMs, toMs }) => fromMs <= ms && ms < toMs && toMs - fromMs < DAY_MS / 2);
  if (at < 0) return null;
  const x = `${(100 * at) / columns.length}%`;
  return <line class="now" x1={x} x2={x} y1={ABOVE - 8} y2={y} />;
}

/** Labels hours, days or months, whichever suits the period. A narrow screen hides every second label. */
function TimeAxis({ columns, y }: AxisProps): VNode {
  const days = ((columns.at(-1)?.toMs ?? 0) - (columns[0]?.fromMs ?? 0)) / DAY_MS;
  const labels = columns.flatMap((column, at) => {
    const text = labelOf(column, days);
    const place = at + (column.toMs - column.fromMs > DAY_MS / 2 ? 0.5 : 0);
    return text === null ? [] : [{ text, x: (100 * place) / columns.length }];
  });
  const texts = labels.map(({ text, x }, at) => (
    <text
      class={at % 2 === 1 ? "minor" : undefined}
      x={`${x}%`}
      y={y}
      text-anchor={x < 3 ? "start" : "middle"}
    >
      {text}
    </text>
  ));
  return <g>{texts}</g>;
}

function labelOf({ fromMs, toMs }: Column, days: number): string | null {
  const local = localTime.textOf(fromMs);
  const day = Number(local.slice(8, 10));
  const { minuteOfDay } = localTime.at(fromMs);
  const isDay = toMs - fromMs > DAY_MS / 2;
  if (!isDay && days < 0.3) return minuteOfDay % 30 === 0 ? time("clock", fromMs) : null;
  if (!isDay && days < 1.5) return minuteOfDay % 180 === 0 ? time("clock", fromMs) : null;
  if (!isDay && days < 3.5)
    return minuteOfDay % 360 === 0 ? time(minuteOfDay === 0 ? "weekday" : "clock", fromMs) : null;
  if (days < 10) return isDay || minuteOfDay === 720 ? time("weekday", fromMs) : null;
  if (days < 45)
    return day % 5 === 1 && day < 30 && (isDay || minuteOfDay === 0) ? time("date", fromMs) : null;
  return day === 15 ? time("shortMonth", fromMs) : null;
}
