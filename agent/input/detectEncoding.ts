/**
 * Detects the encoding of an imported file. Nothing in a file tells Windows-1252 from Windows-1250, and a few names
 * are too little for the library's statistics, so every preview shows the guess with the words that depend on it.
 */

import { isUtf8 } from "node:buffer";
import { chardet } from "jschardet";
import { toHex } from "../core/bytes.ts";
import { decodeAs, type Encoding, unicodeEncoding } from "../files/textEncoding.ts";
import type { EncodingGuess } from "./columnReport.ts";

/** The library judges no more than this. */
const MAX_SAMPLE_BYTES = 16_384;
/** This many bytes on each side of an accented letter hold the rest of its name. */
const CONTEXT_BYTES = 32;
const SPACE = 0x20;
const LINE_FEED = 0x0a;
const UTF8_MARK = "efbbbf";

/** This many words fit into one line of a preview. */
const MAX_SHOWN_WORDS = 6;
/** Matches a word, or a part of one that is no longer than a name. */
const WORD = /[\p{L}\P{ASCII}]{1,30}/gu;

/** Returns the most likely encoding. Unicode is recognised for certain, so the library only chooses a code page. */
export function detectEncoding(bytes: Uint8Array): Encoding {
  const unicode = unicodeEncoding(bytes);
  if (unicode !== "utf-8" || isUtf8(bytes) || toHex(bytes.subarray(0, 3)) === UTF8_MARK) return unicode;

  const options = { includeEncodings: ["cp1252", "cp1250"], compatNames: false };
  return chardet.detect(accentedParts(bytes), options).encoding === "cp1250"
    ? "windows-1250"
    : "windows-1252";
}

/** Describes a detected encoding for a preview. Returns null for Unicode, which is not a guess. */
export function encodingGuess(bytes: Uint8Array, encoding: Encoding): EncodingGuess | null {
  if (encoding !== "windows-1252" && encoding !== "windows-1250") return null;
  const alternative = encoding === "windows-1252" ? "windows-1250" : "windows-1252";
  const otherText = decodeAs(bytes, alternative);

  // Both code pages have one character for each byte, so a word is at the same place in both texts.
  const words = new Set<string>();
  for (const { 0: word, index } of decodeAs(bytes, encoding).matchAll(WORD)) {
    if (!otherText.startsWith(word, index)) words.add(word.replace(/\p{C}/gu, "\ufffd"));
    if (words.size === MAX_SHOWN_WORDS) break;
  }
  return { encoding, alternative, words: [...words] };
}

/**
 * Returns the text around the bytes outside ASCII, because the first accented letter may be in the last row. It begins
 * with a line feed and has no other control characters, or the library would take a title such as `BMW` for a binary file.
 */
function accentedParts(bytes: Uint8Array): Uint8Array {
  const sample = [LINE_FEED];
  let copiedTo = 0;
  for (let at = 0; at < bytes.length && sample.length < MAX_SAMPLE_BYTES; at += 1) {
    if ((bytes[at] as number) < 0x80) continue;
    sample.push(...bytes.subarray(Math.max(copiedTo, at - CONTEXT_BYTES), at + CONTEXT_BYTES));
    copiedTo = at + CONTEXT_BYTES;
  }
  return Uint8Array.from(sample, (byte) => (byte < SPACE ? LINE_FEED : byte));
}
