/** The GridAdmin of a street with an older protocol version meets the upgrade in Chromium, at phone size. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { VIENNA } from "../support/accounts/billedStreet.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import {
  MONTH,
  type MonthStreet,
  PASSPHRASE,
  setPassword,
  startStreet,
  withMonth,
} from "../support/browser/month/gateways.ts";
import { PHONE, pageFlaws } from "../support/browser/pageFlaws.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const WHAT = "the protocol upgrade in a browser";
const NOTICE = "Your signature moves the street from protocol version 4 to 6";
const OLD_STREET = { from: `${MONTH.today} 06:00`, until: `${MONTH.today} 09:00`, protocolVersion: 4 };

const test = suite(WHAT);
let browser: Chromium;
test.before(async () => {
  await buildProgram();
  browser = await Chromium.start();
});
test.after(() => browser.close());

test("the reviews of a payment and of new prices show the upgrade, and it can be signed alone", () =>
  withOldStreet(async (tab, street) => {
    await open(tab, "accounts/payments/single");
    await tab.does(["Account", { option: "dep2" }], ["Amount", "5"], "Review the payment");
    await shows(tab, NOTICE);

    await reviewPrices(tab);

    await open(tab, "admin");
    await shows(tab, "The street uses an older protocol version");
    await tab.press("Upgrade the protocol version");
    await shows(tab, "You can also sign it now.");
    await tab.press("Review the upgrade");
    await shows(tab, NOTICE);
    await sign(tab, street);
    await shows(tab, "The upgrade is signed");

    assert.equal(await outcomes(street), ["rules applied"]);
    await shows(tab, "The street uses the newest protocol version.");
  }));

test("new prices that need the newest version are signed together with the upgrade", () =>
  withOldStreet(async (tab, street) => {
    await reviewPrices(tab);
    await sign(tab, street);
    await shows(tab, "The new prices are signed");
    assert.equal(await outcomes(street), ["rules applied", "policy applied"]);
  }));

if (hasPrograms(WHAT, "chromium")) test.run();

function withOldStreet(use: (tab: Tab, street: MonthStreet) => Promise<void>): Promise<void> {
  return withMonth(
    (directory) => startStreet(directory, OLD_STREET),
    async (street) => {
      const tab = await browser.open(`${street.url}/#/start`, PHONE, { timezoneId: VIENNA.zone });
      await setPassword(tab, street);
      await tab.sees("Check your meter readings");
      await use(tab, street);
      await tab.close();
    },
  );
}

async function reviewPrices(tab: Tab): Promise<void> {
  await open(tab, "prices");
  await tab.does(
    ["Currency", { option: "EUR" }],
    "One joint connection",
    ["Supplier’s price", "0.30"],
    ["Feed-in tariff", "0.10"],
    "Review new prices",
  );
  await shows(tab, NOTICE);
}

function sign(tab: Tab, { keyFile }: MonthStreet): Promise<void> {
  return tab.does(["Admin key file", { file: keyFile }], ["Passphrase", PASSPHRASE], "Sign and submit");
}

/** Lets blocks pass until the new version is in force, and the change that it held back is decided. */
async function outcomes({ agent, nextBlock }: MonthStreet): Promise<readonly string[]> {
  for (let block = 0; block < 3; block += 1) await nextBlock();
  return (await agent.changes()).changes.map(({ kind, state }) => `${kind} ${state}`);
}

async function open(tab: Tab, path: string): Promise<void> {
  await tab.evaluate(`location.hash = "#/${path}"`);
}

async function shows(tab: Tab, text: string): Promise<void> {
  await tab.sees(text);
  assert.equal(await pageFlaws(tab), [], text);
}
