/** Replaces a meter, adds solar panels and replaces a gateway in Chromium, on real gateways with simulated meters. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { Chromium } from "../support/browser/chromium.ts";
import { gatewayTour, type Inspect, metersTour } from "../support/browser/metersTour.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const hasNoFlaws: Inspect = async (tab, name) => assert.equal(await pageFlaws(tab), [], name);

if (hasPrograms("meters in the browser", "chromium"))
  for (const [name, tour] of [
    ["a home replaces a meter and adds solar panels", metersTour],
    ["the administrator replaces a gateway that has no backup", gatewayTour],
  ] as const)
    test(`${name}, and the ledger settles what the meters have counted`, async () => {
      await buildProgram();
      const browser = await Chromium.start();
      await tour(browser, "en", hasNoFlaws).finally(() => browser.close());
    });

test.run();
