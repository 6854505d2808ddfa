/**
 * Packs files into encrypted blocks that are named by their hashes. Every copy is packed here. A block stays for as
 * long as all of its pieces do, so a small change adds a small block, and what was deleted leaves the copy.
 *
 * @source docs/reference/protocol/copies.md, "Blocks"
 */

import { randomBytes } from "node:crypto";
import { bytes, count, decode, encode, list, text, tuple } from "../../core/codec.ts";
import { hashOf } from "../../core/hash.ts";
import type { KeyedBlock } from "../../core/records/accountsCopy.ts";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { SEALING_KEY_BYTES } from "../../core/sealing.ts";
import type { RecordFiles, RecordPacking } from "../../ports/records.ts";
import type { CopiedFile, Manifest, PackedBlock } from "./copyManifest.ts";

/** A large file is hashed and copied in pieces, so that an addition to its end changes only one of them. */
export const PIECE_BYTES = 250_000;
/** This much content fits a block even if it does not compress. */
const MAX_CONTENT_BYTES = 1_000_000;
/** A change repacks its block for three holders, so blocks are this small until the copy has many. */
const MIN_CONTENT_BYTES = 64_000;
/** Blocks grow once they would fill this share of the index. Larger blocks are merged, and so sent a second time. */
const INDEX_SHARE = 1 / 8;
/** The number of blocks that may be less than half full before the smallest are merged. */
const MAX_SMALL_BLOCKS = 16;
const MAX_PATH_CHARACTERS = 300;
/** A piece counts with this much more than its content, for its path and framing. */
const PIECE_OVERHEAD_BYTES = MAX_PATH_CHARACTERS + 20;

const contentDecoder = list(
  tuple(text(MAX_PATH_CHARACTERS), count(), bytes(0, PIECE_BYTES)),
  Math.ceil(MAX_CONTENT_BYTES / PIECE_OVERHEAD_BYTES),
);

/** A part of a file. The reader of a block must check the path before it writes anything. */
export type CopiedPiece = readonly [path: string, offset: number, content: Uint8Array];

/** A file to copy. It is read only if the copy lacks this `version` of it. */
export type CopySource = {
  readonly path: string;
  readonly version: string;
  /** An estimate is enough, because it only chooses the size of the blocks. */
  readonly size: number;
  content(): AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
};

/** Where blocks are stored, and how they are encrypted. `purpose` is the associated data of each block. */
export type BlockStore = {
  readonly files: RecordFiles;
  readonly packing: RecordPacking;
  readonly purpose: Uint8Array;
};

/** What a holder accepts. */
export type CopyLimits = { readonly blocks: number; readonly bytes: number };

/** Returns a hash of a piece's place and content. */
export function pieceId(piece: CopiedPiece): string {
  return hashOf(encode(piece)).slice(0, 32);
}

/**
 * Stores the blocks that the folder lacks for these files, and deletes no usable one.
 *
 * @param before what the folder has from the previous call
 */
export async function packBlocks(
  store: BlockStore,
  sources: readonly CopySource[],
  before: Manifest,
  limits: CopyLimits,
): Promise<Manifest | "too-large"> {
  const names = new Set(await store.files.names());
  const stored = before.blocks.filter(({ digest }) => names.has(digest));
  const totalBytes = sources.reduce((sum, { size }) => sum + size + PIECE_OVERHEAD_BYTES, 0);
  const evenBytes = totalBytes / (limits.blocks * INDEX_SHARE);
  const limit = Math.min(MAX_CONTENT_BYTES, Math.max(MIN_CONTENT_BYTES, evenBytes));
  const writer = new BlockWriter(store, limit, limits);

  // What has changed gets blocks of its own, because it is likely to change again.
  const files = await packChanges(writer, sources, { files: before.files, blocks: stored });
  await writer.flush();

  const wanted = new Set(files.flatMap(({ pieces }) => pieces));
  const intact = stored.filter(({ pieces }) => pieces.every((id) => wanted.has(id)));
  const merged = smallestBlocks(intact, limit);
  const kept = intact.filter((block) => !merged.includes(block));
  for (const block of stored) {
    if (kept.includes(block) || !block.pieces.some((id) => wanted.has(id))) continue;
    const pieces = await unpackBlock(store, block, await store.files.read(block.digest));
    if (pieces === null) {
      // Without the damaged block, its files are read from their sources again.
      await store.files.remove(block.digest);
      return packBlocks(store, sources, before, limits);
    }
    for (const piece of pieces) if (wanted.has(pieceId(piece))) await writer.add(piece);
  }
  await writer.flush();

  const blocks = [...kept, ...writer.blocks];
  return writer.isTooLarge || !fits(blocks, limits) ? "too-large" : { files, blocks };
}

/** Returns the pieces in a block, or null if it is missing, changed or not encrypted with its key. */
export async function unpackBlock(
  { packing, purpose }: Omit<BlockStore, "files">,
  { digest, key }: KeyedBlock,
  block: Uint8Array | null,
): Promise<readonly CopiedPiece[] | null> {
  const content = block !== null && hashOf(block) === digest && (await packing.unpack(block, key, purpose));
  const read = content ? decode(content, contentDecoder, MAX_RECORD_BYTES) : null;
  return read?.kind === "accept" ? read.value : null;
}

