/**
 * Fetches the blocks below a ledger's first block, down to the next snapshot. Their hash chain must lead to
 * that first block before anything else is checked. They are then recomputed like any other block.
 *
 * @source docs/concepts/data-retention.md, "After an SD card is replaced"
 */

import { readBlock } from "../../core/ledger/blocks/block.ts";
import { encodedBlockProtocolVersion } from "../../core/ledger/blocks/blockProtocolVersion.ts";
import { isBound } from "../../core/ledger/blocks/bodyTree.ts";
import { readHeader } from "../../core/ledger/blocks/header.ts";
import type { ChainPlace } from "../../core/ledger/chain/certifiedState.ts";
import { proveState } from "../../core/ledger/chain/certifiedState.ts";
import { verifyNext } from "../../core/ledger/chain/chain.ts";
import { validateRosterHistoryEnd } from "../../core/ledger/chain/knownVoters.ts";
import { rosterHistoryEntry } from "../../core/ledger/chain/rosterHistoryEntry.ts";
import { snapshotBelow } from "../../core/ledger/chain/snapshotPlan.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { genesisState } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { epochAt } from "../../core/membership/epoch.ts";
import type { Height } from "../../core/units.ts";
import { DAY_MS, height, intervalIndex, round } from "../../core/units.ts";
import type { Verdict } from "../../core/verdict.ts";
import { accept, ignore, reject } from "../../core/verdict.ts";
import type { CertifiedBlock } from "../../core/wire/syncAnswer.ts";
import { readSyncAnswer } from "../../core/wire/syncAnswer.ts";
import { encodeSyncRequest, NOTHING_HELD } from "../../core/wire/syncRequest.ts";
import type { StoredBlock, StoredChange, StoredPast } from "../../ports/ledgerStore.ts";
import { PAUSE_FACTOR } from "../ledger/ledgerAudit.ts";
import { MIN_FREE_BYTES } from "../voting/diskGuard.ts";
import type { FetchModules } from "./rosterHistoryFetch.ts";
import { fetchRosterHistory } from "./rosterHistoryFetch.ts";
import { fetchUnproven } from "./snapshotFetch.ts";

/** The dependencies for fetching old blocks from one peer. */
export type BackfillModules = Omit<FetchModules, "state"> & {
  /** The newest protocol version that this gateway may store. */
  readonly knows: number;
};

/** Old blocks are fetched only with at least this much free space, because storing votes matters more. */
export const PAST_FREE_BYTES = 4 * MIN_FREE_BYTES;
/** The limit on unverified blocks in memory: twice what the largest street produces between two snapshots. */
const MAX_STRETCH_BYTES = 33_554_432;
/**
 * The pause between two requests. A gateway answers 16 requests a second, and normal sync needs enough of
 * them.
 */
const REQUEST_GAP_MS = 250;
/** The whole street shares a relay's daily limit, and old blocks may take a twentieth of its default. */
const RELAYED_BYTES_A_DAY = 100_000_000;
const BLANK_SUMMARY = { ...NOTHING_HELD, round: round(0), nextInterval: intervalIndex(0) };

/** Returns how long to wait after old blocks of this size have come through a relay. */
export function relayedWaitMs(bytes: number): number {
  return (bytes / RELAYED_BYTES_A_DAY) * DAY_MS;
}

/**
 * Fetches and verifies the blocks that lead up to `base`, the first block of the ledger.
 *
 * @returns the blocks; `ignore` if the peer does not have them; `reject` if the peer sent invalid data
 */
export async function fetchBackfill(
  modules: BackfillModules,
  base: ChainPlace,
): Promise<Verdict<StoredPast>> {
  const { context } = modules;
  const fetching = { ...modules, state: genesisState(context) };
  const lowest = snapshotBelow(base.height);

  // Fetch the state first, so that no blocks are downloaded from a peer that no longer has it.
  const unproven = lowest === 0 ? accept(null) : await fetchUnproven(fetching, lowest);
  if (unproven.kind !== "accept") return unproven;

  // The blocks must lead to the first one that this gateway already trusts. That link proves them, and the state
  // below them.
  const linked = await fetchLinked(modules, lowest, base);
  if (linked.kind !== "accept") return linked;
  const { parent, blocks } = linked.value;
  if (unproven.value === null) return recomputed(fetching, blocks);

  const { state, ...first } = { ...unproven.value, blockHash: parent.head };
  const proven = proveFirst(context, first, state);
  if (proven.kind !== "accept") return proven;

  // In an earlier epoch, the stored membership history does not reach down to that state, so it is fetched too.
  const hasRosterHistory = epochAt(context.epochs, lowest) === epochAt(context.epochs, base.height);
  const history = hasRosterHistory ? accept([]) : await rosterHistoryTo(fetching, proven.value);
  if (history.kind !== "accept") return history;

  // Every block is computed again from the proven state, as if it had just been decided.
  const above = await recomputed({ ...modules, state: proven.value }, blocks);
  if (above.kind !== "accept") return above;

  const snapshot = { height: lowest, blockHash: parent.head, state };
  return accept({
    blocks: [first, ...blocks],
    snapshot,
    changes: [...history.value, ...above.value.changes],
  });
}

