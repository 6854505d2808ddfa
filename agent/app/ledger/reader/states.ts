/** Reads the states of a ledger. Each one is verified against the header and the certificate of its block. */

import { LruCache } from "../../../base/lruCache.ts";
import { equalBytes } from "../../../core/bytes.ts";
import type { CertifiedState } from "../../../core/ledger/chain/certifiedState.ts";
import { proveStoredState } from "../../../core/ledger/chain/reducedState.ts";
import { isSnapshotHeight, snapshotBelow } from "../../../core/ledger/chain/snapshotPlan.ts";
import { genesisState, type LedgerContext } from "../../../core/ledger/state/context.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import { type Height, height } from "../../../core/units.ts";
import { accept, type Verdict } from "../../../core/verdict.ts";
import { AppError } from "../../failures/appError.ts";
import type { LedgerExtent, OpenLedger, StateSource } from "../source.ts";
import { heightReaching } from "./blocks.ts";
import { damagedLedgerError } from "./failures.ts";

/** A running agent can commit or prune between the request for its head and the request for a state. */
const HEAD_TRIES = 5;
/** One operation asks for the newest and the first state several times. */
const CACHED_STATES = 2;

type Ledger = OpenLedger<StateSource>;
type Verified = { readonly encoded: Uint8Array; readonly state: LedgerState };

/** A ledger at one moment, with the state after its newest block and the state that it starts with. */
export type LedgerStates = Ledger & { readonly head: LedgerState; readonly base: LedgerState };

const verifiedStates = new WeakMap<LedgerContext, LruCache<number, Verified>>();

/**
 * Returns the state after the newest block.
 *
 * @throws AppError `LEDGER_DAMAGED`
 */
export function headState(ledger: Ledger): Promise<LedgerState> {
  return atHead(ledger.source, (extent) => undamagedState(ledger, extent.height));
}

/** Like {@link headState}, but also reads the state that the ledger starts with. */
export function headAndBase(ledger: Ledger): Promise<LedgerStates> {
  return atHead(ledger.source, async (extent) => {
    const head = await undamagedState(ledger, extent.height);
    const base = await undamagedState(ledger, extent.base);
    return head && base && { ...ledger, head, base };
  });
}

/**
 * Returns the state that the ledger starts with.
 *
 * @throws AppError `LEDGER_DAMAGED`, `LEDGER_BEGINS_LATER`
 */
export async function firstState(ledger: Ledger, extent: LedgerExtent | null): Promise<LedgerState> {
  const base = height(extent?.base ?? 0);
  const state = await undamagedState(ledger, base);
  if (state === null) throw missingBaseError(ledger.source, base);
  return state;
}

/**
 * Returns the ledger's first block and its state as they are stored, for an export. The importer verifies them.
 *
 * @throws AppError as {@link firstState}
 */
export async function certifiedBase(source: StateSource, base: Height): Promise<CertifiedState> {
  const stored = await source.block(base);
  const state = await source.history.stateAfter(base);
  if (stored === null || state === null) throw missingBaseError(source, base);
  return { ...stored, state };
}

/**
 * Returns the newest snapshot from before an interval, or else the ledger's first state. Starting there saves a
 * statement for one day from reading a year of blocks.
 *
 * @param newest the height of the head
 */
export async function stateBefore(
  ledger: Ledger,
  interval: number,
  first: LedgerState,
  newest: number,
): Promise<LedgerState> {
  if (newest === first.height || interval <= first.nextInterval) return first;
  const at = await heightReaching(ledger.source, { height: newest, base: first.height }, interval);
  return (await snapshotBefore(ledger, Math.min(at, newest), first)) ?? first;
}

/** Returns the newest snapshot between the state `first` and the block at height `at`, or null if there is none. */
export async function snapshotBefore(
  ledger: Ledger,
  at: number,
  first: LedgerState,
): Promise<LedgerState | null> {
  const below = snapshotBelow(height(at));
  return below <= first.height ? null : keptState(ledger, below);
}

/** Works like {@link keptState}, but queries the source only at the height of a snapshot. */
export async function snapshotAt(ledger: Ledger, at: Height): Promise<LedgerState | null> {
  return isSnapshotHeight(at) ? keptState(ledger, at) : null;
}

/** Returns the state after a block, or null if it is not kept or fails verification. The caller then reads blocks. */
export async function keptState(ledger: Ledger, at: number): Promise<LedgerState | null> {
  const proven = await verifyState(ledger, at);
  return proven?.kind === "accept" ? proven.value : null;
}

async function atHead<Result>(
  source: StateSource,
  read: (extent: LedgerExtent) => Promise<Result | null>,
): Promise<Result> {
  for (let tries = 1; ; tries += 1) {
    const extent = (await source.head()) ?? { height: 0, base: 0 };
    const result = await read(extent);
    if (result !== null) return result;
    if (tries === HEAD_TRIES)
      throw (
        source.unreadable?.(extent.height) ?? damagedLedgerError(height(extent.height), "SNAPSHOT_MISSING")
      );
  }
}

/** Returns null for a state that is not kept, and throws for one that fails verification. */
async function undamagedState(ledger: Ledger, at: number): Promise<LedgerState | null> {
  const proven = await verifyState(ledger, at);
  if (proven === null) return null;
  if (proven.kind === "accept") return proven.value;
  throw ledger.source.unreadable?.(at) ?? damagedLedgerError(height(at), proven.code, proven.detail);
}

async function verifyState(
  { source, context }: Ledger,
  at: number,
): Promise<Verdict<LedgerState, string> | null> {
  if (at === 0) return accept(genesisState(context));
  const encoded = await source.history.stateAfter(height(at));
  if (encoded === null) return null;
  const cache = verifiedStates.get(context) ?? new LruCache<number, Verified>(CACHED_STATES);
  verifiedStates.set(context, cache);
  // The bytes are compared, because a height has another state after a rewind.
  const known = cache.get(at);
  if (known !== undefined && equalBytes(known.encoded, encoded)) return accept(known.state);
  const stored = await source.block(height(at));
  const proven = stored && proveStoredState(context, stored, encoded);
  if (proven?.kind === "accept") cache.set(at, { encoded, state: proven.value });
  return proven;
}

function missingBaseError(source: StateSource, base: Height): Error {
  if (source.unreadable) return source.unreadable(base);
  return source.kind === "agent"
    ? new AppError("LEDGER_BEGINS_LATER", { base })
    : damagedLedgerError(base, "SNAPSHOT_MISSING");
}