/** Returns the content of a file that a folder's copy has, or null if one of its blocks is missing or damaged. */
export async function packedFile(
  store: BlockStore,
  { blocks }: Manifest,
  { pieces }: CopiedFile,
): Promise<Uint8Array | null> {
  const found = new Map<string, Uint8Array>();
  for (const block of blocks.filter((one) => one.pieces.some((id) => pieces.includes(id))))
    for (const piece of (await unpackBlock(store, block, await store.files.read(block.digest))) ?? [])
      found.set(pieceId(piece), piece[2]);

  const contents = pieces.flatMap((id) => found.get(id) ?? []);
  return contents.length === pieces.length ? Buffer.concat(contents) : null;
}

function fits(blocks: readonly KeyedBlock[], limits: CopyLimits): boolean {
  return blocks.length <= limits.blocks && blocks.reduce((sum, one) => sum + one.bytes, 0) <= limits.bytes;
}

/** Reads the files whose version is new, and adds those of their pieces that no block has. */
async function packChanges(
  writer: BlockWriter,
  sources: readonly CopySource[],
  before: Manifest,
): Promise<readonly CopiedFile[]> {
  const packed = new Set(before.blocks.flatMap(({ pieces }) => pieces));
  const known = new Map(before.files.map((file) => [file.path, file]));
  const files: CopiedFile[] = [];
  for (const source of sources) {
    const { path, version } = source;
    const file = known.get(path);
    if (file?.version === version && file.pieces.every((id) => packed.has(id))) {
      files.push(file);
      continue;
    }

    const pieces: string[] = [];
    for await (const piece of piecesOf(source)) {
      const id = pieceId(piece);
      pieces.push(id);
      if (!packed.has(id)) await writer.add(piece);
      if (writer.isTooLarge) return files;
    }
    files.push({ path, version, pieces });
  }
  return files;
}

/** Cuts a file into pieces. An empty file has one. */
async function* piecesOf(source: CopySource): AsyncGenerator<CopiedPiece, void> {
  let offset = 0;
  let chunks: Uint8Array[] = [];
  let waitingBytes = 0;
  for await (const chunk of source.content()) {
    chunks.push(chunk);
    waitingBytes += chunk.length;
    if (waitingBytes < PIECE_BYTES) continue;

    let rest = Buffer.concat(chunks);
    while (rest.length >= PIECE_BYTES) {
      yield [source.path, offset, new Uint8Array(rest.subarray(0, PIECE_BYTES))];
      offset += PIECE_BYTES;
      rest = rest.subarray(PIECE_BYTES);
    }
    chunks = [rest];
    waitingBytes = rest.length;
  }
  if (waitingBytes > 0 || offset === 0) yield [source.path, offset, new Uint8Array(Buffer.concat(chunks))];
}

/** Returns the blocks to merge. They fit one block, so that no day's traffic stands out. */
function smallestBlocks(blocks: readonly PackedBlock[], limit: number): readonly PackedBlock[] {
  const small = blocks.filter(({ contentBytes }) => contentBytes <= limit / 2);
  if (small.length <= MAX_SMALL_BLOCKS) return [];

  const merged: PackedBlock[] = [];
  let room = limit;
  for (const block of small.sort((one, other) => one.contentBytes - other.contentBytes)) {
    room -= block.contentBytes;
    if (room >= 0) merged.push(block);
  }
  return merged;
}

/** Collects pieces, and stores a block whenever the next piece would exceed the limit. */
class BlockWriter {
  readonly blocks: PackedBlock[] = [];
  isTooLarge = false;
  readonly #store: BlockStore;
  readonly #limit: number;
  readonly #limits: CopyLimits;
  #pieces: CopiedPiece[] = [];
  #contentBytes = 0;

  constructor(store: BlockStore, limit: number, limits: CopyLimits) {
    this.#store = store;
    this.#limit = limit;
    this.#limits = limits;
  }

  async add(piece: CopiedPiece): Promise<void> {
    const size = piece[2].length + PIECE_OVERHEAD_BYTES;

    // The pieces of one file share a block, because each block makes the index longer.
    const limit = this.#pieces[0]?.[0] === piece[0] ? MAX_CONTENT_BYTES : this.#limit;
    if (this.#contentBytes + size > limit) await this.flush();
    this.#pieces.push(piece);
    this.#contentBytes += size;
  }

  async flush(): Promise<void> {
    const { files, packing, purpose } = this.#store;
    const pieces = this.#pieces;
    const contentBytes = this.#contentBytes;
    this.#pieces = [];
    this.#contentBytes = 0;
    if (pieces.length === 0 || this.isTooLarge) return;

    const key = Uint8Array.from(randomBytes(SEALING_KEY_BYTES));
    const block = await packing.pack(encode(pieces), key, purpose);
    if (block === null) {
      this.isTooLarge = true;
      return;
    }

    const digest = hashOf(block);
    this.blocks.push({ digest, bytes: block.length, key, contentBytes, pieces: pieces.map(pieceId) });
    this.isTooLarge = !fits(this.blocks, this.#limits);
    if (!this.isTooLarge) await files.write(digest, block);
  }
}
