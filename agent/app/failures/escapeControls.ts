/** Makes untrusted text safe to print on a terminal. */

/** Characters that move the cursor, break the line, change the direction of writing or are invisible. */
const ACTIVE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** Returns the text on one line, with each such character replaced by its code point. */
export function escapeControls(text: string): string {
  return text.replace(ACTIVE, (found) => `\\u{${found.codePointAt(0)?.toString(16)}}`);
}
