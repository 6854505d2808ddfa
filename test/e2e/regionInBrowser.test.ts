/** A site's manager connects it to a real regional service and takes that back, in Chromium at phone size. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { Chromium } from "../support/browser/chromium.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { connectionTour } from "../support/region/connectionTour.ts";
import { hasPostgres } from "../support/region/postgresCluster.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

if (hasPostgres("connecting in a browser") && hasPrograms("connecting in a browser", "chromium", "openssl"))
  test("a site connects, uploads without a restart, ends the delegation and forbids uploads", async () => {
    await buildProgram();
    const browser = await Chromium.start("en-GB", { "*.local": "127.0.0.1" });
    await connectionTour(browser, "en-GB", async (tab, name) =>
      assert.equal(await pageFlaws(tab), [], name),
    ).finally(() => browser.close());
  });

test.run();
