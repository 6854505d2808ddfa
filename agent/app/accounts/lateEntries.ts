/** Lists the entries of a block that settle energy outside its interval's market. */

import type { Block } from "../../core/ledger/blocks/block.ts";
import type { Correction } from "../../core/ledger/settlement/correction.ts";
import { closingsIn } from "../../core/ledger/settlement/settledTransaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { laterInterval } from "../../core/metering/interval.ts";
import { type LatePeriod, latePeriodOf } from "../../core/site/tenancy.ts";

/** A correction or an adjustment, with its outage and the interval to which it is posted. */
export type LateEntry = {
  readonly correction: Correction;
  readonly outage: LatePeriod;
  readonly booked: number;
};

/** The energy in Wh to which a plausibility limit has applied. A site's daily summaries store it. */
export type LimitedEnergy = Readonly<Record<"from" | "to", number>> & {
  readonly member: MemberId;
  readonly booked: number;
  readonly overRating: bigint;
  readonly excludedGenerated: bigint;
  readonly excludedConsumed: bigint;
};

export function lateEntriesIn({ header, body }: Block): readonly LateEntry[] {
  const late = body.late.map(({ signed, correction }) => ({ ...signed, correction, booked: header.from }));
  const closings = closingsIn(body.transactions).map((closing) => ({ ...closing, booked: header.to }));
  const arrears = body.intervals.flatMap(({ interval, adjustments = [] }) =>
    adjustments.map((correction) => {
      const from = correction.basis?.since ?? interval;
      const outage = { from, to: laterInterval(interval, 1), start: [], end: [], wh: 0n, amount: 0n };
      return { correction, outage, booked: interval };
    }),
  );
  const corrections = [...late, ...closings].map(({ reading, correction, booked }) => {
    return { correction, outage: latePeriodOf(reading, correction), booked };
  });
  return [...corrections, ...arrears];
}

export function limitedEnergyIn(block: Block): readonly LimitedEnergy[] {
  return lateEntriesIn(block).flatMap(({ correction, outage: { from, to }, booked }) => {
    const { member, against, basis } = correction;
    const { generated = 0n, consumed = 0n } = (against === "quarantined" ? correction : basis?.apart) ?? {};
    const overRating = basis?.overRating ?? 0n;
    if (generated === 0n && consumed === 0n && overRating === 0n) return [];
    return { member, from, to, booked, overRating, excludedGenerated: generated, excludedConsumed: consumed };
  });
}
