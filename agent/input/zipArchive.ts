/**
 * Reads files from a ZIP archive in memory. The sizes that an archive declares are not trusted: decompression
 * stops at the caller's limit.
 *
 * @source PKWARE APPNOTE.TXT, sections 4.3.7, 4.3.12 and 4.3.16
 */

import { crc32, inflateRawSync } from "node:zlib";

/** More files than a workbook or a year of daily bank statements has. */
const MAX_FILES = 2_000;

const END_SIGNATURE = Buffer.from("504b0506", "hex");
const ENTRY_SIGNATURE = 0x02014b50;
const [STORED, DEFLATED] = [0, 8];
const ENCRYPTED_FLAG = 1;
const ENTRY_HEADER_BYTES = 46;
const LOCAL_HEADER_BYTES = 30;

/** Maps the name of each file to a function that unpacks it. */
export type ZipArchive = ReadonlyMap<string, () => Uint8Array>;

/** Returns the error for a file. `message` completes a sentence that begins with the file's name. */
export type Refusal = (message: string) => Error;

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
  const zip = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  const damaged = () => refuse("is a damaged or incomplete ZIP archive");
  const end = zip.lastIndexOf(END_SIGNATURE);
  if (end < 0 || end + 20 > zip.length) throw damaged();
  const count = zip.readUInt16LE(end + 10);
  if (count > MAX_FILES) throw refuse(`holds more than ${MAX_FILES} files`);
  let left = maxBytes;
  const unpack = (entry: number): Uint8Array => {
    if (zip.readUInt16LE(entry + 8) & ENCRYPTED_FLAG) throw refuse("is protected by a password");
    const content = contentOf(zip, entry, left);
    if (content === "too-large") throw refuse(`unpacks to more than ${maxBytes} bytes`);
    if (content === null || crc32(content) !== zip.readUInt32LE(entry + 16)) throw damaged();
    left -= content.length;
    return content;
  };
  const files = new Map<string, () => Uint8Array>();
  for (let done = 0, at = zip.readUInt32LE(end + 16); done < count; done += 1) {
    const [entry, name] = [at, at + ENTRY_HEADER_BYTES];
    if (name > zip.length || zip.readUInt32LE(entry) !== ENTRY_SIGNATURE) throw damaged();
    const nameEnd = name + zip.readUInt16LE(entry + 28);
    files.set(zip.toString("utf8", name, nameEnd), () => unpack(entry));
    at = nameEnd + zip.readUInt16LE(entry + 30) + zip.readUInt16LE(entry + 32);
  }
  return files;
}

/** Unpacks the file of a directory entry. Returns null if it is damaged or uses an unusual compression. */
function contentOf(zip: Buffer, entry: number, maxBytes: number): Buffer | "too-large" | null {
  try {
    const local = zip.readUInt32LE(entry + 42);
    const start = local + LOCAL_HEADER_BYTES + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
    const packed = zip.subarray(start, start + zip.readUInt32LE(entry + 20));
    const method = zip.readUInt16LE(entry + 10);
    if (method === STORED) return packed.length > maxBytes ? "too-large" : packed;
    return method === DEFLATED ? inflateRawSync(packed, { maxOutputLength: Math.max(1, maxBytes) }) : null;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "ERR_BUFFER_TOO_LARGE" ? "too-large" : null;
  }
}
