/**
 * Lets only one process use an embedded database. Each process listens on a Unix socket of its own in the data
 * directory, and then tries those of the others. The kernel closes a socket when its process dies, so a lock is never
 * stale, and it also holds between containers that share the directory. Commands reach the running service through the
 * same socket.
 */
import { randomBytes } from "node:crypto";
import { once } from "node:events";
import { mkdir, open, readdir, rm } from "node:fs/promises";
import { connect } from "node:net";
import { join } from "node:path";
import { type Handler, listen } from "../http/listener.ts";

/** Either this process holds the lock, or another one does and listens at `holder`. */
export type DirectoryLock = {
  /** The path of the other process's socket, or null if this process has the lock. It is valid until `release`. */
  readonly holder: string | null;
  release(): Promise<void>;
};

/** Tries to take the lock. While this process holds it, `handle` answers the requests of the others. */
export async function lockDirectory(dataDirectory: string, handle: Handler): Promise<DirectoryLock> {
  const path = join(dataDirectory, "sockets");
  await mkdir(path, { recursive: true, mode: 0o700 });
  // The path of a socket may have only 107 bytes, which the path through a descriptor never exceeds.
  const directory = await open(path, "r");
  const folder = `/proc/self/fd/${directory.fd}`;
  try {
    for (;;) {
      const running = await otherProcess(folder, null);
      if (running !== null) return { holder: running, release: () => directory.close() };
      const own = `${randomBytes(8).toString("hex")}.sock`;
      const listener = await listen({ path: join(folder, own) }, handle);
      // Another process may have taken this socket for a dead one in the moment before it listened.
      if ((await otherProcess(folder, own)) === null && (await readdir(folder)).includes(own))
        return { holder: null, release: () => listener.close().finally(() => directory.close()) };
      await listener.close();
    }
  } catch (error) {
    await directory.close();
    throw error;
  }
}

/** Returns the socket of another living process, and removes those of dead ones. */
async function otherProcess(folder: string, own: string | null): Promise<string | null> {
  for (const name of (await readdir(folder)).filter((one) => one !== own)) {
    const path = join(folder, name);
    const socket = connect(path);
    const fault = await once(socket, "connect").then(
      () => null,
      ({ code }) => code,
    );
    socket.destroy();
    if (fault !== "ECONNREFUSED" && fault !== "ENOENT") return path;
    await rm(path, { force: true });
  }
  return null;
}
