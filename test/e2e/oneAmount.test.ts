/** Compares a household's month on each screen, in each download, in Home Assistant and on its bill, to the cent. */

import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MoneyCounter } from "../../agent/adapters/homeAssistant/moneyCounter.ts";
import type { Bill, BillsView } from "../../agent/api/printed/bills.ts";
import { readBlock } from "../../agent/core/ledger/blocks/block.ts";
import { FinalBlocks } from "../../agent/history/finalBlocks.ts";
import { BilledStreet, hourAt, memberIdOfKey, VIENNA } from "../support/accounts/billedStreet.ts";
import { Chromium, type Tab } from "../support/browser/chromium.ts";
import { centsOfText, csvRows } from "../support/browser/month/bankFile.ts";
import { MONTH, setPassword, startPage, withMonth } from "../support/browser/month/gateways.ts";
import { DESK } from "../support/browser/pageFlaws.ts";
import { agentClient } from "../support/commands/agentClient.ts";
import { keys } from "../support/commands/office.ts";
import { buildProgram } from "../support/processes/demoProcess.ts";
import { hasPrograms } from "../support/runner/hasPrograms.ts";

const WHAT = "a household's one amount";
/** This home has solar panels, so it both sells and buys. */
const HOME = { name: "dep3", account: "0003" };
const MARCH = `--from ${MONTH.from} --to ${MONTH.to}`;
/** The street begins late in the month, which keeps the test short. */
const FIRST_DAY = "2026-03-24";
const DAYS = 8;
const SIGN = "--yes --admin-keys";
const MAIN_TEXT = "document.querySelector('main').innerText";
/** The name of each kind of line on the bill, on the screen and in the text of `edso statement`. */
const KINDS = {
  sold: ["sold", "Sold to neighbours", "sold to neighbours"],
  "supplier-fed-in": ["fed-in", "Sold to the grid", "exported to the supplier"],
  bought: ["local", "Bought from neighbours", "bought from neighbours"],
  "supplier-bought": ["supplier", "Bought from the grid", "bought from the supplier"],
  fee: ["fee", "Street fee", "fees"],
} as const;

type Street = Awaited<ReturnType<typeof startStreet>>;

const test = suite(WHAT);
let browser: Chromium;
test.before(async () => {
  await buildProgram();
  browser = await Chromium.start();
});
test.after(() => browser.close());

test("every figure of a month is that of the bill, and Money follows the bill's payment", () =>
  withMonth(startStreet, async (street) => {
    const tab = await browser.open(`${street.url}/#/start`, DESK, { timezoneId: VIENNA.zone });
    await setPassword(tab, street);
    await tab.sees("Check your meter readings");
    await compareMonth(tab, street);
    await compareDays(tab);
    await followPayment(tab, street);
  }));

if (hasPrograms(WHAT, "chromium")) test.run();

async function compareMonth(tab: Tab, street: Street): Promise<void> {
  const { bill } = street;
  const linesOf = (...kinds: string[]) => bill.figures.lines.filter(({ kind }) => kinds.includes(kind));
  const billed = (...kinds: string[]) =>
    cents(sum(linesOf(...kinds).map(({ microCoins }) => Number(microCoins))));
  const expected = [-billed("sold", "fed-in"), billed("local", "supplier", "fee"), bill.savedCents];
  assert.ok(expected.every((one) => Number(one) > 10));

  assert.ok(bill.finalSettlement?.neighbourMicroCoins, "the bill has a difference");

  const year = await screen(tab, "money/year/0");
  assert.equal(amountsAfter(year, "Mar", 3), expected, "the month's row under Year");
  const month = await screen(tab, "money/month/1");
  assert.equal(figuresIn(month), expected, "Month");

  const summary = await street.atHome(`statement --summary ${MARCH}`);
  for (const [onBill, onScreen, inText] of Object.values(KINDS)) {
    const line = -linesOf(onBill)[0]!.cents;
    assert.is(centsOfText(new RegExp(`${onScreen}\\s[^€]*?(\\S*€[\\d.]+)`).exec(month)?.[1]), line, onScreen);
    assert.is(centsOfText(new RegExp(`${inText} +(\\S+)`).exec(summary)?.[1]), line, inText);
  }
  assert.is(centsOfText(/supplier alone +(\S+)/.exec(summary)?.[1]), bill.savedCents);

  await tab.press("Download CSV");
  const rows = csvRows(await readFile(await tab.saveDownload(street.directory)));
  const column = (name: string, ...kinds: string[]) =>
    rows.filter(({ what }) => kinds.includes(what!)).map((row) => Math.round(Number(row[name]) * 1e6));
  const downloaded = [
    cents(sum(column("change", "sold", "supplier-fed-in"))),
    -cents(sum(column("change", "bought", "supplier-bought"))),
    cents(sum(column("saved", ...Object.keys(KINDS)))),
  ];
  assert.equal(downloaded, expected, "the dashboard's CSV");

  const [row = {}] = csvRows(
    Buffer.from(await street.atHome(`statement --summary --by month --csv ${MARCH}`)),
  );
  const cells = (...names: string[]) =>
    cents(sum(names.map((name) => Math.round(Number(row[`${name} (coins)`]) * 1e6))));
  const exported = [
    cells("sold to neighbours", "fed in to the supplier"),
    -cells("bought from neighbours", "bought from the supplier", "fees"),
  ];
  assert.equal(exported, expected.slice(0, 2), "the command's CSV");
  assert.equal(await sensorsForMarch(street), expected, "Home Assistant");
}

