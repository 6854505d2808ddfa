/**
 * The one transport key under which all readers of a street call. Whoever has the genesis has it: it opens a visit, and
 * the signature of a request decides what is read.
 *
 * @source docs/consent.md, "Reading"
 */
import { type Hash, hashBytes, hashOf } from "../../../core/hash.ts";

/** Protocol id of all that is said about records. */
export const RECORDS_PROTOCOL = "/edso/records/1";

/** @param chainId of the genesis @returns Ed25519 seed */
export function readersKey(chainId: Hash): Uint8Array {
  return hashBytes(hashOf(new TextEncoder().encode(`edso readers/1 ${chainId}`)));
}
