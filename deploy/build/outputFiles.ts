/** Writes the files of a build. */

import { chmodSync, existsSync, mkdirSync, readFileSync, renameSync, statSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";

/** The repository's folder. The build resolves every relative path against it. */
export const ROOT = resolve(import.meta.dirname, "../..");

/**
 * Escapes all non-ASCII characters. Node keeps the program's text in memory, and uses two bytes for every
 * character if a single one needs them. esbuild already escapes all except those in comments and regular
 * expressions.
 */
export function inAscii(text: string): string {
  return text.replace(/[\u0080-\uffff]/g, (wide) => `\\u${wide.charCodeAt(0).toString(16).padStart(4, "0")}`);
}

/**
 * Writes a file atomically, so that a process that starts meanwhile sees either the old or the new file. A file that has
 * these contents already stays untouched, because tar fails if a folder changes while it is packed.
 */
export function writeWhole(name: string, contents: string | Uint8Array): void {
  const path = resolve(ROOT, name);
  const isProgram = /\.m?js$/.test(path);
  const isUsable = existsSync(path) && (!isProgram || (statSync(path).mode & 0o100) !== 0);
  if (isUsable && readFileSync(path).equals(Buffer.from(contents))) return;
  const unfinished = `${path}.${process.pid}`;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(unfinished, contents);
  if (isProgram) chmodSync(unfinished, 0o755);
  renameSync(unfinished, path);
}
