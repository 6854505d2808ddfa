/**
 * The completeness rule of round 0, which prevents censorship: a newly proposed block must contain every
 * reading and transaction that its DSO must have received. The conditions are chosen so that an honest DSO
 * always meets the rule, however members time their messages. An item counts only if:
 *
 * - it comes from another member, so that no gateway can recall a DSO with an item that only it holds;
 * - it was held at the middle of the grace period, and for {@link holdingAgeMs} before the proposal arrived;
 * - it is a member's one reading for the interval, or one of the few transactions that a signer may have
 *   pending, so that all such items fit in one block;
 * - the block has no other item in its place.
 *
 * @source docs/reference/protocol/censorship-resistance.md
 */

import { type ItemList, itemListOf } from "../../consensus/item.ts";
import type { MemberId } from "../../membership/address.ts";
import type { SignedReading } from "../../metering/reading.ts";
import type { IntervalIndex } from "../../units.ts";
import { settleLate } from "../settlement/lateSection.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { settleInterval } from "../settlement/settleInterval.ts";
import { validateAgainstState } from "../settlement/validateForSettlement.ts";
import { beginBlock, type LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import type { SignedTransaction, TransactionSigner } from "../state/transaction.ts";
import { withinOneBlock } from "../transactions/batchLimit.ts";
import { requirableTransactions } from "../transactions/firstUpgrade.ts";
import type { Block } from "./block.ts";
import { readingItem, signerName, transactionItem } from "./owedItems.ts";

/** A reading that is waiting for a block, with its arrival time on the monotonic clock. */
export type HeldReading = { readonly signed: SignedReading; readonly sinceMs: number };

/** A transaction that is waiting for a block, with its arrival time on the monotonic clock. */
export type HeldTransaction = { readonly signed: SignedTransaction; readonly sinceMs: number };

/** The times that matter for one proposal, on the monotonic clock of the validating gateway. */
export type ProposalTimes = {
  /** The end of the block's last interval plus half the grace period. */
  readonly middleOfGraceMs: number;
  /**
   * The end of the block's last interval plus the whole grace period. An honest DSO does not propose earlier.
   */
  readonly cutOffMs: number;
  /** When the proposal arrived. */
  readonly arrivedMs: number;
  /** How long an item must have been held before it counts. */
  readonly holdingAgeMs: number;
};

/** The pending items that a gateway compares with a proposed block. */
export type CompletenessFacts = {
  readonly self: MemberId;
  /** Returns the readings held for an interval, at most one per member. */
  readonly readings: (interval: IntervalIndex) => readonly HeldReading[];
  /**
   * Each signer's pending transactions with consecutive sequence numbers, starting at its next one, in block
   * order.
   */
  readonly transactions: readonly HeldTransaction[];
  readonly times: ProposalTimes;
};

/**
 * Returns true if an item that arrived at `sinceMs` came early enough that an honest DSO must have included
 * it.
 */
export function isTimely(sinceMs: number, times: ProposalTimes): boolean {
  const lastMs = Math.max(times.arrivedMs, times.cutOffMs) - times.holdingAgeMs;
  return sinceMs <= times.middleOfGraceMs && sinceMs <= lastMs;
}

/**
 * Describes the first item that a block should contain but omits, or returns null if the block is complete.
 *
 * @param state the state after the parent
 * @param block a block that is valid in every other respect
 */
export function omittedFrom(
  epoch: LedgerContext,
  state: LedgerState,
  block: Block,
  facts: CompletenessFacts,
): string | null {
  const { context, state: begun } = beginBlock(epoch, state);

  // Items that this gateway signs for its metering points also count as its own.
  const isOfOthers = (signer: TransactionSigner) =>
    context.roster.byId.get(signer as MemberId)?.point?.gateway !== facts.self;

  const waiting = absentTransactions(block, facts).find(({ transaction }) => isOfOthers(transaction.signer));
  if (waiting !== undefined) {
    const { signer, sequence } = waiting.transaction;
    return `transaction ${sequence} of ${signerName(context, signer)}`;
  }

  const { intervals } = block.body;
  const absent = intervals.map((settled) =>
    absentFrom(settled, facts).filter(({ reading }) => isOfOthers(reading.member)),
  );

  // Replaying an interval is expensive, so the replay ends with the last interval that lacks a reading.
  const last = absent.findLastIndex((readings) => readings.length > 0);

  // A DSO may leave out a reading that the ledger would refuse. Only the state before its interval shows
  // that.
  let before = begun;
  for (const { signed } of block.body.late) before = settleLate(context, before, signed).state;
  for (const [index, { readings }] of intervals.slice(0, last + 1).entries()) {
    const at = before;
    const omitted = absent[index]?.find((signed) => isOpen(context, at, signed));
    if (omitted !== undefined) return describeReading(context, omitted);
    before = settleInterval(context, before, readings, begun.money).state;
  }

  return null;
}

/**
 * Returns the items that a ROUND_CHANGE lists: those held at the middle of the grace period for the next
 * block's first interval. Later intervals are left out, because the block need not include them.
 *
 * @param state the state after the parent
 * @param held the readings of the state's next interval, and each signer's transactions with consecutive
 *   sequence numbers
 * @param byMs the middle of the grace period, on the monotonic clock
 */
export function namedAtCutOff(
  epoch: LedgerContext,
  state: LedgerState,
  held: {
    readonly readings: readonly HeldReading[];
    readonly transactions: readonly HeldTransaction[];
  },
  byMs: number,
): ItemList {
  const { context, state: begun } = beginBlock(epoch, state);

  const isHeld = ({ sinceMs }: { readonly sinceMs: number }) => sinceMs <= byMs;
  const readings = held.readings.filter((entry) => isHeld(entry) && isOpen(context, begun, entry.signed));
  const transactions = consecutiveTransactions(held.transactions, isHeld).map(({ signed }) => signed);

  return itemListOf([
    ...readings.map(({ signed }) => readingItem(context, signed)),
    ...requirableTransactions(context, state, transactions).map((signed) =>
      transactionItem(context, state, signed),
    ),
  ]);
}

/**
 * Returns true if a reading is consistent with what is already settled, so that it can be settled on `state`.
 *
 * @param context with the roster of the block
 * @param signed a reading that has passed the checks that need no state
 */
export function isOpen(context: LedgerContext, state: LedgerState, signed: SignedReading): boolean {
  return validateAgainstState(context, state, signed).kind === "accept";
}

/** Returns the interval's timely readings that are not in the block, whether or not they could be settled. */
function absentFrom(
  { interval, readings }: SettledInterval,
  facts: CompletenessFacts,
): readonly SignedReading[] {
  const present = new Set(readings.map(({ reading }) => reading.member));
  return facts
    .readings(interval)
    .filter(({ sinceMs }) => isTimely(sinceMs, facts.times))
    .map(({ signed }) => signed)
    .filter(({ reading }) => reading.member !== facts.self && !present.has(reading.member));
}

/** Returns the timely transactions that are not in the block, although it has room for them. */
function absentTransactions({ body }: Block, facts: CompletenessFacts): readonly SignedTransaction[] {
  const present = new Set(
    body.transactions.map(({ signed: { transaction } }) => `${transaction.signer}/${transaction.sequence}`),
  );
  const absent = consecutiveTransactions(facts.transactions, ({ sinceMs }) => isTimely(sinceMs, facts.times))
    .map(({ signed }) => signed)
    .filter(({ transaction: { signer } }) => signer !== facts.self)
    .filter(({ transaction: { signer, sequence } }) => !present.has(`${signer}/${sequence}`));
  // The block may be full because it has longer transactions under the same numbers.
  const listed = body.transactions.map(({ signed }) => signed);
  return withinOneBlock([...listed, ...absent]).slice(listed.length);
}

/**
 * Keeps each signer's transactions up to the first that does not count. A block cannot contain the later ones
 * without it.
 */
function consecutiveTransactions(
  held: readonly HeldTransaction[],
  counts: (entry: HeldTransaction) => boolean,
): readonly HeldTransaction[] {
  const stopped = new Set<TransactionSigner>();
  return held.filter((entry) => {
    const { signer } = entry.signed.transaction;
    if (!counts(entry)) stopped.add(signer);
    return !stopped.has(signer);
  });
}

function describeReading(context: LedgerContext, { reading }: SignedReading): string {
  return `reading of ${signerName(context, reading.member)} for interval ${reading.interval}`;
}
