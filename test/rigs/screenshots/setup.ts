/**
 * Follows the wizard's guide in Chromium at phone size, from two empty gateways to a dashboard that shows money, and
 * then changes a price. It takes the screenshots of docs/guides/create-a-street.md and prices.md.
 */

import { join } from "node:path";
import * as assert from "uvu/assert";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { height } from "../../../agent/core/units.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventually } from "../../support/base/until.ts";
import type { Chromium, Tab } from "../../support/browser/chromium.ts";
import { PHONE } from "../../support/browser/pageFlaws.ts";
import { saveAdminKey } from "../../support/browser/saveAdminKey.ts";
import { keepSpareWords } from "../../support/browser/spareKey.ts";
import { guideReader } from "../../support/guides/guideReader.ts";
import { Board } from "../../support/web/foundingStreet.ts";
import { type EmptyGateway, withEmptyGateway } from "./emptyGateway.ts";
import { type Framing, type Screenshots, WHOLE_PAGE } from "./screenshots.ts";

/** A large roof supplies a neighbour who charges a car, so that a few minutes are worth whole cents. */
const POWER = { seller: { solarW: 14_000, homeW: 430 }, buyer: { solarW: null, homeW: 11_400 } };
const PASSPHRASE = "teapot violin harbour moss";
const PASSWORD = "lantern meadow copper";
const WAIT_MS = 150_000;

const does = guideReader(
  "guides/create-a-street.md",
  "guides/prices.md",
  "guides/dashboard.md",
  "guides/add-a-home.md",
);

export function setup(browser: Chromium, shots: Screenshots): Promise<void> {
  return withTemporaryDirectory((root) => {
    const place = { root, board: new Board() };
    return withEmptyGateway({ ...place, name: "oak-1", power: POWER.seller }, (seller) =>
      withEmptyGateway({ ...place, name: "oak-2", power: POWER.buyer }, (buyer) =>
        follow(browser, shots, seller, buyer, root),
      ),
    );
  });
}

async function follow(
  browser: Chromium,
  shots: Screenshots,
  seller: EmptyGateway,
  buyer: EmptyGateway,
  root: string,
): Promise<void> {
  const tab = await phoneAt(browser, seller);
  const other = await phoneAt(browser, buyer);
  await Promise.all([setUpMeters(other, buyer), setUpMeters(tab, seller, shots)]);
  await does(other, "Join a street on this network");
  await other.sees("This home’s setup code");
  await shots.take(other, "page-join");
  await other.close();
  await createStreet(tab, shots, buyer.code);
  await seller.hasStarted();
  const downloads = join(root, "downloads");
  const keyFile = await saveKey(tab, shots, downloads);
  await handOver(tab, shots);
  await tab.press("Setup");
  await openDashboard(tab);
  await changePrice(tab, shots, keyFile);
  await settlesAt(buyer, "180000");
  await tab.press("", '.areas > [href="#/now"]');
  await tab.sees("€0.18");
  await showsMoney(tab);
  await shots.take(tab, "page-dashboard");
  // Chromium logs the requests that fail while the program takes over the port, or while the agent is starting.
  assert.equal(
    tab.faults.filter((fault) => !/ERR_CONNECTION|status of 503/.test(fault)),
    [],
  );
}

/** Opens a gateway by its name, because browsers trust loopback more than they trust a real gateway. */
async function phoneAt(browser: Chromium, { url, name }: EmptyGateway): Promise<Tab> {
  const tab = await browser.open(url.replace("127.0.0.1", `${name}.local`), PHONE, {
    timezoneId: "Europe/Vienna",
  });
  tab.page.setDefaultTimeout(WAIT_MS);
  return tab;
}

