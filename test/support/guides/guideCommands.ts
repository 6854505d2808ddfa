/** Finds the commands that a guide shows, for the rigs that can run what the ordinary guide tests must skip. */
import { guideSteps, guideText } from "./guideSteps.ts";

/**
 * Returns the first shell block of a guide that contains `words`.
 *
 * @param page the guide's path from the repository root, with any sections as for `guideText`
 */
export function guideBlock(page: string, words: string): string {
  const found = guideSteps(guideText(page)).find(({ text }) => text.includes(words));
  if (found === undefined) throw new Error(`${page} has no command with \`${words}\``);
  return found.text.trim();
}
