/**
 * Follows docs/reference/evaluation-image.md and the wizard with two SD cards, a PC's editor and a phone's browser.
 * It uses real quarter-hours and no SSH.
 */
import { Resolver } from "node:dns/promises";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import * as assert from "uvu/assert";
import { Chromium, type Tab } from "../../../support/browser/chromium.ts";
import { type HouseholdLine, startHouseholdLine } from "../../../support/devices/householdLine.ts";
import { Card } from "../card.ts";
import type { Home } from "../home.ts";
import { homeWith, type Lab } from "../lab.ts";

const HOUSES = [
  { name: "house-5", code: "K7QM-2X9F" },
  { name: "house-7", code: "3RWD-8HTN" },
] as const;
const PASSPHRASE = "teapot violin harbour moss";
const PHONE = { width: 390, height: 844 };
const MDNS_PORT = 5353;
const STEP_LIMIT_MS = 600_000;
/** Allows for the current quarter-hour, the first whole one, and one more in case an agent started during that one. */
const ENTRY_LIMIT_MS = 2_880_000;

type House = { readonly home: Home; readonly line: HouseholdLine; readonly code: string };

/** Counts the user's actions, such as pressing a button, filling in a field or plugging in a cable. */
class Hands {
  actions = 0;

  /** Performs and counts the actions in order. */
  async do(...actions: readonly (() => unknown)[]): Promise<void> {
    for (const action of actions) {
      this.actions += 1;
      await action();
    }
  }

  /** Performs steps in a browser tab. A step is a button to press, or a field with the text to type. */
  on(tab: Tab, ...steps: readonly (string | readonly [string, string])[]): Promise<void> {
    return this.do(
      ...steps.map((step) => () => (typeof step === "string" ? tab.press(step) : tab.fill(...step))),
    );
  }
}

/** Runs the scenario. */
export async function installer(lab: Lab): Promise<void> {
  const hands = new Hands();
  const startedMs = performance.now();
  const reached = (what: string) =>
    lab.notes.figure(`flash to ${what}, s`, (performance.now() - startedMs) / 1000);
  const houses = [await flashAndStart(lab, hands, 0), await flashAndStart(lab, hands, 1)] as const;
  const hosts = Object.fromEntries(houses.map(({ home }) => [`${home.parts.name}.local`, home.address]));
  const phone = await Chromium.start("en-GB", hosts);
  try {
    await lab.notes.test(
      "the guides lead from two empty cards to an entry in the street's ledger",
      async () => {
        for (const { home } of houses) await answersByName(home);
        reached("both pages");
        const tabs = [await setUp(phone, hands, houses[0]), await setUp(phone, hands, houses[1])] as const;
        await hands.on(tabs[0], "Join a street on this network");
        lab.notes.figure("actions at a home that joins", (hands.actions + 1) / houses.length);
        await beginStreet(tabs[1], hands, join(lab.directory, "phone"));
        reached("the last action");
        lab.notes.figure("actions, both homes", hands.actions);
        for (const tab of tabs) await tab.press("Readings and connections");
        for (const tab of tabs) await tab.sees("1 of 1 other gateways online");
        reached("both agents in reach of each other");
        await firstEntry(tabs[1]);
        reached("the first entry");
      },
    );
  } finally {
    await phone.close();
    for (const { home } of houses) await home.end();
  }
}

/** Steps 1 to 3 of the SD card's guide. */
async function flashAndStart(lab: Lab, hands: Hands, number: 0 | 1): Promise<House> {
  const { name, code } = HOUSES[number];
  const card = await Card.flash(lab.boot.disk, lab.directory, name);
  hands.actions += 1;
  const line = await startHouseholdLine();
  const home = homeWith(lab, name, number, card, async () => line);
  const fillIn = (key: string, value: string) => async () =>
    card.write(
      "edso.toml",
      String(await card.read("edso.toml")).replace(`${key} = ""`, `${key} = "${value}"`),
    );
  await hands.do(fillIn("name", name), fillIn("code", code), () => home.start());
  return { home, line, code };
}

/**
 * Sends the gateway an mDNS query as a phone would. This computer has no mDNS, so the browser gets the names directly.
 */
async function answersByName(home: Home): Promise<void> {
  await home.showsPage();
  const resolver = new Resolver();
  resolver.setServers([`${home.address}:${MDNS_PORT}`]);
  assert.equal(await resolver.resolve4(`${home.parts.name}.local`), [home.address]);
}

/** Steps 1 and 2 of the wizard's guide. */
async function setUp(phone: Chromium, hands: Hands, { home, line, code }: House): Promise<Tab> {
  const tab = await phone.open("about:blank", PHONE);
  tab.page.setDefaultTimeout(STEP_LIMIT_MS);
  await hands.do(() => tab.go(`http://${home.parts.name}.local/`));
  await hands.on(tab, ["Setup code", code], "Continue");
  for (const text of ["2 meters found", "Direction OK: the meter shows generation.", "turn on a kettle"])
    await tab.sees(text);
  await hands.do(() => line.turnKettle("on"));
  await tab.sees("Direction OK: the load rose");
  await hands.on(tab, "Save and continue");
  await tab.sees(`${home.parts.name} is ready.`);
  return tab;
}

/** Step 3. */
async function beginStreet(tab: Tab, hands: Hands, downloads: string): Promise<void> {
  const [{ name, code }] = HOUSES;
  await hands.on(
    tab,
    "Create a street",
    "Yes, grid-connected",
    ["Name of the street", "Lime Street"],
    "Continue",
  );
  await hands.on(tab, [`Setup code of ${name}`, code], "Add", "Continue with 2 homes");
  await hands.on(
    tab,
    ["Supplier’s price", "0.32"],
    ["Feed-in tariff", "0.08"],
    "Not registered yet",
    "Continue",
  );
  await hands.on(tab, ["Passphrase", PASSPHRASE], ["Confirm passphrase", PASSPHRASE], "Create the street");
  await hands.on(tab, "Download file");
  const file = await tab.saveDownload(downloads);
  assert.ok((await readFile(file)).length > 0, "the key is on the phone");
  await tab.selectFile("Select the saved file", file);
  await hands.on(tab, "Finish setup");
  await tab.sees("Lime Street, 2 homes");
}

/** Step 5. */
function firstEntry(tab: Tab): Promise<void> {
  tab.page.setDefaultTimeout(ENTRY_LIMIT_MS);
  return tab.sees("1 block");
}
