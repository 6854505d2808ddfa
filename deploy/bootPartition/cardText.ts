/** Decodes a text file that was saved on any PC. */
import { isUtf8 } from "node:buffer";
import { decodeAs, unicodeEncoding } from "../../agent/files/textEncoding.ts";

/** Decodes a file in UTF-8, in UTF-16 of either byte order, or in the encoding of older Windows programs. */
export function readCardText(bytes: Uint8Array): string {
  const unicode = unicodeEncoding(bytes);
  return decodeAs(bytes, unicode !== "utf-8" || isUtf8(bytes) ? unicode : "windows-1252");
}
