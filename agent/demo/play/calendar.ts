/** The dates of the playable street. It always starts in daylight, shortly after the end of a month. */

import type { Period } from "../../core/ledger/reports/statement.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { dateAt, firstOfDate, intervalFrom, laterDate } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { METERED_SECONDS_PER_INTERVAL } from "../street/street.ts";

export const INTERVAL_MS = METERED_SECONDS_PER_INTERVAL * 1_000;

/** The day of the month and the local time at which the history ends. */
const START = "03 10:45";
/** Each day delays the start. This leaves three to six days before the whole month. */
const HISTORY_DAYS = 36;

export type Calendar = {
  readonly timeZone: string;
  /** The street's first days, which have bills. A whole month without bills follows them. */
  readonly billed: Period;
  /** The first interval after the history. */
  readonly live: IntervalIndex;
};

/** Returns the newest dates whose history has ended by `nowMs`. */
export function calendarAt(time: LocalTime, nowMs: number): Calendar {
  const startIn = (month: string) => time.instantOf(`${month}-${START}`);
  const current = dateAt(time, nowMs, "month");
  const month = startIn(current) <= nowMs ? current : laterDate(current, -1);
  return {
    timeZone: time.zone,
    billed: {
      from: firstOfDate(time, laterDate(dateAt(time, startIn(month)), -HISTORY_DAYS), INTERVAL_MS),
      to: firstOfDate(time, laterDate(month, -1), INTERVAL_MS),
    },
    live: intervalFrom(startIn(month), INTERVAL_MS),
  };
}
