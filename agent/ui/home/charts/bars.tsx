/**
 * A bar chart with consumption above the axis and export below it. Horizontal positions are percentages, so
 * that text keeps its size at any width.
 */

import type { ComponentChildren } from "preact";
import { number } from "../../shared/format.ts";
import { tickStep } from "../../shared/tickStep.ts";
import { t } from "../messages.ts";
import type { Bucket } from "../queries.ts";
import { energyOf, type Side, sharesOf } from "../sums.ts";
import { change, view } from "../view.ts";
import { slider } from "./axes.ts";

const [HEIGHT, ABOVE, BELOW] = [300, 16, 28];
const BAR_SHARE = 0.74;
const MAX_TICKS = 7;

/** Pixels per Wh, the y position of zero, and the width of one bucket in percent. */
type Axes = { readonly scale: number; readonly zero: number; readonly slot: number };

/**
 * Renders the bar chart. The user selects a bar by clicking it or with the arrow keys.
 *
 * @param labelOf returns a bar's axis label, or an empty string for none
 * @param said a description of the selected bar for screen readers
 */
export function bars(
  buckets: readonly Bucket[],
  labelOf: (ms: number, at: number) => string,
  said: string,
): ComponentChildren {
  const most = (side: Side) => Math.max(...buckets.map(({ sums }) => energyOf(sums, side)));
  const [up, down] = [Math.max(most("used"), 10), most("given")];
  const scale = (HEIGHT - ABOVE - BELOW) / (up + down);
  const axes = { scale, zero: ABOVE + up * scale, slot: 100 / buckets.length };
  const drawn = buckets.map((bucket, at) => bar(bucket, at, labelOf(bucket.fromMs, at), axes));
  return (
    <svg class="bars" height={HEIGHT} {...slider(t.history.chart, buckets.length, said)}>
      {ticks(up, down, axes)}
      {drawn}
    </svg>
  );
}

function bar({ sums }: Bucket, at: number, label: string, { scale, zero, slot }: Axes): ComponentChildren {
  const place = { x: `${slot * (at + (1 - BAR_SHARE) / 2)}%`, width: `${slot * BAR_SHARE}%` };
  const middle = `${slot * (at + 0.5)}%`;
  const stack = (side: Side) => {
    let reached = 0;
    return sharesOf(sums, side).map(([source, wh]) => {
      reached += wh * scale;
      const y = side === "used" ? zero - reached - 1 : zero + 1 + reached - wh * scale;
      return <rect class={source} {...place} y={y} height={wh * scale} />;
    });
  };
  return (
    <g
      class={view.chosen >= 0 && at !== view.chosen ? "faint" : undefined}
      onClick={() => change({ chosen: at === view.chosen ? -1 : at })}
    >
      <rect x={`${slot * at}%`} width={`${slot}%`} height={HEIGHT} />
      {stack("used")}
      {stack("given")}
      {sums.missing > 0 && <circle cx={middle} cy={zero - energyOf(sums, "used") * scale - 9} r={3} />}
      <text x={middle} y={HEIGHT - 6} text-anchor="middle">
        {label}
      </text>
    </g>
  );
}

/** Renders grid lines. */
function ticks(up: number, down: number, { scale, zero }: Axes): ComponentChildren {
  const step = tickStep(up + down, MAX_TICKS);
  const lines: ComponentChildren[] = [];
  for (let wh = -Math.floor(down / step) * step; wh <= up; wh += step) {
    const y = zero - wh * scale;
    const text = wh === 0 ? "kWh" : number(Math.abs(wh) / 1_000, Math.max(0, 4 - String(step).length));
    lines.push(
      <line class={wh === 0 ? "zero" : undefined} x2="100%" y1={y} y2={y} />,
      <text x="100%" dx={6} y={y + 4}>
        {text}
      </text>,
    );
  }
  return lines;
}
