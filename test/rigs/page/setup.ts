/**
 * Follows the wizard's guide in Chromium at phone size, from two empty gateways to a dashboard that shows money, and
 * then changes a price: `npm run rig -- page-setup [DIRECTORY]`. It counts the actions, and retakes the screenshots of
 * docs/get-started/setup-wizard.md and set-prices.md unless a directory is given.
 */
import { mkdir } from "node:fs/promises";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import * as assert from "uvu/assert";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { height } from "../../../agent/core/units.ts";
import { Chromium, type Tab } from "../../support/chromium.ts";
import { buildProgram } from "../../support/demoProcess.ts";
import { Board } from "../../support/foundingStreet.ts";
import { PHONE } from "../../support/pageFlaws.ts";
import { withTemporaryDirectory } from "../../support/temporaryDirectory.ts";
import { optionsOrExit, positionalsOf } from "../rig.ts";
import { type EmptyGateway, INTERVAL_SECONDS, withEmptyGateway } from "./setup/emptyGateway.ts";
import { GuideReader } from "./setup/guideReader.ts";

const [directory = "docs/pictures"] = optionsOrExit({
  name: "page-setup",
  usage: "npm run rig -- page-setup [DIRECTORY]",
  read: (args) => positionalsOf(args, 1),
});
/** A large roof supplies a neighbour who charges a car, so that a few minutes are worth whole cents. */
const POWER = { seller: { solarW: 14_000, homeW: 430 }, buyer: { solarW: null, homeW: 11_400 } };
const TASKS = {
  join: "set up a home that joins",
  create: "set up the home that creates the street, with prices",
  sheet: "prepare the handover sheet",
  dashboard: "open the dashboard and set its password",
  change: "change a price",
};
const PASSPHRASE = "teapot violin harbour moss";
const PASSWORD = "lantern meadow copper";
const WAIT_MS = 150_000;
const POLL_MS = 1_000;

await mkdir(directory, { recursive: true });
await buildProgram();
const reader = new GuideReader(directory);
const browser = await Chromium.start("en-GB", { "*.local": "127.0.0.1" });
const startedMs = performance.now();
try {
  await withTemporaryDirectory((root) => {
    const place = { root, board: new Board() };
    return withEmptyGateway({ ...place, name: "oak-1", power: POWER.seller }, (seller) =>
      withEmptyGateway({ ...place, name: "oak-2", power: POWER.buyer }, (buyer) =>
        follow(seller, buyer, root),
      ),
    );
  });
} finally {
  await browser.close();
}
console.log([...reader.countLines(), ...reader.flaws, `${reader.flaws.length} flaws`].join("\n"));
process.exitCode = reader.flaws.length === 0 ? 0 : 1;

async function follow(seller: EmptyGateway, buyer: EmptyGateway, root: string): Promise<void> {
  const [tab, other] = [await phoneAt(seller, "oak-1"), await phoneAt(buyer, "oak-2")];
  await Promise.all([setUpMeters(TASKS.join, other, buyer), setUpMeters(TASKS.create, tab, seller)]);
  await reader.does(TASKS.join, other, "Join a street on this network");
  await other.sees("This home’s setup code");
  await reader.photographs(other, "join");
  await other.close();
  await createStreet(tab, buyer.code);
  await seller.hasStarted();
  const keyFile = await saveKey(tab, join(root, "downloads"));
  await reader.does(
    TASKS.sheet,
    tab,
    "Handover sheet",
    ["Installer’s contact details", "0123 456789"],
    "Save",
  );
  await tab.sees("Your changes are saved.");
  await reader.photographs(tab, "handover", true);
  await tab.press("Back to the start page");
  await openDashboard(tab);
  await changePrice(tab, keyFile);
  await settlesAt(buyer, "180000");
  await tab.press("Back to the start page");
  await tab.sees("€0.18");
  await showsMoney(tab);
  await reader.photographs(tab, "dashboard");
  // Chromium logs the requests that fail while the program takes over the port, or while the agent is starting.
  assert.equal(
    tab.faults.filter((fault) => !/ERR_CONNECTION|status of 503/.test(fault)),
    [],
  );
}

/** Opens a gateway by its name, because browsers trust loopback more than they trust a real gateway. */
async function phoneAt({ url }: EmptyGateway, name: string): Promise<Tab> {
  const tab = await browser.open(url.replace("127.0.0.1", `${name}.local`), PHONE, {
    timezoneId: "Europe/Vienna",
  });
  tab.page.setDefaultTimeout(WAIT_MS);
  return tab;
}

/** Steps 1 and 2. The name of the home is already filled in from the SD card. */
async function setUpMeters(task: string, tab: Tab, { code, line }: EmptyGateway): Promise<void> {
  const photograph = (name: string) => task === TASKS.create && reader.photographs(tab, name);
  await reader.does(task, tab, ["Setup code", code]);
  await photograph("code");
  await reader.does(task, tab, "Continue");
  await tab.sees("turn on a kettle");
  line.turnKettle("on");
  await tab.sees("Direction OK: the load rose");
  await photograph("meters");
  await reader.does(task, tab, "Save and continue");
  line.turnKettle("off");
  await tab.sees("Join or create a street");
  await photograph("street");
  report(`${task}: the meters are set up`);
}

