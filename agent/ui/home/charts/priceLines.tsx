/** A chart of a day's prices with one stepped line for each price. The axis always includes zero. */

import type { ComponentChildren } from "preact";
import type { PriceName } from "../../../core/membership/tariff.ts";
import { clock, number } from "../../shared/format.ts";
import { tickStep } from "../../shared/tickStep.ts";
import type { PriceDay } from "../dayPrices.ts";
import { t } from "../messages.ts";
import { change, view } from "../view.ts";
import { slider } from "./axes.ts";

const [HEIGHT, ABOVE, BELOW] = [170, 10, 26];
const MAX_TICKS = 5;
const LABEL_EVERY_HOURS = 6;
/** The least range of the axis in micro-coins, so that it has a scale even if all prices are zero. */
const LEAST_RANGE = 10_000;

/**
 * Renders the chart. The user selects an hour by clicking it or with the arrow keys.
 *
 * @param said a description of the selected hour for screen readers
 */
export function priceLines(
  day: PriceDay,
  names: readonly PriceName[],
  nowMs: number,
  said: string,
): ComponentChildren {
  const values = day.steps.flatMap((step) => names.map((name) => Number(step[name])));
  const [low, high] = [Math.min(0, ...values), Math.max(LEAST_RANGE, ...values)];
  const y = (micro: number) => ABOVE + ((high - micro) * (HEIGHT - ABOVE - BELOW)) / (high - low);
  const x = (ms: number) => (100 * (ms - day.fromMs)) / (day.toMs - day.fromMs);
  const line = (name: PriceName) => {
    const steps = day.steps.filter((step) => step[name] !== null);
    const parts = steps.map(
      (step, at) =>
        `${steps[at - 1]?.toMs === step.fromMs ? "V" : `M${x(step.fromMs)} `}${y(Number(step[name]))}H${x(step.toMs)}`,
    );
    return <path class={name} d={parts.join("")} />;
  };
  const hours = day.hours.map(({ fromMs, toMs }, at) => [
    <rect
      class={at === view.chosen ? "chosen" : fromMs <= nowMs && nowMs < toMs ? "current" : undefined}
      x={`${x(fromMs)}%`}
      width={`${x(toMs) - x(fromMs)}%`}
      height={HEIGHT - BELOW + 4}
      onClick={() => change({ chosen: at === view.chosen ? -1 : at })}
    />,
    at > 0 && new Date(fromMs).getHours() % LABEL_EVERY_HOURS === 0 && (
      <text x={`${x(fromMs)}%`} y={HEIGHT - 4} text-anchor="middle">
        {clock(fromMs)}
      </text>
    ),
  ]);
  return (
    <svg class="bars prices" height={HEIGHT} {...slider(t.prices.chart, day.hours.length, said)}>
      {hours}
      {ticks(low, high, y)}
      <svg viewBox={`0 0 100 ${HEIGHT}`} preserveAspectRatio="none">
        {names.map(line).reverse()}
      </svg>
    </svg>
  );
}

function ticks(low: number, high: number, y: (micro: number) => number): ComponentChildren {
  const step = tickStep(high - low, MAX_TICKS);
  const lines: ComponentChildren[] = [];
  for (let micro = Math.ceil(low / step) * step; micro <= high; micro += step)
    lines.push(
      <line class={micro === 0 ? "zero" : undefined} x2="100%" y1={y(micro)} y2={y(micro)} />,
      <text x="100%" dx={6} y={y(micro) + 4}>
        {number(micro / 1e6, step >= 1e6 ? 0 : step >= 1e4 ? 2 : 3)}
      </text>,
    );
  return lines;
}
