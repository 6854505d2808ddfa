/** Reads the faults that the agent has left for status.txt. */
import { closeSync, constants, openSync, readSync } from "node:fs";
import { join } from "node:path";
import type { Problem } from "./refusal.ts";

const HEALTH = "run/edso/health.json";
/** Several times the size of the 30 faults that the agent writes at most. */
const MAX_BYTES = 65_536;
/** The network and the updater have their own reports in status.txt, which give more detail. */
const REPORTED_ELSEWHERE = /^(NETWORK_DOWN|UPDATE_\w+)$/;

/** Returns the agent's faults, or none if no agent is running. Call it with the rights of the agent's user. */
export function agentProblems(root: string): readonly Problem[] {
  try {
    const faults: readonly Readonly<Record<string, unknown>>[] = JSON.parse(textOf(join(root, HEALTH)));
    return faults
      .filter(({ code }) => !REPORTED_ELSEWHERE.test(String(code)))
      .map(({ code, says, since, next }) => ({
        what: String(says),
        why: `since ${localMinute(String(since))} (${code})`,
        next: String(next),
      }));
  } catch (error) {
    if (error instanceof Error && "code" in error && error.code === "ENOENT") return [];
    return [
      { what: "The agent's health cannot be read.", why: `/${HEALTH} is invalid`, next: "run `edso status`" },
    ];
  }
}

function textOf(path: string): string {
  const file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK);
  try {
    const buffer = Buffer.alloc(MAX_BYTES);
    return buffer.toString("utf8", 0, readSync(file, buffer));
  } finally {
    closeSync(file);
  }
}

function localMinute(instant: string): string {
  const at = new Date(instant);
  return new Date(at.getTime() - at.getTimezoneOffset() * 60_000)
    .toISOString()
    .slice(0, 16)
    .replace("T", " ");
}
