/** Finds the late energy in a block, and how far back the final settlement must look to settle it. */

import { oldestOpen } from "../../metering/coverage.ts";
import type { CatchUpContent, Measured } from "../../metering/reading.ts";
import { DAY_MS, HOUR_MS, type IntervalIndex, intervalIndex } from "../../units.ts";
import type { Block } from "../blocks/block.ts";
import type { LateSpan } from "../reports/difference.ts";
import type { Correction } from "../settlement/correction.ts";
import { closingsIn } from "../settlement/settledTransaction.ts";

/** Energy that the ledger settled with a correction or an adjustment. */
export type LateEnergy = LateSpan & {
  readonly content: Measured | CatchUpContent;
  /** Set for the arrears of a timely reading, whose other energy has been traded. */
  readonly isTimely?: true;
  readonly correction: Correction;
  /** The first interval in which its generation can have flowed. It is before `from` if a generator was unread. */
  readonly since: IntervalIndex;
  /** The interval to which the ledger posted it. */
  readonly booked: IntervalIndex;
};

/** A gap is estimated from this many days before it. */
export const REFERENCE_DAYS = 7;

/** Returns the late energy of a block that the final settlement replaces, in the ledger's order. */
export function lateEnergyIn({ header, body }: Block, intervalMs: number): readonly LateEnergy[] {
  const late = body.late.map(({ signed, correction }) => ({ ...signed, correction, booked: header.from }));
  const closings = closingsIn(body.transactions).map((closing) => ({ ...closing, booked: header.to }));
  const corrections = [...late, ...closings].flatMap(({ reading, correction, booked }): LateEnergy[] => {
    const { content, interval: to } = reading;
    if (content.kind === "missing") return [];
    const from = content.kind === "spanning" ? content.from : to;
    const since = correction.basis?.since ?? from;
    return [{ member: correction.member, from, to, since, booked, content, correction }];
  });

  // Timely arrears keep the ledger's price, unless they are spread, or began before the oldest prices of its state.
  const arrears = body.intervals.flatMap(({ interval, readings, adjustments = [] }) =>
    adjustments.flatMap((correction): LateEnergy[] => {
      const { member, generated, basis } = correction;
      if (generated === 0n || basis === undefined) return [];
      const { since } = basis;
      if (!isSpread(since, interval, intervalMs) && since >= oldestOpen(interval, intervalMs)) return [];

      const content = readings.find(({ reading }) => reading.member === member)?.reading.content;
      if (content?.kind !== "measured") return [];
      const span = { member, from: interval, to: interval };
      return [{ ...span, since, booked: interval, content, isTimely: true, correction }];
    }),
  );

  // Quarantined energy is not settled at all, and a site's house settles its own metering points.
  return [...corrections, ...arrears].filter(
    ({ correction: { against } }) => against === "supplier" || against === "imbalance",
  );
}

/** Returns true if the intervals `[from, to]` are few enough for their energy to be spread evenly over them. */
export function isSpread(from: number, to: number, intervalMs: number): boolean {
  return to === from || (to - from + 1) * intervalMs <= HOUR_MS;
}

/** Returns the number of intervals in a day. */
export function intervalsInDay(intervalMs: number): number {
  return Math.max(1, Math.round(DAY_MS / intervalMs));
}

/** Returns the first interval whose block is needed to settle late energy. It may precede the ledger's first. */
export function firstNeeded(late: LateEnergy, intervalMs: number): IntervalIndex {
  const reference = isSpread(late.from, late.to, intervalMs)
    ? 0
    : REFERENCE_DAYS * intervalsInDay(intervalMs);
  return intervalIndex(Math.max(0, Math.min(late.since, late.from - reference)));
}
