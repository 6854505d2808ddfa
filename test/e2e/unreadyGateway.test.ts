/** The agent and the web UI of a gateway that has no street yet, or whose card has become read-only. */

import { spawnSync } from "node:child_process";
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, edso, PROGRAM } from "../support/processes/demoProcess.ts";
import { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";

const HOME = "--name oak-1 --line /dev/ttyNone --address /ip4/127.0.0.1/tcp/4101";
const METER = "--meter consumption:eastron-sdm630:1:90000011";
const READ_ONLY = 'ip link set lo up && mount -o bind,ro "$0" "$0" && exec "$@"';

const test = suite("a gateway that is not ready");

test.before(buildProgram);

test("`edso start` says that it is not in a street yet, unless it has a ledger", () =>
  withTemporaryDirectory(async (data) => {
    await edso("init", ...`${HOME} ${METER}`.split(" "), "--data", data);
    const { code, stderr } = await edso("start", "--no-page", "--data", data);
    assert.match(stderr, /not in a street yet.*edso street join.*CLI_FILE_MISSING/s);
    assert.is(code, 66);
    await mkdir(join(data, "ledger"));
    assert.match((await edso("start", "--no-page", "--data", data)).stderr, /^edso: a file was not found$/m);
  }));

if (spawnSync("unshare", ["--mount", "--net", "true"]).status !== 0)
  leaveOut("the web UI on a read-only card", "it needs the right to mount");
else
  test("the web UI starts for the first time on a read-only card", () =>
    withTemporaryDirectory(async (data) => {
      const command = ["unshare", "--mount", "--net", "sh", "-c", READ_ONLY, data, process.execPath, PROGRAM];
      const page = new EdsoProcess(["page", "--data", data, "--port", "8080"], { command });
      await page.logged("page.listening");
      assert.is(await page.stop(), 0);
    }));

test.run();
