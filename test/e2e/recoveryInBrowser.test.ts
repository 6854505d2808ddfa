/** Backs up, restores and takes over in Chromium at phone size. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { Chromium } from "../support/browser/chromium.ts";
import { pageFlaws } from "../support/browser/pageFlaws.ts";
import { recoveryTour } from "../support/browser/recoveryTour.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

/** The German texts are the longer ones, so they decide whether the handover sheet fits one page. */
test("what setup handed over brings back a gateway, its accounts and the admin key's role", async () => {
  await buildProgram();
  const browser = await Chromium.start();
  await recoveryTour(browser, "de-DE", async (tab, name) =>
    assert.equal(await pageFlaws(tab), [], name),
  ).finally(() => browser.close());
});

if (hasPrograms("recovery in the browser", "chromium")) test.run();
