/**
 * A region's answer to an upload. It is not signed. The gateway verifies each transaction in it, and a false height
 * only makes it send other blocks.
 *
 * @source docs/reference/protocol/uploads.md, "Answer"
 */
import {
  type Cbor,
  cborHash,
  count,
  type DecodeRefusal,
  decode,
  encode,
  hash,
  list,
  nullable,
  oneOf,
  text,
  tuple,
} from "../codec.ts";
import type { Hash } from "../hash.ts";
import {
  cborTransaction,
  MAX_TRANSACTION_BYTES,
  MAX_WAITING_PER_SIGNER,
  type SignedTransaction,
  signedTransaction,
} from "../ledger/state/transaction.ts";
import type { Verdict } from "../verdict.ts";

/** The most policy versions that an answer lists. It is twice the number of policies in a state. */
export const MAX_HELD_POLICIES = 32;
/** The maximum length of a refusal's detail, in characters. */
export const MAX_DETAIL_CHARACTERS = 200;
/** The maximum size of an answer: the transactions that one block takes, and the other fields. */
export const MAX_ANSWER_BYTES = MAX_WAITING_PER_SIGNER * MAX_TRANSACTION_BYTES + 2_048;

const MAGIC = "edso-upload-answer";
const VERSION = 1;

/** What a region holds of a street, and therefore what it wants next. */
export type Wanted = {
  readonly chainId: Hash;
  /** The height of the first block that the region lacks. */
  readonly next: number;
  /** The height of its newest entry of the membership history, or 0. */
  readonly rosterHeight: number;
  /** The newest epoch of its genesis file. */
  readonly epoch: number;
  /** The versions of its newest policies. */
  readonly policies: readonly number[];
};

/** An answer. Every status code of the upload route has this body. */
export type UploadAnswer = {
  /** Why the upload was not stored, or null if it was. */
  readonly refusal: { readonly code: string; readonly detail: string } | null;
  /** Null if the region could not verify the sender, or could not read its database. */
  readonly wanted: Wanted | null;
  /** The GridAdmin's transactions that wait for this street, by sequence number. */
  readonly transactions: readonly SignedTransaction[];
};

/** Encodes an answer. A long detail is shortened, and characters outside printable ASCII are replaced. */
export function encodeUploadAnswer({ refusal, wanted, transactions }: UploadAnswer): Uint8Array {
  const detail = refusal?.detail.slice(0, MAX_DETAIL_CHARACTERS).replace(/[^ -~]/g, "?") ?? "";
  return encode([
    MAGIC,
    VERSION,
    refusal && [refusal.code, detail],
    wanted && cborWanted(wanted),
    transactions.map(cborTransaction),
  ]);
}

/** Decodes an untrusted answer. The signatures of its transactions are not verified. */
export function readUploadAnswer(encoded: Uint8Array): Verdict<UploadAnswer, DecodeRefusal> {
  return decode(encoded, answerDecoder, MAX_ANSWER_BYTES);
}

function cborWanted({ chainId, next, rosterHeight, epoch, policies }: Wanted): Cbor {
  return [cborHash(chainId), next, rosterHeight, epoch, policies];
}

function wantedDecoder(value: unknown): Wanted {
  const [chainId, next, rosterHeight, epoch, policies] = tuple(
    hash,
    count(),
    count(),
    count(),
    list(count(), MAX_HELD_POLICIES),
  )(value);
  return { chainId, next, rosterHeight, epoch, policies };
}

function answerDecoder(value: unknown): UploadAnswer {
  const [, , refusal, wanted, transactions] = tuple(
    oneOf([MAGIC]),
    oneOf([VERSION]),
    nullable(tuple(text(64, /^[A-Z0-9_]+$/), text(MAX_DETAIL_CHARACTERS, /^[ -~]*$/))),
    nullable(wantedDecoder),
    list(signedTransaction, MAX_WAITING_PER_SIGNER),
  )(value);
  return { refusal: refusal && { code: refusal[0], detail: refusal[1] }, wanted, transactions };
}
