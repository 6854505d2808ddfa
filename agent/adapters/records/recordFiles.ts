/** The files in `records/` of a data directory. The directory is created with its first file. */
import { createReadStream } from "node:fs";
import { mkdir, readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { Turns } from "../../base/turns.ts";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { RecordsError } from "../../core/records/recordsError.ts";
import { removeDurably, replaceDurably } from "../../files/durableFile.ts";
import type { RecordFiles } from "../../ports/records.ts";

/** All writes use the same temporary name, so a power cut leaves at most one such file behind. */
const UNFINISHED = "unfinished";

export function recordFiles(directory: string, maxBytes = MAX_RECORD_BYTES): RecordFiles {
  const turns = new Turns();
  const failed = (cause: unknown): never => {
    throw new RecordsError("RECORDS_DISK", { directory }, cause);
  };
  const absent = (cause: NodeJS.ErrnoException) => (cause.code === "ENOENT" ? null : failed(cause));
  const change = (act: (unfinished: string) => Promise<void>) =>
    turns
      .take(async () => {
        await mkdir(directory, { recursive: true, mode: 0o700 });
        await act(join(directory, UNFINISHED));
      })
      .catch(failed);
  return {
    names: async () => (await readdir(directory).catch(absent)) ?? [],
    // Reads at most one byte more than the maximum, which is enough to detect an oversized file.
    read: (name) => buffer(createReadStream(join(directory, name), { end: maxBytes })).catch(absent),
    write: (name, content) =>
      change((temporary) => replaceDurably(join(directory, name), content, { temporary })),
    remove: (name) =>
      change(async (unfinished) => {
        await rm(unfinished, { force: true });
        await removeDurably(join(directory, name));
      }),
  };
}
