/**
 * Builds the response to another gateway's sync summary: blocks if that gateway is behind, and otherwise
 * votes and readings.
 */

import type { InstanceState } from "../../core/consensus/instanceState.ts";
import { missingVotes } from "../../core/consensus/missingVotes.ts";
import {
  encodedBlockProtocolVersion,
  voteProtocolVersion,
} from "../../core/ledger/blocks/blockProtocolVersion.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { transactionProtocolVersion } from "../../core/ledger/state/transaction.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { FIRST_RELEASE } from "../../core/membership/contracts.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import { isCatchUp } from "../../core/metering/validate.ts";
import { type Height, height as heightOf } from "../../core/units.ts";
import {
  encodeReadingMessage,
  encodeTransactionMessage,
  encodeVoteMessage,
} from "../../core/wire/envelope.ts";
import {
  ANSWER_FRAME_BYTES,
  type CertifiedBlock,
  ENTRY_FRAME_BYTES,
  MAX_ANSWERED,
  type SyncAnswer,
} from "../../core/wire/syncAnswer.ts";
import type { SyncSummary } from "../../core/wire/syncRequest.ts";
import { isHeld } from "../../core/wire/transactionsHeld.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import type { IsServed } from "./servedPast.ts";

/** The sources of a sync response. */
export type AnswerSources = {
  readonly context: LedgerContext;
  readonly ledger: LedgerService;
  readonly store: LedgerStore;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  /** Returns the state of the current consensus height. */
  readonly instance: () => InstanceState;
  /** The maximum size of a response. */
  readonly maxAnswerBytes: number;
};

/** Reserves `bytes` in the response and returns true, or returns false if they do not fit. */
type Budget = (bytes: number) => boolean;

/**
 * Collects what the sender of `summary` lacks, within {@link AnswerSources.maxAnswerBytes}. The caller adds
 * the current time when it sends the response.
 */
export async function answerSummary(
  sources: AnswerSources,
  summary: SyncSummary,
  isServed: IsServed,
): Promise<Omit<SyncAnswer, "nowMs">> {
  const { ledger, store, maxAnswerBytes } = sources;
  const instance = sources.instance();
  const budget = budgetOf(maxAnswerBytes - ANSWER_FRAME_BYTES);
  const lowest = heightOf(Math.max(1, store.base));
  const answer = { head: ledger.state.height, round: instance.round, lowest };
  const nothing = { blocks: [], bodies: [], votes: [], transactions: [], readings: [] };
  if (summary.head < answer.head)
    return { ...answer, ...nothing, ...(await forOneBehind(sources, summary, budget, isServed)) };
  const isSameHeight = instance.config.height === summary.head + 1;
  const level = isSameHeight ? levelWith(sources, instance, summary, budget) : {};
  return { ...answer, ...nothing, ...level, readings: readingsFor(sources, summary, budget) };
}

/** Returns the missing blocks, stopping before the first one that the requester cannot read. */
async function forOneBehind(
  sources: AnswerSources,
  summary: SyncSummary,
  budget: Budget,
  isServed: IsServed,
): Promise<Partial<SyncAnswer>> {
  const { store } = sources;
  const knows = summary.knows ?? FIRST_RELEASE;
  const isRead = (block: Uint8Array) => store.rules <= knows || encodedBlockProtocolVersion(block) <= knows;
  const isWithheld = !(await isServed(heightOf(summary.head + 1)));
  const blocks = isWithheld ? [] : await blocksAbove(sources, summary.head, budget, isRead);

  // A higher `lowest` makes the requester ask for a snapshot. Every other response names the real first block, because
  // a former treasurer or deputy prunes only once its successors say that they have its blocks.
  if (isWithheld && store.rules <= knows) return { lowest: heightOf(Math.max(store.base, summary.head + 2)) };
  if (blocks.length > 0 || store.rules <= knows) return { blocks };

  // The first release blames a peer that is ahead but sends nothing, unless the peer says that it does not
  // have the block.
  return summary.knows === undefined ? { lowest: heightOf(summary.head + 2) } : { needs: store.rules };
}