async function compareDays(tab: Tab): Promise<void> {
  await screen(tab, "money/month/1");
  const rows = await tab.evaluate(
    `[...document.querySelectorAll(".totals tr:has(a)")].map((row) => [row.querySelector("a").hash, row.innerText])`,
  );
  assert.is(rows.length, DAYS);
  for (const [hash, text] of rows)
    assert.equal(figuresIn(await screen(tab, hash.slice(2))), amountsAfter(text, "", 3), text);

  const today = figuresIn(await screen(tab, "money/day/0"));
  const now = await screen(tab, "now");
  assert.equal(
    ["Earned", "Cost", "Saved today"].flatMap((name) => amountsAfter(now, name)),
    today,
    "Now",
  );
}

async function followPayment(tab: Tab, street: Street): Promise<void> {
  const { dueCents, dueMicroCoins } = street.bill.figures;
  const april = JSON.parse(await street.atHome(`statement --summary --json --from ${MONTH.to}`));
  const owed = Number(dueMicroCoins) - Number(april.changeMicroCoins);
  const assertOwed = async (micro: number, when: string) => {
    await tab.sees("Billed up to");
    const text = await tab.evaluate(MAIN_TEXT);
    assert.equal(amountsAfter(text, "Current balance"), [0 - cents(micro)], when);
    const listed = /^ *0003 .*/m.exec(await street.atTreasurer("street households"))?.[0];
    assert.match(listed ?? "", ` ${(Math.abs(cents(micro)) / 100).toFixed(2)}`, when);
  };

  // The ledger does not know the adjustment yet.
  assert.equal(amountsAfter(await screen(tab, "money"), "To transfer"), [dueCents]);
  await assertOwed(owed, "before the payment");

  // The household's gateway gets no new list of bills, so only its own ledger shows the payment.
  const payment = `admin payment --account ${HOME.name} --paid-in ${dueCents / 100} --reason March ${SIGN}`;
  await street.atTreasurer(payment);
  await street.nextBlock();
  await tab.waitsFor("document.querySelector('.own-transfer') === null");
  await tab.sees(`+€${(dueCents / 100).toFixed(2)}`);
  assert.equal(
    amountsAfter(await screen(tab, "money/month/0"), "Payment\\s"),
    [dueCents],
    "without the posting",
  );
  await assertOwed(owed - dueCents * 1e4, "after the payment and its posting");
}

/** Opens a screen from another one, and returns its text once it has its figures. */
async function screen(tab: Tab, path: string): Promise<string> {
  await tab.evaluate("location.hash = '#/prices'");
  await tab.waitsFor("!document.querySelector('main').innerText.includes('Earned')");
  await tab.evaluate(`location.hash = "#/${path}"`);
  await tab.sees("Earned");
  if (path === "money") await tab.sees("To transfer");
  return tab.evaluate(MAIN_TEXT);
}

