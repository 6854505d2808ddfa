/**
 * The directory of the daily totals. A file's name says which blocks it covers, and its checksum covers the name, so a
 * reader can choose its files from the listing alone.
 *
 *     name      FIRST-LAST.FROM-TO.PARENT-HEAD.SERIES
 *     content   SHA-256 of the name and the rest, then gzipped JSON
 *
 * @source docs/contributing/daily-totals.md, "Files"
 */
import { createHash } from "node:crypto";
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import type { Hash } from "../../core/hash.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import { makeDirectoryDurably, replaceAtomically } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import { TotalsError } from "./totalsError.ts";

/** Raise it when the content changes, or when the same blocks add up differently. Files of other formats are rebuilt. */
const FORMAT = 4;
/** 64 bits of a hash guard against accidents. Anyone who can write here could also compute the checksum. */
const SHORT_HASH_DIGITS = 16;
const CHECKSUM_BYTES = 32;
/** A day of 200 members has about 50 kB. */
const MAX_FILE_BYTES = 4_194_304;
/** The limit after decompression. */
const MAX_CONTENT_BYTES = 16_777_216;
const NAME = /^(\d{1,15})-(\d{1,15})\.(\d{1,15})-(\d{1,15})\.([0-9a-f]{16})-([0-9a-f]{16})\.([a-z0-9-]+)$/;

/** Blocks `first` to `last`, which settled the intervals `[from, to)`. */
export type BlockExtent = {
  readonly first: number;
  readonly last: number;
  readonly from: number;
  readonly to: number;
};

/** The information in a file's name. */
export type TotalsFile = BlockExtent & {
  /** Short hash of the block before the first. */
  readonly parent: string;
  /** Short hash of the last block. */
  readonly head: string;
  /** See {@link seriesOf}. */
  readonly series: string;
};

/** An integer in JSON. It is stored as a number if that is exact, and as a decimal string otherwise. */
export type StoredAmount = number | string;

export function storedAmount(amount: bigint): StoredAmount {
  return Number.isSafeInteger(Number(amount)) ? Number(amount) : String(amount);
}

export function shortHash(hash: Hash): string {
  return hash.slice(0, SHORT_HASH_DIGITS);
}

/**
 * Returns the series name, which identifies everything besides the blocks that a file's content depends on:
 * its kind, the format, the street and the keys.
 */
export function seriesOf(
  kind: "household" | "accounts" | "records",
  { epochs }: LedgerContext,
  keys: Iterable<string> = [],
): string {
  const digest = createHash("sha256").update([epochs[0]?.chainId, ...[...keys].sort()].join(" "));
  return `${kind}-${FORMAT}-${digest.digest("hex").slice(0, SHORT_HASH_DIGITS)}`;
}

export function fileName({ first, last, from, to, parent, head, series }: TotalsFile): string {
  return `${first}-${last}.${from}-${to}.${parent}-${head}.${series}`;
}

/**
 * Reads and writes the totals files of one gateway. Only the agent writes them. Reads never throw, because
 * callers can fall back to the blocks.
 */
export class TotalsFiles {
  readonly directory: string;

  constructor(dataDirectory: string) {
    this.directory = join(dataDirectory, "totals");
  }

  /** Returns the names of all directory entries, including unrelated ones. */
  names(): Promise<readonly string[]> {
    return readdir(this.directory).catch(() => []);
  }

  /** Returns the files of one series. They may be damaged, or cover blocks that the ledger no longer has. */
  async list(series: string): Promise<readonly TotalsFile[]> {
    return (await this.names()).flatMap((name) => {
      const [, first, last, from, to, parent = "", head = "", found] = NAME.exec(name) ?? [];
      const range = { first: Number(first), last: Number(last), from: Number(from), to: Number(to) };
      const file = { ...range, parent, head, series };
      return found === series && fileName(file) === name ? [file] : [];
    });
  }

  isIntact(file: TotalsFile): boolean {
    return this.#packed(file) !== null;
  }

  /** Returns a file's content, or null if the file is missing or damaged. */
  read<Content>(file: TotalsFile): Content | null {
    const packed = this.#packed(file);
    try {
      return packed && JSON.parse(gunzipSync(packed, { maxOutputLength: MAX_CONTENT_BYTES }).toString());
    } catch {
      return null;
    }
  }

  /**
   * Writes a file atomically. A power cut may lose it, in which case it is rebuilt.
   *
   * @throws TotalsError `TOTALS_WRITE`
   */
  write(file: TotalsFile, content: object): Promise<void> {
    const name = fileName(file);
    const packed = gzipSync(JSON.stringify(content));
    return this.#writing(async () => {
      await makeDirectoryDurably(this.directory);
      await replaceAtomically(join(this.directory, name), Buffer.concat([checksum(name, packed), packed]), {
        temporary: join(this.directory, "day.new"),
      });
    });
  }

  /**
   * Removes a directory entry if it exists.
   *
   * @throws TotalsError `TOTALS_WRITE`
   */
  remove(name: string): Promise<void> {
    return this.#writing(() => rm(join(this.directory, name), { recursive: true, force: true }));
  }

  /** The read is synchronous because the thread pool would cost several times as much CPU for files this small. */
  #packed(file: TotalsFile): Uint8Array | null {
    const name = fileName(file);
    const bytes = readSmallFile(join(this.directory, name), MAX_FILE_BYTES);
    if (bytes === null) return null;
    const packed = bytes.subarray(CHECKSUM_BYTES);
    return checksum(name, packed).equals(bytes.subarray(0, CHECKSUM_BYTES)) ? packed : null;
  }

  #writing(act: () => Promise<void>): Promise<void> {
    return act().catch((cause: unknown) => {
      throw new TotalsError("TOTALS_WRITE", { directory: this.directory }, cause);
    });
  }
}

function checksum(name: string, packed: Uint8Array): Buffer {
  return createHash("sha256").update(name).update(packed).digest();
}
