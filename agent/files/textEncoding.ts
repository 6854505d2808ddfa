/**
 * Turns the bytes of a user's file into text. Settings and keys are Unicode. The encoding of an imported file is
 * detected in agent/input/detectEncoding.ts, unless the user names it.
 */

/** The encodings in which common desktop programs and banks save text. */
export const ENCODINGS = ["utf-8", "utf-16le", "utf-16be", "windows-1252", "windows-1250"] as const;

export type Encoding = (typeof ENCODINGS)[number];

/** Decodes a whole file, without its byte-order mark. */
export function decodeAs(bytes: Uint8Array, encoding: Encoding): string {
  return new TextDecoder(encoding).decode(bytes);
}

/**
 * Decodes a file of settings or keys. Bytes that are not Unicode become U+FFFD, because a wrongly guessed
 * character in a path could name a different file.
 */
export function decodeText(bytes: Uint8Array): string {
  return decodeAs(bytes, unicodeEncoding(bytes)).replace(/\r(?!\n)/g, "\n");
}

/** Returns the encoding of a Unicode file, which begins with a byte-order mark or with an ASCII character. */
export function unicodeEncoding([first, second]: Uint8Array): Encoding {
  if ((first === 0xff && second === 0xfe) || (first !== 0 && second === 0)) return "utf-16le";
  if ((first === 0xfe && second === 0xff) || (first === 0 && second !== 0)) return "utf-16be";
  return "utf-8";
}
