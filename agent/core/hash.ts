/** SHA-256 in the form the product compares, stores and prints: 64 lower-case hexadecimal digits. */
import { sha256 } from "@noble/hashes/sha2.js";
import { fromHex, joinInto, toHex } from "./bytes.ts";

declare const hashBrand: unique symbol;

/** A SHA-256 digest as 64 lower-case hexadecimal digits. */
export type Hash = string & { readonly [hashBrand]: "Hash" };

/** The parent of the first block, and the digest of nothing voted for. */
export const ZERO_HASH = "0".repeat(64) as Hash;

/** A block takes hundreds of short digests, and to make a hasher costs more than to run it: one serves them all. */
const [UNUSED, HASHER] = [sha256.create(), sha256.create()];
/** Short parts are joined here, since noble is slow where a part ends within one of its blocks. */
const JOINED = new Uint8Array(256);
const JOINED_UP_TO = Array.from({ length: JOINED.length + 1 }, (_, length) => JOINED.subarray(0, length));

/** @param parts bytes, in order @returns the 32 bytes of the SHA-256 over all */
export function sha256Of(...parts: readonly Uint8Array[]): Uint8Array {
  const hasher = UNUSED._cloneInto(HASHER);
  const length = parts.reduce((sum, part) => sum + part.length, 0);
  const joined = parts.length > 1 ? JOINED_UP_TO[length] : undefined;
  for (const part of joined === undefined ? parts : [joinInto(joined, parts)]) hasher.update(part);
  return hasher.digest();
}

/** @param bytes what to digest @returns its SHA-256 */
export function hashOf(bytes: Uint8Array): Hash {
  return toHex(sha256Of(bytes)) as Hash;
}

/** @param bytes exactly 32 bytes of a digest @returns the same as a Hash @throws RangeError on another length */
export function hashFromBytes(bytes: Uint8Array): Hash {
  if (bytes.length !== 32) throw new RangeError(`a SHA-256 digest has 32 bytes, not ${bytes.length}`);
  return toHex(bytes) as Hash;
}

/** @param hash a digest @returns its 32 bytes */
export function hashBytes(hash: Hash): Uint8Array {
  return fromHex(hash);
}

/** @param text any text @returns true for 64 lower-case hexadecimal digits */
export function isHash(text: string): text is Hash {
  return /^[0-9a-f]{64}$/.test(text);
}
