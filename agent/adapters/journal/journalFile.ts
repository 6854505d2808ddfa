/**
 * A preallocated file of checksummed records. Each record is durable before its append returns.
 *
 * Appends overwrite zeros that were written and synced beforehand, so `fdatasync` writes only data and no
 * metadata. When the file is full, its owner rewrites the records that are still needed into a new file,
 * which replaces the old one.
 *
 * Calls must not overlap. The owner of a journal is responsible for serialising them.
 */
import { constants } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { dirname, resolve } from "node:path";
import { makeDirectoryDurably, renameDurably } from "../../files/durableFile.ts";
import { openIfPresent, readWhole, writeAt, writeZeros } from "./fileBytes.ts";
import { JournalError } from "./journalError.ts";
import {
  encodeHeader,
  encodeRecord,
  HEADER_BYTES,
  type JournalContent,
  type JournalDamage,
  type JournalRecord,
  RECORD_OVERHEAD_BYTES,
  SECTOR_BYTES,
} from "./journalFormat.ts";
import type { JournalSchema } from "./knownJournal.ts";
import { knownJournal } from "./knownJournal.ts";

const FILE_MODE = 0o600;
/**
 * A new file is this many times larger than its initial contents, so that rewrites are a small part of all
 * writes.
 */
const SIZE_FACTOR = 4;

/** The format and size of a journal file. */
export type JournalOptions = JournalSchema & {
  /** Maximum size of the file. */
  readonly capacityBytes: number;
  /**
   * Size of the file while it holds little. A smaller file is faster at startup, when all of it is read. The
   * default is the maximum size.
   */
  readonly usualBytes?: number;
};

/** An opened journal and its contents. */
export type OpenedJournal = {
  readonly journal: JournalFile;
  readonly records: readonly JournalRecord[];
  /**
   * Set if acknowledged records are lost or altered. The journal then accepts only {@link
   * JournalFile.rewrite}.
   */
  readonly damage: JournalDamage | null;
  /**
   * True if the file did not exist, either because this is the first start or because the journal was lost.
   */
  readonly isNew: boolean;
};

/** The state of a file after it has been opened. */
type FileState = {
  readonly file: FileHandle;
  readonly capacityBytes: number;
  readonly endOffset: number;
  readonly nextNumber: number;
  readonly damage: JournalDamage | null;
};

/** Returns the number of bytes that a record with a payload of this length takes in the file. */
export function recordBytes(payloadBytes: number): number {
  return RECORD_OVERHEAD_BYTES + payloadBytes;
}

/**
 * Opens or creates a journal, and creates its directory if necessary. The returned records would survive a
 * power cut. An unfinished last record is erased.
 *
 * @param options an existing file keeps its size until it is rewritten
 * @throws JournalError `JOURNAL_FORMAT`, `JOURNAL_WRITE`
 */
export async function openJournal(path: string, options: JournalOptions): Promise<OpenedJournal> {
  let file: FileHandle | null = null;
  try {
    await makeDirectoryDurably(dirname(resolve(path)));
    file = await openIfPresent(path, constants.O_RDWR);
    const isNew = file === null;
    file ??= await createFile(path, sizedFor(options, 0), 1, []);

    const bytes = await readWhole(file);
    const { records, damage, endOffset, nextNumber, tornBytes } = knownJournal(path, bytes, options);

    // A damaged file is left as it is. In a sound one, the unfinished record is erased so that its remains cannot
    // follow a shorter one.
    if (damage === null) {
      await writeAt(file, Buffer.alloc(tornBytes), endOffset);
      // If the process was killed, a record may have reached only the page cache. Make it durable before it
      // is returned and relied on.
      await file.datasync();
    }

    const state = { file, capacityBytes: bytes.length, endOffset, nextNumber, damage };
    return { journal: new JournalFile(path, options, state), records, damage, isNew };
  } catch (cause) {
    await file?.close();
    throw writeError(path, cause);
  }
}

/**
 * Reads a journal without changing it.
 *
 * @returns null if the file does not exist
 * @throws JournalError `JOURNAL_FORMAT`, `JOURNAL_READ`
 */
export async function readJournal(path: string, schema: JournalSchema): Promise<JournalContent | null> {
  try {
    const file = await openIfPresent(path, constants.O_RDONLY);
    if (file === null) return null;
    return knownJournal(path, await readWhole(file).finally(() => file.close()), schema);
  } catch (cause) {
    if (cause instanceof JournalError) throw cause;
    throw new JournalError("JOURNAL_READ", { path }, cause);
  }
}

/** An open journal file. */
export class JournalFile {
  readonly #path: string;
  readonly #options: JournalOptions;
  #file: FileHandle;
  #capacityBytes: number;
  #endOffset: number;
  #nextNumber: number;
  #fault: JournalError | null;

  /** Use {@link openJournal} instead of calling this directly. */
  constructor(path: string, options: JournalOptions, state: FileState) {
    this.#path = path;
    this.#options = options;
    this.#file = state.file;
    this.#capacityBytes = state.capacityBytes;
    this.#endOffset = state.endOffset;
    this.#nextNumber = state.nextNumber;
    this.#fault = state.damage === null ? null : damageError(path, state.damage);
  }

  /** False if the journal is damaged or closed, or if a write has failed. */
  get isWritable(): boolean {
    return this.#fault === null;
  }

  /**
   * Checks whether a payload of this length fits into the file, together with `earlier` (see {@link append}).
   */
  fits(payloadBytes: number, earlier: Uint8Array | null = null): boolean {
    return (
      this.#endOffset + (earlier === null ? 0 : recordBytes(earlier.length)) + recordBytes(payloadBytes) <=
      this.#capacityBytes
    );
  }

