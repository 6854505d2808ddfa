/**
 * All that the ledger knows of a record beside its owner: span, hash and size of one raw IPFS block.
 *
 * @source docs/records.md, "A record"
 */
import { CID } from "multiformats/cid";
import { create } from "multiformats/hashes/digest";
import { count } from "../codec.ts";
import { type Hash, hashBytes, hashOf } from "../hash.ts";
import { accept, reject, type Verdict } from "../verdict.ts";
import { DIGEST, fieldsOf, plain } from "./form.ts";
import { SPAN, type Span } from "./span.ts";

/** What IPFS nodes take as one block. */
export const MAX_RECORD_BYTES = 1_048_576;

/** Multicodecs. */
const RAW = 0x55;
const SHA_256 = 0x12;

/** One record; `digest` is the SHA-256 of its block, and so its CID. */
export type RecordEntry = { readonly span: Span; readonly digest: Hash; readonly bytes: number };

/** Codes a block is refused with. */
export type BlockRefusal = "RECORD_TOO_LARGE" | "RECORD_CUT_SHORT" | "RECORD_WRONG_CID";

/** Form of an entry. */
export const ENTRY = fieldsOf<RecordEntry>({
  span: SPAN,
  digest: DIGEST,
  bytes: plain(count(MAX_RECORD_BYTES)),
});

/** @param codec of the block @returns its CID of version 1; as text `bafkrei…` for a record */
export function cidOf(digest: Hash, codec: number = RAW): CID {
  return CID.createV1(codec, create(SHA_256, hashBytes(digest)));
}

/** @param block untrusted @returns it when it is the entry's */
export function judgeRecordBlock(entry: RecordEntry, block: Uint8Array): Verdict<Uint8Array, BlockRefusal> {
  const sizes = `${block.length} of ${entry.bytes} bytes`;
  if (block.length > entry.bytes) return reject("RECORD_TOO_LARGE", sizes);
  if (block.length < entry.bytes) return reject("RECORD_CUT_SHORT", sizes);
  return hashOf(block) === entry.digest ? accept(block) : reject("RECORD_WRONG_CID");
}
