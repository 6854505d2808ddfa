/** Text of others, made fit for a terminal. */

/** What moves the cursor, breaks the line, turns the direction of writing or cannot be seen. */
const ACTIVE = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

/** @param text from anywhere @returns it on one line, with every such character written as its number */
export function inert(text: string): string {
  return text.replace(ACTIVE, (found) => `\\u{${found.codePointAt(0)?.toString(16)}}`);
}
