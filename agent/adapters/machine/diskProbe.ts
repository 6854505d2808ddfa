/** Tests a disk by writing a file in flushed pieces, as the agent's journals do, and reading it back. */
import { randomBytes } from "node:crypto";
import { constants } from "node:fs";
import { type FileHandle, open, rm, statfs } from "node:fs/promises";
import { join } from "node:path";
import type { DiskProbe } from "../../api/selftest.ts";

const FILE_NAME = "selftest.tmp";
const PIECE_BYTES = 64 * 1024;
/** 4 MiB in total, which is one erase block of a typical SD card and causes no noticeable wear. */
const PIECES = 64;
/** A slow card ends the test early, so that the agent's own writes are not delayed for long. */
const WRITE_LIMIT_MS = 20_000;
/** The test must not take the disk below the 80 MiB that the agent needs to resume voting. */
const MIN_FREE_BYTES = 96 * 1024 * 1024;
/** @source statfs(2), TMPFS_MAGIC and RAMFS_MAGIC */
const IN_MEMORY: readonly number[] = [0x01021994, 0x858458f6];
/** Direct reads need memory that is aligned to at most a page, and malloc aligns to at least 8 bytes. */
const PAGE_BYTES = 4096;
const MALLOC_ALIGNMENT = 8;

type Outcome = DiskProbe["outcome"];

/**
 * Tests the disk of `directory`. It never throws, and leaves no file behind.
 *
 * @param openFile opens the test file
 */
export async function probeDisk(directory: string, openFile = open): Promise<DiskProbe> {
  const flushesMs: number[] = [];
  let errno: string | null = null;
  const outcome = await testIn(directory, flushesMs, openFile).catch((error: NodeJS.ErrnoException) => {
    errno = error.code ?? "EIO";
    return "failed" as const;
  });
  const sorted = flushesMs.map(Math.ceil).sort((left, right) => left - right);
  return {
    outcome,
    errno,
    writtenBytes: sorted.length * PIECE_BYTES,
    medianFlushMs: sorted[Math.floor(sorted.length / 2)] ?? null,
    slowestFlushMs: sorted.at(-1) ?? null,
  };
}

async function testIn(directory: string, flushesMs: number[], openFile: typeof open): Promise<Outcome> {
  const { type, bavail, bsize } = await statfs(directory);
  if (IN_MEMORY.includes(type)) return "in-memory";
  if (bavail * bsize < MIN_FREE_BYTES) return "no-space";
  const path = join(directory, FILE_NAME);
  await rm(path, { force: true });
  const writer = await openFile(path, "wx", 0o600);
  let reader: FileHandle | null = null;
  try {
    // Both handles are opened before the name is removed, so that not even a crash leaves the data behind.
    reader = await openFile(path, constants.O_RDONLY | constants.O_DIRECT)
      .catch(nullIfInvalid)
      .finally(() => rm(path));
    const pieces = await writePieces(writer, flushesMs);
    return reader === null ? "cached" : await compare(reader, pieces);
  } finally {
    await reader?.close();
    await writer.close();
  }
}

async function writePieces(file: FileHandle, flushesMs: number[]): Promise<readonly Buffer[]> {
  const pieces: Buffer[] = [];
  const endMs = performance.now() + WRITE_LIMIT_MS;
  while (pieces.length < PIECES && performance.now() < endMs) {
    const piece = randomBytes(PIECE_BYTES);
    const startMs = performance.now();
    await file.writeFile(piece);
    await file.datasync();
    flushesMs.push(performance.now() - startMs);
    pieces.push(piece);
  }
  return pieces;
}

async function compare(file: FileHandle, pieces: readonly Buffer[]): Promise<Outcome> {
  const buffer = await alignedBuffer(file);
  if (buffer === null) return "cached";
  for (const [index, piece] of pieces.entries()) {
    const { bytesRead } = await file.read(buffer, 0, PIECE_BYTES, index * PIECE_BYTES);
    if (!piece.equals(buffer.subarray(0, bytesRead))) return "differs";
  }
  return "verified";
}

/**
 * Returns memory that the kernel accepts for direct reads, or null if it accepts none. Node.js neither aligns
 * a buffer nor reveals its address, so each offset within a page is tried.
 *
 * @source open(2), O_DIRECT
 */
async function alignedBuffer(file: FileHandle): Promise<Buffer | null> {
  const memory = Buffer.alloc(PIECE_BYTES + PAGE_BYTES);
  for (let offset = 0; offset < PAGE_BYTES; offset += MALLOC_ALIGNMENT) {
    const buffer = memory.subarray(offset, offset + PIECE_BYTES);
    if ((await file.read(buffer, 0, PIECE_BYTES, 0).catch(nullIfInvalid)) !== null) return buffer;
  }
  return null;
}

function nullIfInvalid(error: NodeJS.ErrnoException): null {
  if (error.code === "EINVAL") return null;
  throw error;
}
