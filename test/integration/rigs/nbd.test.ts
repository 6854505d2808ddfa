/** Tests the block device of an emulated guest with qemu's own client. */
import { execFile } from "node:child_process";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { serveBlocks } from "../../rigs/image/nbd.ts";
import { RecordedDisk } from "../../rigs/powercut/recordedDisk.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";

const run = promisify(execFile);
const SIZE = 1_048_576;
const nbd = suite("block device for a guest");

nbd("writes are visible at once, and durable only after a flush", async () => {
  const hasClient = await run("qemu-io", ["--version"]).then(
    () => true,
    () => false,
  );
  if (!hasClient) return leaveOut("block device for a guest", "no qemu-io: apt-get install qemu-utils");
  const directory = await mkdtemp(join(tmpdir(), "edso-nbd-"));
  const socket = join(directory, "disk");
  const disk = new RecordedDisk(SIZE);
  const flushed: number[] = [];
  const server = await serveBlocks(socket, {
    sizeBytes: SIZE,
    read: (offset, length) => disk.read(offset, length),
    write: (offset, bytes) => disk.write(offset, bytes),
    flush: () => {
      flushed.push(disk.unflushedWrites);
      disk.flush();
    },
  });
  try {
    const url = `nbd+unix:///?socket=${socket}`;
    await run("qemu-io", [
      "-f",
      "raw",
      "-c",
      "write -P 7 4096 8192",
      "-c",
      "read -P 7 8192 4096",
      "-c",
      "flush",
      url,
    ]);
    assert.equal(disk.read(4096, 2), Buffer.from([7, 7]));
    assert.ok(flushed.includes(1), "the flush came after the write");
    await run("qemu-img", ["convert", "-O", "raw", url, join(directory, "copy")]);
    assert.equal(await readFile(join(directory, "copy")), disk.read(0, SIZE));
  } finally {
    server.close();
    await rm(directory, { recursive: true, force: true });
  }
});
nbd.run();
