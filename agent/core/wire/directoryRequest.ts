/**
 * A gateway asks another for the street's directory; the answer is the sealed record.
 *
 * @source docs/names.md, "The directory"
 */
import { decode, encode, oneOf, tuple } from "../codec.ts";

const KIND = "directory";
const MAX_BYTES = 16;

/** @param wantsKey true while the asker has none @returns the request */
export function encodeDirectoryRequest(wantsKey: boolean): Uint8Array {
  return encode([KIND, wantsKey]);
}

/** @param received untrusted @returns what it asks; null for any other request */
export function readDirectoryRequest(received: Uint8Array): { readonly wantsKey: boolean } | null {
  const read = decode(received, tuple(oneOf([KIND]), oneOf([true, false])), MAX_BYTES);
  return read.kind === "accept" ? { wantsKey: read.value[1] } : null;
}
