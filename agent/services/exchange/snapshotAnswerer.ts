/** Gives another gateway a piece of a certified state. */

import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import type { Height } from "../../core/units.ts";
import {
  encodeSnapshotPiece,
  PIECE_FRAME_BYTES,
  type SnapshotProof,
} from "../../core/wire/snapshotAnswer.ts";
import type { PieceRequest } from "../../core/wire/snapshotRequest.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";

/** What is answered from. */
export type SnapshotSources = {
  readonly context: LedgerContext;
  readonly store: LedgerStore;
  /** Longest answer in bytes. */
  readonly maxAnswerBytes: number;
};

/** Bytes that block and certificate cost beyond their own: heads of byte strings and of an array. */
const PROOF_FRAME_BYTES = 16;

/**
 * @param sources of this gateway
 * @param request of the other
 * @returns the piece, which fits {@link SnapshotSources.maxAnswerBytes}; null when there is none to give
 */
export async function answerSnapshot(
  { context, store, maxAnswerBytes }: SnapshotSources,
  { height, offset }: PieceRequest,
): Promise<Uint8Array | null> {
  const at = height ?? newestToGive(context, store);
  const snapshot = at === undefined ? null : await store.snapshot(at);
  if (at === undefined || snapshot === null || offset >= snapshot.state.length) return null;
  const proof = offset === 0 ? await proofOf(store, at) : null;
  const proofBytes = proof === null ? 0 : proof.block.length + proof.certificate.length + PROOF_FRAME_BYTES;
  const roomBytes = maxAnswerBytes - PIECE_FRAME_BYTES - proofBytes;
  if (roomBytes <= 0) return null;
  const bytes = snapshot.state.subarray(offset, offset + roomBytes);
  const totalBytes = snapshot.state.length;
  return encodeSnapshotPiece({ height: at, totalBytes, offset, bytes, proof }, context.roster.chainId);
}

/**
 * Of an earlier epoch only where the blocks are no way any more, since older releases refuse it; and never that of a
 * block which a recovery adopted without COMMITs.
 */
function newestToGive(context: LedgerContext, store: LedgerStore): Height | undefined {
  const lowest = store.base === 0 ? baseHeight(newestEpoch(context)) + 1 : store.base;
  const adopted = context.epochs
    .filter(({ recovery }) => recovery !== null && recovery.prepared !== null)
    .map(baseHeight);
  return store.snapshotHeights().find((at) => at >= lowest && !adopted.includes(at));
}

async function proofOf(store: LedgerStore, at: PieceRequest["height"] & {}): Promise<SnapshotProof | null> {
  const stored = await store.block(at);
  return stored === null ? null : { block: stored.block, certificate: stored.certificate };
}
