/**
 * A difference is a statement line that the final settlement adds to a block. It is not part of the ledger: every
 * gateway derives it from the blocks. Its energy and amounts are changes, so each of them may be negative.
 *
 * @source docs/reference/protocol/final-settlement.md, "Differences"
 */
import { isNamedAccount, type Posting } from "../../market/accounts.ts";
import type { MemberEnergy } from "../../market/position.ts";
import type { MemberId } from "../../membership/address.ts";
import type { Fuel } from "../../membership/enrolment.ts";
import { type IntervalIndex, type MicroCoins, microCoins, type Wh } from "../../units.ts";
import type { Block } from "../blocks/block.ts";
import { changeOf, type StatementLine, statementLines } from "./statementLine.ts";

/** Bills name this number. Raise it when the same blocks give other differences. */
export const FINAL_SETTLEMENT_REVISION = 1;

/**
 * Why an amount changed.
 *
 * - `reversal` takes back the ledger's correction for the household's late energy.
 * - `own-reading` and `neighbour-reading` come from trading an interval again with a late reading.
 * - `untraded` is measured late energy that may not trade, at the supplier's prices of its interval.
 * - `estimate` is a share of a gap without readings, at the supplier's prices of its interval.
 * - `remainder` is late energy that no interval can be found for, at the least favourable prices.
 */
export const DIFFERENCE_CAUSES = [
  "reversal",
  "own-reading",
  "neighbour-reading",
  "untraded",
  "estimate",
  "remainder",
] as const;
export type DifferenceCause = (typeof DIFFERENCE_CAUSES)[number];

/** One change to a household's account. `interval` is when the energy flowed, and `booked` lies in the block. */
export type Difference = StatementLine & {
  readonly member: MemberId;
  readonly cause: DifferenceCause;
  /** Set on a correction: the part of `given` that the home did not use itself, and the part of `amount` for it. */
  readonly soldWh?: Wh;
  readonly soldAmount?: MicroCoins;
};

/**
 * Late energy that the final settlement has assigned to an interval, including what the home used itself. If the home
 * had a position there already, one entry takes that back with negative energy, and another has the sum.
 */
export type PlacedEnergy = MemberEnergy & {
  readonly interval: IntervalIndex;
  readonly booked: IntervalIndex;
};

/** A member's late energy in the intervals `[from, to]`. */
export type LateSpan = {
  readonly member: MemberId;
  readonly from: IntervalIndex;
  readonly to: IntervalIndex;
};

/** What the final settlement adds to one block. */
export type BlockDifferences = {
  readonly differences: readonly Difference[];
  /** The rest of the late energy stays in lines of the kind `correction`. */
  readonly positions: readonly PlacedEnergy[];
  /** Late energy that keeps the ledger's correction here, because this gateway lacks the blocks of its time. */
  readonly unchecked: readonly LateSpan[];
};

/** A block with its differences. A block without late energy has none. */
export type FinalBlock = Block & { readonly final?: BlockDifferences };

/** Returns a household's lines from one block: those of the ledger, and then its differences. */
export function finalLines(
  block: FinalBlock,
  keys: ReadonlySet<MemberId>,
  supplierFuel?: (policyVersion: number) => Fuel | null,
): readonly (StatementLine | Difference)[] {
  const lines = statementLines(block, keys, supplierFuel);
  if (block.final === undefined) return lines;
  return [...lines, ...block.final.differences.filter(({ member }) => keys.has(member))];
}

/** Returns the part of a block's differences that a household keeps after the block is pruned. */
export function ownDifferences(final: BlockDifferences, keys: ReadonlySet<MemberId>): BlockDifferences {
  const isOwn = ({ member }: { readonly member: MemberId }) => keys.has(member);
  return { ...final, differences: final.differences.filter(isOwn), positions: final.positions.filter(isOwn) };
}

/**
 * Returns the postings of a difference, which add up to zero. Each side of a trade is posted against `rounding`,
 * which thereby keeps what the buyer pays beyond what the seller receives.
 */
export function differencePostings(difference: Difference): readonly Posting[] {
  const { member, counterparty, amount, fee, carbon } = difference;
  const other = counterparty !== null && isNamedAccount(counterparty) ? counterparty : "rounding";
  const postings: Posting[] = [
    { account: member, amount: changeOf(difference) },
    { account: other, amount: microCoins(-amount) },
    { account: "fees", amount: fee },
    { account: "carbon", amount: carbon },
  ];
  return postings.filter((posting) => posting.amount !== 0n);
}
