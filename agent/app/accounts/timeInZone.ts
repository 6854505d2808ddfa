/** Shares the converters of the time zones that the accounts use, because creating one costs as much as drafting a bill. */

import { LocalTime } from "../../input/localTime.ts";

const TIMES = new Map<string, LocalTime>();

export function timeInZone(timeZone: string): LocalTime {
  const time = TIMES.get(timeZone) ?? new LocalTime(timeZone);
  TIMES.set(timeZone, time);
  return time;
}
