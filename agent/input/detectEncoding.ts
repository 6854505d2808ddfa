/**
 * Detects the encoding of an imported file. Nothing in a file tells Windows-1252 from Windows-1250, and a few names
 * are too little for the library's statistics, so every preview shows the guess with the words that depend on it.
 */

import { chardet } from "jschardet";
import { decodeAs, type Encoding, unicodeEncoding } from "../files/textEncoding.ts";
import type { EncodingGuess } from "./columnReport.ts";

/** The library's names of the encodings that it may choose. */
const CANDIDATES = ["ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "cp1252", "cp1250"];

/** This many words fit into one line of a preview. */
const MAX_SHOWN_WORDS = 6;
/** Matches a word, or a part of one that is no longer than a name. */
const WORD = /[\p{L}\P{ASCII}]{1,30}/gu;

/** Returns the most likely encoding. All bytes are checked, because the first umlaut may be in the last row. */
export function detectEncoding(bytes: Uint8Array): Encoding {
  const { encoding } = chardet.detect(bytes, {
    includeEncodings: CANDIDATES,
    maxBytes: Math.max(1, bytes.length),
    compatNames: false,
  });

  // The library names no encoding for what it takes for a binary file, such as a short list with a control character.
  if (encoding === "cp1252" || encoding === null) return "windows-1252";
  return encoding === "cp1250" ? "windows-1250" : unicodeEncoding(bytes);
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
