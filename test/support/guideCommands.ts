/** Finds the commands that a guide shows, for the rigs that can run what the ordinary guide tests must skip. */
import { readFileSync } from "node:fs";
import { resolve } from "node:path";
import { guideSteps } from "./guideSteps.ts";

const ROOT = resolve(import.meta.dirname, "../..");

/**
 * Returns the first shell block of a guide that contains `words`.
 *
 * @param page the guide's path from the repository root
 */
export function guideBlock(page: string, words: string): string {
  const found = guideSteps(readFileSync(resolve(ROOT, page), "utf8")).find(({ text }) =>
    text.includes(words),
  );
  if (found === undefined) throw new Error(`${page} has no command with \`${words}\``);
  return found.text.trim();
}
