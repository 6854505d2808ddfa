/** Reports tests that this machine cannot run. They appear in the runner's output and never count as passed. */
import { record } from "./testEvents.ts";

/**
 * Reports the tests `what` as left out.
 * @param reason What this machine lacks, and how to get it.
 * @throws Error in CI, where no test may be left out.
 */
export function leaveOut(what: string, reason: string): void {
  if (process.env.CI === "true") throw new Error(`${what}: ${reason}`);
  record({ kind: "leftOut", what, reason });
  console.log(`left out: ${what}: ${reason}`);
}
