import { execFileSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { readSmallFile } from "../../../../agent/files/smallFile.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const test = suite("readSmallFile");

test("reads a file up to its bound, and nothing from a longer file, a missing one, a folder or a pipe", () =>
  withTemporaryDirectory(async (directory) => {
    writeFileSync(join(directory, "file"), Uint8Array.of(1, 2, 3));
    execFileSync("mkfifo", [join(directory, "pipe")]);
    assert.equal(readSmallFile(join(directory, "file"), 3), Uint8Array.of(1, 2, 3));
    assert.is(readSmallFile(join(directory, "file"), 2), null);
    for (const name of ["missing", ".", "pipe"]) assert.is(readSmallFile(join(directory, name), 1e6), null);
  }));

test.run();
