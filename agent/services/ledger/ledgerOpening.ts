/**
 * Opens a stored chain with a fixed amount of work, whatever its age and however the last process ended. It
 * verifies the hash links of the newest blocks and checks the head's state against its certificate. Blocks
 * above the verified height are recomputed later in the background (see ledgerAudit).
 *
 * @source docs/reference/protocol/ledger-integrity.md
 */

import { isAgentError } from "../../core/errors.ts";
import { type ChainPlace, validateLink } from "../../core/ledger/chain/certifiedState.ts";
import { proveStoredState } from "../../core/ledger/chain/reducedState.ts";
import { SNAPSHOT_EVERY } from "../../core/ledger/chain/snapshotPlan.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { type Height, height as heightOf } from "../../core/units.ts";
import type { Refusal } from "../../core/verdict.ts";
import { replay } from "../../history/replay.ts";
import type { LedgerStore, StoredBlock, StoredHead } from "../../ports/ledgerStore.ts";
import type { StartProgress } from "../../ports/startProgress.ts";
import { ServiceError } from "../base/serviceError.ts";
import { faultOfRosterHistory } from "./storedRosterHistory.ts";

/** The store that holds a chain, and the context in which it is validated. */
export type ChainModules = { readonly context: LedgerContext; readonly store: LedgerStore };

/** What remains to be checked: the blocks above `from` up to the head, and the membership history. */
export type Unaudited = { readonly from: Height; readonly head: LedgerState };

/** The result of opening a chain. */
export type OpenedChain = {
  /** The state after the head. */
  readonly state: LedgerState;
  /** The encoded commit certificate of the head, or null if the head is the genesis. */
  readonly headCertificate: Uint8Array | null;
  /** Null when nothing is left to check. */
  readonly unaudited: Unaudited | null;
};

/** The error codes which mean that the ledger no longer matches what was committed. */
const DAMAGE: readonly string[] = ["STORE_DAMAGED", "LEDGER_DAMAGED"];
/**
 * The number of blocks whose links are verified at start-up. It covers every block that a power cut can leave
 * above the verified height.
 */
export const LINKED_AT_OPEN = SNAPSHOT_EVERY;
/**
 * The most roster changes that are verified at start-up. A longer membership history is left to the audit.
 */
export const FOLLOWED_AT_OPEN = 32;
/** The number of blocks read at once: 1 MB in a street of 200. */
const RUN_BLOCKS = 16;
/** The number of blocks read at once in a scan, where each batch has a fixed cost. */
const SCAN_BLOCKS = 128;

/**
 * Opens a stored chain and runs the start-up checks.
 *
 * @throws ServiceError `LEDGER_DAMAGED` with height and reason; StoreError; any error from `progress.note`
 */
export async function openChain(
  modules: ChainModules & { readonly progress?: StartProgress },
): Promise<OpenedChain> {
  const { context, store, progress } = modules;
  const head = await store.head();
  if (head === null) return { state: genesisState(context), headCertificate: null, unaudited: null };

  // Metering waits for this check, so only the newest links are followed. The audit checks the older blocks.
  await followLinks(modules, head, LINKED_AT_OPEN, (done, total) =>
    progress?.note("newest-blocks", done, total),
  );

  // The stored state is used only if a quorum has certified its root.
  const headBlock = await storedBlock(store, head.height);
  const state = proven(context, headBlock, head.state);
  await firstState(modules);

  // A long membership history is left to the audit for the same reason.
  const isRosterHistoryLong = state.rosterChanges > FOLLOWED_AT_OPEN;
  const fault = isRosterHistoryLong
    ? null
    : await faultOfRosterHistory({ ...modules, believedUpTo: store.verified }, state);
  if (fault !== null) throw ledgerDamaged(fault.height, fault.code, fault.detail);

  const isVerified = store.verified === head.height;
  const from = isVerified ? head.height : stateHeightAt(store, store.verified);
  const unaudited = isVerified && !isRosterHistoryLong ? null : { from, head: state };
  return { state, headCertificate: headBlock.certificate, unaudited };
}

/**
 * Verifies the membership history up to the base, and from there up to a verified state.
 *
 * @param believedUpTo the signatures of entries up to this height are not verified again
 * @throws ServiceError `LEDGER_DAMAGED`; StoreError
 */
export async function checkRosterHistory(
  modules: ChainModules,
  state: LedgerState,
  believedUpTo: Height,
): Promise<void> {
  const first = await firstState(modules);
  const checking = { ...modules, believedUpTo };
  const fault =
    (await faultOfRosterHistory(checking, first)) ??
    (state.height > first.height ? await faultOfRosterHistory(checking, state, first) : null);
  if (fault !== null) throw ledgerDamaged(fault.height, fault.code, fault.detail);
}

/** Returns true if an error means that the ledger is damaged, which replacing the ledger fixes. */
export function isLedgerDamage(error: unknown): boolean {
  return isAgentError(error) && DAMAGE.includes(error.code);
}

