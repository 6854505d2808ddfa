/** The directory of the ledger: made so that it survives a power cut, and refused when its table of contents is gone. */
import { mkdir, open, readdir, readFile, rename, stat, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { QUARANTINE_FIX, StoreError } from "./storeError.ts";

const DIRECTORY_MODE = 0o700;
const FILE_MODE = 0o600;

/**
 * LevelDB would start an empty ledger beside data files whose table of contents is gone.
 *
 * @param directory of the ledger; made when absent
 * @throws StoreError `STORE_DAMAGED`, `STORE_WRITE`
 */
export async function prepareDirectory(directory: string): Promise<void> {
  let names: readonly string[];
  try {
    await makeDirectory(resolve(directory));
    names = await readdir(directory);
  } catch (cause) {
    const fix = "check that the user of edso may write there";
    throw new StoreError("STORE_WRITE", { directory, fix }, cause);
  }
  const hasData = names.some((name) => /^(\d+\.(log|ldb|sst)|MANIFEST-\d+)$/.test(name));
  if (hasData && !names.includes("CURRENT"))
    throw new StoreError("STORE_DAMAGED", { directory, reason: "CURRENT is missing", fix: QUARANTINE_FIX });
}

/** @param path of a directory whose entries would survive a power cut when this returns */
export async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, "r");
  await directory.sync().finally(() => directory.close());
}

/** @param path of a file, which after a power cut is as before or has all the bytes; its directory is made when absent */
export async function writeDurably(path: string, bytes: Uint8Array): Promise<void> {
  await makeDirectory(dirname(resolve(path)));
  await writeFile(`${path}.new`, bytes, { mode: FILE_MODE, flush: true });
  await rename(`${path}.new`, path);
  await syncDirectory(dirname(path));
}

/** @param path of a directory, whose files may come and go meanwhile @returns their sizes together; 0 when it is absent */
export async function directoryBytes(path: string): Promise<number> {
  let bytes = 0;
  for (const name of await readdir(path).catch(() => []))
    bytes += (await stat(join(path, name)).catch(() => null))?.size ?? 0;
  return bytes;
}

/** @returns the bytes of a file; null, and nothing is read, when it has more than that @throws what the system does */
export async function readAtMost(path: string, maxBytes: number): Promise<Buffer | null> {
  return (await stat(path)).size > maxBytes ? null : readFile(path);
}

/** Makes a directory whose name survives a power cut. */
async function makeDirectory(path: string): Promise<void> {
  const firstCreated = await mkdir(path, { recursive: true, mode: DIRECTORY_MODE });
  if (firstCreated === undefined) return;
  for (let at = path; ; at = dirname(at)) {
    await syncDirectory(dirname(at));
    if (at === firstCreated) return;
  }
}
