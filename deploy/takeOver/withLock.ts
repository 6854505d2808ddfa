/** Keeps two take-overs apart, because one could otherwise put the other's unfinished copy in place. */
import { statSync } from "node:fs";
import { takeLock } from "../../agent/base/socketLock.ts";
import { DeployError } from "../deployError.ts";

/**
 * Runs `work` while it holds a lock that is named after the folder's inode, because links and bind mounts give one
 * folder several paths.
 *
 * @throws DeployError `TAKE_OVER_RUNNING`
 */
export async function withLock<Result>(folder: string, work: () => Promise<Result>): Promise<Result> {
  const { dev, ino } = statSync(folder, { bigint: true });
  const release = await takeLock(`edso-take-over-${dev}-${ino}`);
  if (release === null)
    throw new DeployError("TAKE_OVER_RUNNING", {
      what: "another take-over is still running",
      why: `it is using ${folder}`,
      next: "wait until it has finished, and read its result",
    });
  try {
    return await work();
  } finally {
    release();
  }
}
