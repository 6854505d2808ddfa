/**
 * What travels in the file of a signed thing without being part of it: `[body, signature]` becomes
 * `[body, signature, [enclosure, its hash]]`. No chain id and no block depends on it.
 *
 * @source docs/names.md, "The directory"
 */

import { bytes, type Cbor, cborHash, decode, encode, hash, tuple } from "../codec.ts";
import { hashOf } from "../hash.ts";

/** A file, taken apart. */
export type Unpacked = { readonly signed: Uint8Array; readonly enclosure: Uint8Array | null };

/** A full directory, with its key for every member. */
export const MAX_ENCLOSURE_BYTES = 300_000;

const anything = (value: unknown): Cbor => value as Cbor;

/** @param signed a body and its signature, encoded @param enclosure null for none @returns the file */
export function enclose(signed: Uint8Array, enclosure: Uint8Array | null): Uint8Array {
  if (enclosure === null) return signed;
  const read = decode(signed, tuple(anything, anything), signed.length);
  if (read.kind !== "accept") throw new RangeError("not a body and its signature");
  return encode([...read.value, [enclosure, cborHash(hashOf(enclosure))]]);
}

/** @param file untrusted, bounded @returns its parts; without a sound enclosure the file as it is, for its reader to judge */
export function unpack(file: Uint8Array): Unpacked {
  const read = decode(
    file,
    tuple(anything, anything, tuple(bytes(0, MAX_ENCLOSURE_BYTES), hash)),
    file.length,
  );
  const whole = { signed: file, enclosure: null };
  if (read.kind !== "accept") return whole;
  const [body, signature, [enclosure, check]] = read.value;
  return hashOf(enclosure) === check ? { signed: encode([body, signature]), enclosure } : whole;
}
