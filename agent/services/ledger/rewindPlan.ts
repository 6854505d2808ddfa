/**
 * Plans the rewind of a ledger that is ahead of the clock: which block it returns to, and what happens to the
 * transactions above that block. Only a street with a single voter may rewind. With two, one could keep the
 * blocks that the other rolls back.
 *
 * @source docs/guides/recovery.md, "Rewind a site that is ahead"
 */

import { readBlock } from "../../core/ledger/blocks/block.ts";
import { type CertifiedState, proveState } from "../../core/ledger/chain/certifiedState.ts";
import { isReduced } from "../../core/ledger/chain/reducedState.ts";
import { readArchive } from "../../core/ledger/reports/archive.ts";
import {
  contextOfNext,
  genesisState,
  type LedgerContext,
  newestEpoch,
} from "../../core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  MAX_QUEUED_CHANGES,
  type SignedTransaction,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { entitledToVote } from "../../core/membership/rosterDelta.ts";
import { intervalAt, intervalStartMs } from "../../core/metering/interval.ts";
import { type Height, height, type IntervalIndex, type UnixMs } from "../../core/units.ts";
import { datedText } from "../../history/datedText.ts";
import type { ArchiveStore } from "../../ports/archiveStore.ts";
import type { LedgerEnd, RewindPlan } from "../../ports/rewind.ts";
import { ServiceError } from "../base/serviceError.ts";
import { checkChain } from "./ledgerCheck.ts";
import { type ChainModules, damagedBy, recompute, stateAtOrBelow, storedBlock } from "./ledgerOpening.ts";
import { storedHeader } from "./pruning.ts";

/** The stored data of a gateway whose agent is stopped. */
export type RewindModules = ChainModules & {
  readonly statements: ArchiveStore;
  /** The GridAdmin's pending transactions. */
  readonly waiting: readonly SignedTransaction[];
};

/** The state to return to, with the block that proves it. The block is null for the genesis. */
type Target = { readonly state: LedgerState; readonly certified: CertifiedState | null };

/**
 * Returns the rewind plan, the block and state that become the head (null for the genesis), and the number of the last
 * bill before the rewind.
 *
 * @param nowMs the correct time
 * @throws ServiceError `REWIND_NOT_AHEAD`, `REWIND_OTHER_VOTERS`, `REWIND_NO_STATE`, `LEDGER_DAMAGED`;
 *   StoreError
 */
export async function planRewind(
  modules: RewindModules,
  nowMs: UnixMs,
): Promise<{ readonly plan: RewindPlan; readonly head: CertifiedState | null; readonly lastBill: number }> {
  const { context, store } = modules;
  const head = await checkChain(modules);
  const running = intervalAt(nowMs, context.genesis.intervalMs);
  if (head.height === 0 || head.nextInterval <= running)
    throw new ServiceError("REWIND_NOT_AHEAD", { height: head.height });

  refuseOtherVoters(context, head);

  const isPruned = store.base > 0 && (await storedHeader(store, store.base)).to >= running;
  const { state, certified } = isPruned
    ? await inStatements(modules, running)
    : await inBlocks(modules, head, running);

  // The street may have had other voters at the target than it has now.
  refuseOtherVoters(context, state);
  if (state.height < baseHeight(newestEpoch(context)))
    throw new ServiceError("REWIND_NO_STATE", { why: "the street was recovered after the clock jumped" });

  const { roster } = contextOfNext(context, head);
  const plan = {
    from: endOf(context, head),
    to: endOf(context, state),
    isPruned,
    ...(await transactionsAbove(modules, state, head)),
    describe: ({ transaction }: SignedTransaction) =>
      datedText(context.genesis, head, transaction.content, (id) => roster.byId.get(id)?.name ?? id),
    witnesses: gatewaysOf(roster).flatMap(({ name, isVoter }) => (isVoter ? [] : name)),
  };
  return { plan, head: certified, lastBill: head.accounts?.bills ?? 0 };
}

