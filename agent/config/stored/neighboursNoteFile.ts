/** The file that tells a restored gateway, and each of its backups, that the street has other gateways. */

import { join } from "node:path";
import { type Height, height } from "../../core/units.ts";
import { removeDurably, replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";

const FILE_NAME = "neighbours-at";
/** A height and a line end. */
const MAX_BYTES = 16;

export function neighboursNoteFile(dataDirectory: string) {
  const path = join(dataDirectory, FILE_NAME);
  return {
    read: () => notedHeight(Buffer.from(readSmallFile(path, MAX_BYTES) ?? []).toString()),
    keep: (at: Height | null) => (at === null ? removeDurably(path) : replaceDurably(path, `${at}\n`)),
  };
}

/** Reads a height in decimal digits. Returns null for any other text. */
export function notedHeight(text: string): Height | null {
  return /^\d{1,9}\n?$/.test(text) ? height(Number(text)) : null;
}
