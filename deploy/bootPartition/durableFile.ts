/** Writes small files atomically, so that after a power cut a file has either its old or its new contents. */
import {
  closeSync,
  existsSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname } from "node:path";

/** The largest text is the installer's page of labels, which has about 10 kB for each card. */
const MAX_TEXT_BYTES = 32 * 1024 * 1024;

/**
 * Returns the text of a file, or undefined if the file does not exist.
 *
 * @throws Error if the file is larger than `maxBytes`, or is not a regular file
 */
export function textIfAny(path: string, maxBytes = MAX_TEXT_BYTES): string | undefined {
  try {
    const found = statSync(path);
    if (found.isFile() && found.size <= maxBytes) return readFileSync(path, "utf8");
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return undefined;
    throw error;
  }
  throw new Error(`${path} is not a text file of at most ${maxBytes} bytes`);
}

/**
 * Replaces a file atomically, creating its folder if necessary. An unchanged file is not rewritten, to avoid
 * wearing out the SD card.
 *
 * @param unfinished the file's path until it is complete
 */
export function writeWhole(
  path: string,
  content: string | Buffer,
  mode: number,
  unfinished = `${path}.new`,
): void {
  if (existsSync(path) && readFileSync(path).equals(Buffer.from(content))) return;
  mkdirSync(dirname(path), { recursive: true });
  rmSync(unfinished, { force: true });
  const file = openSync(unfinished, "wx", mode);
  try {
    writeFileSync(file, content);
    fsyncSync(file);
    renameSync(unfinished, path);
    // FAT keeps a file's size and first cluster in its directory entry, and writes them with the file.
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
  syncFolder(dirname(path));
}

/** Flushes a folder's entries to disk. Windows cannot do that, and flushes them with each file. */
export function syncFolder(path: string): void {
  if (process.platform === "win32") return;
  const folder = openSync(path, "r");
  try {
    fsyncSync(folder);
  } finally {
    closeSync(folder);
  }
}
