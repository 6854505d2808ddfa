/** A pure calculation of which intervals were committed soon after they ended. */
import type { FoundBlock } from "./evidence.ts";

/** A commit is in time if it comes within this many intervals. @source requirement: ≥ 80 % within three intervals */
export const IN_TIME_INTERVALS = 3;

/** Statistics on the commit times of the intervals. */
export type IntervalFigures = {
  /** The number of intervals that ended early enough to be counted. */
  readonly judged: number;
  readonly inTime: number;
  /** The longest time from the end of an interval to its commit, or null if none was committed. */
  readonly longestMs: number | null;
  /** The largest number of intervals that one block settled. */
  readonly mostPerBlock: number;
};

/** The input of the calculation. */
export type IntervalFacts = {
  readonly chain: readonly FoundBlock[];
  /** The Unix time at which each height was first reported. */
  readonly heardAtMs: ReadonlyMap<number, number>;
  readonly intervalMs: number;
  readonly firstInterval: number;
  /** The Unix time at which the observation ended. */
  readonly untilMs: number;
};

/** Counts the intervals committed in time, among those that ended three intervals before the end of the run. */
export function intervalFigures(facts: IntervalFacts): IntervalFigures {
  const { chain, heardAtMs, intervalMs, firstInterval, untilMs } = facts;
  const graceMs = IN_TIME_INTERVALS * intervalMs;
  const lastJudged = Math.floor((untilMs - graceMs) / intervalMs) - 1;
  const committedAtMs = new Map<number, number>();
  for (const { height, from, to } of chain) {
    const at = heardAtMs.get(height);
    for (let interval = from; interval <= to && at !== undefined; interval += 1)
      committedAtMs.set(interval, at);
  }
  let inTime = 0;
  let longestMs: number | null = null;
  for (let interval = firstInterval; interval <= lastJudged; interval += 1) {
    const at = committedAtMs.get(interval);
    if (at === undefined) continue;
    const delayMs = at - (interval + 1) * intervalMs;
    if (delayMs <= graceMs) inTime += 1;
    longestMs = Math.max(longestMs ?? 0, delayMs);
  }
  return {
    judged: Math.max(0, lastJudged - firstInterval + 1),
    inTime,
    longestMs,
    mostPerBlock: Math.max(0, ...chain.map(({ from, to }) => to - from + 1)),
  };
}
