/**
 * Fetches another gateway's newest certified state in pieces, and verifies it before it is used. The proof
 * comes with the first piece, so an invalid proof wastes only one piece.
 */
import { joinBytes } from "../../core/bytes.ts";
import { readHeader } from "../../core/ledger/blocks/header.ts";
import { validateCertificate } from "../../core/ledger/blocks/validateBlock.ts";
import type { CertifiedState } from "../../core/ledger/chain/certifiedState.ts";
import { proveState, validateLink } from "../../core/ledger/chain/certifiedState.ts";
import { validateEpochEnd } from "../../core/ledger/chain/epochEnd.ts";
import { type KnownVoters, validateRosterHistoryEnd } from "../../core/ledger/chain/knownVoters.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { type LedgerState, MAX_STATE_BYTES } from "../../core/ledger/state/state.ts";
import type { Height } from "../../core/units.ts";
import { accept, ignore, reject, type Verdict } from "../../core/verdict.ts";
import { readSnapshotPiece, type SnapshotPiece, type SnapshotProof } from "../../core/wire/snapshotAnswer.ts";
import { encodeSnapshotRequest } from "../../core/wire/snapshotRequest.ts";
import type { StoredBlock, StoredChange } from "../../ports/ledgerStore.ts";
import { type FetchModules, fetchRosterHistory } from "./rosterHistoryFetch.ts";

/** A certified state with its proof, and the roster changes that led to its voters. */
export type ProvenSnapshot = {
  readonly block: StoredBlock;
  readonly state: LedgerState;
  readonly changes: readonly StoredChange[];
};

/**
 * The minimum size of every piece but the last, so that a malicious peer cannot stretch one state over a
 * million requests.
 */
const MIN_PIECE_BYTES = 4_096;
/**
 * Each received byte adds time to the deadline at this rate, so that no membership history is too long for a
 * 600 kbit/s connection.
 */
const SLOWEST_BYTES_PER_MS = 75;
/**
 * The additional time to wait for one peer's responses, during which no other peer is asked. A slower peer is
 * not penalised, but the blocks are then fetched from others.
 */
export const MAX_WAIT_MS = 300_000;

/**
 * Fetches and verifies a peer's newest snapshot, which must be higher than `above`.
 *
 * @returns the snapshot; `ignore` if the peer does not respond; `reject` if it sent invalid data
 */
export async function fetchSnapshot(from: FetchModules, above: Height): Promise<Verdict<ProvenSnapshot>> {
  const modules = { ...from, ask: askWithDeadline(from) };
  // The first piece carries the proof, so a false snapshot is refused before the rest is downloaded.
  const first = await askPiece(modules, null, 0);
  if (first.kind !== "accept") return first;
  const { proof, height, totalBytes } = first.value;
  if (proof === null) return reject("SNAPSHOT_UNPROVEN");
  // [REJECT] snapshots that are too low would advance this gateway in small steps and make it skip the blocks
  // in between
  if (height <= above) return reject("SNAPSHOT_TOO_LOW", `height ${height}`);

  // The voters may have changed since this gateway's head. The history says whose signatures the proof needs.
  const history = await fetchRosterHistory(modules, height);
  if (history.kind !== "accept") return history;
  const { voters, changes } = history.value;
  const block = validateSnapshotProof(modules.context, voters, height, proof);
  if (block.kind !== "accept") return block;

  // The certified block has the state's hash, so the state itself need not be trusted.
  const encoded = await fetchRest(modules, first.value);
  if (encoded.kind !== "accept") return encoded;
  if (encoded.value.length !== totalBytes) return reject("SNAPSHOT_PIECE_OTHER", "length");
  const proven = proveState(modules.context, block.value, encoded.value);
  if (proven.kind !== "accept") return proven;
  const inEpoch = validateEpochEnd(modules.context, proven.value);
  if (inEpoch.kind !== "accept") return inEpoch;

  // [REJECT] the snapshot has voters that the membership history does not confirm
  const state = validateRosterHistoryEnd(voters, proven.value);
  return state.kind === "accept" ? accept({ block: block.value, state: state.value, changes }) : state;
}

/**
 * Fetches the block, certificate and state of the snapshot at `height` without verifying them. The caller
 * must check them against a block hash that it knows.
 */
export async function fetchUnproven(
  modules: FetchModules,
  height: Height,
): Promise<Verdict<Omit<CertifiedState, "blockHash">>> {
  const first = await askPiece(modules, height, 0);
  if (first.kind !== "accept") return first;
  const { proof } = first.value;
  if (proof === null) return reject("SNAPSHOT_UNPROVEN");
  const state = await fetchRest(modules, first.value);
  return state.kind === "accept" ? accept({ height, ...proof, state: state.value }) : state;
}

/**
 * Wraps `ask` with a total time limit. Otherwise a peer could send short responses, each just in time,
 * without end.
 */
function askWithDeadline({ ask, clock }: FetchModules): FetchModules["ask"] {
  let waitedMs = 0;
  return async (request) => {
    if (waitedMs >= MAX_WAIT_MS) return null;
    const fromMs = clock.monotonicMs();
    const received = await ask(request);
    waitedMs += clock.monotonicMs() - fromMs - (received?.length ?? 0) / SLOWEST_BYTES_PER_MS;
    return received;
  };
}

/** [REJECT] The block must have been decided by a quorum of the voters. */
function validateSnapshotProof(
  context: LedgerContext,
  voters: KnownVoters,
  height: Height,
  { block, certificate }: SnapshotProof,
): Verdict<StoredBlock> {
  const read = readHeader(block);
  if (read.kind !== "accept") return read;
  const { blockHash } = read.value;
  const stored = { height, blockHash, block, certificate };
  const linked = validateLink(context, null, stored);
  if (linked.kind !== "accept") return linked;
  const certified = validateCertificate(context, { ...voters, height, head: blockHash }, certificate);
  return certified.kind === "accept" ? accept(stored) : certified;
}

async function fetchRest(modules: FetchModules, first: SnapshotPiece): Promise<Verdict<Uint8Array>> {
  const { height, totalBytes } = first;
  const pieces = [first.bytes];
  let offset = first.bytes.length;
  while (offset < totalBytes) {
    const next = await askPiece(modules, height, offset);
    if (next.kind !== "accept") return next;
    const { bytes, ...piece } = next.value;
    // [REJECT] the piece belongs to another state
    if (piece.height !== height || piece.totalBytes !== totalBytes || piece.offset !== offset)
      return reject("SNAPSHOT_PIECE_OTHER", `height ${piece.height}, offset ${piece.offset}`);
    pieces.push(bytes);
    offset += bytes.length;
    // [REJECT] with such short pieces the download would never finish
    if (offset < totalBytes && bytes.length < MIN_PIECE_BYTES) return reject("SNAPSHOT_PIECE_SHORT");
  }

  return offset <= MAX_STATE_BYTES ? accept(joinBytes(...pieces)) : reject("SNAPSHOT_PIECE_OTHER", "length");
}

async function askPiece(
  { context, maxAnswerBytes, ask }: FetchModules,
  height: Height | null,
  offset: number,
): Promise<Verdict<SnapshotPiece>> {
  const received = await ask(encodeSnapshotRequest({ kind: "piece", height, offset }, context.roster));
  if (received === null) return ignore("SNAPSHOT_UNANSWERED");
  return readSnapshotPiece(received, context.roster.chainId, maxAnswerBytes);
}
