/**
 * Finds the intervals that the ledger has given up without settling their energy. The state does not record them, so
 * they are found by comparing a member's gaps before and after a block.
 *
 * @source docs/reference/protocol/late-energy.md, "Lifetime of a gap"
 */
import type { Coverage } from "./coverage.ts";

/** The intervals from `from` to `to`, inclusive. */
export type IntervalRun = { readonly from: number; readonly to: number };

/**
 * Returns the intervals that were in a gap, and are now neither settled nor in a gap. It leaves out the time before a
 * member's first registers, for which no energy is known.
 *
 * @param settled the intervals that late readings and closings have settled in between
 */
export function droppedGaps(
  before: Coverage,
  after: Coverage,
  settled: readonly IntervalRun[],
): readonly IntervalRun[] {
  const accounted = [...after.gaps, ...settled].sort((one, other) => one.from - other.from);

  return before.gaps.flatMap((gap) => {
    const dropped: IntervalRun[] = [];
    let next: number = gap.from;
    for (const { from, to } of accounted.filter((run) => run.from <= gap.to && run.to >= gap.from)) {
      if (from > next) dropped.push({ from: next, to: from - 1 });
      next = Math.max(next, to + 1);
    }
    if (next <= gap.to) dropped.push({ from: next, to: gap.to });

    return dropped.filter(({ from }) => from > gap.from || gap.before !== null);
  });
}
