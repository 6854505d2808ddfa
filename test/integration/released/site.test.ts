/** Later releases must read these recorded files of a site of format 4. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { buildProgram, edso } from "../../support/demoProcess.ts";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";

const PACKED = join(import.meta.dirname, "../../released/formats/site.tar.gz");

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

test.run();