/**
 * Creates a `LEDGER_DAMAGED` error for height `at`. `reason` is a stable code, and `detail` describes what
 * was found.
 */
export function ledgerDamaged(at: Height, reason: string, detail = ""): ServiceError {
  return new ServiceError("LEDGER_DAMAGED", { height: at, reason, detail });
}

/**
 * Verifies the hash links of the newest `count` blocks up to the head.
 *
 * @throws ServiceError `LEDGER_DAMAGED`; StoreError; any error from `onProgress`
 */
export async function followLinks(
  { context, store }: ChainModules,
  head: StoredHead,
  count: number,
  onProgress: (done: number, total: number) => void,
): Promise<void> {
  const above = heightOf(Math.max(0, store.base - 1, head.height - count));
  let place: ChainPlace | null = above === 0 && store.base === 0 ? genesisState(context) : null;

  for await (const stored of storedBlocks(store, above, head.height, count > LINKED_AT_OPEN)) {
    const at = heightOf((place?.height ?? above) + 1);
    const linked = validateLink(context, place, stored);
    if (linked.kind !== "accept") throw damagedBy(at, linked);
    place = linked.value;
    onProgress(at - above, head.height - above);
  }

  if (place?.head !== head.blockHash) throw ledgerDamaged(head.height, "HEAD_DIFFERS");
}

/** Returns the highest height up to `at` whose state is stored, and the base if there is none. */
export function stateHeightAt(store: LedgerStore, at: Height): Height {
  return store.snapshotHeights().find((kept) => kept <= at && kept > store.base) ?? store.base;
}

/**
 * Returns the verified state at {@link stateHeightAt}.
 *
 * @throws ServiceError `LEDGER_DAMAGED`
 */
export function stateAtOrBelow(modules: ChainModules, at: Height): Promise<LedgerState> {
  const kept = stateHeightAt(modules.store, at);
  return kept === modules.store.base ? firstState(modules) : provenSnapshot(modules, kept);
}

/**
 * Returns the verified state with which the stored chain begins.
 *
 * @throws ServiceError `LEDGER_DAMAGED`
 */
export async function firstState(modules: ChainModules): Promise<LedgerState> {
  const { context, store } = modules;
  return store.base === 0 ? genesisState(context) : provenSnapshot(modules, store.base);
}

/**
 * Loads and verifies the snapshot at height `at`.
 *
 * @throws ServiceError `LEDGER_DAMAGED`
 */
export async function provenSnapshot({ context, store }: ChainModules, at: Height): Promise<LedgerState> {
  const snapshot = await store.snapshot(at);
  if (snapshot === null) throw ledgerDamaged(at, "SNAPSHOT_MISSING");
  return proven(context, await storedBlock(store, at), snapshot.state);
}

function proven(context: LedgerContext, block: StoredBlock, state: Uint8Array): LedgerState {
  const verdict = proveStoredState(context, block, state);
  if (verdict.kind !== "accept") throw damagedBy(block.height, verdict);
  return verdict.value;
}

/**
 * Recomputes the stored blocks after `start` and returns the state at height `to`.
 *
 * @throws ServiceError `LEDGER_DAMAGED`; StoreError
 */
export async function recompute(modules: ChainModules, start: LedgerState, to: Height): Promise<LedgerState> {
  let state = start;
  for await (const { entry, verdict } of replay(
    modules.context,
    start,
    storedBlocks(modules.store, start.height, to),
  )) {
    if (verdict.kind !== "accept") throw damagedBy(entry.height, verdict);
    state = verdict.value.state;
  }
  return state;
}

/**
 * Yields the blocks above one height and up to another.
 *
 * @throws ServiceError `LEDGER_DAMAGED` if one is missing
 */
export async function* storedBlocks(
  store: LedgerStore,
  above: Height,
  to: Height,
  isScan = false,
): AsyncGenerator<StoredBlock> {
  for (let at = above + 1; at <= to;) {
    const run = await store.blocks(
      heightOf(at),
      Math.min(isScan ? SCAN_BLOCKS : RUN_BLOCKS, to - at + 1),
      isScan,
    );
    if (run.length === 0) throw ledgerDamaged(heightOf(at), "BLOCK_MISSING");
    yield* run;
    at += run.length;
  }
}

/**
 * Returns a stored block.
 *
 * @throws ServiceError `LEDGER_DAMAGED` if it is missing
 */
export async function storedBlock(store: LedgerStore, at: Height): Promise<StoredBlock> {
  const [stored] = await store.blocks(at, 1);
  if (stored === undefined) throw ledgerDamaged(at, "BLOCK_MISSING");
  return stored;
}

/** Creates the `LEDGER_DAMAGED` error for a stored block that failed validation. */
export function damagedBy(at: Height, { code, detail }: Refusal): ServiceError {
  return ledgerDamaged(at, code, detail);
}
