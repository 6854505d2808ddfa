/** A chart of a day's prices with one stepped line for each price. The axis always includes zero. */

import type { VNode } from "preact";
import type { PriceName } from "../../../core/membership/tariff.ts";
import { clock, number } from "../../shared/format.ts";
import { tickStep } from "../../shared/tickStep.ts";
import type { PriceDay } from "../dayPrices.ts";
import { t } from "../messages.ts";
import { type ChartSelection, GridLines, slider } from "./grid.tsx";

const HEIGHT = 170;
const ABOVE = 10;
const BELOW = 26;
const MAX_TICKS = 5;
const LABEL_EVERY_HOURS = 6;
/** The least range of the axis in micro-coins, so that it has a scale even if all prices are zero. */
const LEAST_RANGE = 10_000;

type Props = ChartSelection & Readonly<{ day: PriceDay; names: readonly PriceName[]; nowMs: number }>;

/** The user selects an hour by clicking it or with the arrow keys. */
export function PriceLines(props: Props): VNode {
  const { day, names } = props;
  const values = day.steps.flatMap((step) => names.map((name) => Number(step[name])));
  const low = Math.min(0, ...values);
  const high = Math.max(LEAST_RANGE, ...values);
  const y = (micro: number) => ABOVE + ((high - micro) * (HEIGHT - ABOVE - BELOW)) / (high - low);
  const x = (ms: number) => (100 * (ms - day.fromMs)) / (day.toMs - day.fromMs);
  const lines = names.map((name) => {
    const steps = day.steps.filter((step) => step[name] !== null);
    const parts = steps.map(
      (step, at) =>
        `${steps[at - 1]?.toMs === step.fromMs ? "V" : `M${x(step.fromMs)} `}${y(Number(step[name]))}H${x(step.toMs)}`,
    );
    return <path class={name} d={parts.join("")} />;
  });
  const tick = tickStep(high - low, MAX_TICKS);
  const digits = tick >= 1e6 ? 0 : tick >= 1e4 ? 2 : 3;
  return (
    <svg class="bars prices" height={HEIGHT} {...slider(t.prices.chart, day.hours.length, props)}>
      <Hours {...props} x={x} />
      <GridLines low={low} high={high} step={tick} y={y} text={(micro) => number(micro / 1e6, digits)} />
      <svg viewBox={`0 0 100 ${HEIGHT}`} preserveAspectRatio="none">
        {lines.reverse()}
      </svg>
    </svg>
  );
}

function Hours({ day, nowMs, chosen, onChoose, x }: Props & { x(ms: number): number }): VNode[] {
  return day.hours.map(({ fromMs, toMs }, at) => (
    <>
      <rect
        class={at === chosen ? "chosen" : fromMs <= nowMs && nowMs < toMs ? "current" : undefined}
        x={`${x(fromMs)}%`}
        width={`${x(toMs) - x(fromMs)}%`}
        height={HEIGHT - BELOW + 4}
        onClick={() => onChoose(at === chosen ? -1 : at)}
      />
      {at > 0 && new Date(fromMs).getHours() % LABEL_EVERY_HOURS === 0 && (
        <text x={`${x(fromMs)}%`} y={HEIGHT - 4} text-anchor="middle">
          {clock(fromMs)}
        </text>
      )}
    </>
  ));
}