/** Step 3. The currency, the time zone, the price between neighbours and the payer keep their suggestions. */
async function createStreet(tab: Tab, neighbourCode: string): Promise<void> {
  const task = TASKS.create;
  await reader.does(task, tab, "Create a street", "Yes, grid-connected", ["Name of the street", "Oak Road"]);
  await reader.photographs(tab, "grid");
  await reader.does(task, tab, "Continue", ["Setup code of", neighbourCode]);
  await reader.photographs(tab, "neighbours");
  await reader.does(task, tab, "Add", "Continue with 2 homes");
  await reader.does(task, tab, ["Supplier’s price", "0.32"], ["Feed-in tariff", "0.08"]);
  await tab.sees("you would pay twice");
  await reader.photographs(tab, "prices", true);
  await reader.does(task, tab, "Continue", ["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE]);
  for (const text of ["€0.20/kWh", "Each home", "Europe/Vienna"]) await tab.sees(text);
  await reader.photographs(tab, "key", true);
  await reader.does(task, tab, "Create the street");
  await tab.sees("Save the admin key now");
  report("the street is created");
}

/** Ends step 3, and returns the path of the downloaded key file. */
async function saveKey(tab: Tab, downloadPath: string): Promise<string> {
  await eventually("the wizard has reconnected", async () => !(await textOf(tab)).includes("not responding"));
  await reader.photographs(tab, "save");
  await reader.does(TASKS.create, tab, "Download file");
  const file = await tab.saveDownload(downloadPath);
  await reader.does(TASKS.create, tab, "saved the key file", "Delete key from gateway");
  await tab.sees("1 of 1 other gateways online");
  await tab.sees("1 block");
  await reader.photographs(tab, "settled");
  return file;
}

/** Step 5, and the household's first visit. It ends when the dashboard shows money earned and saved. */
async function openDashboard(tab: Tab): Promise<void> {
  const password = [["Password", PASSWORD], ["Confirm password", PASSWORD], "Set password"] as const;
  await reader.does(TASKS.dashboard, tab, "Open dashboard", ...password, "Open dashboard");
  await showsMoney(tab);
}

async function showsMoney(tab: Tab): Promise<void> {
  const amountOf = async (name: string) =>
    Number(new RegExp(`${name}\\s+€?([\\d.]+)`).exec(await textOf(tab))?.[1]);
  await eventually("the dashboard shows a saving", async () => (await amountOf("Saved")) > 0);
  const [earned, saved] = [await amountOf("Earned"), await amountOf("Saved")];
  assert.ok(earned >= saved, `earned ${earned}, saved ${saved}`);
  report(`the dashboard shows €${earned.toFixed(2)} earned and €${saved.toFixed(2)} saved`);
}

async function changePrice(tab: Tab, file: string): Promise<void> {
  const task = TASKS.change;
  await reader.does(task, tab, "Change prices", ["Price between neighbours", "0.18"]);
  await reader.photographs(tab, "change", true);
  await reader.does(task, tab, "Review new prices", ["Admin key file", { file }], ["Passphrase", PASSPHRASE]);
  await tab.sees("Before: €0.20/kWh");
  await reader.photographs(tab, "review", true);
  await reader.does(task, tab, "Sign and submit");
  await tab.sees("The street has confirmed them.");
  report(await tab.evaluate("document.querySelector('.lead').innerText"));
}

/** Waits until the neighbour's gateway has settled a trade at the given price in micro-euros, after one at 0.20. */
async function settlesAt({ socket }: EmptyGateway, price: string): Promise<void> {
  const agent = agentClient(socket);
  const prices = async () => {
    const { ledger } = await agent.status();
    const heights = Array.from({ length: ledger.height }, (_, index) => height(index + 1));
    const intervals = (await Promise.all(heights.map((at) => agent.intervals(at)))).flat();
    return intervals.flatMap((interval) => (interval?.trades.length ? [interval.settlement?.price] : []));
  };
  await eventually("a trade is settled at the new price", async () => (await prices()).includes(price));
  assert.equal([...new Set(await prices())], ["200000", price]);
  report(`the neighbour's ledger has trades at 0.20 and then at 0.18, in intervals of ${INTERVAL_SECONDS} s`);
}

async function eventually(what: string, holds: () => Promise<boolean>): Promise<void> {
  const endsAtMs = performance.now() + WAIT_MS;
  while (!(await holds())) {
    assert.ok(performance.now() < endsAtMs, `timed out waiting until ${what}`);
    await sleep(POLL_MS);
  }
}

function textOf(tab: Tab): Promise<string> {
  return tab.evaluate("document.body.innerText");
}

function report(text: string): void {
  console.log(`${String(Math.round((performance.now() - startedMs) / 1_000)).padStart(3)} s  ${text}`);
}
