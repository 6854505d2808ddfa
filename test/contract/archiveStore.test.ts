/** The contract of a store of statement archives, tested on the fake and on files. */

import { truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { statementFiles } from "../../agent/adapters/store/statementFiles.ts";
import { MAX_ARCHIVE_BYTES } from "../../agent/core/ledger/reports/archive.ts";
import { failsWith } from "../support/base/failure.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { memoryStatements } from "../support/fakes/memoryStatements.ts";

const spanOf = (first: number, last: number) => ({ first, last, from: 1_000 + first, to: 1_001 + last });

const test = suite("statement archive store");

for (const [name, shelfIn] of [
  ["in memory", memoryStatements],
  ["in files", statementFiles],
] as const)
  test(`${name}: lists archives by first block, returns the longest, and accepts the same range twice`, () =>
    withTemporaryDirectory(async (directory) => {
      const shelf = shelfIn(join(directory, "statements"));
      assert.equal([await shelf.ranges(), await shelf.archive(1), await shelf.sizeBytes()], [[], null, 0]);
      const spans = [spanOf(9, 99), spanOf(9, 20), spanOf(100, 200)];
      for (const span of [...spans.toReversed(), ...spans]) await shelf.keep(span, Uint8Array.of(span.last));
      assert.equal(await shelf.ranges(), spans);
      assert.equal(await shelf.archive(9), Uint8Array.of(99));
      assert.equal([await shelf.archive(9, 20), await shelf.archive(9, 21)], [Uint8Array.of(20), null]);
      assert.ok((await shelf.sizeBytes()) > 0);
    }));

test("ignores a file that a power cut left unfinished, and reports a damaged file and a disk error", () =>
  withTemporaryDirectory(async (directory) => {
    const path = join(directory, "1-2.1001-1003.cbor.gz");
    await writeFile(`${path}.new`, "half");
    assert.equal(await statementFiles(directory).ranges(), []);
    await writeFile(path, "half");
    await failsWith(() => statementFiles(directory).archive(1), "STATEMENTS_DAMAGED");
    await failsWith(() => statementFiles(path).keep(spanOf(1, 2), new Uint8Array()), "STATEMENTS_WRITE");
    await failsWith(() => statementFiles(path).ranges(), "STATEMENTS_READ");
  }));

test("a file that is longer than any archive is damaged, even if its beginning is valid", () =>
  withTemporaryDirectory(async (directory) => {
    const shelf = statementFiles(directory);
    await shelf.keep(spanOf(1, 2), Uint8Array.of(7));
    await truncate(join(directory, "1-2.1001-1003.cbor.gz"), 2 * MAX_ARCHIVE_BYTES);
    await failsWith(() => shelf.archive(1), "STATEMENTS_DAMAGED");
  }));

test.run();
