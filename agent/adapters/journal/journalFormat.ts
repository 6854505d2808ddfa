/**
 * The byte format of a journal file, and the rules that distinguish an interrupted write from damage.
 *
 * A file has a 64-byte header, then records, then zeros up to its full capacity. All integers are big-endian.
 *   header  magic 8 · format name 16 · capacity u64 · number of the first record u64 · revision u32 · zeros 16 ·
 *           CRC-32 u32
 *   record  start mark u32 · payload length u32 · number u64 · CRC-32 of length, number and payload u32 ·
 *           payload · end mark u32
 *
 * Records are numbered consecutively. Only one record at a time is being written, so a power cut can leave at most one
 * unfinished record. That record is the last one and was never acknowledged. Records are written over zeros, so an
 * unfinished record lacks either its end or a whole sector. Any other record that fails its checks is damage.
 *
 * @source CRC-32: RFC 1952 §8
 */
import { crc32 } from "node:zlib";
import { equalBytes } from "../../core/bytes.ts";

/** Size of the file header. */
export const HEADER_BYTES = 64;
/** Size of a record without its payload. */
export const RECORD_OVERHEAD_BYTES = 24;

/**
 * The smallest unit that a disk writes atomically.
 *
 * @source ATA/ATAPI Command Set, logical sector
 */
export const SECTOR_BYTES = 512;
const ZEROS = Buffer.alloc(4_096);
const RECORD_HEAD_BYTES = 20;
const FORMAT_NAME_BYTES = 16;
/**
 * Revision of the records' meaning, starting at 0. Every later revision must keep the magic, this field and
 * the header's CRC at their offsets.
 */
const REVISION = 0;
const REVISION_OFFSET = 40;
const MAGIC = Buffer.from("EDSOJRN1", "latin1");
/** Neither mark contains a zero byte, so zeroed space is never mistaken for a mark. */
const START_MARK = Buffer.from("ed50a1c3", "hex");
const END_MARK = Buffer.from("c3a150ed", "hex");

/** One record, as appended. */
export type JournalRecord = { readonly number: number; readonly payload: Uint8Array };

/**
 * Describes the damage of a file. `header` means that the header is invalid, `size` that the file was
 * truncated or has grown, and `record` that an acknowledged record is altered or missing.
 */
export type JournalDamage = {
  readonly reason: "header" | "size" | "record";
  readonly offset: number;
  /**
   * Number of the last valid record before the damage. If there is none, it is one less than the file's first
   * number.
   */
  readonly afterRecord: number;
};

/** The contents of a journal file. */
export type JournalContent = {
  /** The valid records in order, including those after any damage. */
  readonly records: readonly JournalRecord[];
  readonly damage: JournalDamage | null;
  /** Offset at which the next record is written. */
  readonly endOffset: number;
  /** Number of the next record. */
  readonly nextNumber: number;
  /**
   * Length of an unfinished last record at `endOffset`. These bytes must be zeroed before the next record is
   * written.
   */
  readonly tornBytes: number;
};

/**
 * Encodes the file header.
 *
 * @param name the format name, at most 16 ASCII characters
 * @param capacityBytes the size of the file
 * @param firstNumber the number of the first record
 */
export function encodeHeader(name: string, capacityBytes: number, firstNumber: number): Buffer {
  const header = Buffer.alloc(HEADER_BYTES);
  MAGIC.copy(header, 0);
  header.write(name.slice(0, FORMAT_NAME_BYTES), 8, "latin1");
  header.writeBigUInt64BE(BigInt(capacityBytes), 24);
  header.writeBigUInt64BE(BigInt(firstNumber), 32);
  header.writeUInt32BE(REVISION, REVISION_OFFSET);
  header.writeUInt32BE(crc32(header.subarray(0, HEADER_BYTES - 4)), HEADER_BYTES - 4);
  return header;
}

/** Encodes a record as it is stored in the file. */
export function encodeRecord(record: JournalRecord): Buffer {
  const { number, payload } = record;
  const bytes = Buffer.alloc(RECORD_OVERHEAD_BYTES + payload.length);
  START_MARK.copy(bytes, 0);
  bytes.writeUInt32BE(payload.length, 4);
  bytes.writeBigUInt64BE(BigInt(number), 8);
  bytes.set(payload, RECORD_HEAD_BYTES);
  bytes.writeUInt32BE(checksum(bytes, 0, payload.length), 16);
  END_MARK.copy(bytes, RECORD_HEAD_BYTES + payload.length);
  return bytes;
}

/**
 * Decodes a whole file into its records, and reports any damage.
 *
 * @param name the expected format name
 */
export function decodeJournal(file: Buffer, name: string): JournalContent {
  const firstNumber = readHeader(file, name);
  if (firstNumber === null) {
    const damage = { reason: "header", offset: 0, afterRecord: 0 } as const;
    return { records: [], damage, endOffset: HEADER_BYTES, nextNumber: 1, tornBytes: 0 };
  }
  const { records, gap, endOffset, nextNumber } = scanRecords(file, firstNumber);
  const end = endOfData(file, endOffset);
  return {
    records,
    damage: gap ?? damageBehind(file, endOffset, end, nextNumber - 1),
    endOffset,
    nextNumber,
    tornBytes: end - endOffset,
  };
}

