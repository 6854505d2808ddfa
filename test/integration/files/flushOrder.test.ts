/** Watches the system calls of each durable write with strace: the order of flushes is what survives a power cut. */
import { execFile } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { hasPrograms } from "../../support/runner/hasPrograms.ts";
import { bundleModule } from "../../support/sources/plantedBug.ts";

const CALLS = "/^(fsync|fdatasync|rename(at2?)?|link(at)?)$";

/** Runs the statements with the module's exports as `files`, and returns the traced calls with their paths. */
function traced(statements: string): Promise<readonly string[]> {
  return withTemporaryDirectory(async (directory) => {
    await bundleModule("agent/files/durableFile.ts", join(directory, "files.mjs"), []);
    const script = `const files = await import("./files.mjs"); ${statements}`;
    const command = [process.execPath, "--input-type=module", "--eval", script];
    await promisify(execFile)(
      "strace",
      ["-f", "-y", "-qq", "-e", `trace=${CALLS}`, "-o", "trace", ...command],
      {
        cwd: directory,
        // Calls that libuv makes through io_uring are not visible to strace.
        env: { PATH: process.env.PATH, UV_USE_IO_URING: "0" },
      },
    );
    const lines = (await readFile(join(directory, "trace"), "utf8")).trim().split("\n");
    return lines.map((line) => {
      const call = /^\d+\s+(\w+?)(at2?)?\(/.exec(line)?.[1];
      const paths = [...line.matchAll(/\d<([^>]+)>|"([^"]+)"/g)].map(
        ([, open, named]) => open ?? named ?? "",
      );
      const relative = paths.map((path) =>
        path.replace(directory, ".").replace(/\.\d+-\d+\.new/, ".PID.new"),
      );
      return [call, ...relative].join(" ");
    });
  });
}

const flushes = suite("the flushes of a durable write");

flushes("the content is flushed before the rename, and the directory after it", async () => {
  assert.equal(await traced('await files.replaceDurably("./a", "x")'), [
    "fsync ./a.PID.new",
    "rename ./a.PID.new ./a",
    "fsync .",
  ]);
});

flushes("an atomic replacement flushes only the content", async () => {
  assert.equal(await traced('await files.replaceAtomically("./a", "x", { temporary: "./a.new" })'), [
    "fsync ./a.new",
    "rename ./a.new ./a",
  ]);
});

flushes("a created file is flushed before it has its name, and a removal flushes the directory", async () => {
  assert.equal(await traced('await files.createDurably("./a", "x"); await files.removeDurably("./a")'), [
    "fsync ./a.PID.new",
    "link ./a.PID.new ./a",
    "fsync .",
    "fsync .",
  ]);
});

flushes(
  "the parent of each new directory is flushed once, and an existing directory costs nothing",
  async () => {
    const twice = 'for (const _ of [1, 2]) await files.makeDirectoryDurably("a/b/c")';
    assert.equal(await traced(twice), ["fsync ./a/b", "fsync ./a", "fsync ."]);
  },
);

if (hasPrograms("the flushes of a durable write", "strace")) flushes.run();
