/** What the agent learns of its last update. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { updateReport } from "../../../../agent/adapters/systemd/updateReport.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";

const LAST = {
  state: "returned",
  from: "0.1.0",
  to: "0.2.0",
  at: "2026-12-24T15:00:00.000Z",
  code: "UPDATE_UNHEALTHY",
  what: "edso 0.1.0 is back",
  why: "no meter was read",
  next: "try again",
};

const test = suite("report of the updater");

test("a version is proved unless it is on trial", () =>
  withTemporaryDirectory(async (folder) => {
    const report = updateReport(folder);
    assert.is(await report.isProved(), true);
    await writeFile(join(folder, "on-trial"), "0.2.0\n");
    assert.is(await report.isProved(), false);
    assert.is(
      await updateReport(join(folder, "on-trial")).isProved(),
      false,
      "what cannot be known is not proved",
    );
  }));

test("the last update is reported as it was recorded, and a malformed report is ignored", () =>
  withTemporaryDirectory(async (folder) => {
    const path = join(folder, "result.json");
    const report = updateReport(folder);
    assert.is(await report.last(), null);
    await writeFile(path, JSON.stringify({ schema: "edso.update/1", ...LAST }));
    assert.equal(await report.last(), LAST);
    for (const text of ["", "null", "{}", JSON.stringify({ ...LAST, state: "odd" }), "x".repeat(100_000)]) {
      await writeFile(path, text);
      assert.is(await report.last(), null, text.slice(0, 40));
    }
  }));

test.run();
