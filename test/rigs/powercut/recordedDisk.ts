/**
 * Simulates a disk with a volatile write cache. A write is readable at once, but a power cut may lose, keep or tear any
 * unflushed write. The disk exists only in memory, and the FUSE file in front of it makes it a block device.
 */

/** The smallest unit that is kept or lost as a whole. @source ATA/ATAPI Command Set, logical sector */
export const SECTOR_BYTES = 512;
/** The unit in which content is stored. A write is split at page boundaries. */
export const PAGE_BYTES = 4_096;

const ZERO_PAGE = Buffer.alloc(PAGE_BYTES);

/** The content by page number. Absent pages are zero, and a stored page is never modified. */
export type Pages = ReadonlyMap<number, Buffer>;

/** One write that no flush has covered yet. */
export type UnflushedWrite = { readonly offset: number; readonly bytes: Buffer };

/**
 * What a cut does to the writes since the last flush:
 * - `kept` keeps all of them, like a snapshot of the device.
 * - `lost` loses all of them.
 * - `some` keeps some whole writes.
 * - `prefix` keeps the writes up to one that is torn.
 * - `torn` keeps single sectors in any order.
 */
export const CUT_MODELS = ["kept", "lost", "some", "prefix", "torn"] as const;
export type CutModel = (typeof CUT_MODELS)[number];

/** The content after a cut, and statistics on the unflushed writes. */
export type CutImage = {
  readonly pages: Pages;
  readonly unflushedWrites: number;
  readonly unflushedSectors: number;
  readonly keptSectors: number;
};

/** Owns the content of the device. */
export class RecordedDisk {
  readonly sizeBytes: number;
  #flushed: Map<number, Buffer>;
  #current: Map<number, Buffer>;
  #unflushed: UnflushedWrite[] = [];

  /** `sizeBytes` must be a whole number of pages. The initial `content` is durable. */
  constructor(sizeBytes: number, content: Pages = new Map()) {
    if (sizeBytes % PAGE_BYTES !== 0) throw new RangeError(`a disk has whole pages of ${PAGE_BYTES} bytes`);
    this.sizeBytes = sizeBytes;
    this.#flushed = new Map(content);
    this.#current = new Map(content);
  }

  /** The number of writes since the last flush. */
  get unflushedWrites(): number {
    return this.#unflushed.length;
  }

  /** Returns the bytes last written at a byte offset. */
  read(offset: number, length: number): Buffer {
    return readPages(this.#current, offset, Math.max(0, Math.min(length, this.sizeBytes - offset)));
  }

  /** Writes a copy of `bytes` at a byte offset. */
  write(offset: number, bytes: Buffer): void {
    const kept = Buffer.from(bytes);
    this.#unflushed.push({ offset, bytes: kept });
    writePages(this.#current, offset, kept);
  }

  /** Makes everything written so far durable. */
  flush(): void {
    for (const { offset, bytes } of this.#unflushed) writePages(this.#flushed, offset, bytes);
    this.#unflushed = [];
  }

  /**
   * Returns what would remain after a power cut now. The disk itself is unaffected. `draw` returns random numbers in
   * [0, 1).
   */
  cut(model: CutModel, draw: () => number): CutImage {
    const pages = new Map(this.#flushed);
    let unflushedSectors = 0;
    let keptSectors = 0;
    const keeps = keeper(model, this.#unflushed.length, draw);
    for (const [index, { offset, bytes }] of this.#unflushed.entries()) {
      const keepsSector = keeps(index);
      for (let at = 0; at < bytes.length; at += SECTOR_BYTES) {
        unflushedSectors += 1;
        if (!keepsSector()) continue;
        keptSectors += 1;
        writePages(pages, offset + at, bytes.subarray(at, at + SECTOR_BYTES));
      }
    }
    return { pages, unflushedWrites: this.#unflushed.length, unflushedSectors, keptSectors };
  }
}

/** Returns a function that decides for each sector in turn whether to keep it, given the index of its write. */
function keeper(model: CutModel, writes: number, draw: () => number): (index: number) => () => boolean {
  const share = draw();
  const tornAt = Math.floor(draw() * writes);
  switch (model) {
    case "kept":
      return () => () => true;
    case "lost":
      return () => () => false;
    case "some":
      return () => {
        const keeps = draw() < share;
        return () => keeps;
      };
    case "prefix":
      return (index) => () => index < tornAt || (index === tornAt && draw() < share);
    case "torn":
      return () => () => draw() < share;
    default:
      return model satisfies never;
  }
}

function readPages(pages: Pages, offset: number, length: number): Buffer {
  const result = Buffer.alloc(length);
  for (let done = 0; done < length;) {
    const at = offset + done;
    const inPage = at % PAGE_BYTES;
    const page = pages.get(Math.floor(at / PAGE_BYTES));
    const count = Math.min(PAGE_BYTES - inPage, length - done);
    page?.copy(result, done, inPage, inPage + count);
    done += count;
  }
  return result;
}

/** Replaces pages instead of modifying them, because images share pages with the disk. */
function writePages(pages: Map<number, Buffer>, offset: number, bytes: Buffer): void {
  for (let done = 0; done < bytes.length;) {
    const at = offset + done;
    const number = Math.floor(at / PAGE_BYTES);
    const inPage = at % PAGE_BYTES;
    const count = Math.min(PAGE_BYTES - inPage, bytes.length - done);
    const page = Buffer.from(pages.get(number) ?? ZERO_PAGE);
    bytes.copy(page, inPage, done, done + count);
    if (page.equals(ZERO_PAGE)) pages.delete(number);
    else pages.set(number, page);
    done += count;
  }
}