/** Steps 1 and 2. The name of the home is already filled in from the SD card. */
async function setUpMeters(tab: Tab, { code, line }: EmptyGateway, shots?: Screenshots): Promise<void> {
  const photograph = (name: string, framing?: Framing) => shots?.take(tab, `page-${name}`, framing);
  await does(tab, ["Setup code", code]);
  await photograph("code");
  await does(tab, "Continue");
  await tab.sees("turn on a kettle");
  line.turnKettle("on");
  await tab.sees("Direction OK: the load rose");
  await photograph("meters", { downTo: ".meters" });
  await does(tab, ["Main fuse rating", { option: "3 × 25 A" }], "Save and continue");
  line.turnKettle("off");
  await tab.sees("Join or create a street");
  await photograph("street");
}

/** Step 3. The currency, the time zone, the price between neighbours and the sharing keep their suggestions. */
async function createStreet(tab: Tab, shots: Screenshots, neighbourCode: string): Promise<void> {
  await does(tab, "Create a street", "Yes, grid-connected", ["Name of the street", "Oak Road"]);
  await shots.take(tab, "page-grid");
  await does(tab, "Continue", ["Setup code of", neighbourCode]);
  await shots.take(tab, "page-neighbours");
  await does(tab, "Add", "Continue with 2 homes");
  await does(tab, ["Supplier’s price", "0.32"], ["Feed-in tariff", "0.08"], "Not registered yet");
  await tab.sees("pays its own supplier for everything");
  await shots.take(tab, "page-prices", WHOLE_PAGE);
  await does(tab, "Continue", ["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE]);
  for (const text of ["€0.20/kWh", "Not registered yet", "Europe/Vienna"]) await tab.sees(text);
  await shots.take(tab, "page-key", WHOLE_PAGE);
  await does(tab, "Create the street");
  await keepSpareWords(tab);
  await tab.sees("Save the admin key now");
}

/** Ends step 3, and returns the path of the downloaded key file. */
async function saveKey(tab: Tab, shots: Screenshots, downloadPath: string): Promise<string> {
  await eventually("the wizard has reconnected", async () => !(await textOf(tab)).includes("not responding"));
  await shots.take(tab, "page-save");
  const file = await saveAdminKey(tab, downloadPath);
  await does(tab, "Readings and connections");
  await tab.sees("1 of 1 other gateways online");
  await tab.sees("1 block");
  await does(tab, "Readings and connections");
  await shots.take(tab, "page-settled");
  return file;
}

async function handOver(tab: Tab, shots: Screenshots): Promise<void> {
  await does(tab, "Handover sheet", ["Installer’s contact details", "0123 456789"], "Save");
  for (const text of ["Your changes are saved.", "Backup code"]) await tab.sees(text);
  await shots.take(tab, "page-handover", WHOLE_PAGE);
}

/** Step 5, and the household's first visit. It ends when the dashboard shows what the home would save. */
async function openDashboard(tab: Tab): Promise<void> {
  const password = [
    ["Password", PASSWORD],
    ["Confirm password", PASSWORD],
    "Set password",
    "I have kept the code",
  ] as const;
  await does(tab, "Open dashboard", ...password, "Open dashboard");
  await showsMoney(tab);
}

async function showsMoney(tab: Tab): Promise<void> {
  const saving = async () => Number(/Would save\s+€?([\d.]+)/.exec(await textOf(tab))?.[1]);
  await eventually("the dashboard shows a possible saving", async () => (await saving()) > 0);
}

async function changePrice(tab: Tab, shots: Screenshots, file: string): Promise<void> {
  await does(tab, "Administration", "Prices", ["Price between neighbours", "0.18"]);
  await shots.take(tab, "page-change", WHOLE_PAGE);
  await does(tab, "Review new prices", ["Admin key file", { file }], ["Passphrase", PASSPHRASE]);
  await tab.sees("Before: €0.20/kWh");
  await shots.take(tab, "page-review", WHOLE_PAGE);
  await does(tab, "Sign and submit");
  await tab.sees("The street has confirmed them.");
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
}

function textOf(tab: Tab): Promise<string> {
  return tab.evaluate("document.body.innerText");
}
