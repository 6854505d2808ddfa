/** Files of a data directory that are there whole after a power cut, or as they were before. */
import { constants } from "node:fs";
import { link, open, rename, rm } from "node:fs/promises";
import { dirname } from "node:path";

/** Nobody but the agent's user. */
const FILE_MODE = 0o600;

let written = 0;

/**
 * @param path of the file; what stood there is replaced
 * @param content to write
 * @param mode of the file
 */
export async function replaceDurably(
  path: string,
  content: string | Uint8Array,
  mode = FILE_MODE,
): Promise<void> {
  const beside = await writeBeside(path, content, mode);
  await rename(beside, path);
  await syncDirectory(dirname(path));
}

/**
 * @param path of a new file
 * @param content to write
 * @returns false when there was one already, which stays
 */
export async function createDurably(path: string, content: string | Uint8Array): Promise<boolean> {
  const beside = await writeBeside(path, content, FILE_MODE);
  try {
    await link(beside, path);
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "EEXIST") return false;
    throw error;
  } finally {
    await rm(beside, { force: true });
  }
  await syncDirectory(dirname(path));
  return true;
}

/** @param path of a file; absent and durably so when this returns */
export async function removeDurably(path: string): Promise<void> {
  await rm(path, { force: true });
  await syncDirectory(dirname(path));
}

/** Two that write at the same time, here or in another process, each have a file of their own. */
async function writeBeside(path: string, content: string | Uint8Array, mode: number): Promise<string> {
  written += 1;
  const beside = `${path}.${process.pid}-${written}.new`;
  await rm(beside, { force: true });
  const file = await open(beside, "wx", mode);
  try {
    await file.writeFile(content);
    // Whatever the umask of whoever started this process.
    await file.chmod(mode);
    await file.sync();
  } catch (error) {
    // A full disk would else collect one for each try.
    await rm(beside, { force: true });
    throw error;
  } finally {
    await file.close();
  }
  return beside;
}

/** @param path of a directory whose entries are durable when this returns */
export async function syncDirectory(path: string): Promise<void> {
  const directory = await open(path, constants.O_RDONLY | constants.O_DIRECTORY);
  await directory.sync().finally(() => directory.close());
}
