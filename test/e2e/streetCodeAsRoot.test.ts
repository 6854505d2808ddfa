/** `sudo edso street code` works on a gateway whose files belong to the service's user. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { runTool } from "../../deploy/runTool.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { leaveOut } from "../support/runner/leaveOut.ts";

const NOBODY = "65534";
const HOME = "--name oak-1 --line /dev/ttyUSB0 --address /ip4/127.0.0.1/tcp/4101";
const METER = "--meter consumption:eastron-sdm630:1:90000011";

const test = suite("edso street code as root");

test.before(buildProgram);

if (process.geteuid?.() !== 0) leaveOut("reading another user's gateway", "it needs root");
else
  test("prints the code of a home that has keys, and leaves every file to their owner", () =>
    withTemporaryDirectory(async (data) => {
      const created = await edso("init", ...`${HOME} ${METER}`.split(" "), "--data", data);
      assert.is(created.code, 0, created.stderr);
      await runTool("chown", ["-R", NOBODY, data]);
      const { stdout, stderr } = await edso("street", "code", "--data", data);
      assert.match(stdout, /^oak-1 {2}\w{4}-\w{4}$/m, stderr);
      const refused = await edso(
        "street",
        "confirm",
        "oak-2",
        "K7QM-2X9F",
        "--street",
        "oak",
        "--data",
        data,
      );
      assert.match(refused.stderr, "sudo -u edso");
      assert.is(await runTool("find", [data, "!", "-uid", NOBODY]), "");
    }));

test.run();
