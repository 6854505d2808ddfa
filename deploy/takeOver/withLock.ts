/** Keeps two take-overs apart, because one could otherwise put the other's unfinished copy in place. */
import { once } from "node:events";
import { statSync } from "node:fs";
import { createServer } from "node:net";
import { DeployError } from "../deployError.ts";

/**
 * Runs `work` while it holds an abstract socket that is named after the folder's inode, because links and bind
 * mounts give one folder several paths. The kernel frees the name when the process ends.
 *
 * @throws DeployError `TAKE_OVER_RUNNING`
 * @source unix(7), "Abstract sockets"
 */
export async function withLock<Result>(folder: string, work: () => Promise<Result>): Promise<Result> {
  const { dev, ino } = statSync(folder, { bigint: true });
  const lock = createServer((socket) => socket.destroy());
  lock.listen(`\0edso-take-over-${dev}-${ino}`);
  await once(lock, "listening").catch((error: NodeJS.ErrnoException) => {
    if (error.code !== "EADDRINUSE") throw error;
    throw new DeployError("TAKE_OVER_RUNNING", {
      what: "another take-over is still running",
      why: `it is using ${folder}`,
      next: "wait until it has finished, and read its result",
    });
  });
  try {
    return await work();
  } finally {
    lock.close();
  }
}
