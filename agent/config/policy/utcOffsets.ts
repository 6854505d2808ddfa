/** Lists a time zone's UTC offsets for a policy, because the ledger has no time zone database. */

import { MAX_UTC_OFFSETS, type UtcOffset } from "../../core/membership/tariff.ts";
import { type IntervalIndex, intervalIndex } from "../../core/units.ts";
import type { LocalTime } from "../../input/localTime.ts";

/** A tariff lists the clock changes of ten years. Its prices continue after that, with the last offset. */
export const TARIFF_PERIOD_MS = 3_653 * 86_400_000;
/** No time zone changes its clocks twice within a week. */
const SEARCH_STEP_MS = 7 * 86_400_000;

type Period = { readonly from: IntervalIndex; readonly to: IntervalIndex };

/** Returns the offsets for a policy's period and beyond, because its prices continue after its end. */
export function tariffOffsets(
  time: LocalTime,
  { from, to }: Period,
  intervalMs: number,
): readonly UtcOffset[] {
  const listedTo = intervalIndex(Math.max(to, from + Math.ceil(TARIFF_PERIOD_MS / intervalMs)));
  return utcOffsets(time, { from, to: listedTo }, intervalMs);
}

/** Returns the offsets in the intervals `[from, to)`, up to the number that a tariff can hold. */
export function utcOffsets(time: LocalTime, { from, to }: Period, intervalMs: number): readonly UtcOffset[] {
  const minutesAt = (at: number) => time.offsetMinutesAt(at * intervalMs);
  const step = Math.ceil(SEARCH_STEP_MS / intervalMs);
  const offsets = [{ from, minutes: minutesAt(from) }];
  for (let at: number = from; at < to - 1 && offsets.length < MAX_UTC_OFFSETS; at += step) {
    let before = at;
    let after = Math.min(at + step, to - 1);
    const minutes = minutesAt(after);
    if (minutes === offsets.at(-1)?.minutes) continue;
    while (after - before > 1) {
      const middle = Math.floor((before + after) / 2);
      if (minutesAt(middle) === minutes) after = middle;
      else before = middle;
    }
    offsets.push({ from: intervalIndex(after), minutes });
  }
  return offsets;
}
