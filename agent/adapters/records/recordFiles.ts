/** `records/` of a data directory, made with its first file. */
import { createReadStream } from "node:fs";
import { mkdir, open, readdir, rename, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { buffer } from "node:stream/consumers";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { RecordsError } from "../../core/records/recordsError.ts";
import type { RecordFiles } from "../../ports/records.ts";
import { Turns } from "../../turns.ts";

/** One name, so that a power cut leaves one file behind at most. */
const UNFINISHED = "unfinished";

export function recordFiles(directory: string): RecordFiles {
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
        const entries = await open(directory, "r");
        await entries.sync().finally(() => entries.close());
      })
      .catch(failed);
  return {
    names: async () => (await readdir(directory).catch(absent)) ?? [],
    // One byte more than the longest shows that it is too long.
    read: (name) => buffer(createReadStream(join(directory, name), { end: MAX_RECORD_BYTES })).catch(absent),
    write: (name, content) =>
      change(async (unfinished) => {
        await writeFile(unfinished, content, { mode: 0o600, flush: true });
        await rename(unfinished, join(directory, name));
      }),
    remove: (name) =>
      change(async (unfinished) => {
        for (const path of [unfinished, join(directory, name)]) await rm(path, { force: true });
      }),
  };
}
