/**
 * Builds the DSO's proposal. The DSO waits for the cut-off time, fetches the items that its block must
 * include, and then builds the block from the available readings under the mandate of the round.
 */

import type { VoterId } from "../../core/consensus/candidates.ts";
import { encodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { type Holding, type Item, type ItemList, namesAny } from "../../core/consensus/item.ts";
import { mandateFor } from "../../core/consensus/mandate.ts";
import type { Justification } from "../../core/consensus/message.ts";
import { holdingAgeMs } from "../../core/consensus/roundTrip.ts";
import { graceMs } from "../../core/consensus/timing.ts";
import type { Hash } from "../../core/hash.ts";
import { type AssembledBlock, assembleBlock } from "../../core/ledger/blocks/assemble.ts";
import { encodeBlock, MAX_INTERVALS_PER_BLOCK } from "../../core/ledger/blocks/block.ts";
import {
  describeItem,
  itemSigners,
  owedAsHeld,
  owedAsNamed,
  transactionItem,
} from "../../core/ledger/blocks/owedItems.ts";
import { validateCertificate } from "../../core/ledger/blocks/validateBlock.ts";
import { LATE_ENTRY_BYTES } from "../../core/ledger/settlement/lateSection.ts";
import { intervalBytesAtMost } from "../../core/ledger/settlement/settledInterval.ts";
import { settleInterval } from "../../core/ledger/settlement/settleInterval.ts";
import { validateForSettlement } from "../../core/ledger/settlement/validateForSettlement.ts";
import {
  beginBlock,
  contextAt,
  contextOfNext,
  type LedgerContext,
  seatingOf,
} from "../../core/ledger/state/context.ts";
import { policyInForce } from "../../core/ledger/state/policyInForce.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  encodeTransaction,
  isMemberSigner,
  type SignedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { MAX_BATCH_BYTES } from "../../core/ledger/transactions/batchLimit.ts";
import { balanceOf, type Money } from "../../core/market/accounts.ts";
import { mayBuy } from "../../core/market/policy.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { intervalEndMs } from "../../core/metering/interval.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import type { Round, UnixMs } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { chooseLateBeside } from "../pools/chooseLate.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import { arrivingReadingsWaitMs } from "./arrivingReadings.ts";
import { holdingOf } from "./blockValidator.ts";
import { closingTimeMs, NO_TIME_WAIT_MS } from "./closingTime.ts";
import type { ParentCommits } from "./parentCommits.ts";
import type { RoundTrips } from "./roundTrips.ts";

/**
 * The maximum size of a proposed body. With its justification it fits into a gossip message of the smallest
 * streets.
 */
const MAX_PROPOSED_BYTES = 163_840;

/**
 * The most time that one block closes. A gateway signs a catch-up reading only once a block shows its gap, so a gap's
 * lifetime must span several blocks.
 */
const LONGEST_BLOCK_MS = 4 * 86_400_000;

/** How often a DSO checks whether the readings of a standstill have been fetched. */
const BACKLOG_AGAIN_MS = 100;

/** The dependencies of the proposer. */
export type ProposerModules = {
  readonly context: LedgerContext;
  readonly ledger: Pick<LedgerService, "state" | "headCertificate">;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  readonly commits: Pick<ParentCommits, "choose">;
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs" | "trust">;
  readonly roundTrips: Pick<RoundTrips, "estimateMs">;
  /** Limits the intervals that a block may close after a standstill. */
  readonly standstill: { readonly closableIntervals: (hasTransactions: boolean) => number };
};

/** The next step towards a proposal. */
export type ProposalStep =
  /**
   * The DSO must wait: its clock is before the cut-off time or is not trusted, or readings are still
   * arriving.
   */
  | { readonly kind: "early"; readonly waitMs: number }
  /**
   * The block must include items that this gateway lacks. `holders` are the voters that claim to have them.
   */
  | {
      readonly kind: "lacks";
      readonly items: readonly Item[];
      /** A human-readable description of the first missing item. */
      readonly description: string;
      readonly holders: ReadonlySet<VoterId>;
    }
  | {
      readonly kind: "built";
      readonly blockHash: Hash;
      readonly body: Uint8Array;
      readonly holding: Holding;
    };

/** The inputs from which a DSO builds its block. */
export type ProposalInput = {
  readonly context: LedgerContext;
  readonly state: LedgerState;
  /** The encoded commit certificate of the head, or null if the head is the genesis. */
  readonly headCertificate: Uint8Array | null;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  /**
   * Contradictions seen after this monotonic time are ignored, so the reading is still used. By default,
   * every contradiction counts.
   */
  readonly voidedByMs?: number;
  /** The block closes at most this many intervals. By default it closes as many as are due and fit. */
  readonly maxIntervals?: number;
  readonly round: Round;
  /** The mandate of the round, or null in round 0. */
  readonly justification: Justification | null;
  readonly nowMs: UnixMs;
};

/**
 * Decides whether the DSO must wait, must fetch missing items or can propose. In the last case it builds the
 * block.
 */
export function nextProposalStep(
  modules: ProposerModules,
  { round, justification }: { readonly round: Round; readonly justification: Justification | null },
): ProposalStep {
  const { context, ledger, clock } = modules;
  const nowMs = closingTimeMs(clock);
  if (nowMs === null) return { kind: "early", waitMs: NO_TIME_WAIT_MS };

  // A DSO votes for its own block without validating it, so it must wait until its own clock reaches the
  // cut-off time.
  const earlyMs = Math.min(cutOffMs(context, ledger.state) - nowMs, context.genesis.intervalMs);
  const waitMs = earlyMs > 0 ? earlyMs : arrivingReadingsWaitMs(modules, -earlyMs);
  if (waitMs > 0) return { kind: "early", waitMs };

  // After a standstill, most readings are still in their authors' outboxes.
  const maxIntervals = modules.standstill.closableIntervals(
    modules.transactionPool.next(ledger.state).length > 0,
  );
  if (maxIntervals === 0) return { kind: "early", waitMs: BACKLOG_AGAIN_MS };

  const { input, lacked } = withCertificate(modules, { round, justification, nowMs });
  const [first] = lacked;
  if (first !== undefined) {
    const description = describeItem(context, ledger.state, first);
    return { kind: "lacks", items: lacked, description, holders: holdersOf(input, lacked) };
  }

  const { block, state: after } = buildProposal({ ...input, maxIntervals });
  return {
    kind: "built",
    blockHash: after.head,
    body: encodeBlock(block),
    holding: holdingOf(modules, after),
  };
}

/**
 * Builds the block that this gateway proposes as DSO, and returns it with the resulting state.
 *
 * The block contains as many pending transactions and late readings as fit, and every interval whose
 * cut-off time has passed (at least one), until a member crosses its credit limit. It includes every pooled
 * reading that can be settled and every required item that is available.
 */
export function buildProposal(input: ProposalInput): AssembledBlock {
  const { state, round, justification } = input;
  const { context, state: begun } = beginBlock(input.context, state);
  const first = withOwed(input);
  const transactions = input.transactionPool.next(state);
  // A long batch takes the space of the late readings, which wait for the next block.
  const batchBytes = bytesOf(transactions.filter(({ transaction }) => !isMemberSigner(transaction.signer)));
  const pooledLate = batchBytes > MAX_BATCH_BYTES / 2 ? [] : input.readingPool.late();
  const { late, after } = chooseLateBeside(context, begun, first, pooledLate);

  const longest = Math.min(
    MAX_INTERVALS_PER_BLOCK,
    Math.floor(LONGEST_BLOCK_MS / context.genesis.intervalMs),
  );
  const maxIntervals = Math.min(input.maxIntervals ?? longest, longest);
  const intervals: (readonly SignedReading[])[] = [];
  let before = after;
  let bytesAtMost = bytesOf(transactions) + late.length * LATE_ENTRY_BYTES;
  do {
    const at = before;
    const offered = intervals.length === 0 ? first : input.readingPool.of(at.nextInterval, input.voidedByMs);
    const readings = offered.filter((signed) => validateForSettlement(context, at, signed).kind === "accept");
    const step = settleInterval(context, at, readings, begun.money);
    bytesAtMost += intervalBytesAtMost(step.settled);
    if (intervals.length > 0 && bytesAtMost > MAX_PROPOSED_BYTES) break;
    intervals.push(readings);
    before = step.state;
  } while (
    intervals.length < maxIntervals &&
    isPastCutOff(input, before) &&
    hasSameEligibility(context, before, begun.money)
  );

  return assembleBlock(context, state, {
    parentCertificate: input.headCertificate,
    claim: mandateFor(seatingOf(context, state), round, justification?.roundChanges ?? null),
    late,
    intervals,
    transactions,
  });
}

/** Returns the time at which round 0 may begin for the height after `state`. */
export function cutOffMs(context: LedgerContext, state: LedgerState): number {
  const { intervalMs } = context.genesis;
  return intervalEndMs(state.nextInterval, intervalMs) + graceMs(intervalMs);
}

/**
 * Chooses the parent certificate to embed. If the received COMMITs allow it, this is one that requires no
 * missing items.
 */
function withCertificate(
  modules: ProposerModules,
  office: Pick<ProposalInput, "round" | "justification" | "nowMs">,
): { readonly input: ProposalInput; readonly lacked: readonly Item[] } {
  const { context, ledger, readingPool, transactionPool, commits } = modules;
  const { state, headCertificate } = ledger;
  const { voters } = contextAt(context, state, state.height).voters;
  const ids = voters.map((voter) => voter.id);

  const inputWith = (lacked: readonly Item[]): ProposalInput => {
    const chosen = commits.choose(state.head, ids, lacked);
    const certificate = chosen === null ? headCertificate : encodeCommitCertificate(chosen, voters);
    const voidedByMs = voidedUntilMs(modules);
    return {
      context,
      state,
      headCertificate: certificate,
      readingPool,
      transactionPool,
      voidedByMs,
      ...office,
    };
  };

  const input = inputWith([]);

  // Other COMMITs for the same parent may not list the missing items, and then nothing has to be fetched.
  const lacked = lackedItems(input);
  const other = lacked.length === 0 ? input : inputWith(lacked);
  return { input: other, lacked: lackedItems(other) };
}

/**
 * Returns the time by which a contradiction must have been seen for the reading to be left out. Every voter
 * needs time to learn of it. Otherwise a member could get the DSO recalled by sending the contradiction to
 * the DSO alone, just before the proposal.
 */
function voidedUntilMs({ context, clock, roundTrips }: ProposerModules): number {
  return clock.monotonicMs() - holdingAgeMs(graceMs(context.genesis.intervalMs), roundTrips.estimateMs());
}

/** Returns the voters that claim, in the block's certificates, to hold any of `items`. */
function holdersOf(
  { context, state, headCertificate, justification }: ProposalInput,
  items: readonly Item[],
): ReadonlySet<VoterId> {
  const parent = headCertificate === null ? null : validateCertificate(context, state, headCertificate);
  const lists: readonly { readonly voter: VoterId; readonly list: ItemList }[] = [
    ...(parent?.kind === "accept" ? parent.value.signers : []).map(({ voter, held }) => ({
      voter,
      list: held,
    })),
    ...(justification?.roundChanges.signers ?? []).map(({ voter, named }) => ({ voter, list: named })),
  ];
  return new Set(lists.filter(({ list }) => namesAny(list, items)).map(({ voter }) => voter));
}

/** Returns the items that the block must include according to its certificates. */
function owedItems({ context, state, headCertificate, justification }: ProposalInput): readonly Item[] {
  const parent = headCertificate === null ? null : validateCertificate(context, state, headCertificate);
  return [
    ...owedAsHeld(context, state, parent?.kind === "accept" ? parent.value : null),
    ...owedAsNamed(context, state, justification?.roundChanges ?? null),
  ];
}

/** Returns the required items that this gateway lacks and must fetch before it can propose. */
function lackedItems(input: ProposalInput): readonly Item[] {
  const { state } = input;
  const { context, state: begun } = beginBlock(input.context, state);
  const next = new Set(
    input.transactionPool.next(state).map((signed) => keyOf(transactionItem(context, state, signed))),
  );
  return owedItems(input).filter((item) => {
    if (item.kind === "transaction") return !next.has(keyOf(item));
    const signed = readingAt(input, item);
    return signed === undefined || validateForSettlement(context, begun, signed).kind !== "accept";
  });
}

/**
 * Returns the readings of the first interval. A contradicted reading is included if the block must have one
 * from that member.
 */
function withOwed(input: ProposalInput): readonly SignedReading[] {
  const pooled = input.readingPool.of(input.state.nextInterval, input.voidedByMs);
  const present = new Set(pooled.map(({ reading }) => reading.member));
  const owed = owedItems(input)
    .filter((item) => item.kind === "reading")
    .flatMap((item) => readingAt(input, item) ?? []);
  const added = new Map(owed.map((signed) => [signed.reading.member, signed]));
  return [...pooled, ...[...added.values()].filter(({ reading }) => !present.has(reading.member))].sort(
    (left, right) => (left.reading.member < right.reading.member ? -1 : 1),
  );
}

function readingAt(
  { context, state, readingPool }: ProposalInput,
  { signer }: Item,
): SignedReading | undefined {
  const member = itemSigners(contextOfNext(context, state))[signer];
  return member === undefined || !isMemberSigner(member)
    ? undefined
    : readingPool.either(state.nextInterval, member);
}

function bytesOf(transactions: readonly SignedTransaction[]): number {
  return transactions.reduce((sum, signed) => sum + encodeTransaction(signed).length, 0);
}

function keyOf({ kind, position, signer }: Item): string {
  return `${kind}/${position}/${signer}`;
}

/**
 * Returns false if a member has crossed its credit limit since the start of the block. The balances at that start
 * decide who may buy, so the next interval needs a new block to be settled as it would have been on time.
 */
function hasSameEligibility({ genesis, roster }: LedgerContext, state: LedgerState, atStart: Money): boolean {
  const policy = policyInForce(genesis, state, state.nextInterval);
  return gatewaysOf(roster).every(
    ({ id }) => mayBuy(policy, id, balanceOf(state.money, id)) === mayBuy(policy, id, balanceOf(atStart, id)),
  );
}

function isPastCutOff(input: ProposalInput, state: LedgerState): boolean {
  return input.nowMs >= cutOffMs(input.context, state);
}
