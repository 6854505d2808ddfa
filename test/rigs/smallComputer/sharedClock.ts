/** A clock that the rig shares with its processes. It runs at real speed, and can skip the middle of an interval. */
import { renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type UnixMs, unixMs } from "../../../agent/core/units.ts";
import type { EdsoProcess } from "../../support/processes/edsoProcess.ts";

export type SharedClock = {
  /** The flags for Node and the environment with which a process follows this clock. */
  readonly nodeFlags: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly nowMs: () => UnixMs;
  /** Advances the clock of these processes, and of all that start later. A time that has passed is ignored. */
  readonly skipTo: (toMs: number, running: readonly EdsoProcess[]) => void;
};

export function sharedClock(directory: string, startMs: number): SharedClock {
  const file = join(directory, "clock-offset");
  let offsetMs = Number.NEGATIVE_INFINITY;
  const skipTo: SharedClock["skipTo"] = (toMs, running) => {
    offsetMs = Math.max(offsetMs, toMs - Date.now());
    writeFileSync(`${file}.new`, `${offsetMs}`);
    renameSync(`${file}.new`, file);
    for (const { child } of running) child.kill("SIGWINCH");
  };
  skipTo(startMs, []);
  return {
    nodeFlags: ["--require", join(import.meta.dirname, "followClock.cjs")],
    env: { SHARED_CLOCK_FILE: file },
    nowMs: () => unixMs(Date.now() + offsetMs),
    skipTo,
  };
}
