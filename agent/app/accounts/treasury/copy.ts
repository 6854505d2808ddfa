/**
 * Packs the accounts into encrypted blocks, and unpacks them. A full block is kept for as long as its files do not
 * change, so neighbours fetch little more than what is new.
 *
 * @source docs/reference/protocol/treasurer.md, "The copy"
 */

import { randomBytes } from "node:crypto";
import { constants } from "node:fs";
import { open } from "node:fs/promises";
import { dirname, join } from "node:path";
import { ACCOUNTS_PATH } from "../../../config/stored/accountsFiles.ts";
import { bytes, count, decode, encode, list, text, tuple } from "../../../core/codec.ts";
import { type Hash, hashOf } from "../../../core/hash.ts";
import type { DirectoryReader } from "../../../core/membership/sealedDirectory.ts";
import {
  COPY_PURPOSE,
  encodeCopyIndex,
  fitsCopy,
  type KeyedBlock,
  MAX_COPY_BLOCKS,
  openCopyIndex,
  readCopyIndex,
} from "../../../core/records/accountsCopy.ts";
import { MAX_RECORD_BYTES } from "../../../core/records/entry.ts";
import { DIGEST, FLAG, fieldsOf, hexOf, listOf, plain } from "../../../core/records/form.ts";
import { SEALING_KEY_BYTES } from "../../../core/sealing.ts";
import { makeDirectoryDurably, syncDirectory } from "../../../files/durableFile.ts";
import type { RecordFiles, RecordPacking } from "../../../ports/records.ts";
import { PIECE_BYTES, type Piece, type StoredAccounts } from "./storedAccounts.ts";

/** This much content fits a block even if it does not compress. */
const BLOCK_CONTENT_BYTES = 1_000_000;
const MAX_PATH_CHARACTERS = 300;
/** A piece counts with this much more than its content, for its path and framing. */
const PIECE_OVERHEAD_BYTES = MAX_PATH_CHARACTERS + 20;
const MAX_PIECES = Math.ceil(BLOCK_CONTENT_BYTES / PIECE_OVERHEAD_BYTES);
/** The treasurer's note of what each block contains. Without it, every block is packed again. */
const MANIFEST = "manifest";

export type CopyStore = { readonly files: RecordFiles; readonly packing: RecordPacking };

type PackedBlock = KeyedBlock & { readonly isFull: boolean; readonly pieces: readonly string[] };
type Manifest = { readonly index: Hash; readonly readers: Hash; readonly blocks: readonly PackedBlock[] };

const MANIFEST_FORM = fieldsOf<Manifest>({
  index: DIGEST,
  readers: DIGEST,
  blocks: listOf(
    fieldsOf<PackedBlock>({
      digest: DIGEST,
      bytes: plain(count()),
      key: plain(bytes(SEALING_KEY_BYTES)),
      isFull: FLAG,
      pieces: listOf(hexOf(16), MAX_PIECES),
    }),
    MAX_COPY_BLOCKS,
  ),
});

const contentDecoder = list(
  tuple(
    text(MAX_PATH_CHARACTERS, ACCOUNTS_PATH),
    count(MAX_COPY_BLOCKS * BLOCK_CONTENT_BYTES),
    bytes(0, PIECE_BYTES),
  ),
  MAX_PIECES,
);

/** Returns true if this gateway has packed the copy for these readers, and still has all of it. */
export async function hasCopy(
  { files }: CopyStore,
  copy: Hash | null,
  readers: readonly Uint8Array[],
): Promise<boolean> {
  const manifest = await readManifest(files);
  const names = new Set(await files.names());
  if (manifest?.index !== copy || manifest.readers !== hashOf(encode(readers))) return false;
  return names.has(manifest.index) && manifest.blocks.every(({ digest }) => names.has(digest));
}

/**
 * Stores a copy of the pieces, and returns the hash of its index. Returns `too-large` if no neighbour would store it,
 * and `changed` if a file was written meanwhile.
 */
