/**
 * Moves serial I/O to the main thread. serialport writes in the thread pool, and reads there twice for each
 * chunk that arrives: once to get the bytes and once to find that there are no more. The descriptor is
 * non-blocking, so the main thread can do both without waking another thread.
 *
 * @source @serialport/bindings-cpp, src/unix-read.ts and src/unix-write.ts
 */

import { readSync, writeSync } from "node:fs";
import { noteChange } from "../../agent/base/ticks.ts";

/** The members of an open port that are needed for reading and writing. */
export type OpenPort = {
  /** The file descriptor, or null once the port is closed. */
  readonly fd: number | null;
  readonly poller: { once(event: "readable", callback: (error: Error | null) => void): unknown };
  read(buffer: Buffer, offset: number, length: number): Promise<{ buffer: Buffer; bytesRead: number }>;
  write(buffer: Buffer): Promise<void>;
};

/**
 * Replaces the port's `read` and `write`. An operation that does not succeed immediately falls back to the
 * library, which classifies the errors.
 */
export function useMainThread(port: OpenPort): void {
  const readInPool = port.read.bind(port);
  const writeInPool = port.write.bind(port);
  port.read = async (buffer, offset, length) => {
    if (port.fd !== null)
      await new Promise<void>((resolve, reject) =>
        port.poller.once("readable", (error) => (error ? reject(error) : resolve())),
      );
    const bytesRead = bytesMoved(port, (fd) => readSync(fd, buffer, offset, length, null));
    if (bytesRead > 0) return { buffer, bytesRead };

    // An unplugged adapter is readable but has no bytes.
    noteChange();
    return readInPool(buffer, offset, length);
  };
  port.write = async (buffer) => {
    const written = bytesMoved(port, (fd) => writeSync(fd, buffer));
    if (written < buffer.length) await writeInPool(buffer.subarray(written));
  };
}

function bytesMoved({ fd }: OpenPort, move: (fd: number) => number): number {
  try {
    return fd === null ? 0 : move(fd);
  } catch {
    return 0;
  }
}
