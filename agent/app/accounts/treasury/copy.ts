/**
 * Packs the accounts into a copy that the GridAdmin's key opens, and unpacks it.
 *
 * @source docs/reference/protocol/copies.md, "The accounts' copy"
 */

import { randomBytes } from "node:crypto";
import { constants } from "node:fs";
import { open } from "node:fs/promises";
import { dirname, join } from "node:path";
import { ACCOUNTS_PATH } from "../../../config/stored/accountsFiles.ts";
import { encode } from "../../../core/codec.ts";
import { type Hash, hashOf } from "../../../core/hash.ts";
import type { DirectoryReader } from "../../../core/membership/sealedDirectory.ts";
import {
  COPY_PURPOSE,
  encodeCopyIndex,
  MAX_COPY_BLOCKS,
  MAX_COPY_BYTES,
  openCopyIndex,
  readCopyIndex,
} from "../../../core/records/accountsCopy.ts";
import { MAX_RECORD_BYTES } from "../../../core/records/entry.ts";
import { SEALING_KEY_BYTES } from "../../../core/sealing.ts";
import { makeDirectoryDurably, syncDirectory } from "../../../files/durableFile.ts";
import type { RecordPacking } from "../../../ports/records.ts";
import { type BlockStore, type CopySource, packBlocks, unpackBlock } from "../../backup/copyBlocks.ts";
import { encodeManifest, MANIFEST_NAME, readManifest } from "../../backup/copyManifest.ts";
import type { Piece, StoredAccounts } from "./storedAccounts.ts";

const LIMITS = { blocks: MAX_COPY_BLOCKS, bytes: MAX_COPY_BYTES };
const MAX_OFFSET = MAX_COPY_BLOCKS * MAX_RECORD_BYTES;

export type CopyStore = Omit<BlockStore, "purpose">;

/** Returns true if this gateway has packed the copy for these readers, and still has all of it. */
export async function hasCopy(
  { files }: CopyStore,
  copy: Hash | null,
  readers: readonly Uint8Array[],
): Promise<boolean> {
  const { note, blocks } = readManifest(await files.read(MANIFEST_NAME));
  const names = new Set(await files.names());
  if (copy === null || note !== noteOf(copy, readers)) return false;
  return names.has(copy) && blocks.every(({ digest }) => names.has(digest));
}

/**
 * Stores a copy of the pieces, and returns the hash of its index. Returns `too-large` if no neighbour would store it,
 * and `changed` if a file was written meanwhile.
 */
export async function packCopy(
  store: CopyStore,
  accounts: StoredAccounts,
  pieces: readonly Piece[],
  readers: readonly Uint8Array[],
): Promise<Hash | "too-large" | "changed"> {
  const { files } = store;
  const sources = [...Map.groupBy(pieces, ({ path }) => path)].map(([path, own]) =>
    sourceOf(accounts, path, own),
  );
  const before = readManifest(await files.read(MANIFEST_NAME));
  const packed = await packBlocks({ ...store, purpose: COPY_PURPOSE }, sources, before, LIMITS);
  if (packed === "too-large") return packed;

  // The revision's digest covers the given pieces, so the copy must have exactly those.
  const copied = new Set(packed.files.flatMap((file) => file.pieces));
  if (copied.size !== pieces.length || pieces.some(({ id }) => !copied.has(id))) return "changed";

  const encoded = encodeCopyIndex(packed.blocks, readers, Uint8Array.from(randomBytes(SEALING_KEY_BYTES)));
  const index = hashOf(encoded);
  await files.write(index, encoded);
  await files.write(MANIFEST_NAME, encodeManifest({ ...packed, note: noteOf(index, readers) }));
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
  const encoded = await source.fetch(copy);
  const index = encoded !== null && hashOf(encoded) === copy ? readCopyIndex(encoded) : null;
  const blocks = index && openCopyIndex(index, admin);
  if (blocks === null) return false;

  const store = { packing: source.packing, purpose: COPY_PURPOSE };
  const folders = new Set<string>();
  for (const block of blocks) {
    const pieces = await unpackBlock(store, block, await source.fetch(block.digest));
    if (!pieces?.every(([path, offset]) => ACCOUNTS_PATH.test(path) && offset <= MAX_OFFSET)) return false;
    for (const [path, offset, piece] of pieces) {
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

function sourceOf(accounts: StoredAccounts, path: string, pieces: readonly Piece[]): CopySource {
  return {
    path,
    version: pieces.map(({ id }) => id).join(""),
    size: pieces.reduce((sum, { size }) => sum + size, 0),
    async *content() {
      for (const piece of pieces) yield (await accounts.read(piece)).content;
    },
  };
}

function noteOf(index: Hash, readers: readonly Uint8Array[]): string {
  return `${index} ${hashOf(encode(readers))}`;
}
