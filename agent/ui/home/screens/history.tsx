/** The History screen. It shows consumption and export by hour, day or month. */

import type { ComponentChildren } from "preact";
import type { PeriodSums } from "../../../api/household/accounts.ts";
import { clock, dateText, energy } from "../../shared/format.ts";
import { quiet } from "../../shared/formControls.tsx";
import type { Unit } from "../calendar.ts";
import { bars } from "../charts/bars.tsx";
import {
  facts,
  head,
  lead,
  legend,
  periodIn,
  row,
  stepper,
  supplyFacts,
  table,
  whenLoaded,
} from "../components.tsx";
import type { Live } from "../live.ts";
import { day, hourText, month, t } from "../messages.ts";
import { askBuckets, type Bucket } from "../queries.ts";
import { energyOf, isKnown, mergeSums, type Side, sharesOf } from "../sums.ts";
import { view } from "../view.ts";

const UNITS = ["day", "week", "month", "year"] as const;
const SIDES = ["used", "given"] as const;
/** The format of the axis labels, and the number of bars between them. */
const LABELS = {
  day: { text: clock, every: 6 },
  week: { text: dateText({ weekday: "short" }), every: 1 },
  month: { text: dateText({ day: "numeric" }), every: 5 },
  year: { text: dateText({ month: "narrow" }), every: 1 },
} as const;

export function history(live: Live, route: readonly string[]): ComponentChildren {
  const { unit, back } = periodIn(route, UNITS);
  return [
    head("history", UNITS, unit),
    stepper(live, "history", unit, back),
    whenLoaded(live, askBuckets(live, unit, back), (buckets, settled) => chart(live, settled, unit, buckets)),
  ];
}

function sideText(sums: PeriodSums, side: Side): string {
  return isKnown(sums) ? energy(energyOf(sums, side)) : t.unknown;
}

function chart(live: Live, settled: string, unit: Unit, buckets: readonly Bucket[]): ComponentChildren {
  const whole = mergeSums(buckets.map(({ sums }) => sums));
  if (!isKnown(whole)) return lead(t.nothing);
  const chosen = buckets[view.chosen];
  const shown = chosen?.sums ?? whole;
  const about = chosen === undefined ? t.history.above : nameOf(unit, chosen);
  const said = [about, ...SIDES.map((side) => `${t.sides[side]} ${sideText(shown, side)}`)].join(", ");
  const { text, every } = LABELS[unit];
  const sides = SIDES.map((side) => (
    <div>
      <h3>
        {t.sides[side]}
        <b>{sideText(shown, side)}</b>
      </h3>
      {legend(sharesOf(shown, side))}
    </div>
  ));
  const rows = buckets
    .filter(({ sums }) => sums.intervals > 0)
    .map((bucket) => row(nameOf(unit, bucket), ...SIDES.map((side) => sideText(bucket.sums, side))));
  return [
    bars(buckets, (ms, at) => (at % every === 0 ? text(ms) : ""), said),
    quiet(about),
    <div class="sides">{sides}</div>,
    isKnown(shown) && <div class="supply">{facts(...supplyFacts(live, shown))}</div>,
    whole.missing > 0 && quiet(`○ ${t.history.missing(whole.missing)}`),
    quiet(settled),
    <details>
      <summary>{t.history.table}</summary>
      {table([t.period, t.sides.used, t.sides.given], rows)}
    </details>,
  ];
}

function nameOf(unit: Unit, { fromMs, toMs }: Bucket): string {
  if (unit === "day") return hourText(fromMs, toMs);
  return unit === "year" ? month(fromMs) : day(fromMs);
}
