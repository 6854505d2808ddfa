/**
 * A clock that advances only while the test's child processes are idle. Their computing then takes no time on it, so
 * gateways with intervals of a few seconds meet their deadlines however slow the machine is.
 */
import { closeSync, ftruncateSync, openSync } from "node:fs";
import { join } from "node:path";
import { type UnixMs, unixMs } from "../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";
import { hasBusyChild } from "../runner/processGroup.ts";

/** The shortest grace period lasts 25 steps. */
const STEP_MS = 20;
const PRELOADED = join(import.meta.dirname, "followIdleClock.cjs");

export type IdleClock = {
  readonly nowMs: () => UnixMs;
  /** The environment that puts a process on this clock. */
  readonly env: Readonly<Record<string, string>>;
};

/** Runs a clock from `startMs` until `use` has ended. */
export function withIdleClock<Result>(
  startMs: number,
  use: (clock: IdleClock) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDirectory(async (directory) => {
    // The file's length is the elapsed time, because a process could read its contents while they are half written.
    const path = join(directory, "elapsed");
    const file = openSync(path, "w");
    let elapsedMs = 0;
    const timer = setInterval(() => {
      if (hasBusyChild()) return;
      elapsedMs += STEP_MS;
      ftruncateSync(file, elapsedMs);
    }, STEP_MS);
    const env = {
      NODE_OPTIONS: `--require ${JSON.stringify(PRELOADED)}`,
      IDLE_CLOCK: JSON.stringify({ path, startMs }),
    };
    try {
      return await use({ nowMs: () => unixMs(startMs + elapsedMs), env });
    } finally {
      clearInterval(timer);
      closeSync(file);
    }
  });
}
