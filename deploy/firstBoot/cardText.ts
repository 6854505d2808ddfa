/** Decodes a text file that was saved on any PC, and maps its characters back to byte offsets. */
import { isUtf8 } from "node:buffer";
import { decodeAs, unicodeEncoding } from "../../agent/files/textEncoding.ts";

/** A file's text, with the byte offset of each character. */
export type CardText = {
  readonly text: string;
  /** Returns the offset in the file of the first byte of the character at `index`. */
  readonly offsetOf: (index: number) => number;
  /** Encodes ASCII text in this file's encoding. */
  readonly bytesOf: (ascii: string) => Buffer;
};

/** Decodes a file in UTF-8, in UTF-16 of either byte order, or in the encoding of older Windows programs. */
export function readCardText(bytes: Uint8Array): CardText {
  const unicode = unicodeEncoding(bytes);
  const isWide = unicode !== "utf-8";
  const encoding = isWide || isUtf8(bytes) ? unicode : "windows-1252";
  const text = decodeAs(bytes, encoding);

  // Counting from the end skips a byte-order mark. A file in UTF-16 may end in half a character.
  const offsetOf = (index: number) => {
    const rest = text.slice(index);
    if (isWide) return bytes.length + (bytes.length % 2) - 2 * rest.length;
    return bytes.length - (encoding === "utf-8" ? Buffer.byteLength(rest) : rest.length);
  };
  const bytesOf = (ascii: string) => {
    const written = Buffer.from(ascii, isWide ? "utf16le" : "latin1");
    return encoding === "utf-16be" ? written.swap16() : written;
  };
  return { text, offsetOf, bytesOf };
}
