/**
 * Detects characters that web pages, phones and word processors insert, and that are invisible or look like
 * ASCII.
 */
import type { FaultAdvice } from "./configError.ts";

const ODD: readonly (readonly [pattern: RegExp, name: string, fix: string])[] = [
  [/\uFFFD/, "a character that is not valid UTF-8", "save the file as UTF-8"],
  [/[\u00A0\u2007\u202F]/, "a non-breaking space", "remove it or replace it with a normal space"],
  [/(?! )\p{Z}/u, "a typographic space", "remove it or replace it with a normal space"],
  [/(?![\t\r\n])[\p{Cf}\p{Cc}]/u, "an invisible character", "retype the line"],
  [/[\u2010-\u2015]|\u2212(?!\d)/, "a typographic dash", "replace it with a plain hyphen: -"],
  [/[\u2018-\u201F\u00AB\u00BB]/, "a typographic quotation mark", 'use plain quotes: "'],
  [/[\uFF01-\uFF5E]/, "a full-width character", "replace it with the ASCII character"],
];

/**
 * Finds such a character in a line, key or value, and returns its index and an explanation. Returns undefined
 * if there is none.
 */
export function oddCharacter(text: string): (FaultAdvice & { readonly index: number }) | undefined {
  for (const [pattern, name, fix] of ODD) {
    const index = text.search(pattern);
    if (index < 0) continue;
    const number = (text.codePointAt(index) ?? 0).toString(16).toUpperCase().padStart(4, "0");
    return { index, message: `contains ${name} (U+${number}) at position ${index + 1}`, fix };
  }
  return undefined;
}
