/** A stripped program still runs, and stripping is reproducible. */
import { execFileSync } from "node:child_process";
import { chmodSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withoutSymbols } from "../../../deploy/deb/withoutSymbols.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

const test = suite("without symbols");

test("a stripped program still runs, and a second strip changes nothing", () =>
  withTemporaryDirectory(async (directory) => {
    const program = readFileSync("/bin/true");
    const smaller = withoutSymbols(program);
    assert.ok(smaller.length < program.length);
    const path = join(directory, "true");
    writeFileSync(path, smaller);
    chmodSync(path, 0o755);
    execFileSync(path);
    assert.ok(withoutSymbols(smaller).equals(smaller));
  }));

test("a file that is not a 64-bit program stays unchanged", () => {
  for (const text of ["", "#!/bin/sh\n", `\x7fELF\x01\x01${"\0".repeat(100)}`])
    assert.is(withoutSymbols(Buffer.from(text, "latin1")).toString("latin1"), text);
});

test.run();
