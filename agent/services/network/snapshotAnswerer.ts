/** Serves pieces of a certified state to other gateways. */

import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import { baseHeight } from "../../core/membership/epoch.ts";
import { type Height, height as heightOf } from "../../core/units.ts";
import {
  encodeSnapshotPiece,
  PIECE_FRAME_BYTES,
  type SnapshotProof,
} from "../../core/wire/snapshotAnswer.ts";
import type { PieceRequest } from "../../core/wire/snapshotRequest.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { IsServed } from "./servedPast.ts";

/** The sources of a snapshot response. */
export type SnapshotSources = {
  readonly context: LedgerContext;
  readonly store: LedgerStore;
  /** The maximum size of a response. */
  readonly maxAnswerBytes: number;
};

/** The CBOR overhead of the block and the certificate: the headers of two byte strings and an array. */
const PROOF_FRAME_BYTES = 16;

/**
 * Returns the requested piece, no larger than {@link SnapshotSources.maxAnswerBytes}, or null if it is not
 * available to the requester.
 */
export async function answerSnapshot(
  { context, store, maxAnswerBytes }: SnapshotSources,
  { height, offset }: PieceRequest,
  isServed: IsServed,
): Promise<Uint8Array | null> {
  const at = height ?? newestToGive(context, store, await isServed(heightOf(1)));
  if (at === undefined || !(await isServed(at))) return null;

  const snapshot = await store.snapshot(at);
  if (snapshot === null || offset >= snapshot.state.length) return null;
  const proof = offset === 0 ? await proofOf(store, at) : null;
  const proofBytes = proof === null ? 0 : proof.block.length + proof.certificate.length + PROOF_FRAME_BYTES;
  const availableBytes = maxAnswerBytes - PIECE_FRAME_BYTES - proofBytes;
  if (availableBytes <= 0) return null;
  const bytes = snapshot.state.subarray(offset, offset + availableBytes);
  const totalBytes = snapshot.state.length;
  return encodeSnapshotPiece({ height: at, totalBytes, offset, bytes, proof }, context.roster.chainId);
}

/**
 * Returns the height of the newest snapshot that may be served. One from an earlier epoch is served only if
 * the requester cannot get the early blocks, because older releases refuse it. The snapshot of a block that a
 * recovery adopted without COMMITs is never served.
 */
function newestToGive(
  context: LedgerContext,
  store: LedgerStore,
  isFirstServed: boolean,
): Height | undefined {
  const lowest = store.base === 0 && isFirstServed ? baseHeight(newestEpoch(context)) + 1 : store.base;
  const adopted = context.epochs
    .filter(({ recovery }) => recovery !== null && recovery.prepared !== null)
    .map(baseHeight);
  return store.snapshotHeights().find((at) => at >= lowest && !adopted.includes(at));
}

async function proofOf(store: LedgerStore, at: PieceRequest["height"] & {}): Promise<SnapshotProof | null> {
  const stored = await store.block(at);
  return stored === null ? null : { block: stored.block, certificate: stored.certificate };
}
