/** The report of `edso estimate` for the example and the prices in step 1 of docs/guides/estimate.md. */
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import type { Chromium } from "../../support/browser/chromium.ts";
import { edso } from "../../support/processes/demoProcess.ts";
import type { Screenshots } from "./screenshots.ts";

const EXAMPLE = ["docs/examples/oak-road.csv", "--currency", "EUR", "--time-zone", "Europe/Vienna"];
const PRICES = "--trade 0.18 --supplier-sells 0.30 --supplier-buys 0.08 --network-charge 0.04".split(" ");

export function estimate(browser: Chromium, shots: Screenshots): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const report = join(directory, "report.html");
    const { code, stderr } = await edso("estimate", ...EXAMPLE, ...PRICES, "--out", report);
    assert.is(code, 0, stderr);
    const tab = await browser.open(pathToFileURL(report).href, { width: 1060, height: 900 });
    await shots.take(tab, "estimate-report", { downTo: ".pair", colours: 64 });
  });
}
