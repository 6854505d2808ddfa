/** Takes the actions of docs/guides/demo.md in Chromium. */

import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { agentClient } from "../../agent/adapters/http/client.ts";
import { withTemporaryDirectory } from "../support/base/temporaryDirectory.ts";
import { eventually } from "../support/base/until.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { DemoVisitor } from "../support/browser/demoVisitor.ts";
import { DESK, PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram, edso } from "../support/processes/demoProcess.ts";
import { withPlayableDemo } from "../support/processes/playableDemo.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const WHAT = "the playable demo";
const HOMES = ["solar-house", "hill-farm", "water-mill", "cottage"];
const NEW_PASSWORD = "copper lantern meadow river";
const test = suite(WHAT);
let browser: Chromium;
let visitor: DemoVisitor;
test.before(async () => {
  await buildProgram();
  browser = await Chromium.start();
});
test.after(() => browser.close());

test("a visitor takes every action with nothing but the link, and the ledger stays valid", () =>
  withTemporaryDirectory(async (directory) => {
    const data = join(directory, "street");
    const exitCode = await withPlayableDemo(data, async (link, log) => {
      const tab = await browser.open(link, DESK, { reducedMotion: "reduce" });
      visitor = new DemoVisitor(tab, { link, data, log });
      for (const step of [
        lookAround,
        advance,
        cutInternet,
        resume,
        cheat,
        changePrice,
        settleBills,
        unplugMeter,
        stopDso,
        backUp,
        changePassword,
      ]) {
        await step(tab, directory, log);
        console.log(`done: ${step.name}`);
      }
      assert.equal(tab.faults, []);
      assert.not.match(log(), "NEIGHBOUR_ADDRESS", "an outage must not look like a wrong address");
    });
    assert.is(exitCode, 0);
    assert.match((await edso("ledger", "verify", "--data", join(data, "cottage"))).stdout, "ledger is valid");
  }));

if (hasPrograms(WHAT, "chromium")) test.run();

async function lookAround(tab: Tab): Promise<void> {
  await tab.sees("the forecast was off by");
  await tab.sees("to cottage, hill-farm and water-mill.");
  for (const look of [{ ...PHONE, scheme: "dark" } as const, DESK]) {
    await tab.look(look);
    assert.equal(await pageFlaws(tab), []);
  }
  await tab.press("Money");
  await tab.sees("Open since");

  // The German labels are the longer ones.
  const german = await browser.open(tab.page.url(), DESK, { locale: "de-DE" });
  await german.sees("Internet trennen");
  for (const width of [900, 1_200, 1_280]) {
    await german.look({ width, height: 800 });
    const { rows, hiddenPx } = await german.evaluate(`(({ children, scrollWidth, clientWidth }) => ({
      rows: new Set([...children].map(({ offsetTop }) => offsetTop)).size,
      hiddenPx: scrollWidth - clientWidth,
    }))(document.querySelector(".demo-buttons"))`);
    assert.equal({ width, rows, hiddenPx }, { width, rows: 1, hiddenPx: 0 });
  }
  await german.close();
}

async function advance(tab: Tab): Promise<void> {
  await visitor.press("next-interval");
  await tab.sees("Your street, 11:45–12:00");
}

async function resume(tab: Tab): Promise<void> {
  await tab.sees("Your street, 12:45–13:00");

  // The pause ends this step, so that no later one depends on how long it takes.
  await tab.press("Resume");
  await tab.waitsFor("!document.body.innerText.includes('Your street, 12:45–13:00')");
  await tab.press("Pause");
  await tab.sees("The demo is paused.");
}

