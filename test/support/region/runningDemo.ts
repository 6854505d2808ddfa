/** Runs `edso region demo` in this process. */
import type { StopSignal } from "../../../agent/cli/shared/terminal/terminal.ts";
import { edsoRegion, type RegionRun } from "./regionCli.ts";

/** Calls `use` with what the demo prints once it is ready, then presses Ctrl-C and returns how the demo ended. */
export async function withRegionDemo(
  flags: readonly string[],
  now: () => number,
  use: (printed: string) => Promise<void>,
): Promise<RegionRun> {
  let signal = (_: StopSignal) => {};
  let used: Promise<void> | undefined;
  const run = await edsoRegion(["demo", ...flags], {
    now,
    onListen: (listener) => {
      signal = listener;
    },
    onOut: (printed) => {
      used ??= use(printed);
      void Promise.allSettled([used]).then(() => signal("SIGINT"));
    },
  });
  if (used === undefined) throw new Error(`the demo ended before it was ready:\n${run.error}`);
  await used;
  return run;
}
