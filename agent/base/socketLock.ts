/**
 * A lock between processes that writes nothing to the disk. It is an abstract socket, whose name the kernel frees when
 * its process ends.
 *
 * @source unix(7), "Abstract sockets"
 */

import { createServer } from "node:net";

/** Returns a function that releases the lock, or null if the lock is held already. */
export function takeLock(name: string): Promise<(() => void) | null> {
  const server = createServer((socket) => socket.destroy()).unref();
  return new Promise((resolve, reject) => {
    server.on("error", (error: NodeJS.ErrnoException) =>
      error.code === "EADDRINUSE" ? resolve(null) : reject(error),
    );
    server.listen(`\0${name}`, () => resolve(() => void server.close()));
  });
}
