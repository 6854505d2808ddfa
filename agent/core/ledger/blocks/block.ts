/**
 * A block's header and body, and their canonical encoding. A block's hash is the hash of its header. The
 * header commits to the body with one Merkle root, and to the resulting state with another.
 */
import {
  bytes,
  type Cbor,
  cborHash,
  count,
  type DecodeRefusal,
  decode,
  encode,
  extensibleTuple,
  hash,
  interval,
  list,
  nullable,
  oneOf,
  shape,
  tuple,
  withOptionalFields,
} from "../../codec.ts";
import { MAX_CERTIFICATE_BYTES } from "../../consensus/certificateCodec.ts";
import type { Mandate } from "../../consensus/mandate.ts";
import { MAX_BODY_BYTES } from "../../consensus/messageCodec.ts";
import { MAX_DECISIONS_PER_BLOCK, type Resolution } from "../../council/council.ts";
import { cborResolution, resolutionDecoder } from "../../council/councilCodec.ts";
import { type Hash, hashOf } from "../../hash.ts";
import { type MemberId, memberDecoder, memberIdBytes } from "../../membership/address.ts";
import { protocolVersionDecoder } from "../../membership/contracts.ts";
import { type Height, height, type IntervalIndex, type Term, term } from "../../units.ts";
import type { Verdict } from "../../verdict.ts";
import { cborLate, type LateEntry, lateDecoder } from "../settlement/lateSection.ts";
import { cborInterval, intervalDecoder, type SettledInterval } from "../settlement/settledInterval.ts";
import {
  cborSettledTransaction,
  type SettledTransaction,
  settledTransaction,
} from "../settlement/settledTransaction.ts";

/** The ways in which the DSO named in a header can have obtained its office. */
const MANDATE_KINDS = [
  "genesis",
  "continued",
  "term-end",
  "recall",
] as const satisfies readonly Mandate["kind"][];

/** The fields that a block's hash covers. The layout is the same in every protocol version. */
export type BlockHeader = {
  /** The protocol version under which the block is computed. */
  readonly rules: number;
  readonly chainId: Hash;
  readonly epoch: number;
  readonly height: Height;
  readonly parentHash: Hash;
  /** The first interval that the block settles. `to` is the last. */
  readonly from: IntervalIndex;
  readonly to: IntervalIndex;
  readonly dso: MemberId;
  readonly term: Term;
  readonly mandate: Mandate["kind"];
  readonly bodyRoot: Hash;
  readonly stateRoot: Hash;
};

/** What a block settles, and the certificates that prove its parent and its DSO's mandate. */
export type BlockBody = {
  /** The parent's commit certificate, or null at height 1. */
  readonly parentCertificate: Uint8Array | null;
  /** The round-change certificate, or null unless the mandate is a recall. */
  readonly mandateProof: Uint8Array | null;
  /** Readings for intervals that were closed before this block, sorted by member and then by time. */
  readonly late: readonly LateEntry[];
  readonly intervals: readonly SettledInterval[];
  /** Sorted by signer, then sequence number. */
  readonly transactions: readonly SettledTransaction[];
  /** The member proposals that end with this block. Absent if there are none. */
  readonly decisions?: readonly Resolution[];
};

export type Block = { readonly header: BlockHeader; readonly body: BlockBody };

/** The most intervals that one block settles, which is one day of 15-minute intervals. */
export const MAX_INTERVALS_PER_BLOCK = 96;
/**
 * The most transactions in one block. It is enough for all pending transactions of every signer in the
 * largest street.
 */
export const MAX_TRANSACTIONS_PER_BLOCK = 1_056;
/** Returns the hash that identifies a block. */
export function blockHash(header: BlockHeader): Hash {
  return hashOf(encode(cborHeader(header)));
}

/** Returns the canonical bytes of a block, as it is proposed and stored. */
export function encodeBlock(block: Block): Uint8Array {
  const { parentCertificate, mandateProof, late, intervals, transactions, decisions } = block.body;
  return encode([
    cborHeader(block.header),
    withOptionalFields(
      [
        parentCertificate,
        mandateProof,
        late.map(cborLate),
        intervals.map(cborInterval),
        transactions.map(cborSettledTransaction),
      ],
      decisions?.map(cborResolution) ?? null,
    ),
  ]);
}

/** Decodes a block without verifying it. */
export function readBlock(encoded: Uint8Array): Verdict<Block, DecodeRefusal> {
  return decode(encoded, blockDecoder, MAX_BODY_BYTES);
}

/** Encodes a header as a list of its twelve fields. */
export function cborHeader(header: BlockHeader): Cbor {
  return [
    header.rules,
    cborHash(header.chainId),
    header.epoch,
    header.height,
    cborHash(header.parentHash),
    header.from,
    header.to,
    memberIdBytes(header.dso),
    header.term,
    header.mandate,
    cborHash(header.bodyRoot),
    cborHash(header.stateRoot),
  ];
}

function blockDecoder(value: unknown): Block {
  const [header, [parentCertificate, mandateProof, late, intervals, transactions, decisions]] = tuple(
    headerDecoder,
    extensibleTuple(
      5,
      nullable(bytes(0, MAX_CERTIFICATE_BYTES)),
      nullable(bytes(0, MAX_CERTIFICATE_BYTES)),
      lateDecoder,
      list(intervalDecoder, MAX_INTERVALS_PER_BLOCK),
      list(settledTransaction, MAX_TRANSACTIONS_PER_BLOCK),
      nullable(list(resolutionDecoder, MAX_DECISIONS_PER_BLOCK)),
    ),
  )(value);
  if (decisions?.length === 0) throw shape("a decision", decisions);
  const body = { parentCertificate, mandateProof, late, intervals, transactions };
  return { header, body: decisions === null ? body : { ...body, decisions } };
}

/** Decodes a header. */
export function headerDecoder(value: unknown): BlockHeader {
  const [rules, chainId, epoch, at, parentHash, from, to, dso, inTerm, mandate, body, state] = tuple(
    protocolVersionDecoder,
    hash,
    count(),
    count(),
    hash,
    interval,
    interval,
    memberDecoder,
    count(),
    oneOf(MANDATE_KINDS),
    hash,
    hash,
  )(value);
  return {
    rules,
    chainId,
    epoch,
    height: height(at),
    parentHash,
    from,
    to,
    dso,
    term: term(inTerm),
    mandate,
    bodyRoot: body,
    stateRoot: state,
  };
}
