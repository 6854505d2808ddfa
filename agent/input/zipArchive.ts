/** Reads files from a ZIP archive in memory. Unpacking stops at the caller's limit, whatever sizes the archive declares. */

import { crc32, createInflateRaw } from "node:zlib";
import AdmZip from "adm-zip";
import { pause } from "../base/pausable.ts";
import { msg } from "./message.ts";

/** More files than a workbook or a year of daily bank statements has. */
const MAX_FILES = 2_000;

const STORED = 0;
const CHUNK_BYTES = 65_536;

/** Maps the name of each file to a function that unpacks it. */
export type ZipArchive = ReadonlyMap<string, () => Uint8Array>;

/** Returns the error for a file. `message` completes a sentence that begins with the file's name. */
export type Refusal = (message: string, cause?: "size") => Error;

/** Returns true if the bytes begin like a ZIP archive. An xlsx workbook is one. */
export function isZip(bytes: Uint8Array): boolean {
  return bytes[0] === 0x50 && bytes[1] === 0x4b && bytes[2] === 3 && bytes[3] === 4;
}

/**
 * Lists the files of an archive.
 *
 * @param maxBytes the limit for all files that the caller unpacks, together
 */
export function openZip(bytes: Uint8Array, maxBytes: number, refuse: Refusal): ZipArchive {
  let left = maxBytes;
  return filesOf(bytes, refuse, (entry) => {
    // The library verifies the checksum, and unpacks no more than the declared size.
    if (entry.header.size > left) throw tooLarge(maxBytes, refuse);
    const content = unlessDamaged(refuse, () => entry.getData());
    left -= content.length;
    if (left < 0) throw tooLarge(maxBytes, refuse);
    return content;
  });
}

/** Like {@link openZip}, but unpacks a file piece by piece. Its checksum is verified after the last piece. */
export function streamZip(
  bytes: Uint8Array,
  maxBytes: number,
  refuse: Refusal,
  onProgress: (packedBytes: number, total: number) => void = () => {},
): ReadonlyMap<string, () => AsyncGenerator<Uint8Array, void>> {
  let left = maxBytes;
  return filesOf(bytes, refuse, async function* (entry) {
    const packed = unlessDamaged(refuse, () => entry.getCompressedData());
    let checksum = 0;
    for await (const [chunk, packedBytes] of chunksOf(packed, entry.header.method === STORED, refuse)) {
      left -= chunk.length;
      if (left < 0) throw tooLarge(maxBytes, refuse);
      checksum = crc32(chunk, checksum);
      onProgress(packedBytes, packed.length);
      yield chunk;
    }
    if (checksum !== entry.header.crc) throw damaged(refuse);
  });
}

function filesOf<Content>(
  bytes: Uint8Array,
  refuse: Refusal,
  unpack: (entry: AdmZip.IZipEntry) => Content,
): ReadonlyMap<string, () => Content> {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const zip = unlessDamaged(refuse, () => new AdmZip(buffer, { noSort: true }));
  if (zip.getEntryCount() > MAX_FILES) throw refuse(msg`holds more than ${MAX_FILES} files`, "size");

  const entries = unlessDamaged(refuse, () => zip.getEntries());
  if (entries.some(({ header }) => header.encrypted)) throw refuse(msg`is protected by a password`);
  return new Map(entries.map((entry) => [entry.entryName, () => unpack(entry)]));
}

function unlessDamaged<Result>(refuse: Refusal, read: () => Result): Result {
  try {
    return read();
  } catch {
    throw damaged(refuse);
  }
}

/** Yields each unpacked piece with the number of packed bytes that have been read. */
async function* chunksOf(
  packed: Buffer,
  isStored: boolean,
  refuse: Refusal,
): AsyncGenerator<readonly [Buffer, number], void> {
  try {
    const inflate = isStored ? null : createInflateRaw({ chunkSize: CHUNK_BYTES }).end(packed);
    if (inflate !== null) for await (const chunk of inflate) yield [chunk, inflate.bytesWritten];
    else
      for (let at = 0; at < packed.length; at += CHUNK_BYTES) {
        await pause();
        yield [packed.subarray(at, at + CHUNK_BYTES), at];
      }
  } catch {
    throw damaged(refuse);
  }
}

function damaged(refuse: Refusal): Error {
  return refuse(msg`is a damaged or incomplete ZIP archive`);
}

function tooLarge(maxBytes: number, refuse: Refusal): Error {
  return refuse(msg`unpacks to more than ${maxBytes} bytes`, "size");
}