  /**
   * Appends one record, which is durable when the promise resolves.
   *
   * @param earlier a short record to write before it; both share one sync where that is safe
   * @returns the number of the record
   * @throws JournalError `JOURNAL_FULL` (nothing was written), `JOURNAL_WRITE` (all later appends fail too),
   *   `JOURNAL_DAMAGED`, `JOURNAL_CLOSED`
   */
  async append(payload: Uint8Array, earlier: Uint8Array | null = null): Promise<number> {
    if (this.#fault !== null) throw this.#fault;
    if (!this.fits(payload.length, earlier)) {
      const { capacityBytes } = this.#options;
      throw new JournalError("JOURNAL_FULL", {
        path: this.#path,
        capacityBytes,
        payloadBytes: payload.length,
      });
    }

    if (earlier === null) return this.#write([payload]);
    // If the earlier record lies entirely in the sector where the next record begins, it cannot be lost while
    // the next one survives.
    const isInSector = (this.#endOffset % SECTOR_BYTES) + recordBytes(earlier.length) < SECTOR_BYTES;
    if (isInSector) return this.#write([earlier, payload]);
    await this.#write([earlier]);
    return this.#write([payload]);
  }

  async #write(payloads: readonly Uint8Array[]): Promise<number> {
    const bytes = Buffer.concat(recordsOf(this.#nextNumber, payloads));
    try {
      await writeAt(this.#file, bytes, this.#endOffset);
      await this.#file.datasync();
    } catch (cause) {
      throw this.#fail(cause);
    }
    this.#endOffset += bytes.length;
    this.#nextNumber += payloads.length;
    return this.#nextNumber - 1;
  }

  /**
   * Atomically and durably replaces the file with one that holds only these records. Their numbers continue
   * from the old file.
   *
   * @param payloads the records that are still needed, in order
   * @param nextBytes the length of the payload that will be appended next
   * @throws JournalError `JOURNAL_FULL` if the records do not fit (nothing was written), `JOURNAL_WRITE`,
   *   `JOURNAL_CLOSED`
   */
  async rewrite(payloads: readonly Uint8Array[], nextBytes = 0): Promise<void> {
    if (this.#fault !== null && this.#fault.code !== "JOURNAL_DAMAGED") throw this.#fault;

    const neededBytes = payloads.reduce((sum, payload) => sum + recordBytes(payload.length), HEADER_BYTES);
    const sized = sizedFor(this.#options, neededBytes + nextBytes);
    const { capacityBytes } = sized;
    if (neededBytes > capacityBytes)
      throw new JournalError("JOURNAL_FULL", { path: this.#path, capacityBytes, neededBytes });

    // The new file takes the old one's name only once it is durable, so a power cut leaves one or the other.
    try {
      const file = await createFile(this.#path, sized, this.#nextNumber, payloads);
      await this.#file.close();
      this.#file = file;
    } catch (cause) {
      throw this.#fail(cause);
    }

    this.#capacityBytes = capacityBytes;
    this.#endOffset = neededBytes;
    this.#nextNumber += payloads.length;
    this.#fault = null;
  }

  /** Closes the file. Does nothing if it is already closed. */
  async close(): Promise<void> {
    if (this.#fault?.code === "JOURNAL_CLOSED") return;
    this.#fault = new JournalError("JOURNAL_CLOSED", { path: this.#path });
    await this.#file.close();
  }

  /**
   * Marks the journal as failed. After a failed sync, the kernel may treat lost pages as clean, so the file
   * must not be trusted again before a new start.
   */
  #fail(cause: unknown): JournalError {
    this.#fault = writeError(this.#path, cause);
    return this.#fault;
  }
}

/** Returns the error to throw when the caller cannot continue with a damaged journal. */
export function damageError(path: string, damage: JournalDamage): JournalError {
  const fix = "keep a copy of the file, then remove it and let the agent catch up before it signs again";
  return new JournalError("JOURNAL_DAMAGED", { path, ...damage, fix });
}

function sizedFor(options: JournalOptions, neededBytes: number): JournalOptions {
  const { capacityBytes: most, usualBytes = most } = options;
  return { ...options, capacityBytes: Math.min(most, Math.max(usualBytes, SIZE_FACTOR * neededBytes)) };
}

function recordsOf(firstNumber: number, payloads: readonly Uint8Array[]): readonly Buffer[] {
  return payloads.map((payload, index) => encodeRecord({ number: firstNumber + index, payload }));
}

/**
 * Builds the file under a temporary name and renames it once it is durable, so that `path` never refers to an
 * incomplete file.
 */
async function createFile(
  path: string,
  options: JournalOptions,
  firstNumber: number,
  payloads: readonly Uint8Array[],
): Promise<FileHandle> {
  const flags = constants.O_RDWR | constants.O_CREAT | constants.O_TRUNC | constants.O_NOFOLLOW;
  const file = await open(`${path}.new`, flags, FILE_MODE);
  try {
    const { format, capacityBytes } = options;
    const records = recordsOf(firstNumber, payloads);
    const content = Buffer.concat([encodeHeader(format, capacityBytes, firstNumber), ...records]);
    await writeAt(file, content, 0);
    await writeZeros(file, content.length, capacityBytes);
    await file.sync();
    await renameDurably(`${path}.new`, path);
    return file;
  } catch (error) {
    await file.close();
    throw error;
  }
}

function writeError(path: string, cause: unknown): JournalError {
  if (cause instanceof JournalError) return cause;
  const errno = cause instanceof Error && "code" in cause ? String(cause.code) : null;
  const fix = "check the free space, the permissions and the health of the disk, then start the agent again";
  return new JournalError("JOURNAL_WRITE", { path, errno, fix }, cause);
}
