/** Finds and decodes a text file that was saved on any PC. */
import { isUtf8 } from "node:buffer";
import { readdirSync } from "node:fs";
import { parse } from "node:path";
import { decodeAs, unicodeEncoding } from "../../agent/files/textEncoding.ts";

/**
 * Lists the names in `folder` under which a PC may have saved the file `usual`, with that name first. Windows
 * hides file extensions, and editors append their own.
 */
export function savedNames(folder: string, usual: string): string[] {
  const { name: stem, ext } = parse(usual);
  const variants = [usual, `${usual}.txt`, `${usual}${ext}`, `${stem}.txt`];
  const names = readdirSync(folder);
  return variants.flatMap((variant) => names.filter((name) => name.toLowerCase() === variant));
}

/** Decodes a file in UTF-8, in UTF-16 of either byte order, or in the encoding of older Windows programs. */
export function readCardText(bytes: Uint8Array): string {
  const unicode = unicodeEncoding(bytes);
  return decodeAs(bytes, unicode !== "utf-8" || isUtf8(bytes) ? unicode : "windows-1252");
}
