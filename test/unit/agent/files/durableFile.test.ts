import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  createDurably,
  makeDirectoryDurably,
  removeDurably,
  replaceDurably,
} from "../../../../agent/files/durableFile.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const files = suite("durable files");
const modeOf = async (path: string) => (await stat(path)).mode & 0o777;

files("a file is private unless the caller gives a mode, and the umask changes neither", () =>
  withTemporaryDirectory(async (directory) => {
    const umask = process.umask(0o077);
    try {
      await replaceDurably(join(directory, "private"), "a");
      await replaceDurably(join(directory, "public"), "b", { mode: 0o644 });
    } finally {
      process.umask(umask);
    }
    assert.is(await modeOf(join(directory, "private")), 0o600);
    assert.is(await modeOf(join(directory, "public")), 0o644);
  }),
);

files("writers that run at the same time leave one complete file and no temporary file", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "file");
    const contents = ["a", "b", "c", "d"].map((letter) => letter.repeat(100_000));
    await Promise.all(contents.map((content) => replaceDurably(path, content)));
    assert.ok(contents.includes(await readFile(path, "utf8")));
    assert.equal(await readdir(directory), ["file"]);
  }),
);

files("a temporary file that a power cut left behind does not reach the new file", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "file");
    const temporary = join(directory, "file.new");
    await writeFile(temporary, "the longer half of an earlier write");
    await replaceDurably(path, "new", { temporary });
    assert.is(await readFile(path, "utf8"), "new");
    assert.equal(await readdir(directory), ["file"]);
  }),
);

files("a write that fails keeps the previous content", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "file");
    const temporary = join(directory, "file.new");
    await writeFile(path, "old");
    await mkdir(temporary);
    const failure = await replaceDurably(path, "new", { temporary }).catch((error) => error);
    assert.is(failure?.code, "ERR_FS_EISDIR");
    assert.is(await readFile(path, "utf8"), "old");
  }),
);

files("creating a file never replaces one, and removing a missing file succeeds", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "file");
    assert.equal([await createDurably(path, "first"), await createDurably(path, "second")], [true, false]);
    assert.is(await readFile(path, "utf8"), "first");
    await removeDurably(path);
    await removeDurably(path);
    assert.equal(await readdir(directory), []);
  }),
);

files("new directories are private", () =>
  withTemporaryDirectory(async (directory) => {
    await makeDirectoryDurably(join(directory, "a/b"));
    assert.equal([await modeOf(join(directory, "a")), await modeOf(join(directory, "a/b"))], [0o700, 0o700]);
  }),
);

files.run();