function proveFirst(context: LedgerContext, first: StoredBlock, state: Uint8Array): Verdict<LedgerState> {
  const read = readBlock(first.block);
  // [REJECT] the body does not match the header
  if (read.kind !== "accept" || !isBound(read.value)) return reject("SYNC_BODY_OTHER", first.blockHash);
  return proveState(context, first, state);
}

async function fetchLinked(
  modules: BackfillModules,
  above: Height,
  base: ChainPlace,
): Promise<Verdict<{ readonly parent: ChainPlace; readonly blocks: readonly StoredBlock[] }>> {
  const fetched = await fetchBlocks(modules, above, base.height);
  if (fetched.kind !== "accept") return fetched;
  const blocks: StoredBlock[] = [];
  let parent = base;
  for (const certified of fetched.value.toReversed()) {
    const read = readHeader(certified.block);
    if (read.kind !== "accept") return read;
    const { header, blockHash } = read.value;
    // [REJECT] the block is not an ancestor in this chain
    if (blockHash !== parent.head) return reject("BLOCK_WRONG_HASH", blockHash);
    blocks.unshift({ ...certified, height: header.height, blockHash });
    parent = { height: height(header.height - 1), head: header.parentHash };
  }
  return accept({ parent, blocks });
}

/** Requests blocks as if this gateway's head were at `above`. */
async function fetchBlocks(
  { context: { roster }, clock, maxAnswerBytes, ask, knows }: BackfillModules,
  above: Height,
  until: Height,
): Promise<Verdict<readonly CertifiedBlock[]>> {
  const blocks: CertifiedBlock[] = [];
  for (let bytes = 0; above + blocks.length < until;) {
    await pause(clock, REQUEST_GAP_MS);
    const received = await ask(
      encodeSyncRequest({ ...BLANK_SUMMARY, knows, head: height(above + blocks.length) }, roster),
    );

    if (received === null) return ignore("PAST_NOT_GIVEN");
    const read = readSyncAnswer(received, roster.chainId, maxAnswerBytes);
    if (read.kind !== "accept") return read;

    // The bytes are bounded, and an empty response ends the download, so that a peer cannot keep it going for ever.
    bytes += received.length;
    if (read.value.blocks.length === 0 || bytes > MAX_STRETCH_BYTES) return ignore("PAST_NOT_GIVEN");
    if (read.value.blocks.some(({ block }) => encodedBlockProtocolVersion(block) > knows))
      return ignore("PAST_NOT_GIVEN");
    blocks.push(...read.value.blocks);
  }
  return accept(blocks.slice(0, until - above));
}

/**
 * Fetches the membership history up to `state`. A ledger stores the history of every epoch for which it has a
 * state.
 */
async function rosterHistoryTo(
  modules: FetchModules,
  state: LedgerState,
): Promise<Verdict<readonly StoredChange[]>> {
  const history = await fetchRosterHistory(modules, state.height);
  if (history.kind !== "accept") return history;
  const end = validateRosterHistoryEnd(history.value.voters, state);
  return end.kind === "accept" ? accept(history.value.changes) : end;
}

async function recomputed(
  { context, clock, state: from }: FetchModules,
  blocks: readonly StoredBlock[],
): Promise<Verdict<StoredPast>> {
  const changes: StoredChange[] = [];
  let state = from;
  for (const stored of blocks) {
    const fromMs = clock.monotonicMs();
    const verified = verifyNext(context, state, stored);
    if (verified.kind !== "accept") return verified;
    state = verified.value.state;
    const entry = rosterHistoryEntry(stored.block, stored.certificate, state);
    if (entry !== null) changes.push({ height: stored.height, entry });
    await pause(clock, PAUSE_FACTOR * (clock.monotonicMs() - fromMs));
  }
  return accept({ blocks, snapshot: null, changes });
}

function pause(clock: BackfillModules["clock"], delayMs: number): Promise<void> {
  return new Promise((resolve) => void clock.after(delayMs, resolve));
}
