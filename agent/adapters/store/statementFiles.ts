/**
 * Stores statement archives as files. The name `FIRST-LAST.FROM-TO.cbor.gz` gives the
 * range of blocks and the range of intervals.
 */

import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { gunzip, gzip } from "node:zlib";
import { MAX_ARCHIVE_BYTES } from "../../core/ledger/reports/archive.ts";
import type { ArchiveRange, ArchiveStore } from "../../ports/archiveStore.ts";
import { directoryBytes, readAtMost, writeStoreFile } from "./storeDirectory.ts";
import { StoreError } from "./storeError.ts";

/** gzip adds far less than 1 % to data that it cannot compress. */
const MAX_FILE_BYTES = Math.ceil(1.01 * MAX_ARCHIVE_BYTES);
const NAME = /^([1-9]\d{0,14})-([1-9]\d{0,14})\.(\d{1,15})-(\d{1,15})\.cbor\.gz$/;

/** Returns the archive store in `directory`, which is created with the first file. */
export function statementFiles(directory: string): ArchiveStore {
  const pathOf = (range: ArchiveRange) => join(directory, archiveFileName(range));

  return {
    ranges: () => rangesIn(directory),
    archive: async (first, last) => {
      const range = (await rangesIn(directory)).find(
        (one) => one.first === first && one.last === (last ?? one.last),
      );
      return range === undefined ? null : unpacked(pathOf(range));
    },
    keep: async (range, archive) => {
      await writeStoreFile(pathOf(range), await promisify(gzip)(archive)).catch((cause: unknown) => {
        throw new StoreError("STATEMENTS_WRITE", { directory }, cause);
      });
    },
    sizeBytes: () => directoryBytes(directory),
  };
}

/** Returns the file name of an archive. */
export function archiveFileName({ first, last, from, to }: ArchiveRange): string {
  return `${first}-${last}.${from}-${to}.cbor.gz`;
}

async function rangesIn(directory: string): Promise<readonly ArchiveRange[]> {
  const names = await readdir(directory).catch((cause: NodeJS.ErrnoException) => {
    if (cause.code === "ENOENT") return [];
    throw new StoreError("STATEMENTS_READ", { directory }, cause);
  });
  return names
    .flatMap((name) => {
      const [, first, last = 0, from = 0, to = 0] = NAME.exec(name)?.map(Number) ?? [];
      return first === undefined ? [] : [{ first, last, from, to }];
    })
    .sort((left, right) => left.first - right.first || right.last - left.last);
}

async function unpacked(path: string): Promise<Uint8Array> {
  const packed = await readAtMost(path, MAX_FILE_BYTES).catch((cause: unknown) => {
    throw new StoreError("STATEMENTS_READ", { path }, cause);
  });
  if (packed === null)
    throw new StoreError("STATEMENTS_DAMAGED", {
      path,
      why: `${path} is too large to be a statement archive`,
    });

  // The checksum of gzip notices damage, and the limit keeps a damaged file from filling the memory.
  try {
    return new Uint8Array(await promisify(gunzip)(packed, { maxOutputLength: MAX_ARCHIVE_BYTES }));
  } catch (cause) {
    throw new StoreError(
      "STATEMENTS_DAMAGED",
      { path, why: `${path} has changed since it was written` },
      cause,
    );
  }
}
