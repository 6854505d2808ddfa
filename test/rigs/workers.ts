/** Runs a rig's worker processes. Each receives one piece of work at a time, and returns a result for it. */
import { type ChildProcess, fork } from "node:child_process";
import { join } from "node:path";
import type { Plugin } from "esbuild";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { bundleModule } from "../support/sources/plantedBug.ts";

/** The work, and the number of workers. */
export type WorkPlan<Work, Result> = {
  /** The worker's module, relative to the repository's root. It must answer each message with one message. */
  readonly worker: string;
  readonly plugins?: readonly Plugin[];
  readonly count: number;
  /** Returns the next piece of work. Undefined stops the worker that asked. */
  readonly next: () => Work | undefined;
  /** Called with the result of each piece. */
  readonly onResult: (result: Result) => void;
};

/**
 * The size of V8's young generation. Workers create many short-lived objects, and with the default of 16 MiB a warm
 * simulator took 50 % longer.
 */
const YOUNG_MIB = 128;

/** Runs the work and waits for every worker to exit. @throws Error when a worker dies with its piece unfinished */
export function runWorkers<Work extends object, Result>(plan: WorkPlan<Work, Result>): Promise<void> {
  // The sources are bundled once at the start, so later changes on disk do not affect the run.
  return withTemporaryDirectory(async (directory) => {
    const bundle = join(directory, "worker.mjs");
    await bundleModule(plan.worker, bundle, plan.plugins ?? []);
    await Promise.all(Array.from({ length: plan.count }, () => feedWorker(bundle, plan)));
  });
}

function feedWorker<Work extends object, Result>(
  worker: string,
  { next, onResult }: WorkPlan<Work, Result>,
): Promise<void> {
  return new Promise((resolve, reject) => {
    const child: ChildProcess = fork(worker, {
      execArgv: [`--max-semi-space-size=${YOUNG_MIB}`],
      stdio: ["ignore", "inherit", "inherit", "ipc"],
    });
    let work: Work | undefined;
    const feed = (): void => {
      work = next();
      if (work === undefined) child.disconnect();
      else child.send(work);
    };
    child.on("message", (result: Result) => {
      onResult(result);
      feed();
    });
    child.on("error", reject);
    child.on("exit", (code, signal) => {
      if (work === undefined) resolve();
      else reject(new Error(`a worker ended with ${code ?? signal} during ${JSON.stringify(work)}`));
    });
    feed();
  });
}
