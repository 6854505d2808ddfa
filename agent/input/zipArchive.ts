/**
 * Reads files from a ZIP archive in memory. The sizes that an archive declares are not trusted: decompression
 * stops at the caller's limit.
 *
 * @source PKWARE APPNOTE.TXT, sections 4.3.7, 4.3.12 and 4.3.16
 */

import { crc32, createInflateRaw, inflateRawSync } from "node:zlib";
import { pause } from "../base/pausable.ts";
import { msg } from "./message.ts";

/** More files than a workbook or a year of daily bank statements has. */
const MAX_FILES = 2_000;

const END_SIGNATURE = Buffer.from("504b0506", "hex");
const ENTRY_SIGNATURE = 0x02014b50;
const STORED = 0;
const DEFLATED = 8;
const ENCRYPTED_FLAG = 1;
const ENTRY_HEADER_BYTES = 46;
const LOCAL_HEADER_BYTES = 30;
const CHUNK_BYTES = 65_536;
const damagedText = () => msg`is a damaged or incomplete ZIP archive`;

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
  const unpack = ({ packed, isStored, checksum }: PackedFile): Uint8Array => {
    const content = isStored ? packed : inflated(packed, left);
    if (content === null) throw refuse(damagedText());
    if (content === "too-large" || content.length > left) throw tooLarge(maxBytes, refuse);
    if (crc32(content) !== checksum) throw refuse(damagedText());
    left -= content.length;
    return content;
  };
  return new Map(directoryOf(bytes, refuse).map(([name, locate]) => [name, () => unpack(locate())]));
}

/** Like {@link openZip}, but unpacks a file piece by piece. Its checksum is verified after the last piece. */
export function streamZip(
  bytes: Uint8Array,
  maxBytes: number,
  refuse: Refusal,
  onProgress: (packedBytes: number, total: number) => void = () => {},
): ReadonlyMap<string, () => AsyncGenerator<Uint8Array, void>> {
  let left = maxBytes;
  async function* unpack(file: PackedFile): AsyncGenerator<Uint8Array, void> {
    let checksum = 0;
    for await (const [chunk, packedBytes] of chunksOf(file, refuse)) {
      left -= chunk.length;
      if (left < 0) throw tooLarge(maxBytes, refuse);
      checksum = crc32(chunk, checksum);
      onProgress(packedBytes, file.packed.length);
      yield chunk;
    }
    if (checksum !== file.checksum) throw refuse(damagedText());
  }
  return new Map(directoryOf(bytes, refuse).map(([name, locate]) => [name, () => unpack(locate())]));
}

type PackedFile = { readonly packed: Buffer; readonly isStored: boolean; readonly checksum: number };

function directoryOf(bytes: Uint8Array, refuse: Refusal): readonly (readonly [string, () => PackedFile])[] {
  const zip = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const end = zip.lastIndexOf(END_SIGNATURE);
  if (end < 0 || end + 20 > zip.length) throw refuse(damagedText());
  const count = zip.readUInt16LE(end + 10);
  if (count > MAX_FILES) throw refuse(msg`holds more than ${MAX_FILES} files`, "size");
  let at = zip.readUInt32LE(end + 16);
  return Array.from({ length: count }, () => {
    const entry = at;
    const name = at + ENTRY_HEADER_BYTES;
    if (name > zip.length || zip.readUInt32LE(entry) !== ENTRY_SIGNATURE) throw refuse(damagedText());
    const nameEnd = name + zip.readUInt16LE(entry + 28);
    at = nameEnd + zip.readUInt16LE(entry + 30) + zip.readUInt16LE(entry + 32);
    return [zip.toString("utf8", name, nameEnd), () => packedFile(zip, entry, refuse)];
  });
}

function packedFile(zip: Buffer, entry: number, refuse: Refusal): PackedFile {
  if (zip.readUInt16LE(entry + 8) & ENCRYPTED_FLAG) throw refuse(msg`is protected by a password`);
  const method = zip.readUInt16LE(entry + 10);
  const local = zip.readUInt32LE(entry + 42);
  if (local + LOCAL_HEADER_BYTES > zip.length || (method !== STORED && method !== DEFLATED))
    throw refuse(damagedText());
  const start = local + LOCAL_HEADER_BYTES + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
  const packed = zip.subarray(start, start + zip.readUInt32LE(entry + 20));
  return { packed, isStored: method === STORED, checksum: zip.readUInt32LE(entry + 16) };
}

/** Returns null if the data is damaged. */
function inflated(packed: Buffer, maxBytes: number): Buffer | "too-large" | null {
  try {
    return inflateRawSync(packed, { maxOutputLength: Math.max(1, maxBytes) });
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE" ? "too-large" : null;
  }
}

/** Yields each unpacked piece with the number of packed bytes that have been read. */
async function* chunksOf(
  { packed, isStored }: PackedFile,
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
    throw refuse(damagedText());
  }
}

function tooLarge(maxBytes: number, refuse: Refusal): Error {
  return refuse(msg`unpacks to more than ${maxBytes} bytes`, "size");
}
