/** The dates of the playable street. It always starts in daylight, shortly after the end of a summer month. */

import type { Period } from "../../core/ledger/reports/statement.ts";
import type { IntervalIndex } from "../../core/units.ts";
import { dateAt, firstOfDate, intervalFrom, laterDate } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { METERED_SECONDS_PER_INTERVAL } from "../street/street.ts";

export const INTERVAL_MS = METERED_SECONDS_PER_INTERVAL * 1_000;

/** The day of the month and the local time at which the history ends. With the default seed, three neighbours buy then. */
const START = "03 11:45";
/** The simulated sun shines from 06:00 to 20:00, which fits these months. No clock change falls into their history. */
const SUNNY_MONTHS = /-0[6-9]$/;
/** Each day delays the start. This leaves four to seven days before the whole month. */
const HISTORY_DAYS = 37;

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
  let month = dateAt(time, nowMs, "month");
  while (startIn(month) > nowMs || !SUNNY_MONTHS.test(month)) month = laterDate(month, -1);

  return {
    timeZone: time.zone,
    billed: {
      from: firstOfDate(time, laterDate(dateAt(time, startIn(month)), -HISTORY_DAYS), INTERVAL_MS),
      to: firstOfDate(time, laterDate(month, -1), INTERVAL_MS),
    },
    live: intervalFrom(startIn(month), INTERVAL_MS),
  };
}
