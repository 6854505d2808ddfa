/**
 * Opens a stored chain without trusting the disk. Hash links are followed through all of it, always. What was noted as
 * sound is then believed, once its state is proven; after any other stop the newest blocks are recomputed at once and
 * the rest beside the running agent (see ledgerAudit).
 *
 * @source docs/sync.md, "A ledger that is not trusted"
 */

import { equalBytes } from "../../core/bytes.ts";
import { isAgentError } from "../../core/errors.ts";
import { judgeLink, proveState } from "../../core/ledger/chain/certifiedState.ts";
import { verifyNext } from "../../core/ledger/chain/chain.ts";
import { genesisState, type LedgerContext } from "../../core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import { type Height, height as heightOf } from "../../core/units.ts";
import type { Refusal } from "../../core/verdict.ts";
import type { LedgerStore, StoredBlock, StoredHead } from "../../ports/ledgerStore.ts";
import { replay } from "../../replay.ts";
import { ServiceError } from "../base/serviceError.ts";
import { faultOfTrail } from "./storedTrail.ts";

/** Where a chain is stored, and what it is judged by. */
export type ChainModules = { readonly context: LedgerContext; readonly store: LedgerStore };

/** What is still to be checked: the trail up to a state, and the blocks after it; `until` is the last. */
export type Unaudited = { readonly from: LedgerState; readonly until: Height };

/** A chain as it was found. */
export type OpenedChain = {
  /** After the head. */
  readonly state: LedgerState;
  /** Encoded commit certificate of the head; null on the genesis. */
  readonly headCertificate: Uint8Array | null;
  /** Blocks that were recomputed by now. */
  readonly recomputed: number;
  /** Null when nothing is left to recompute. */
  readonly unaudited: Unaudited | null;
};

/** Codes of a ledger that is not what was committed, whoever finds it. */
const DAMAGE: readonly string[] = ["STORE_DAMAGED", "LEDGER_DAMAGED"];
/** Newest blocks that are recomputed before this gateway takes part, after an unclean stop. */
export const RECOMPUTED_AT_OPEN = 1_024;
/** Changes of the roster below the base that a start follows; a longer trail is left to the audit. */
const FOLLOWED_AT_OPEN = 256;

/**
 * @param modules of this gateway
 * @returns the chain
 * @throws ServiceError `LEDGER_DAMAGED` with height and reason; StoreError
 */
export async function openChain(modules: ChainModules): Promise<OpenedChain> {
  const { context, store } = modules;
  const head = await store.head();
  if (head === null)
    return { state: genesisState(context), headCertificate: null, recomputed: 0, unaudited: null };
  await followLinks(modules, head);
  const headBlock = await storedBlock(store, head.height);
  const start = store.isSound ? proven(context, headBlock, head.state) : await startBelow(modules, head);
  const state = await recompute(modules, start, head.height);
  if (!equalBytes(encodeState(state), head.state)) throw ledgerDamaged(head.height, "STATE_DIFFERS");
  const first = await firstState(modules);
  const isTrailLong = first.rosterChanges > FOLLOWED_AT_OPEN;
  const until = store.isSound ? first.height : start.height;
  const trail = await faultOfTrail(modules, state, isTrailLong ? first : genesisState(context));
  if (trail !== null) throw ledgerDamaged(trail.height, trail.code, trail.detail);
  return {
    state,
    headCertificate: headBlock.certificate,
    recomputed: state.height - start.height,
    unaudited: until > first.height || isTrailLong ? { from: first, until } : null,
  };
}

/**
 * Recomputes one stored block.
 *
 * @param modules of this gateway
 * @param state after its parent
 * @returns the state after it
 * @throws ServiceError `LEDGER_DAMAGED`; StoreError
 */
export async function recomputeNext({ context, store }: ChainModules, state: LedgerState) {
  const at = heightOf(state.height + 1);
  const verified = verifyNext(context, state, await storedBlock(store, at));
  if (verified.kind !== "accept") throw damagedBy(at, verified);
  return verified.value.state;
}

/** @param error any failure @returns true when the ledger is damaged, which a new one mends */
export function isLedgerDamage(error: unknown): boolean {
  return isAgentError(error) && DAMAGE.includes(error.code);
}

/** @param at height of what does not hold @param reason stable code @param detail what was seen @returns the failure */
export function ledgerDamaged(at: Height, reason: string, detail = ""): ServiceError {
  return new ServiceError("LEDGER_DAMAGED", { height: at, reason, detail });
}

async function followLinks({ context, store }: ChainModules, head: StoredHead): Promise<void> {
  const genesis = genesisState(context);
  let place = store.base === 0 ? { height: genesis.height, head: genesis.head } : null;
  for (let at = Math.max(1, store.base); at <= head.height; at += 1) {
    const linked = judgeLink(context, place, await storedBlock(store, heightOf(at)));
    if (linked.kind !== "accept") throw damagedBy(heightOf(at), linked);
    place = linked.value;
  }
  if (place?.head !== head.blockHash) throw ledgerDamaged(head.height, "HEAD_DIFFERS");
}

/** The newest snapshot that leaves enough to recompute, else where the chain begins. */
async function startBelow(modules: ChainModules, head: StoredHead): Promise<LedgerState> {
  const { context, store } = modules;
  const bound = head.height - RECOMPUTED_AT_OPEN;
  const at = store.snapshotHeights().find((height) => height <= bound && height > store.base);
  if (at === undefined) return firstState(modules);
  return provenSnapshot({ context, store }, at);
}

/** @returns the state that the chain begins with, proven @throws ServiceError `LEDGER_DAMAGED` */
export async function firstState(modules: ChainModules): Promise<LedgerState> {
  const { context, store } = modules;
  return store.base === 0 ? genesisState(context) : provenSnapshot(modules, store.base);
}

/** @returns the state that is kept of that height, proven @throws ServiceError `LEDGER_DAMAGED` */
export async function provenSnapshot({ context, store }: ChainModules, at: Height): Promise<LedgerState> {
  const snapshot = await store.snapshot(at);
  if (snapshot === null) throw ledgerDamaged(at, "SNAPSHOT_MISSING");
  return proven(context, await storedBlock(store, at), snapshot.state);
}

function proven(context: LedgerContext, block: StoredBlock, state: Uint8Array): LedgerState {
  const verdict = proveState(context, block, state);
  if (verdict.kind !== "accept") throw damagedBy(block.height, verdict);
  return verdict.value;
}

/** @returns the state at that height @throws as {@link recomputeNext} */
export async function recompute(modules: ChainModules, start: LedgerState, to: Height): Promise<LedgerState> {
  let state = start;
  for await (const { entry, verdict } of replay(
    modules.context,
    start,
    blocksAbove(modules.store, start.height, to),
  )) {
    if (verdict.kind !== "accept") throw damagedBy(entry.height, verdict);
    state = verdict.value.state;
  }
  return state;
}

async function* blocksAbove(store: LedgerStore, above: Height, to: Height): AsyncGenerator<StoredBlock> {
  for (let at = above + 1; at <= to; at += 1) yield storedBlock(store, heightOf(at));
}

/** @returns a block that must be there @throws ServiceError `LEDGER_DAMAGED` */
export async function storedBlock(store: LedgerStore, at: Height): Promise<StoredBlock> {
  const stored = await store.block(at);
  if (stored === null) throw ledgerDamaged(at, "BLOCK_MISSING");
  return stored;
}

/** @returns the failure of a ledger whose block of that height is refused */
export function damagedBy(at: Height, { code, detail }: Refusal): ServiceError {
  return ledgerDamaged(at, code, detail);
}
