/** Creates the ledger's directory durably, and refuses a directory whose `CURRENT` file is missing. */
import { readdir, readFile, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { makeDirectoryDurably, replaceDurably } from "../../files/durableFile.ts";
import { QUARANTINE_FIX, StoreError } from "./storeError.ts";

/**
 * Creates the directory if necessary, and checks it. Without this check, LevelDB would start an empty ledger
 * next to data files whose `CURRENT` file is missing.
 *
 * @throws StoreError `STORE_DAMAGED`, `STORE_WRITE`
 */
export async function prepareDirectory(directory: string): Promise<void> {
  let names: readonly string[];
  try {
    await makeDirectoryDurably(directory);
    names = await readdir(directory);
  } catch (cause) {
    const fix =
      "check the free space and the directory's owner; if `dmesg` shows that the SD card has become read-only, replace the card";
    throw new StoreError("STORE_WRITE", { directory, fix }, cause);
  }
  const hasData = names.some((name) => /^(\d+\.(log|ldb|sst)|MANIFEST-\d+)$/.test(name));
  if (hasData && !names.includes("CURRENT"))
    throw new StoreError("STORE_DAMAGED", { directory, reason: "CURRENT is missing", fix: QUARANTINE_FIX });
}

/** Writes a file of the store durably, and creates its directory when that is missing. */
export async function writeStoreFile(path: string, bytes: Uint8Array): Promise<void> {
  await makeDirectoryDurably(dirname(path));
  await replaceDurably(path, bytes, { temporary: `${path}.new` });
}

/**
 * Returns the total size of the files in a directory, or 0 if it does not exist. Files may be created or
 * deleted during the call.
 */
export async function directoryBytes(path: string): Promise<number> {
  let bytes = 0;
  for (const name of await readdir(path).catch(() => []))
    bytes += (await stat(join(path, name)).catch(() => null))?.size ?? 0;
  return bytes;
}

/**
 * Reads a file. Returns null without reading if it is larger than `maxBytes`. File system errors are passed
 * on.
 */
export async function readAtMost(path: string, maxBytes: number): Promise<Buffer | null> {
  return (await stat(path)).size > maxBytes ? null : readFile(path);
}
