/**
 * Finds how the numbers of bills are printed. Each bill records all series up to its own, so no other file has to.
 *
 * @source docs/reference/bills.md, "Numbers"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { ZERO_HASH } from "../../../core/hash.ts";
import { firstAfter, type Numbering, printedNumber, withSeries } from "../../../input/billNumbers.ts";
import { dateAt } from "../../../input/calendar.ts";
import { nullIfLost } from "./billFiles.ts";
import type { IssuedSeries } from "./issuedSeries.ts";
import type { Calendar } from "./runParts.ts";

type NumberSource = Pick<Calendar, "issued" | "settings" | "time"> & {
  readonly lastNumber: number;
  readonly lastKnownNumber?: number;
};

/** Returns the numbering of all issued bills. */
export async function issuedNumbering(issued: IssuedSeries): Promise<Numbering> {
  const { firstBill, series } = (await newestKeptBill(issued))?.style ?? {};
  return { firstBill, series };
}

/** Returns a function that gives a run's bill its series. */
export async function numberingOfRun(source: NumberSource, nowMs: number): Promise<(bill: Bill) => Bill> {
  const { series = [] } = await nextNumbering(source, nowMs);
  return (bill) => (series.length === 0 ? bill : { ...bill, style: { ...bill.style, series: [...series] } });
}

/** Returns the numbering of the next run. The first run of a year starts a series if the settings ask for it. */
export async function nextNumbering(
  { issued, settings, time, lastNumber, lastKnownNumber = lastNumber }: NumberSource,
  nowMs: number,
): Promise<Numbering> {
  const newest = await newestKeptBill(issued);
  const numbering: Numbering = newest?.style ?? { firstBill: settings.firstBill };
  const first = settings.yearlyNumbers?.replace("YYYY", dateAt(time, nowMs).slice(0, "YYYY".length));
  if (first === undefined) return numbering;

  // Lost bills may have started this series, so it leaves their numbers out.
  const from = newest?.number ? newest.number + 1 : (issued.entries[0]?.number ?? lastKnownNumber + 1);

  // A rewind into an earlier year has removed bills of this series that have lower stored numbers.
  const removed = (await issued.removed()).filter(({ number }) => Number(number) < from);
  const used = removed.map(({ style, number }) => printedNumber(style, number));
  return { ...numbering, series: withSeries(numbering, { from, first: firstAfter(first, used) }) };
}

async function newestKeptBill({ entries, load }: IssuedSeries): Promise<Bill | null> {
  for (let at = entries.length - 1; at >= 0; at -= 1) {
    const entry = entries[at];
    const bill = entry && entry.hash !== ZERO_HASH && (await load(entry).catch(nullIfLost));
    if (bill) return bill;
  }
  return null;
}
