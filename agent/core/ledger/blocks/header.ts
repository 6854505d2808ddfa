/**
 * Reads the header of an encoded block without decoding its body. This is enough to follow the chain's hash
 * links.
 */
import { type DecodeRefusal, decode } from "../../codec.ts";
import { type Hash, hashOf } from "../../hash.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import { type BlockHeader, headerDecoder } from "./block.ts";

/**
 * The maximum size of an encoded header: twelve fields of at most 33 bytes, and the name of the mandate kind.
 */
export const MAX_HEADER_BYTES = 512;
/**
 * The first byte of a block, which is a CBOR array of header and body.
 *
 * @source RFC 8949 §3.1
 */
const ARRAY_OF_TWO = 0x82;
const ARRAY = 4;
/** The smallest array length that does not fit in the first byte of a CBOR item. */
const LONG_ARRAY = 24;

/** A decoded header and its block's hash. */
export type ReadHeader = { readonly header: BlockHeader; readonly blockHash: Hash };

/** Decodes the header of an encoded block. The body is not read, and nothing is verified. */
export function readHeader(encoded: Uint8Array): Verdict<ReadHeader, DecodeRefusal> {
  const bytes = headerBytes(encoded);
  return bytes === null ? reject("NOT_CBOR", "no header") : decodeHeader(bytes);
}

/** Returns the header's bytes within an encoded block, or null if there is no header. */
export function headerBytes(encoded: Uint8Array): Uint8Array | null {
  const end = encoded[0] === ARRAY_OF_TWO ? endOfFlatArray(encoded, 1) : null;
  return end === null ? null : encoded.subarray(1, end);
}

/** Decodes untrusted bytes that hold only a header. */
export function decodeHeader(bytes: Uint8Array): Verdict<ReadHeader, DecodeRefusal> {
  const decoded = decode(bytes, headerDecoder, MAX_HEADER_BYTES);
  return decoded.kind === "accept" ? accept({ header: decoded.value, blockHash: hashOf(bytes) }) : decoded;
}

/**
 * Returns the offset after a short CBOR array without nested items, or null if there is no such array at
 * `start`.
 */
function endOfFlatArray(encoded: Uint8Array, start: number): number | null {
  const head = encoded[start] ?? 0;
  if (head >> 5 !== ARRAY || (head & 31) >= LONG_ARRAY) return null;
  let at: number | null = start + 1;
  for (let item = 0; item < (head & 31) && at !== null; item += 1) at = endOfItem(encoded, at);
  return at;
}

/**
 * Returns the offset after a CBOR integer, byte string, text string or simple value, or null for anything
 * else.
 */
function endOfItem(encoded: Uint8Array, at: number): number | null {
  const head = encoded[at];
  if (head === undefined) return null;
  const major = head >> 5;
  const short = head & 31;
  if (short > 27 || (major > 3 && major !== 7)) return null;
  const argumentEnd = at + 1 + (short < 24 ? 0 : 2 ** (short - 24));
  const argument =
    short < 24
      ? short
      : encoded.subarray(at + 1, argumentEnd).reduce((value, digit) => value * 256 + digit, 0);
  const end = argumentEnd + (major === 2 || major === 3 ? argument : 0);
  return end <= encoded.length ? end : null;
}
