/** Erases a file of the boot partition that holds a secret, because any PC can read the SD card. */
import { closeSync, fsyncSync, openSync, statSync, truncateSync, writeSync } from "node:fs";
import { textIfAny } from "./smallFiles.ts";

/**
 * Replaces a file's content with a note in ASCII. It overwrites the file in place first, because a replaced or shortened
 * file leaves its old blocks readable.
 */
export function eraseFile(path: string, note: string): void {
  const { size } = statSync(path);
  if (size === note.length && textIfAny(path) === note) return;

  const bytes = Buffer.from(note.padEnd(size));
  const file = openSync(path, "r+");
  try {
    writeSync(file, bytes, 0, bytes.length, 0);
    fsyncSync(file);
  } finally {
    closeSync(file);
  }

  truncateSync(path, note.length);
}