export async function packCopy(
  { files, packing }: CopyStore,
  accounts: StoredAccounts,
  pieces: readonly Piece[],
  readers: readonly Uint8Array[],
): Promise<Hash | "too-large" | "changed"> {
  const wanted = new Set(pieces.map(({ id }) => id));
  const names = new Set(await files.names());
  const blocks = ((await readManifest(files))?.blocks ?? []).filter(
    (one) => one.isFull && names.has(one.digest) && one.pieces.every((id) => wanted.has(id)),
  );
  const packed = new Set(blocks.flatMap((one) => one.pieces));
  const groups = grouped(pieces.filter(({ id }) => !packed.has(id)));
  if (blocks.length + groups.length > MAX_COPY_BLOCKS) return "too-large";
  for (const group of groups) {
    const read = [];
    for (const piece of group) read.push(await accounts.read(piece));
    if (read.some(({ id }) => !wanted.has(id))) return "changed";
    const key = Uint8Array.from(randomBytes(SEALING_KEY_BYTES));
    const content = encode(read.map((one) => [one.path, one.offset, one.content]));
    const block = await packing.pack(content, key, COPY_PURPOSE);
    if (block === null) return "too-large";
    const digest = hashOf(block);
    const isFull = group !== groups.at(-1);
    blocks.push({ digest, bytes: block.length, key, isFull, pieces: group.map(({ id }) => id) });
    if (!fitsCopy(blocks)) return "too-large";
    await files.write(digest, block);
  }
  const encoded = encodeCopyIndex(blocks, readers, Uint8Array.from(randomBytes(SEALING_KEY_BYTES)));
  const index = hashOf(encoded);
  await files.write(index, encoded);
  await files.write(
    MANIFEST,
    encode(MANIFEST_FORM.write({ index, readers: hashOf(encode(readers)), blocks })),
  );
  return index;
}

/**
 * Fetches a copy, and writes its files durably into an empty directory.
 *
 * @returns false if a block is unavailable or invalid, or the copy is not encrypted for this key
 */
export async function unpackCopy(
  source: { readonly fetch: (digest: Hash) => Promise<Uint8Array | null>; readonly packing: RecordPacking },
  copy: Hash,
  admin: DirectoryReader,
  directory: string,
): Promise<boolean> {
  const verified = async (digest: Hash) => {
    const block = await source.fetch(digest);
    return block !== null && hashOf(block) === digest ? block : null;
  };
  const encoded = await verified(copy);
  const index = encoded && readCopyIndex(encoded);
  const blocks = index && openCopyIndex(index, admin);
  if (blocks === null) return false;
  const folders = new Set<string>();
  for (const { digest, key } of blocks) {
    const block = await verified(digest);
    const content = block && (await source.packing.unpack(block, key, COPY_PURPOSE));
    const read = content && decode(content, contentDecoder, MAX_RECORD_BYTES);
    if (read?.kind !== "accept") return false;
    for (const [path, offset, piece] of read.value) {
      folders.add(dirname(join(directory, path)));
      await writePiece(join(directory, path), offset, piece);
    }
  }
  for (const folder of folders) await syncDirectory(folder);
  return true;
}

async function writePiece(path: string, offset: number, content: Uint8Array): Promise<void> {
  await makeDirectoryDurably(dirname(path));
  const file = await open(path, constants.O_WRONLY | constants.O_CREAT, 0o600);
  try {
    await file.write(content, 0, content.length, offset);
    await file.sync();
  } finally {
    await file.close();
  }
}

function grouped(pieces: readonly Piece[]): readonly (readonly Piece[])[] {
  const groups: Piece[][] = [];
  let room = 0;
  for (const piece of pieces) {
    if (piece.size + PIECE_OVERHEAD_BYTES > room) {
      groups.push([]);
      room = BLOCK_CONTENT_BYTES;
    }
    groups.at(-1)?.push(piece);
    room -= piece.size + PIECE_OVERHEAD_BYTES;
  }
  return groups;
}

async function readManifest(files: RecordFiles): Promise<Manifest | null> {
  const read = decode((await files.read(MANIFEST)) ?? new Uint8Array(), MANIFEST_FORM.read, MAX_RECORD_BYTES);
  return read.kind === "accept" ? read.value : null;
}
