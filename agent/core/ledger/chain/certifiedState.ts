/**
 * Checks that need no recomputation: that a block links to its parent, and that a state is the one that a
 * quorum certified.
 *
 * @source docs/reference/protocol/ledger-integrity.md; docs/reference/protocol/sync.md, "Snapshots"
 */
import type { Cbor, DecodeRefusal } from "../../codec.ts";
import { bytes, cborHash, count, hash, tuple } from "../../codec.ts";
import { MAX_CERTIFICATE_BYTES } from "../../consensus/certificateCodec.ts";
import { MAX_BODY_BYTES } from "../../consensus/messageCodec.ts";
import type { Hash } from "../../hash.ts";
import { epochAt } from "../../membership/epoch.ts";
import type { Height } from "../../units.ts";
import { height } from "../../units.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import { readHeader } from "../blocks/header.ts";
import type { BlockRefusal } from "../blocks/validateBlock.ts";
import type { LedgerContext } from "../state/context.ts";
import { type LedgerState, MAX_STATE_BYTES, readState, stateRoot } from "../state/state.ts";
import type { ChainEntry } from "./chain.ts";
import { validateDecided } from "./epochEnd.ts";

/** The height and hash of a block, to which the next block must link. */
export type ChainPlace = { readonly height: Height; readonly head: Hash };

/** The error codes for a broken link between blocks. */
export type LinkRefusal =
  DecodeRefusal | "BLOCK_WRONG_CHAIN" | "BLOCK_WRONG_HEIGHT" | "BLOCK_WRONG_PARENT" | "BLOCK_WRONG_HASH";

/** The error codes with which a certified state can be refused. */
export type CertifiedStateRefusal = BlockRefusal | "STATE_DIFFERS";

/**
 * Validates the header of a stored or fetched block: its chain, epoch, height, hash and link to its parent.
 * The body and the certificate are not checked.
 *
 * @param parent the preceding block, or null if it is not known
 * @returns the block's height and hash, or the first fault found
 */
export function validateLink(
  context: LedgerContext,
  parent: ChainPlace | null,
  entry: ChainEntry,
): Verdict<ChainPlace, LinkRefusal> {
  const read = readHeader(entry.block);
  if (read.kind !== "accept") return read;
  const { header, blockHash } = read.value;
  if (blockHash !== entry.blockHash) return reject("BLOCK_WRONG_HASH", entry.blockHash);
  const { chainId, number } = epochAt(context.epochs, header.height);
  if (header.chainId !== chainId || header.epoch !== number) return reject("BLOCK_WRONG_CHAIN");
  const isNext = parent === null || header.height === parent.height + 1;
  if (header.height !== entry.height || !isNext) return reject("BLOCK_WRONG_HEIGHT", `${header.height}`);
  if (parent !== null && header.parentHash !== parent.head)
    return reject("BLOCK_WRONG_PARENT", header.parentHash);
  return accept({ height: header.height, head: blockHash });
}

/**
 * Verifies a state against the state root in its block's header and against that block's certificate. Nothing
 * is recomputed, so this trusts the quorum that certified the block.
 *
 * @param context must have the voters of the block
 * @param encoded the state after the block
 * @param hasRoot tests whether the state root covers the state
 */
export function proveState(
  context: LedgerContext,
  entry: ChainEntry,
  encoded: Uint8Array,
  hasRoot = (state: LedgerState, root: Hash) => stateRoot(state) === root,
): Verdict<LedgerState, CertifiedStateRefusal> {
  const place = validateLink(context, null, entry);
  if (place.kind !== "accept") return place;
  const header = readHeader(entry.block);
  if (header.kind !== "accept") return header;
  const read = readState(encoded);
  if (read.kind !== "accept") return reject("STATE_DIFFERS", read.code);
  const state = read.value;
  const isOfBlock = state.height === entry.height && state.head === entry.blockHash;
  if (!isOfBlock || !hasRoot(state, header.value.header.stateRoot)) return reject("STATE_DIFFERS");
  const certified = validateDecided(context, state, entry.certificate);
  return certified.kind === "accept" ? accept(state) : certified;
}

/** A block, its certificate and the encoded state after it, which are the inputs of {@link proveState}. */
export type CertifiedState = ChainEntry & { readonly state: Uint8Array };

/** Encodes a certified state for a file. */
export function cborCertifiedState({ height, blockHash, block, certificate, state }: CertifiedState): Cbor {
  return [height, cborHash(blockHash), block, certificate, state];
}

/** Decoder of {@link cborCertifiedState}. */
export function certifiedStateDecoder(value: unknown): CertifiedState {
  const [at, blockHash, block, certificate, state] = tuple(
    count(),
    hash,
    bytes(0, MAX_BODY_BYTES),
    bytes(0, MAX_CERTIFICATE_BYTES),
    bytes(0, MAX_STATE_BYTES),
  )(value);
  return { height: height(at), blockHash, block, certificate, state };
}
