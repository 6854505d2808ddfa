/** Takes the five actions of docs/guides/demo.md in Chromium. */

import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { DESK, PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { withPlayableDemo } from "../support/processes/playableDemo.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const WHAT = "the playable demo";
const test = suite(WHAT);
let browser: Chromium;
test.before(async () => {
  await buildProgram();
  browser = await Chromium.start();
});
test.after(() => browser.close());

test("a visitor takes all five actions with nothing but the link, and the ledger stays valid", () =>
  withTemporaryDirectory(async (directory) => {
    const data = join(directory, "street");
    const exitCode = await withPlayableDemo(data, async (link) => {
      const tab = await browser.open(link, DESK, { reducedMotion: "reduce" });
      for (const step of [lookAround, changePrice, settleBills, unplugMeter, stopDso]) {
        await step(tab, directory);
        console.log(`done: ${step.name}`);
      }
      assert.equal(tab.faults, []);
    });
    assert.is(exitCode, 0);
    assert.match((await edso("ledger", "verify", "--data", join(data, "cottage"))).stdout, "ledger is valid");
  }));

if (hasPrograms(WHAT, "chromium")) test.run();

async function lookAround(tab: Tab): Promise<void> {
  await tab.sees("the forecast was off by");
  for (const look of [{ ...PHONE, scheme: "dark" } as const, DESK]) {
    await tab.look(look);
    assert.equal(await pageFlaws(tab), []);
  }
  await tab.press("Money");
  await tab.sees("Open since");
}

async function changePrice(tab: Tab): Promise<void> {
  await tab.does(
    "Change a price",
    ["Price between neighbours", "0.23"],
    "Review new prices",
    "Sign and submit",
  );
  await tab.sees("The new prices are signed");
  await tab.press("My home");
  await tab.sees("Between neighbours\t€0.23");
}

async function settleBills(tab: Tab, directory: string): Promise<void> {
  await tab.does("Issue bills", "Issue 4 bills");
  await tab.sees("You have issued");
  await tab.press("Get a bank statement");
  await tab.does(["Bank statement", { file: await tab.saveDownload(directory) }], "Book 4 payments");
  await tab.sees("You have booked 4 payments.");
  await tab.press("Balances");
  await tab.sees("All bills are paid.");
}

async function unplugMeter(tab: Tab): Promise<void> {
  await tab.press("Unplug a meter");
  await tab.sees("A meter is not providing readings");
  await tab.does("Plug the meter in", "Now");
  await tab.sees("Settled late");

  await tab.press("Money");
  await tab.press("Settled late", ".links a");
  await tab.sees("Why this was settled late");
  await tab.sees("× €0.08 per kWh");
  await tab.press("Verify entry");
  await tab.sees("4 of 6 checks passed");
  assert.not.match(await tab.evaluate("document.querySelector('.verdict').innerText"), "verified");
}

async function stopDso(tab: Tab): Promise<void> {
  const named = tab.page.locator(".demo [role=status]", { hasText: "The DSO is" });
  const before = (await named.textContent())!;
  await tab.press("Stop the DSO");
  await tab.sees("One more offline home would stop your street");
  await named.filter({ hasNotText: before }).waitFor();
  await tab.press("Start ");
  await tab.sees("4 of 4 gateways online");
}
