/** The History screen. It shows consumption and export by hour, day or month. */

import { signal } from "@preact/signals";
import type { VNode } from "preact";
import { useState } from "preact/hooks";
import type { PeriodSums } from "../../../api/household/accounts.ts";
import { clock, dateText, energy } from "../../shared/format.ts";
import { type Column, Table } from "../../shared/table.tsx";
import type { Unit } from "../calendar.ts";
import { Bars } from "../charts/bars.tsx";
import { Facts, Head, Legend, type ScreenProps, supplyFacts, WhenLoaded } from "../components.tsx";
import type { LiveProps } from "../live.ts";
import { day, hourText, month, t } from "../messages.ts";
import { periodIn, Stepper } from "../periods.tsx";
import { type Bucket, useBuckets } from "../queries.ts";
import { energyOf, isKnown, mergeSums, type Side, sharesOf } from "../sums.ts";

const UNITS = ["day", "week", "month", "year"] as const;
const SIDES = ["used", "given"] as const;

/** The format of the axis labels, and the number of bars between them. */
const LABELS = {
  day: { text: clock, every: 6 },
  week: { text: dateText({ weekday: "short" }), every: 1 },
  month: { text: dateText({ day: "numeric" }), every: 5 },
  year: { text: dateText({ month: "narrow" }), every: 1 },
} as const;

/** The table stays open when the user goes to another period. */
const isTableOpen = signal(false);

type ChartProps = LiveProps & Readonly<{ unit: Unit; buckets: readonly Bucket[]; settled: string }>;

export function History({ live, route }: ScreenProps): VNode {
  const { unit, back } = periodIn(route, UNITS);
  const query = useBuckets(live, unit, back);
  return (
    <>
      <Head screen="history" periods={UNITS} chosen={unit} />
      <Stepper live={live} screen="history" unit={unit} back={back} />
      <WhenLoaded live={live} query={query}>
        {(buckets, settled) => <Chart live={live} unit={unit} buckets={buckets} settled={settled} />}
      </WhenLoaded>
    </>
  );
}

function Chart({ live, unit, buckets, settled }: ChartProps): VNode {
  const [chosen, choose] = useState(-1);
  const whole = mergeSums(buckets.map(({ sums }) => sums));
  if (!isKnown(whole)) return <p class="lead">{t.nothing}</p>;
  const shown = buckets[chosen]?.sums ?? whole;
  const about = buckets[chosen] === undefined ? t.history.above : bucketLabel(unit, buckets[chosen]);
  const description = [about, ...SIDES.map((side) => `${t.sides[side]} ${sideText(shown, side)}`)].join(", ");
  const labelOf = (ms: number, at: number) => (at % LABELS[unit].every === 0 ? LABELS[unit].text(ms) : "");
  const columns: Column<Bucket>[] = [
    { heading: t.period, cell: (bucket) => bucketLabel(unit, bucket) },
    ...SIDES.map((side) => ({ heading: t.sides[side], cell: ({ sums }: Bucket) => sideText(sums, side) })),
  ];
  return (
    <>
      <Bars buckets={buckets} labelOf={labelOf} chosen={chosen} onChoose={choose} description={description} />
      <p class="quiet">{about}</p>
      <div class="sides">
        {SIDES.map((side) => (
          <div>
            <h3>
              {t.sides[side]}
              <b>{sideText(shown, side)}</b>
            </h3>
            <Legend shares={sharesOf(shown, side)} />
          </div>
        ))}
      </div>
      {isKnown(shown) && (
        <div class="supply">
          <Facts facts={supplyFacts(live, shown)} />
        </div>
      )}
      {whole.missing > 0 && <p class="quiet">○ {t.history.missing(whole.missing)}</p>}
      <p class="quiet">{settled}</p>
      <details open={isTableOpen.value} onToggle={(event) => (isTableOpen.value = event.currentTarget.open)}>
        <summary>{t.history.table}</summary>
        <Table columns={columns} rows={buckets.filter(({ sums }) => sums.intervals > 0)} />
      </details>
    </>
  );
}

function sideText(sums: PeriodSums, side: Side): string {
  return isKnown(sums) ? energy(energyOf(sums, side)) : t.unknown;
}

function bucketLabel(unit: Unit, { fromMs, toMs }: Bucket): string {
  if (unit === "day") return hourText(fromMs, toMs);
  return unit === "year" ? month(fromMs) : day(fromMs);
}
