/**
 * Copies of an open database that can be opened while the agent holds its lock. Their tables are links, so a copy takes no
 * space and shows the same bytes on the disk. It lacks the newest entries, which are still in LevelDB's log.
 *
 * The file operations are synchronous, because each takes less time than waking a thread for it would.
 */
import {
  linkSync,
  lstatSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";

/** LevelDB ignores names that it does not know. */
const TRIAL_FOLDER = "trial";
/** Number of attempts, because a compaction may replace tables while they are being linked. */
const ATTEMPTS = 5;
/** This folder is in memory, so opening the copy writes nothing to the SD card. */
const SCAN_FOLDER = "/dev/shm";
/** A copy's name contains the id of its process. */
const SCAN_NAME = /^edso-scan-(\d+)-\w{6}$/;
/** A scan takes seconds. A younger copy may belong to a process in another container, whose id means nothing here. */
const ABANDONED_AFTER_MS = 600_000;

/** The copies that this process is reading. */
const inUse = new Set<string>();

/**
 * Creates a copy of the database in `directory` that is unaffected by later compactions. Returns its path, or
 * null if it could not be created.
 */
export function makeTrialCopy(directory: string): string | null {
  const copy = join(directory, TRIAL_FOLDER);
  for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
    try {
      removeTrialCopy(directory);
      mkdirSync(copy);
      if (copyTables(directory, copy, linkSync)) return copy;
    } catch {}
  }
  return null;
}

/** Removes the copy, if there is one. A copy that cannot be removed does no harm. */
export function removeTrialCopy(directory: string): void {
  try {
    rmSync(join(directory, TRIAL_FOLDER), { recursive: true, force: true });
  } catch {}
}

/**
 * Calls `read` with a temporary copy of the database in `directory`. A compaction may delete the copy's
 * tables at any time. Errors of `read` and of the file system are passed on.
 */
export async function withScanCopy<T>(directory: string, read: (copy: string) => Promise<T>): Promise<T> {
  removeAbandonedCopies(SCAN_FOLDER, Date.now());
  const copy = mkdtempSync(join(SCAN_FOLDER, `edso-scan-${process.pid}-`));
  inUse.add(copy);
  try {
    copyTables(directory, copy, symlinkSync);
    return await read(copy);
  } finally {
    inUse.delete(copy);
    rmSync(copy, { recursive: true, force: true });
  }
}

/**
 * Removes the scan copies that killed processes of this user have left in `folder`. It does not follow
 * symbolic links.
 */
export function removeAbandonedCopies(folder: string, nowMs: number): void {
  for (const name of readdirSync(folder)) {
    const copy = join(folder, name);
    const pid = SCAN_NAME.exec(name)?.[1];
    if (pid === undefined || mayBeInUse(copy, Number(pid))) continue;
    try {
      const found = lstatSync(copy);
      const isOwn = found.isDirectory() && found.uid === process.geteuid?.();
      if (isOwn && nowMs - found.mtimeMs > ABANDONED_AFTER_MS) rmSync(copy, { recursive: true });
    } catch {
      // Either another process removed it first, or the next scan will try again.
    }
  }
}

/**
 * Checks whether a process may still be reading a copy. Our own process id proves nothing, because in a
 * container every start of the agent has the same id.
 */
function mayBeInUse(copy: string, pid: number): boolean {
  if (pid === process.pid) return inUse.has(copy);
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code !== "ESRCH";
  }
}

/**
 * Links the tables into `copy` and copies the manifest. LevelDB reads tables named `.sst` but writes only
 * `.ldb`, so it can never write through a link into the ledger.
 *
 * @returns true if the manifest did not change, which means that the copy is complete, because LevelDB
 *   deletes a table only after it has extended its manifest
 * @source LevelDB 1.20, db/table_cache.cc, TableCache::FindTable; db/filename.cc, TableFileName
 */
function copyTables(directory: string, copy: string, link: (table: string, path: string) => void): boolean {
  const current = readFileSync(join(directory, "CURRENT"), "utf8");
  const manifestName = current.trim();
  const manifest = readFileSync(join(directory, manifestName));
  for (const name of readdirSync(directory)) {
    const number = /^(\d+)\.(ldb|sst)$/.exec(name)?.[1];
    if (number !== undefined) link(resolve(directory, name), join(copy, `${number}.sst`));
  }
  writeFileSync(join(copy, "MANIFEST-000001"), manifest);
  writeFileSync(join(copy, "CURRENT"), "MANIFEST-000001\n");
  return manifest.equals(readFileSync(join(directory, manifestName)));
}