/** Refuses a street with more than one voter. A member that can ask for its vote counts too. */
function refuseOtherVoters(context: LedgerContext, state: LedgerState): void {
  const voters = contextOfNext(context, state).voters.voters.length + entitledToVote(state.roster).length;
  if (voters > 1) throw new ServiceError("REWIND_OTHER_VOTERS", { voters });
}

/** Finds the last stored block whose intervals have all ended. */
async function inBlocks(modules: ChainModules, head: LedgerState, running: IntervalIndex): Promise<Target> {
  const { store } = modules;
  let at = head.height;
  while (at > store.base && (await storedHeader(store, at)).to >= running) at = height(at - 1);
  const state = await recompute(modules, await stateAtOrBelow(modules, at), at);
  return {
    state,
    certified: at === 0 ? null : { ...(await storedBlock(store, at)), state: encodeState(state) },
  };
}

/**
 * Finds the target in the statement archives. Earlier releases pruned the blocks from before a clock jump,
 * but the archive that replaced them begins with a certified state.
 */
async function inStatements({ context, statements }: RewindModules, running: IntervalIndex): Promise<Target> {
  const range = (await statements.ranges()).find(({ from, to }) => from <= running && running < to);
  const encoded = range === undefined ? null : await statements.archive(range.first);
  const archive = encoded === null ? null : readArchive(encoded);
  if (archive?.kind !== "accept" || (archive.value.opening && isReduced(archive.value.opening.block)))
    throw new ServiceError("REWIND_NO_STATE", {
      why: "the blocks from before the clock jumped were pruned, and no statement archive has a whole state of that time",
    });
  const { opening } = archive.value;
  if (opening === null) return { state: genesisState(context), certified: null };
  const proven = proveState(context, opening, opening.state);
  if (proven.kind !== "accept") throw damagedBy(opening.height, proven);
  return { state: proven.value, certified: opening };
}

/**
 * Sorts the transactions above the target into those to resubmit and those that are undone. The GridAdmin's
 * transactions stay valid under their sequence numbers, so payments and moves need not be entered again. That
 * works for consecutive numbers, up to the size of the queue of changes.
 */
async function transactionsAbove(
  modules: RewindModules,
  target: LedgerState,
  head: LedgerState,
): Promise<Pick<RewindPlan, "repeated" | "undone" | "unreadable">> {
  const kept = lastSequence(target, GRID_ADMIN);
  const reached = lastSequence(head, GRID_ADMIN);

  const settled = await settledBetween(modules, Math.max(target.height + 1, modules.store.base), head.height);
  const all = [...settled, ...modules.waiting.filter(({ transaction }) => transaction.sequence > reached)];

  const repeated = all
    .filter((signed) => isOfGridAdmin(signed) && !billsBeyond(signed, target))
    .filter(({ transaction }, at) => transaction.sequence === kept + at + 1)
    .slice(0, MAX_QUEUED_CHANGES);

  const undone = all.filter((signed) => !repeated.includes(signed));
  return { repeated, undone, unreadable: reached - kept - settled.filter(isOfGridAdmin).length };
}

async function settledBetween(
  { store }: ChainModules,
  first: number,
  last: Height,
): Promise<readonly SignedTransaction[]> {
  const settled: SignedTransaction[] = [];
  for (let at = height(first); at <= last; at = height(at + 1)) {
    const read = readBlock((await storedBlock(store, at)).block);
    if (read.kind !== "accept") throw damagedBy(at, read);
    settled.push(...read.value.body.transactions.map(({ signed }) => signed));
  }
  return settled;
}

/**
 * Returns true for a bill that covers time which is being rolled back. It would block all billing until that
 * time has really passed.
 */
function billsBeyond(
  { transaction: { content } }: SignedTransaction,
  { nextInterval }: LedgerState,
): boolean {
  return (
    content.kind === "accounts" &&
    content.steps.some((step) => step.kind === "bill" && step.to > nextInterval)
  );
}

function isOfGridAdmin({ transaction }: SignedTransaction): boolean {
  return transaction.signer === GRID_ADMIN;
}

function endOf({ genesis }: LedgerContext, state: LedgerState): LedgerEnd {
  return { height: state.height, endMs: intervalStartMs(state.nextInterval, genesis.intervalMs) };
}
