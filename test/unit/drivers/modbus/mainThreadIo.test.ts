import { EventEmitter } from "node:events";
import { closeSync, openSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type OpenPort, useMainThread } from "../../../../drivers/modbus/mainThreadIo.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const IN_POOL = new Error("read in the pool");

/** Returns the buffer's text after one read, or the error that the read ended with. */
function readOnce(fd: number | null, polled: Error | null = null): Promise<unknown> {
  const poller = new EventEmitter();
  const port: OpenPort = { fd, poller, read: () => Promise.reject(IN_POOL), write: async () => {} };
  useMainThread(port);
  const read = port.read(Buffer.from("......"), 1, 3);
  poller.emit("readable", polled);
  return read.then(
    ({ buffer, bytesRead }) => `${buffer} ${bytesRead}`,
    (error) => error,
  );
}

const test = suite("useMainThread");

test("reads what has arrived itself, and leaves empty reads, failures and closed ports to the library", () =>
  withTemporaryDirectory(async (directory) => {
    writeFileSync(join(directory, "line"), "abcd");
    const fd = openSync(join(directory, "line"), "r");
    assert.is(await readOnce(fd), ".abc.. 3");
    assert.is(await readOnce(fd), ".d.... 1");
    assert.is(await readOnce(fd), IN_POOL);
    closeSync(fd);
    assert.is(await readOnce(fd), IN_POOL);
    assert.is(await readOnce(null), IN_POOL);
  }));

test("writes itself, and leaves a write that fails to the library", () =>
  withTemporaryDirectory(async (directory) => {
    const fd = openSync(join(directory, "line"), "w");
    const inPool = [] as string[];
    const write = async (buffer: Buffer) => void inPool.push(`${buffer}`);
    const port: OpenPort = { fd, poller: new EventEmitter(), read: () => Promise.reject(IN_POOL), write };
    useMainThread(port);
    await port.write(Buffer.from("open"));
    closeSync(fd);
    await port.write(Buffer.from("closed"));
    assert.equal([readFileSync(join(directory, "line"), "utf8"), inPool], ["open", ["closed"]]);
  }));

test("an error of the poller ends the read", async () => {
  const cancelled = new Error("cancelled");
  assert.is(await readOnce(0, cancelled), cancelled);
});

test.run();
