/** An administrator invites, sets a night price and takes a home through a move, in Chromium at phone size. */
import { readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { freePorts } from "../support/base/freePorts.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { adminTour } from "../support/browser/adminTour.ts";
import { Chromium } from "../support/browser/chromium.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { writeConfig } from "../support/commands/cliWorld.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { EdsoProcess } from "../support/processes/edsoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const CONFIG = `name: oak-1
dataDirectory: .
lines:
  - port: /dev/ttyUSB0
    meters: [{ role: consumption, definition: eastron-sdm120, unitId: 1, serial: "1" }]
`;

test.before(buildProgram);

test("a reset that a power cut has interrupted keeps the agent from starting, and the web UI finishes it", () =>
  withTemporaryDirectory(async (data) => {
    await writeConfig(data, CONFIG);
    for (const name of ["reset-asked", "genesis.cbor", "notes.txt"]) await writeFile(join(data, name), "");
    const { code, stderr } = await edso("start", "--data", data);
    assert.equal([code, /code: (\w+)/.exec(stderr)?.[1]], [78, "RESET_UNFINISHED"], stderr);
    const port = `${await freePorts(1)}`;
    const page = new EdsoProcess(["page", "--data", data, "--port", port, "--address", "127.0.0.1"]);
    await page.logged("page.listening").finally(() => page.stop());
    assert.equal((await readdir(data)).sort(), ["claim-code", "notes.txt", "page.json"]);
  }));

if (hasPrograms("the administration area in a browser", "chromium")) {
  test("one household moves out with closing readings, and the next one joins on the reset gateway", async () => {
    const browser = await Chromium.start("en-GB", { "*.local": "127.0.0.1" });
    await adminTour(browser, "en-GB", async (tab, name) =>
      assert.equal(await pageFlaws(tab), [], name),
    ).finally(() => browser.close());
  });
}

test.run();