/**
 * Returns the file's revision if its header is valid and the revision is newer than this release knows, and
 * null otherwise.
 */
export function newerRevision(file: Buffer): number | null {
  if (file.length < HEADER_BYTES || !MAGIC.equals(file.subarray(0, MAGIC.length))) return null;
  const isValid = file.readUInt32BE(HEADER_BYTES - 4) === crc32(file.subarray(0, HEADER_BYTES - 4));
  const revision = file.readUInt32BE(REVISION_OFFSET);
  return isValid && revision > REVISION ? revision : null;
}

function readHeader(file: Buffer, name: string): number | null {
  if (file.length < HEADER_BYTES) return null;
  const capacityBytes = file.readBigUInt64BE(24);
  const firstNumber = file.readBigUInt64BE(32);
  const limit = BigInt(Number.MAX_SAFE_INTEGER);
  if (capacityBytes > limit || firstNumber > limit) return null;
  const expected = encodeHeader(name, Number(capacityBytes), Number(firstNumber));
  return equalBytes(expected, file.subarray(0, HEADER_BYTES)) ? Number(firstNumber) : null;
}

function scanRecords(file: Buffer, firstNumber: number) {
  const records: JournalRecord[] = [];
  let gap: JournalDamage | null = null;
  let endOffset = HEADER_BYTES;
  let nextNumber = firstNumber;

  // A power cut can tear only the last record. A valid record after an invalid one therefore proves damage.
  for (;;) {
    const inPlace = recordAt(file, endOffset);
    const found =
      inPlace?.number === nextNumber
        ? { offset: endOffset, record: inPlace }
        : findRecord(file, endOffset, nextNumber);
    if (found === null) return { records, gap, endOffset, nextNumber };
    if (found.record !== inPlace)
      gap ??= { reason: "record", offset: endOffset, afterRecord: nextNumber - 1 };
    records.push(found.record);
    endOffset = found.offset + RECORD_OVERHEAD_BYTES + found.record.payload.length;
    nextNumber = found.record.number + 1;
  }
}

/**
 * Classifies the bytes after the last valid record. Zeros and an unfinished write are not damage, but the
 * remains of a complete record and a wrong file size are.
 */
function damageBehind(file: Buffer, offset: number, end: number, afterRecord: number): JournalDamage | null {
  if (end > offset && !isUnfinished(file, offset, end)) return { reason: "record", offset, afterRecord };
  const capacityBytes = Number(file.readBigUInt64BE(24));
  return file.length === capacityBytes ? null : { reason: "size", offset: file.length, afterRecord };
}

function recordAt(file: Buffer, offset: number): JournalRecord | null {
  if (offset + RECORD_OVERHEAD_BYTES > file.length) return null;
  if (!START_MARK.equals(file.subarray(offset, offset + 4))) return null;
  const length = file.readUInt32BE(offset + 4);
  const end = offset + RECORD_HEAD_BYTES + length;
  if (end + 4 > file.length || !END_MARK.equals(file.subarray(end, end + 4))) return null;
  if (file.readUInt32BE(offset + 16) !== checksum(file, offset, length)) return null;
  const number = Number(file.readBigUInt64BE(offset + 8));
  return { number, payload: Uint8Array.from(file.subarray(offset + RECORD_HEAD_BYTES, end)) };
}

/** Searches from `from` for the next valid record whose number is at least `minNumber`. */
function findRecord(
  file: Buffer,
  from: number,
  minNumber: number,
): { readonly offset: number; readonly record: JournalRecord } | null {
  for (let offset = file.indexOf(START_MARK, from); offset >= 0;) {
    const record = recordAt(file, offset);
    if (record !== null && record.number >= minNumber) return { offset, record };
    offset = file.indexOf(START_MARK, offset + 1);
  }
  return null;
}

/**
 * Checks whether the trailing bytes look like an interrupted write, which lacks either its end or a whole
 * sector.
 */
function isUnfinished(file: Buffer, offset: number, end: number): boolean {
  const endsWithMark = END_MARK.equals(file.subarray(end - END_MARK.length, end));
  const hasHead = START_MARK.equals(file.subarray(offset, offset + START_MARK.length));
  const claimedEnd = hasHead ? offset + RECORD_OVERHEAD_BYTES + file.readUInt32BE(offset + 4) : null;
  if (!endsWithMark && claimedEnd !== end) return true;
  for (let from = offset; from < end;) {
    const to = Math.min(end, (Math.floor(from / SECTOR_BYTES) + 1) * SECTOR_BYTES);
    if (file.subarray(from, to).every((byte) => byte === 0)) return true;
    from = to;
  }
  return false;
}

function endOfData(file: Buffer, from: number): number {
  let end = file.length;
  while (end - ZEROS.length >= from && ZEROS.compare(file, end - ZEROS.length, end) === 0)
    end -= ZEROS.length;
  while (end > from && file[end - 1] === 0) end -= 1;
  return end;
}

/** Computes the CRC-32 over the payload length, the record number and the payload. */
function checksum(file: Buffer, offset: number, length: number): number {
  const payload = file.subarray(offset + RECORD_HEAD_BYTES, offset + RECORD_HEAD_BYTES + length);
  return crc32(payload, crc32(file.subarray(offset + 4, offset + 16)));
}