async function blocksAbove(
  { ledger, store }: AnswerSources,
  head: Height,
  budget: Budget,
  isRead: (block: Uint8Array) => boolean,
): Promise<readonly CertifiedBlock[]> {
  const blocks: CertifiedBlock[] = [];
  // Blocks below the base are not part of the chain, even if they are still stored.
  if (head + 1 < store.base) return blocks;
  const last = Math.min(ledger.state.height, head + MAX_ANSWERED.blocks);
  for (let at = head + 1; at <= last; at += 1) {
    const stored = await store.block(heightOf(at));
    if (stored === null || !isRead(stored.block)) break;
    const { block, certificate } = stored;
    if (!budget(block.length + certificate.length + 2 * ENTRY_FRAME_BYTES)) break;
    blocks.push({ block, certificate });
  }
  return blocks;
}

/** Returns the bodies, votes and transactions, which are useful only to a peer at the same height. */
function levelWith(
  sources: AnswerSources,
  instance: InstanceState,
  summary: SyncSummary,
  budget: Budget,
): Pick<SyncAnswer, "bodies" | "votes" | "transactions"> {
  const agreement = agreementFor(sources, instance, summary, budget);
  return { ...agreement, transactions: transactionsFor(sources, summary, budget) };
}

function transactionsFor({ context, transactionPool }: AnswerSources, summary: SyncSummary, budget: Budget) {
  const missing = transactionPool
    .held()
    .filter((signed) => transactionProtocolVersion(signed) <= (summary.knows ?? FIRST_RELEASE))
    .filter((signed) => !isHeld(summary.transactions, signed));
  return fitting(
    missing.slice(0, MAX_ANSWERED.transactions),
    (signed) => encodeTransactionMessage(signed, context.roster.chainId),
    budget,
  );
}

function agreementFor(
  { context, ledger }: AnswerSources,
  instance: InstanceState,
  summary: SyncSummary,
  budget: Budget,
): Pick<SyncAnswer, "bodies" | "votes"> {
  const { chainId } = context.roster;
  const { voters } = ledger.contextAt(instance.config.height).voters;
  const knows = summary.knows ?? FIRST_RELEASE;
  const bodies = summary.wanted
    .flatMap((blockHash) => instance.bodies.get(blockHash) ?? [])
    .filter((body) => encodedBlockProtocolVersion(body) <= knows)
    .slice(0, MAX_ANSWERED.bodies);
  const votes = missingVotes(instance, summary.votes, new Set(summary.bodies))
    .filter((vote) => voteProtocolVersion(vote) <= knows)
    .slice(0, MAX_ANSWERED.votes);
  return {
    bodies: fitting(bodies, (body) => body, budget),
    votes: fitting(votes, (vote) => encodeVoteMessage(vote, chainId, voters), budget),
  };
}

function readingsFor({ context, readingPool }: AnswerSources, summary: SyncSummary, budget: Budget) {
  const heldOf = new Map(summary.readings.map(({ interval, members }) => [interval, members]));
  const nobody: ReadonlySet<MemberId> = new Set();
  const missing = readingPool.held().flatMap(({ interval }): readonly SignedReading[] => {
    if (interval < summary.nextInterval) return [];
    const held = heldOf.get(interval) ?? nobody;
    return readingPool.all(interval).filter((signed) => !held.has(signed.reading.member));
  });
  missing.push(...lateFor(readingPool, summary));
  const { chainId } = context.roster;
  return fitting(
    missing.slice(0, MAX_ANSWERED.readings),
    (signed) => encodeReadingMessage(signed, chainId),
    budget,
  );
}

/**
 * Returns the late readings that the peer lacks. They come after the readings of open intervals, because the
 * street is waiting for those.
 */
function lateFor(pool: ReadingPool, { late }: SyncSummary): readonly SignedReading[] {
  const heldOf = new Map(late.map((held) => [held.member, held]));
  return pool.late().filter((signed) => {
    const held = heldOf.get(signed.reading.member);
    const of = isCatchUp(signed) ? held?.spans : held?.readings;
    return of?.has(signed.reading.interval) !== true;
  });
}

/**
 * Encodes items in order until one does not fit into the budget. Later items are left out even if they are
 * smaller.
 */
function fitting<T>(
  items: readonly T[],
  toBytes: (item: T) => Uint8Array,
  budget: Budget,
): readonly Uint8Array[] {
  const taken: Uint8Array[] = [];
  for (const item of items) {
    const bytes = toBytes(item);
    if (!budget(bytes.length + ENTRY_FRAME_BYTES)) break;
    taken.push(bytes);
  }
  return taken;
}

function budgetOf(maxBytes: number): Budget {
  let left = maxBytes;
  return (bytes) => {
    if (bytes > left) return false;
    left -= bytes;
    return true;
  };
}
