/** Adds up the shared energy of an operator's series to whole local days. */

import type { LocalTime } from "../../input/localTime.ts";
import type { PointSeries } from "../operator/operatorFile.ts";
import { type DaySpan, dateOfDay, dayAt } from "./days.ts";

/** The shared energy of a day, or of several days for which the file has only a total. */
export type DailyAmount = DaySpan & {
  /** In thousandths of a Wh. */
  readonly milliWh: number;
  /** The index in `QUALITIES` of the worst value. */
  readonly quality: number;
  /** When the operator stated the newest value, if the file says so. */
  readonly createdMs: number | null;
};

export type DailyAmounts = {
  /** The days that the series touches. */
  readonly span: DaySpan;
  readonly amounts: readonly DailyAmount[];
  /** The days that have some values and lack others. They are not among `amounts`. */
  readonly incomplete: readonly DaySpan[];
};

/** Returns a function that adds up a series. It remembers the midnights, which all series of a file share. */
export function dailyAdder(time: LocalTime, ofFileMs: number | null): (series: PointSeries) => DailyAmounts {
  const midnights = new Map<number, number>();
  const startOf = (day: number) =>
    midnights.get(day) ?? (midnights.set(day, time.instantOf(dateOfDay(day))).get(day) as number);

  return ({ edgesMs, shared, quality: qualities, createdMs: stated }) => {
    const amounts = [] as DailyAmount[];
    const incomplete = [] as DaySpan[];

    // An unknown value is NaN, which makes its day's sum NaN too. A series that begins after midnight starts that
    // way.
    const first = dayAt(time, edgesMs[0] ?? 0);
    let from = first;
    let to = first;
    let newestMs = 0;
    let milliWh = edgesMs[0] === startOf(first) ? 0 : Number.NaN;
    let quality = 0;
    let hasValue = false;

    for (const [at, value] of shared.entries()) {
      const endMs = edgesMs[at + 1] ?? 0;
      milliWh += value;
      quality = Math.max(quality, qualities[at] ?? 0);
      newestMs = Math.max(newestMs, stated?.[at] ?? 0);
      hasValue ||= !Number.isNaN(value);

      // A sum ends at a midnight or with the series. One value can cover several days, as a monthly total does.
      while (startOf(to) < endMs) to += 1;
      const isMidnight = startOf(to) === endMs;
      if (!isMidnight && at + 1 < shared.length) continue;
      // Only whole days can be billed. A part of a day is reported, unless it has no value at all.
      if (isMidnight && !Number.isNaN(milliWh))
        amounts.push({ from, to, milliWh: Math.round(milliWh), quality, createdMs: newestMs || ofFileMs });
      else if (hasValue) incomplete.push({ from, to });
      [from, milliWh, quality, newestMs, hasValue] = [to, 0, 0, 0, false];
    }

    return { span: { from: first, to }, amounts, incomplete };
  };
}
