/** Finds the blocks that the daily totals do not cover. */
import type { Heights } from "./heldChain.ts";

/**
 * Returns the parts of `range` that are not covered.
 *
 * @param covered sorted ranges that do not overlap
 */
export function gapsIn(range: Heights, covered: readonly Heights[]): readonly Heights[] {
  const gaps: Heights[] = [];
  let { first } = range;
  for (const day of covered.filter((one) => one.last >= range.first && one.first <= range.last)) {
    if (day.first > first) gaps.push({ first, last: day.first - 1 });
    first = day.last + 1;
  }
  return first > range.last ? gaps : [...gaps, { first, last: range.last }];
}
