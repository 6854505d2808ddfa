/**
 * Moves damaged ledgers to `ledger.damaged-…`. They are never repaired. The damage may have been a transient
 * fault of the machine, and on a site with a single gateway such a ledger is the only copy. Callers therefore
 * delete one only after another ledger has replaced it. The directory names also show that this gateway had a
 * ledger before.
 */
import { readdir, rename, rm, stat } from "node:fs/promises";
import { basename, dirname, join } from "node:path";
import { syncDirectory } from "../../files/durableFile.ts";
import { isMark } from "./openingMark.ts";
import { directoryBytes } from "./storeDirectory.ts";

/**
 * Number of damaged ledgers to keep after they have been replaced. It is enough to see whether the damage
 * recurs.
 */
const KEPT_WHEN_REPLACED = 3;
/**
 * Maximum number of damaged ledgers. A disk that damages every ledger while it is being downloaded must not
 * fill up with them.
 */
const MAX_MOVED_ASIDE = 8;
/** Limit for the counter that distinguishes ledgers that are moved aside in the same second. */
const MAX_SAME_SECOND = 100;

/**
 * Durably moves a closed ledger aside. If that exceeds the limit, the smallest of the earlier ones is
 * deleted. File system errors are passed on.
 *
 * @param nowMs the time to use in the new name
 * @returns the new path, or null if the directory did not exist
 */
export async function quarantineLedger(directory: string, nowMs: number): Promise<string | null> {
  const path = await moveAside(directory, nowMs);
  const earlier = (await pathsMovedAside(directory)).filter((one) => one !== path);
  if (path === null || earlier.length < MAX_MOVED_ASIDE) return path;
  const sizes = await Promise.all(earlier.map(directoryBytes));
  const smallest = earlier[sizes.indexOf(Math.min(...sizes))];
  if (smallest !== undefined) await rm(smallest, { recursive: true, force: true });
  return path;
}

/**
 * Deletes all but the newest damaged ledgers next to `directory`. The current ledger must have replaced them.
 */
export async function deleteOldMovedAside(directory: string): Promise<void> {
  for (const path of (await pathsMovedAside(directory)).slice(0, -KEPT_WHEN_REPLACED))
    await rm(path, { recursive: true, force: true });
}

/** Like {@link quarantineLedger}, but never deletes a ledger. */
export async function moveAside(directory: string, nowMs: number): Promise<string | null> {
  const parent = dirname(directory);
  const taken = new Set(await readdir(parent));
  const path = join(parent, freeName(`${prefixOf(directory)}${timeName(nowMs)}`, taken));
  try {
    await rename(directory, path);
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return null;
    throw error;
  }
  await syncDirectory(parent);
  return path;
}

/** Returns the names of the damaged ledgers next to `directory`, oldest first. */
export async function ledgersMovedAside(directory: string): Promise<readonly string[]> {
  const names = await readdir(dirname(directory)).catch(() => []);
  // A ledger that is being examined has a mark next to it (see openingMark).
  return names.filter((name) => name.startsWith(prefixOf(directory)) && !isMark(name)).sort();
}

/**
 * Empties the damaged ledgers next to `directory`, but keeps their directories. The current ledger must have
 * replaced them.
 *
 * @param beforeMs spares the ledgers that were moved aside at this time or later
 * @returns the number of bytes freed
 */
export async function emptyMovedAside(directory: string, beforeMs?: number): Promise<number> {
  let freedBytes = 0;
  for (const path of await pathsMovedAside(directory)) {
    if (beforeMs !== undefined && basename(path) >= prefixOf(directory) + timeName(beforeMs)) continue;
    for (const file of await readdir(path)) {
      const at = join(path, file);
      freedBytes += (await stat(at)).size;
      await rm(at, { recursive: true });
    }
  }
  return freedBytes;
}

async function pathsMovedAside(directory: string): Promise<readonly string[]> {
  return (await ledgersMovedAside(directory)).map((name) => join(dirname(directory), name));
}

function prefixOf(directory: string): string {
  return `${basename(directory)}.damaged-`;
}

/** Formats a time like 20261126T104820Z, which sorts chronologically and needs no quoting in a shell. */
export function timeName(nowMs: number): string {
  return new Date(nowMs).toISOString().replace(/[-:]|\.\d+/g, "");
}

function freeName(wanted: string, taken: ReadonlySet<string>): string {
  for (let count = 1; count < MAX_SAME_SECOND; count += 1) {
    const name = count === 1 ? wanted : `${wanted}-${String(count).padStart(2, "0")}`;
    if (!taken.has(name)) return name;
  }
  throw new RangeError(`${MAX_SAME_SECOND} ledgers were moved aside in one second`);
}