async function cheat(tab: Tab, directory: string, log: () => string): Promise<void> {
  assert.match(await visitor.press("cheat"), "tried to charge you €0.85");
  await tab.sees("homes have just voted to replace the previous DSO");
  await tab.press("Technical log");
  await tab.sees("RECOMPUTED_OTHERWISE");
  assert.equal(await pageFlaws(tab), []);

  // The gateways' own logs and ledgers are independent of what the panel says.
  assert.match(log(), /"input.refused","code":"RECOMPUTED_OTHERWISE"/);
  const [, height] = /"dso.recalled","height":(\d+),[^}]*"invalid-proposal"/.exec(log())!;
  for (const home of HOMES) {
    const agent = agentClient(join(directory, "street", home, "agent.sock"));
    await eventually(`${home} has the block`, async () => (await agent.intervals(Number(height))) !== null);
    const trades = (await agent.intervals(Number(height)))!.flatMap((interval) => interval.trades);
    assert.ok(trades.length > 0 && trades.every(({ wh }) => wh < 5_000), home);
  }

  await tab.does("Verify a real amount", "Verify entry");
  await tab.sees("This entry was verified");
}

async function cutInternet(tab: Tab): Promise<void> {
  await visitor.press("cut-internet");
  await tab.sees("3 of 4 homes confirmed them");
  await tab.waitsFor("document.querySelectorAll('.houses .offline').length === 1");
  assert.is(await tab.page.getByRole("button", { name: "Stop the DSO" }).isDisabled(), true);

  // At noon the home has traded for whole cents, so amounts without the final settlement would fail the visitor's check.
  assert.match(await visitor.press("restore-internet"), /neighbours for €0\.(?!00)\d\d\..* your account by/);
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
  const file = await tab.saveDownload(directory);
  assert.is(file, join(directory, "bank-statement.csv"));
  await tab.does(["Bank statement", { file }], "Book 4 payments");
  await tab.sees("You have booked 4 payments.");
  await tab.press("Balances");
  await tab.sees("All bills are paid.");
}

async function unplugMeter(tab: Tab): Promise<void> {
  await visitor.press("unplug-meter");
  await tab.sees("A meter is not providing readings");
  await visitor.press("plug-meter");

  // The differences of the final settlement have their cause after a dot, and the ledger's own entry has none.
  await tab.press("Money");
  await tab.sees("Your late reading");
  await tab.press("Settled late", '.links a:not(:has-text("·"))');
  await tab.sees("Why this was settled late");
  await tab.sees("× €0.08 per kWh");
  await tab.press("Verify entry");
  await tab.sees("4 of 6 checks passed");
  assert.not.match(await tab.evaluate("document.querySelector('.verdict').innerText"), "verified");
}

async function stopDso(tab: Tab): Promise<void> {
  await visitor.press("stop-dso");
  await tab.sees("3 of 4 homes confirmed them");
  assert.is(await tab.evaluate("document.querySelectorAll('.houses .offline').length"), 1);

  await tab.press("Warning");
  await tab.sees("One more offline home would stop your street");
  await tab.sees("Your street has replaced its previous DSO, and has elected");
  assert.not.match(await tab.evaluate("document.body.textContent"), "cable");

  // The stopped home's gap stays open, and must not keep the clock skipping after another button.
  await visitor.press("unplug-meter");
  await visitor.press("plug-meter");
  await visitor.press("start-gateway");
  await tab.evaluate("location.hash = '#/health'");
  await tab.sees("4 of 4 gateways online");
}

/** The visitor returns from the manual, and makes a backup without knowing the password. */
async function backUp(tab: Tab, directory: string): Promise<void> {
  await tab.go(new URL("/manual/index.html", tab.page.url()).href);
  await tab.press("Back to edso");
  await tab.sees("Make the DSO cheat");

  await tab.evaluate("location.hash = '#/backup'");
  await tab.press("Make a backup", "button");
  await tab.press("Download the backup");
  await tab.saveDownload(directory);
}

/** The demo no longer enters the first password, neither in this document nor in the next one. */
async function changePassword(tab: Tab): Promise<void> {
  await tab.evaluate("location.hash = '#/access'");
  await tab.does(["New password", NEW_PASSWORD], ["Confirm password", NEW_PASSWORD], "Change password");
  await tab.press("I have kept the code");

  await tab.evaluate("location.hash = '#/backup'");
  for (const open of [() => tab.sees("Make a backup"), () => tab.page.reload()]) {
    await open();
    await tab.press("Make a backup", "button");
    assert.is(await tab.page.locator("form .fault").first().innerText(), "Enter your password.");
  }
}
