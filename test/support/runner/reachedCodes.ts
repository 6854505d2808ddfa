/**
 * Measures which error codes the tests reach. A code counts when the product raises it in a test's process. It also
 * counts when it is the actual value of an assertion that passes, which covers the codes of other processes.
 */
import { appendFileSync, openSync } from "node:fs";

/** Names the file that a run adds its codes to. */
export const CODES_FILE = "EDSO_TEST_CODES";

const CAPITALS = /\b[A-Z][A-Z0-9_]{2,}\b/g;
/** Matches a code that is the first argument of the call that raises it. */
const RAISED = /\b((?:reject|ignore|note|count|Refused|\w+Error)\(\s*)("[A-Z][A-Z0-9_]+")/g;
/** A value with more codes than this is a list of codes, not an outcome. */
const MOST_IN_OUTCOME = 40;
/** The most parts of one value that are searched. A code is near the top of a value. */
const MOST_PARTS = 500;

declare global {
  var noteCodes: ((outcome: unknown) => void) | undefined;
}

/** Instruments a source of the product so that it reports each code that it raises. The line numbers stay the same. */
export function tellingCodes(source: string): string {
  return source.replace(RAISED, "$1(globalThis.noteCodes?.($2), $2)");
}

/** Returns a function that appends the codes in a value to the file, each code once. */
export function codesTo(file: string): (outcome: unknown) => void {
  // Open the file now, because a test may drop its privileges later.
  const descriptor = openSync(file, "a");
  const noted = new Set<string>();
  return (outcome) => {
    const found = new Set(textsIn(outcome).flatMap((text) => text.match(CAPITALS) ?? []));
    if (found.size > MOST_IN_OUTCOME) return;
    for (const code of found) {
      if (!noted.has(code)) appendFileSync(descriptor, `${code}\n`);
      noted.add(code);
    }
  };
}

function textsIn(outcome: unknown): readonly string[] {
  const parts = [outcome];
  for (const part of parts) {
    if (parts.length > MOST_PARTS) break;
    if (typeof part === "object" && part !== null && !ArrayBuffer.isView(part))
      parts.push(...Object.values(part).slice(0, MOST_PARTS));
  }
  return parts.filter((part) => typeof part === "string");
}
