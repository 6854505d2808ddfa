/** The packer's note of what each block of a copy contains. Without it, every block is packed again. */

import { deflateRawSync, inflateRawSync } from "node:zlib";
import { bytes, count, decode, encode, text } from "../../core/codec.ts";
import type { KeyedBlock } from "../../core/records/accountsCopy.ts";
import { DIGEST, fieldsOf, hexOf, listOf, plain } from "../../core/records/form.ts";
import { SEALING_KEY_BYTES } from "../../core/sealing.ts";

export const MANIFEST_NAME = "manifest";
/** Enough for 100,000 files. A folder must be able to return a file of this size. */
export const MAX_MANIFEST_BYTES = 32 * 1_048_576;

/** `pieces` are the ids of the pieces, here and in a block. */
export type CopiedFile = {
  readonly path: string;
  readonly version: string;
  readonly pieces: readonly string[];
};
export type PackedBlock = KeyedBlock & { readonly contentBytes: number; readonly pieces: readonly string[] };
export type Manifest = { readonly files: readonly CopiedFile[]; readonly blocks: readonly PackedBlock[] };
/** `note` is for the kind of copy, which keeps in it what the blocks do not show. */
export type NotedManifest = Manifest & { readonly note: string };

const PIECES = listOf(hexOf(16), MAX_MANIFEST_BYTES);
const TEXT = plain(text(MAX_MANIFEST_BYTES));
const FORM = fieldsOf<NotedManifest>({
  note: TEXT,
  files: listOf(fieldsOf<CopiedFile>({ path: TEXT, version: TEXT, pieces: PIECES }), MAX_MANIFEST_BYTES),
  blocks: listOf(
    fieldsOf<PackedBlock>({
      digest: DIGEST,
      bytes: plain(count()),
      key: plain(bytes(SEALING_KEY_BYTES)),
      contentBytes: plain(count()),
      pieces: PIECES,
    }),
    MAX_MANIFEST_BYTES,
  ),
});
const EMPTY: NotedManifest = { note: "", files: [], blocks: [] };

export function encodeManifest(manifest: NotedManifest): Uint8Array {
  return deflateRawSync(encode(FORM.write(manifest)));
}

/** Returns an empty manifest in place of one that is missing, damaged or from an earlier release. */
export function readManifest(encoded: Uint8Array | null): NotedManifest {
  if (encoded === null) return EMPTY;
  try {
    const inflated = new Uint8Array(inflateRawSync(encoded, { maxOutputLength: MAX_MANIFEST_BYTES }));
    const read = decode(inflated, FORM.read, MAX_MANIFEST_BYTES);
    return read.kind === "accept" ? read.value : EMPTY;
  } catch {
    return EMPTY;
  }
}
