/** Later releases must read these recorded files of a site of format 4. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { buildProgram, edso } from "../../support/processes/demoProcess.ts";

const PACKED = join(import.meta.dirname, "../../released/formats/site.tar.gz");
const PACKED_BILLS = join(import.meta.dirname, "../../released/formats/bills.tar.gz");

const test = suite("a stored site");

test.before(buildProgram);

test("opens, verifies, and gives the same bills as when it was recorded", () =>
  withTemporaryDirectory(async (data) => {
    execFileSync("tar", ["-xzf", PACKED, "--no-same-owner", "-C", data]);
    const verified = await edso("ledger", "verify", "--data", data);
    assert.is(verified.code, 0, verified.stderr);
    const period = ["--from", "2026-12-22", "--to", "2026-12-25"];
    const places = ["--data", data, "--out", join(data, "drafts")];
    const { stdout, stderr } = await edso("bill", "--all", "--draft", ...period, ...places);
    assert.match(stdout, /0002 Tenant 2 +flat-2 +9\.379 +3\.44 +-56\.56/, stderr);
    assert.match(stdout, /total of all bills +86\.753 +31\.32/);
  }));

test("bills that b4f8edfa issued verify, open unchanged and need no correction", () =>
  withTemporaryDirectory(async (data) => {
    execFileSync("tar", ["-xzf", PACKED_BILLS, "--no-same-owner", "-C", data]);
    const verified = await edso("ledger", "verify", "--data", data);
    assert.is(verified.code, 0, verified.stderr);
    const period = ["--from", "2025-03-29", "--to", "2025-03-31"];
    const places = ["--data", data, "--out", join(data, "out")];
    const run = await edso("bill", "--all", "--draft", "--correct", "--json", ...period, ...places);
    assert.is(run.code, 0, run.stderr);
    const { bills }: BillsView = JSON.parse(run.stdout);
    assert.equal(
      bills.map(({ standing }) => standing),
      Array(4).fill("issued"),
    );
    const text = (folder: string, name: string) => readFile(join(data, folder, name), "utf8");
    for (const { bill } of bills) {
      const name = `${bill.account}-bill-${bill.number}`;
      assert.is(await text("out", `${name}.json`), await text("issued", `${name}.json`));
      const checksum = createHash("sha256")
        .update(await text("issued", `${name}.json`))
        .digest("hex");
      assert.match(await text("out", `${name}.html`), checksum);
    }
    // Later releases add columns only at the end.
    const rows = (await text("out", "all.csv")).split("\r\n");
    for (const [index, row] of (await text("issued", "all.csv")).trimEnd().split("\r\n").entries())
      assert.is(rows[index]?.slice(0, row.length + 1), `${row};`);
  }));

test.run();
