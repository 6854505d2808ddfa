/**
 * The queries with which a gateway lists and fetches a neighbour's recovery documents.
 *
 * @source docs/reference/protocol/recovery-requests.md, "Distribution"
 */

import {
  bytes,
  cborHash,
  count,
  type DecodeRefusal,
  type Decoder,
  decode,
  encode,
  hash,
  list,
  oneOf,
  tuple,
} from "../codec.ts";
import type { Hash } from "../hash.ts";
import { MAX_EPOCHS } from "../membership/epoch.ts";
import { MAX_MEMBERS } from "../membership/genesis.ts";
import type { Verdict } from "../verdict.ts";
import { MAX_DOCUMENT_BYTES } from "./recoveryDocuments.ts";

/** A piece is half of the largest response that the smallest street allows. */
export const PIECE_BYTES = 131_072;
/** A list has at most one request, one answer of each member and one genesis. */
const MAX_DOCUMENTS = MAX_MEMBERS + 2;
const MAX_QUERY_BYTES = 64;

/** `digest` is the hash of the asking gateway's own list, and `epoch` is the number of its epoch. */
export type RecoveryQuery =
  | { readonly kind: "list"; readonly epoch: number; readonly digest: Hash }
  | { readonly kind: "piece"; readonly document: Hash; readonly offset: number };

export function encodeQuery(query: RecoveryQuery): Uint8Array {
  return query.kind === "list"
    ? encode([0, query.epoch, cborHash(query.digest)])
    : encode([1, cborHash(query.document), query.offset]);
}

export function readQuery(encoded: Uint8Array): Verdict<RecoveryQuery, DecodeRefusal> {
  return decode(encoded, queryDecoder, MAX_QUERY_BYTES);
}

export function encodeDocumentList(documents: readonly Hash[]): Uint8Array {
  return encode(documents.map(cborHash));
}

export function readDocumentList(encoded: Uint8Array): Verdict<readonly Hash[], DecodeRefusal> {
  return decode(encoded, list(hash, MAX_DOCUMENTS), PIECE_BYTES);
}

const queryDecoder: Decoder<RecoveryQuery> = (value) => {
  if (Array.isArray(value) && value[0] === 0) {
    const [, epoch, digest] = tuple(count(), count(MAX_EPOCHS), hash)(value);
    return { kind: "list", epoch, digest };
  }

  const [, document, offset] = tuple(oneOf([1]), hash, count(MAX_DOCUMENT_BYTES))(value);
  return { kind: "piece", document, offset };
};

/** Encodes the piece of a document that starts at `offset`. A piece that is not full is the last one. */
export function encodePiece(document: Uint8Array, offset: number): Uint8Array {
  return encode(document.subarray(offset, offset + PIECE_BYTES));
}

export function readPiece(encoded: Uint8Array): Verdict<Uint8Array, DecodeRefusal> {
  return decode(encoded, bytes(0, PIECE_BYTES), encoded.length);
}
