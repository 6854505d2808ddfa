/**
 * Prunes the oldest blocks of a ledger, up to the next snapshot. The household's part of them is archived
 * durably first, so after a power cut in between, the same step is simply repeated.
 *
 * @source docs/concepts/data-retention.md, "What is kept"
 */

import { encode } from "../../core/codec.ts";
import type { BlockHeader } from "../../core/ledger/blocks/block.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import { readHeader } from "../../core/ledger/blocks/header.ts";
import type { CertifiedState, ChainPlace } from "../../core/ledger/chain/certifiedState.ts";
import { validateLink } from "../../core/ledger/chain/certifiedState.ts";
import { isReduced, reduceState } from "../../core/ledger/chain/reducedState.ts";
import { isExpired, type Retention } from "../../core/ledger/chain/retention.ts";
import { snapshotAbove } from "../../core/ledger/chain/snapshotPlan.ts";
import {
  encodeArchive,
  FULL_ARCHIVE_BYTES,
  readArchive,
  withoutNeighbours,
} from "../../core/ledger/reports/archive.ts";
import { type BlockDifferences, ownDifferences } from "../../core/ledger/reports/difference.ts";
import { cborDifferences } from "../../core/ledger/reports/differenceCodec.ts";
import {
  encodeInclusionProof,
  inclusionProofOf,
  isInclusionProofValid,
} from "../../core/ledger/reports/inclusionProof.ts";
import {
  keysOf,
  openStreetHistory,
  withRosterHistoryEntry,
} from "../../core/ledger/reports/streetHistory.ts";
import { genesisState, newestEpoch } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { encodeState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { Height, IntervalIndex } from "../../core/units.ts";
import { height } from "../../core/units.ts";
import { FinalBlocks, type FinalSource } from "../../history/finalBlocks.ts";
import type { ArchiveRange, ArchiveStore } from "../../ports/archiveStore.ts";
import type { DifferenceStore } from "../../ports/differenceStore.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import { ledgerHistory } from "./ledgerHistory.ts";
import type { ChainModules } from "./ledgerOpening.ts";
import { damagedBy, ledgerDamaged, provenSnapshot, recompute, storedBlock } from "./ledgerOpening.ts";
import { changesBetween } from "./storedRosterHistory.ts";

/** The ledger to prune, and the household whose statements are archived. */
export type PruningModules = ChainModules &
  Retention & {
    readonly statements: ArchiveStore;
    readonly differences?: DifferenceStore;
    readonly enrolled: Pick<RosterMember, "id" | "name">;
  };

/**
 * Prunes the oldest run of blocks if it has expired.
 *
 * @param head the state after the newest block
 * @param present the clock's interval, if blocks also age by the clock
 * @returns the lowest remaining height, or null if nothing is old enough
 * @throws ServiceError `LEDGER_DAMAGED`; StoreError. In both cases nothing is pruned.
 */
export async function pruneOldest(
  modules: PruningModules,
  head: LedgerState,
  present: IntervalIndex | null = null,
): Promise<Height | null> {
  const { context, store } = modules;
  // A chain must begin with a stored state, so blocks are pruned only in whole runs between snapshots.
  const lowest = await store.blockAbove(height(0));
  if (lowest === null || lowest >= head.height) return null;
  // No block may ever complete the last run, so it ends at the head. The newest block itself always stays.
  if (present === null && snapshotAbove(lowest) > head.height) return null;
  const last = height(Math.min(await lastOfRun(store, lowest), head.height));

  const header = await storedHeader(store, last);
  if (!isExpired(header, head, context.genesis.intervalMs, modules, present)) return null;

  const opening = await stateToBeginWith(modules, lowest);
  if (opening === null || opening.height === last) {
    const next = await store.blockAbove(last);
    if (next !== null) await store.dropBelow(next, null);
    return next;
  }

  // The archive is on disk before the blocks go, because nothing could rebuild it afterwards.
  const closing = await writeArchive(modules, opening, last, await ownKeys(modules, opening, head));
  await store.dropBelow(closing.height, closing.state);
  return closing.height;
}

/**
 * Removes the neighbours' data from the newest block and its state, once all older blocks are pruned. The ledger can
 * never continue afterwards, so call it only for a gateway that is no longer on the roster.
 *
 * @returns what is left of the state, or null if nothing was removed
 * @throws ServiceError `LEDGER_DAMAGED`; StoreError
 */
export async function pruneNewest(
  modules: PruningModules,
  head: LedgerState,
  present: IntervalIndex | null,
): Promise<LedgerState | null> {
  const { context, store } = modules;
  // Every start compares the whole state with a recovery that names it.
  if (head.height <= baseHeight(newestEpoch(context))) return null;
  if (store.base !== head.height || (await store.blockAbove(height(0))) !== head.height) return null;

  const stored = await storedBlock(store, head.height);
  const header = await storedHeader(store, head.height);
  if (isReduced(stored.block) || !isExpired(header, head, context.genesis.intervalMs, modules, present))
    return null;

  const { state, ...block } = reduceState(stored, head, await ownKeys(modules, head, head));
  await store.replaceOnlyBlock(block, state);
  return provenSnapshot(modules, head.height);
}

/**
 * Removes the neighbours' data from a statement archive that an earlier release wrote. The new file replaces the old
 * one atomically, so a power cut leaves one of the two.
 *
 * @returns null, or the error code for which the archive was left as it is
 * @throws StoreError
 */
export async function convertArchive(
  { context, statements }: Pick<PruningModules, "context" | "statements">,
  range: ArchiveRange,
): Promise<string | null> {
  const encoded = await statements.archive(range.first, range.last);
  if (encoded === null) return null;
  const stored = readArchive(encoded);
  if (stored.kind !== "accept") return stored.code;

  const reduced = withoutNeighbours(context, stored.value);
  if (reduced.kind !== "accept") return reduced.code;
  if (reduced.value !== stored.value) await statements.keep(range, encodeArchive(reduced.value));
  return null;
}

/**
 * Returns the header of a stored block.
 *
 * @throws ServiceError `LEDGER_DAMAGED` if the block is missing or unreadable
 */
export async function storedHeader(store: LedgerStore, at: Height): Promise<BlockHeader> {
  const read = readHeader((await storedBlock(store, at)).block);
  if (read.kind !== "accept") throw damagedBy(at, read);
  return read.value.header;
}

/**
 * Returns the last height of the run to prune. Below the base, the blocks end where this gateway was when it
 * adopted a snapshot.
 */
async function lastOfRun(store: LedgerStore, lowest: Height): Promise<Height> {
  const bound = snapshotAbove(lowest);
  if (lowest >= store.base) return bound;
  let last = lowest;
  while (last < bound && last < store.base && (await store.blockAbove(last)) === last + 1)
    last = height(last + 1);
  return last;
}

/**
 * Returns the state from which the archive starts. Returns null for blocks below the base whose state an
 * older release did not keep, because no statement can be made from those.
 */
async function stateToBeginWith(modules: ChainModules, lowest: Height): Promise<LedgerState | null> {
  const { context, store } = modules;
  if (store.snapshotHeights().includes(lowest)) return provenSnapshot(modules, lowest);
  if (lowest === 1) return genesisState(context);
  if (lowest < store.base) return null;
  throw ledgerDamaged(lowest, "SNAPSHOT_MISSING");
}

/**
 * Returns all of the household's keys. It may have had another key and name at the time, and the membership
 * history links those to the current ones. It also tells the household from an earlier one of the same name.
 */
export async function ownKeys(
  { context, store, enrolled }: ChainModules & Pick<PruningModules, "enrolled">,
  opening: LedgerState,
  head: LedgerState,
): Promise<ReadonlySet<MemberId>> {
  let book = openStreetHistory(context.genesis, opening, context.epochs);
  for await (const { entry } of changesBetween(store, height(0), head.height))
    book = withRosterHistoryEntry(book, entry);
  return new Set([enrolled.id, ...keysOf(book, enrolled.id), ...keysOf(book, enrolled.name)]);
}

/**
 * Writes a statement archive and returns its closing state. The archive ends at `last`, or earlier if it is
 * full.
 */
async function writeArchive(
  modules: PruningModules,
  opening: LedgerState,
  last: Height,
  keys: ReadonlySet<MemberId>,
): Promise<CertifiedState> {
  const { context, store, statements } = modules;

  const inclusionProofs: Uint8Array[] = [];
  const differences = new Map<Height, BlockDifferences>();
  const finalBlocks = new FinalBlocks(context);
  let place: ChainPlace = opening;
  for (let bytes = 0; place.height < last && bytes < FULL_ARCHIVE_BYTES;) {
    const next = await inclusionProofAbove(modules, place, keys);
    inclusionProofs.push(next.excerpt);
    bytes += next.excerpt.length;
    place = next.place;

    const { final } = await finalBlocks.complete(next.block, finalSource(modules, opening.height));
    if (final === undefined) continue;
    const own = ownDifferences(final, keys);
    differences.set(place.height, own);
    bytes += encode(cborDifferences(own)).length;
  }

  const state = store.snapshotHeights().includes(place.height)
    ? await provenSnapshot(modules, place.height)
    : await recompute(modules, opening, place.height);

  // The certified states at both ends let a reader verify the archive when its blocks are gone.
  const certified = async (end: LedgerState) => ({
    ...(await storedBlock(store, end.height)),
    state: encodeState(end),
  });
  const closing = await certified(state);
  const archive = withoutNeighbours(context, {
    keys,
    opening: opening.height === 0 ? null : await certified(opening),
    inclusionProofs,
    closing,
    differences,
  });
  if (archive.kind !== "accept") throw damagedBy(state.height, archive);
  const range = {
    first: opening.height + 1,
    last: state.height,
    from: opening.nextInterval,
    to: state.nextInterval,
  };

  await statements.keep(range, encodeArchive(archive.value));
  return closing;
}

/** Returns the oldest run of blocks, which follows block `base`, for the final settlement. */
function finalSource({ store, differences }: PruningModules, base: Height): FinalSource {
  return {
    block: (at) => store.block(at),
    base: async () => base,
    stateAfter: ledgerHistory(store).stateAfter,
    unreadable: (at) => ledgerDamaged(at, "BLOCK_MISSING"),
    differences,
  };
}

async function inclusionProofAbove(
  { context, store }: ChainModules,
  parent: ChainPlace,
  keys: ReadonlySet<MemberId>,
) {
  const stored = await storedBlock(store, height(parent.height + 1));
  const linked = validateLink(context, parent, stored);
  if (linked.kind !== "accept") throw damagedBy(stored.height, linked);
  const read = readBlock(stored.block);
  if (read.kind !== "accept") throw damagedBy(stored.height, read);
  const inclusionProof = inclusionProofOf(read.value, keys);
  if (!isInclusionProofValid(inclusionProof)) throw ledgerDamaged(stored.height, "BODY_OTHER");
  return { excerpt: encodeInclusionProof(inclusionProof), place: linked.value, block: read.value };
}
