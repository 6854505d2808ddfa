/** Reads and writes the small files of an SD card and of its system. */
import { existsSync, mkdirSync, readFileSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { replaceAtomically, syncDirectory, syncFile } from "../../agent/files/durableFile.ts";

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
export async function writeWhole(
  path: string,
  content: string | Buffer,
  mode: number,
  unfinished = `${path}.new`,
): Promise<void> {
  if (existsSync(path) && readFileSync(path).equals(Buffer.from(content))) return;
  mkdirSync(dirname(path), { recursive: true });
  await replaceAtomically(path, content, { mode, temporary: unfinished });

  // FAT keeps a file's size and first cluster in its directory entry, and writes them with the file.
  await syncFile(path);
  await syncDirectory(dirname(path));
}
