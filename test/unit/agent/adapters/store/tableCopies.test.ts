import { mkdir, readdir, symlink, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { removeAbandonedCopies } from "../../../../../agent/adapters/store/tableCopies.ts";
import { withTemporaryDirectory } from "../../../../support/base/temporaryDirectory.ts";

/** Linux gives out no higher process id than 2^22. */
const ENDED = 2 ** 22 + 1;
const test = suite("scan copies");

test("removes the old copies of ended processes, and follows no link", () =>
  withTemporaryDirectory(async (folder) => {
    const nowMs = Date.now() + 3_600_000;
    const young = `edso-scan-${ENDED}-young0`;
    const link = `edso-scan-${ENDED}-link00`;
    const abandoned = [`edso-scan-${ENDED}-killed`, `edso-scan-${process.pid}-former`];
    const kept = [young, `edso-scan-${process.ppid}-living`, "ledger"];
    for (const name of [...abandoned, ...kept]) await mkdir(join(folder, name));
    await writeFile(join(folder, "ledger", "table"), "");
    for (const name of abandoned) await symlink(join(folder, "ledger"), join(folder, name, "1.sst"));
    await symlink(join(folder, "ledger"), join(folder, link));
    await utimes(join(folder, young), nowMs / 1000, nowMs / 1000);
    removeAbandonedCopies(folder, nowMs);
    assert.equal((await readdir(folder)).sort(), [...kept, link].sort());
    assert.equal(await readdir(join(folder, "ledger")), ["table"]);
  }));

test.run();
