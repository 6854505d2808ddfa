/**
 * A bar chart with consumption above the axis and export below it. Horizontal positions are percentages, so
 * that text keeps its size at any width.
 */

import type { VNode } from "preact";
import { number } from "../../shared/format.ts";
import { tickStep } from "../../shared/tickStep.ts";
import { t } from "../messages.ts";
import type { Bucket } from "../queries.ts";
import { energyOf, type Side, sharesOf } from "../sums.ts";
import { type ChartSelection, GridLines, slider } from "./grid.tsx";

const HEIGHT = 300;
const ABOVE = 16;
const BELOW = 28;
const BAR_SHARE = 0.74;
const MAX_TICKS = 7;

/** Pixels per Wh, the y position of zero, and the width of one bucket in percent. */
type Axes = { readonly scale: number; readonly zero: number; readonly slot: number };

type Props = ChartSelection & {
  readonly buckets: readonly Bucket[];
  /** Returns a bar's axis label, or an empty string for none. */
  labelOf(ms: number, at: number): string;
};

/** The user selects a bar by clicking it or with the arrow keys. */
export function Bars({ buckets, labelOf, ...selection }: Props): VNode {
  const most = (side: Side) => Math.max(...buckets.map(({ sums }) => energyOf(sums, side)));
  const up = Math.max(most("used"), 10);
  const down = most("given");
  const scale = (HEIGHT - ABOVE - BELOW) / (up + down);
  const axes = { scale, zero: ABOVE + up * scale, slot: 100 / buckets.length };
  const step = tickStep(up + down, MAX_TICKS);
  const tickText = (wh: number) =>
    wh === 0 ? "kWh" : number(Math.abs(wh) / 1_000, Math.max(0, 4 - String(step).length));
  return (
    <svg class="bars" height={HEIGHT} {...slider(t.history.chart, buckets.length, selection)}>
      <GridLines low={-down} high={up} step={step} y={(wh) => axes.zero - wh * scale} text={tickText} />
      {buckets.map((bucket, at) => (
        <Bar {...bucket} {...axes} {...selection} at={at} label={labelOf(bucket.fromMs, at)} />
      ))}
    </svg>
  );
}

function Bar(props: Bucket & Axes & ChartSelection & Readonly<{ at: number; label: string }>): VNode {
  const { sums, at, label, scale, zero, slot, chosen, onChoose } = props;
  const place = { x: `${slot * (at + (1 - BAR_SHARE) / 2)}%`, width: `${slot * BAR_SHARE}%` };
  const middle = `${slot * (at + 0.5)}%`;
  const stacks = (["used", "given"] as const).map((side) => {
    let reached = 0;
    return sharesOf(sums, side).map(([source, wh]) => {
      reached += wh * scale;
      const y = side === "used" ? zero - reached - 1 : zero + 1 + reached - wh * scale;
      return <rect class={source} {...place} y={y} height={wh * scale} />;
    });
  });
  return (
    <g
      class={chosen >= 0 && at !== chosen ? "faint" : undefined}
      onClick={() => onChoose(at === chosen ? -1 : at)}
    >
      <rect x={`${slot * at}%`} width={`${slot}%`} height={HEIGHT} />
      {stacks}
      {sums.missing > 0 && <circle cx={middle} cy={zero - energyOf(sums, "used") * scale - 9} r={3} />}
      <text x={middle} y={HEIGHT - 6} text-anchor="middle">
        {label}
      </text>
    </g>
  );
}
