/** Counts how often opening a ledger crashed the process. */
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { clearOpening, markOpening } from "../../../../../agent/adapters/store/openingMark.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

const mark = suite("opening mark");

const withLedger = (use: (directory: string) => Promise<void>) => () =>
  withTemporaryDirectory(async (parent) => {
    const directory = join(parent, "ledger");
    await mkdir(directory);
    await use(directory);
  });

mark(
  "counts the openings that did not succeed",
  withLedger(async (directory) => {
    assert.equal(await markOpening(directory, "boot-1"), { early: 0, all: 0 });
    assert.equal(await markOpening(directory, "boot-1"), { early: 1, all: 1 });
    assert.equal(await markOpening(directory, "boot-1"), { early: 2, all: 2 });
  }),
);

mark(
  "is reset once the ledger works, and after a reboot",
  withLedger(async (directory) => {
    await markOpening(directory, "boot-1");
    await clearOpening(directory);
    assert.equal(await markOpening(directory, "boot-1"), { early: 0, all: 0 });
    assert.equal(await markOpening(directory, "boot-2"), { early: 0, all: 0 });
  }),
);

mark(
  "a mark that cannot be read counts nothing",
  withLedger(async (directory) => {
    for (const text of ["", "boot-1", "boot-1 many", "\0\0\0\0"]) {
      await writeFile(`${directory}.opening`, text);
      assert.equal(await markOpening(directory, "boot-1"), { early: 0, all: 0 }, text);
    }
  }),
);
mark.run();
