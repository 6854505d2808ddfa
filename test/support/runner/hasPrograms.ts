/** Checks for the system programs that a test needs. */
import { spawnSync } from "node:child_process";
import { leaveOut } from "./leaveOut.ts";

/** Returns false, and reports the tests `what` as left out, if one of the programs (names or paths) is missing. */
export function hasPrograms(what: string, ...programs: readonly string[]): boolean {
  const missing = programs.filter((program) => spawnSync("which", [program]).status !== 0);
  if (missing.length > 0)
    leaveOut(what, `there is no ${missing.join(", ")}; see docs/contributing/testing.md, "Tiers"`);
  return missing.length === 0;
}
