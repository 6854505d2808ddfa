/** Inspects the file system of a data directory with statfs(2) and access(2). */
import { accessSync, constants, rmSync, statfsSync, statSync } from "node:fs";
import { join } from "node:path";
import type { DiskSpace } from "../../ports/diskSpace.ts";

/** The error codes of access(2) for a directory that exists but is not writable. */
const UNWRITABLE: readonly unknown[] = ["EROFS", "EACCES", "EPERM"];

/** Returns access to the file system of `dataDirectory`, which must exist. */
export function dataDisk(dataDirectory: string): DiskSpace {
  return {
    status: async () => {
      // Both calls are answered from kernel memory, so they are synchronous. In the thread pool they would
      // cause a fifth of an idle agent's wake-ups.
      const { bavail, bsize } = statfsSync(dataDirectory);
      return { freeBytes: bavail * bsize, isWritable: isWritable(dataDirectory) };
    },
    // Imported on demand, because `doctor` only checks the space and must not load LevelDB.
    freeUpSpace: async () => (await import("./quarantine.ts")).emptyMovedAside(join(dataDirectory, "ledger")),
    eraseDamagedBefore: async (beforeMs) => {
      await (await import("./quarantine.ts")).emptyMovedAside(join(dataDirectory, "ledger"), beforeMs);
      const journal = join(dataDirectory, "votes.journal.damaged");
      if ((statSync(journal, { throwIfNoEntry: false })?.mtimeMs ?? beforeMs) < beforeMs) rmSync(journal);
    },
  };
}

function isWritable(directory: string): boolean {
  try {
    accessSync(directory, constants.W_OK);
    return true;
  } catch (error) {
    if (error instanceof Error && "code" in error && UNWRITABLE.includes(error.code)) return false;
    throw error;
  }
}