function figuresIn(text: string): readonly number[] {
  return ["Earned", "Cost", "Saved by sharing"].flatMap((name) => amountsAfter(text, name));
}

function amountsAfter(text: string, label: string, count = 1): number[] {
  const from = text.search(new RegExp(`^${label}`, "m"));
  assert.ok(from >= 0, `no ${label} in ${text}`);
  return (text.slice(from).match(/[−+]?€[\d,]+\.\d\d/g) ?? []).slice(0, count).map(centsOfText);
}

function sum(values: readonly number[]): number {
  return values.reduce((total, value) => total + value, 0);
}

function cents(micro: number): number {
  return Math.sign(micro) * Math.round(Math.abs(micro) / 1e4);
}

/** Runs the sensors' counter from the street's start to the last block of March. */
async function sensorsForMarch({ agent, directory, blocks, context }: Street): Promise<readonly number[]> {
  const block = async (at: number) => blocks[at - 1] ?? null;
  const source = {
    block,
    base: async () => 0,
    stateAfter: async () => null,
    unreadable: () => new Error("no block"),
  };
  const complete = (one) => new FinalBlocks(context).complete(one, source);
  const counter = new MoneyCounter(join(directory, "totals.json"), memberIdOfKey(HOME.name), {
    block,
    complete,
  });
  const last = 1 + blocks.findIndex((one) => readBlock(one.block).value.header.to === hourAt(MONTH.to) - 1);
  const status = await agent.status();
  const tariff = await agent.tariff();
  const update = (height: number, day: string) => {
    const now = new Date(VIENNA.instantOf(day)).toISOString();
    return counter.update(
      { ...status, now, clock: "synchronised", ledger: { ...status.ledger, height } },
      tariff,
    );
  };
  await update(0, MONTH.from);
  const totals = await update(last, MONTH.to);
  return [totals?.compensation, totals?.cost, totals?.saved].map((micro) => cents(Number(micro)));
}

/** dep1 has billed March with an adjustment, and the home has fetched its bill. */
async function startStreet(directory: string) {
  const street = new BilledStreet({
    from: FIRST_DAY,
    until: `${MONTH.today} 09:00`,
    solarPeakW: 3_000,
    // A neighbour's late reading changes the home's sales in March, and the bill has that difference.
    late: "2026-03-25 11:00",
    tariff: { sharing: "joint" },
    // A block ends with each event, so this one makes the month end with a block.
    transactions: { "2026-03-31 23:00": { kind: "issue", to: memberIdOfKey("dep1"), amount: 1n } },
  });
  street.treasuries.deliversBills = true;
  await street.start();
  const data = join(directory, "home");
  await mkdir(data);
  const commandsAt = async (place: string, name: string) => {
    const edso = await street.serve(place, name);
    return async (line: string) => {
      const { exit, out, error } = await edso(
        [...line.split(" "), ...(line.endsWith(SIGN) ? [keys("grid-admin")] : [])],
        { env: { TZ: VIENNA.zone } },
      );
      assert.is(exit, 0, `${line}: ${error}`);
      await street.street.clock.advance(500);
      return out;
    };
  };
  const atTreasurer = await commandsAt(join(directory, "data"), "dep1");
  const atHome = await commandsAt(data, HOME.name);

  await writeFile(join(directory, "data/bill.yaml"), "issuer: Elm Street\niban: DE89370400440532013000\n");
  await atTreasurer(`street treasurer take-over ${SIGN}`);
  await atTreasurer(`books adjust ${HOME.account} --charge 250 --text Cable --yes`);
  const run: BillsView = JSON.parse(
    await atTreasurer(`bill --all ${MARCH} --yes --json --out ${directory}/bills`),
  );
  await street.nextBlock();
  await street.street.clock.advance(4_000);

  const page = await startPage(data);
  return {
    ...page,
    directory,
    atTreasurer,
    atHome,
    bill: run.bills.find(({ bill }) => bill.account === HOME.account)?.bill as Bill,
    agent: agentClient(join(data, "agent.sock")),
    blocks: street.street.gateway(HOME.name).storeDisk.blocks,
    context: street.street.context,
    nextBlock: () => street.nextBlock(),
    stop: () => page.stop().then(() => street.stop()),
  };
}
