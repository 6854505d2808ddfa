/** Runs the background jobs of the service. */
import { pause } from "../../cli/shared/terminal/terminal.ts";
import type { Region } from "../region.ts";

/** Work that the service repeats. Several processes may share a database, so a job must be safe to run twice at once. */
export type Job = {
  /** Names the job in logs and metrics. */
  readonly name: string;
  /** The pause between two runs. The first run is at the start. */
  readonly everyMs: number;
  /** Does a bounded piece of work. If it resolves to `true`, more is waiting and it runs again without a pause. */
  readonly run: (region: Region, stopping: AbortSignal) => Promise<unknown>;
};

/** A failed job runs again after this long at the latest, so that an outage does not cost a daily job its day. */
const RETRY_MS = 60_000;

/** Repeats a job until the signal is aborted. `onRun` gets the failure of each run, or null. */
export async function repeatJob(
  { everyMs, run }: Job,
  region: Region,
  stopping: AbortSignal,
  onRun: (failure: unknown) => void,
): Promise<void> {
  while (!stopping.aborted) {
    let pauseMs = everyMs;
    try {
      if ((await run(region, stopping)) === true) pauseMs = 0;
      onRun(null);
    } catch (error) {
      pauseMs = Math.min(everyMs, RETRY_MS);
      onRun(error);
    }
    // PGlite never waits for I/O, so even a pause of 0 is needed to let requests in.
    await pause(pauseMs, stopping);
  }
}
