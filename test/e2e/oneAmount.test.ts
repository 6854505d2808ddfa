/** Compares a household's month on each screen, in each download, in Home Assistant and on its bill, to the cent. */

import { execFile } from "node:child_process";
import { mkdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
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

const run = promisify(execFile);

const WHAT = "a household's one amount";
/** This home has solar panels, so it both sells and buys. */
const HOME = { name: "dep3", account: "0003" };
const MARCH = `--from ${MONTH.from} --to ${MONTH.to}`;
/** The street begins late in the month, which keeps the test short. */
const FIRST_DAY = "2026-03-24";
const DAYS = 8;
const SIGN = "--yes --admin-keys";
const MAIN_TEXT = "document.querySelector('main').innerText";
/** The name of each kind of line on the bill, on the screen, and in the text and the CSV of `edso statement`. */
const KINDS = {
  sold: ["sold", "Sold to neighbours", "sold to neighbours", "sold to neighbours"],
  "supplier-fed-in": ["fed-in", "Sold to the grid", "exported to the supplier", "fed in to the supplier"],
  bought: ["local", "Bought from neighbours", "bought from neighbours", "bought from neighbours"],
  "supplier-bought": [
    "supplier",
    "Bought from the grid",
    "bought from the supplier",
    "bought from the supplier",
  ],
  fee: ["fee", "Street fee", "fees", "fees"],
  correction: ["late", "Settled late", "reported late", "stated late"],
} as const;
/** The home loses its network and then its power. Two neighbours report late. */
const OUTAGES = [
  { name: HOME.name, from: "2026-03-25 10:00", to: "2026-03-26 14:00" },
  { name: "dep2", from: "2026-03-26 11:00", to: "2026-03-27 13:00" },
  { name: HOME.name, from: "2026-03-29 18:00", to: "2026-03-30 04:00", isOff: true },
  { name: "dep6", from: "2026-04-01 11:00", to: "2026-04-02 03:00" },
];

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
    await compareBill(tab, street);
    await compareMonth(tab, street);
    await compareDownloads(tab, street);
    await compareHistory(tab, street);
    await compareDays(tab);
    await explainChanges(tab);
    await followPayment(tab, street);
  }));

if (hasPrograms(WHAT, "chromium", "pdftotext")) test.run();

async function compareBill(tab: Tab, { bill, directory }: Street): Promise<void> {
  await screen(tab, "money");
  await tab.press("PDF");
  const { stdout } = await run("pdftotext", ["-layout", await tab.saveDownload(directory), "-"]);

  // The PDF divides a line by its prices, and lists late energy by its direction.
  const { lines, dueCents } = bill.figures;
  const sales = -cents(sum(lines.filter(({ isSale }) => isSale).map(({ microCoins }) => Number(microCoins))));
  const printed = (label: string) =>
    centsOfText(new RegExp(`${label}.*?(−?€[\\d.]+) *$`, "m").exec(stdout)?.[1]);
  assert.equal(["Amount due", "Your sales", "Grid import", "Grid export"].map(printed), [
    dueCents,
    -sales,
    -billedKinds(bill)["supplier-bought"].cents,
    billedKinds(bill)["supplier-fed-in"].cents,
  ]);
  assert.match(stdout.replace(/\s+/g, " "), /your gateway reported late.*neighbours arrived late/);
}

async function compareMonth(tab: Tab, street: Street): Promise<void> {
  const billed = billedKinds(street.bill);
  const of = (...kinds: string[]) => sum(kinds.map((kind) => billed[kind].micro));
  const late = street.bill.figures.lines.filter(({ kind }) => kind === "late");
  const lateSale = late.find(({ isSale }) => isSale);
  const latePurchase = late.find(({ isSale }) => !isSale);
  assert.ok(lateSale?.cents && latePurchase?.cents, "late energy without an interval flowed both ways");
  const lateSold = -Number(lateSale.microCoins);
  const expected = [
    cents(of("sold", "supplier-fed-in") + lateSold),
    -cents(of("bought", "supplier-bought", "fee", "correction") - lateSold),
    street.bill.savedCents,
  ];
  assert.ok(expected.every((one) => Number(one) > 10));

  const year = await screen(tab, "money/year/0");
  assert.equal(amountsAfter(year, "Mar", 3), expected, "the month's row under Year");
  const month = await screen(tab, "money/month/1");
  assert.equal(figuresIn(month), expected, "Month");
  assert.equal(await sensorsForMarch(street), expected, "Home Assistant");

  const summary = await street.atHome(`statement --summary ${MARCH}`);
  const shown = (label: string) =>
    centsOfText(new RegExp(`${label}\\s[^€]*?(\\S*€[\\d.]+)`).exec(month)?.[1]);
  assert.is(shown("Delivery settled late"), -lateSale.cents);
  for (const [kind, [, onScreen, inText]] of Object.entries(KINDS)) {
    const line = billed[kind].cents;
    assert.is(shown(onScreen), kind === "correction" ? -latePurchase.cents : line, onScreen);
    assert.is(centsOfText(new RegExp(`${inText} +(\\S+)`).exec(summary)?.[1]), line, inText);
  }
  assert.is(centsOfText(/supplier alone +(\S+)/.exec(summary)?.[1]), street.bill.savedCents);

  const total = cents(of(...Object.keys(KINDS)));
  assert.equal(amountsAfter(month, "Total"), [total]);
  assert.is(centsOfText(/period come to (\S+)/.exec(summary.replace(/\s+/g, " "))?.[1]), total);
  assert.match(
    await street.atHome("dues --month 2026-03"),
    new RegExp(`${HOME.name} +0.00 +${(total / 100).toFixed(2)} `),
  );

  // Each printed amount is rounded by itself.
  const [, ...rows] = /opening balance.*closing balance +\S+/s.exec(summary)![0].match(/-?\d+\.\d\d/g)!;
  const closing = centsOfText(rows.pop());
  assert.ok(Math.abs(sum(rows.map(centsOfText)) - closing) <= rows.length / 2, summary);
}

/** The downloads have exact amounts, so they must equal the bill's to the micro-coin and to the Wh. */
async function compareDownloads(tab: Tab, street: Street): Promise<void> {
  const billed = billedKinds(street.bill);
  const rows = await downloadedRows(tab, street, "money/month/1");
  const [totals = {}] = csvRows(
    Buffer.from(await street.atHome(`statement --summary --by month --csv ${MARCH}`)),
  );
  for (const [kind, [, , , heading]] of Object.entries(KINDS)) {
    const own = rows.filter(({ what }) => what === kind);
    const micro = kind === "fee" ? -microIn(rows, "fee") : microIn(own, "amount");
    const wh = Math.abs(sum(own.map((row) => Number(row["in Wh"]) - Number(row["out Wh"]))));
    assert.equal([micro, wh], [billed[kind].micro, billed[kind].wh], `${kind} in the dashboard's CSV`);
    assert.is(microIn([totals], `${heading} (coins)`), billed[kind].micro, `${kind} in the command's CSV`);
  }
  assert.is(cents(microIn(rows, "saved")), street.bill.savedCents);
  assert.equal([...new Set(rows.map(({ reason }) => reason))].sort(), [
    "",
    "estimate",
    "neighbour-reading",
    "own-reading",
    "remainder",
    "reversal",
  ]);
}

async function compareHistory(tab: Tab, { bill, flows }: Street): Promise<void> {
  const kwh = (wh: number) => `${(wh / 1_000).toFixed(1)} kWh`;
  const { sold, "supplier-fed-in": fedIn } = billedKinds(bill);
  const inMarch = [...flows].filter(([key]) => key.startsWith(HOME.name) && +key.slice(5) < hourAt(MONTH.to));
  const month = (await screen(tab, "history/month/1", "Exported")).replace(/\s+/g, " ");
  assert.match(month, `Consumed ${kwh(sum(inMarch.map(([, [, consumed]]) => consumed)))}`);
  assert.match(month, `Neighbours ${kwh(sold.wh)} Grid ${kwh(fedIn.wh)}`);

  // A neighbour's readings of yesterday arrived tonight. They moved sales from the grid, but nothing flowed.
  assert.match((await screen(tab, "history/day/0", "Exported")).replace(/\s+/g, " "), "Exported 0 Wh");
}

async function explainChanges(tab: Tab): Promise<void> {
  const provisional = "These amounts are provisional";
  assert.match(await screen(tab, "now"), provisional);
  assert.match(await screen(tab, "money/day/0"), new RegExp(`${provisional}.*readings arrived late`, "s"));

  await screen(tab, "money/day/6");
  await tab.sees("A neighbour’s late reading");
  assert.match(await tab.evaluate(MAIN_TEXT), /Thu 26 Mar, \S+ · A neighbour’s late reading/);

  // March is complete, but the balance also includes today.
  assert.not.match(await screen(tab, "money/month/1"), provisional);
  await tab.sees("This amount is provisional until the missing readings");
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
    const statement = (await street.atHome("statement --summary")).replace(/\s+/g, " ");
    if (when === "before the payment")
      assert.is(centsOfText(/current balance is (\S+)/.exec(statement)?.[1]), 0 - cents(micro), statement);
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
  const rows = await downloadedRows(tab, street, "money/month/0");
  assert.is(
    microIn(
      rows.filter(({ what }) => what === "payment"),
      "change",
    ),
    dueCents * 1e4,
    "also in the CSV",
  );
  await assertOwed(owed - dueCents * 1e4, "after the payment and its posting");
}

/** Opens a screen from another one, and returns its text once it has its figures. */
async function screen(tab: Tab, path: string, figure = "Earned"): Promise<string> {
  await tab.evaluate("location.hash = '#/prices'");
  await tab.waitsFor(`!${MAIN_TEXT}.includes("${figure}")`);
  await tab.evaluate(`location.hash = "#/${path}"`);
  await tab.sees(figure);
  if (path === "money") await tab.sees("To transfer");
  return tab.evaluate(MAIN_TEXT);
}

async function downloadedRows(tab: Tab, { directory }: Street, path: string) {
  await screen(tab, path);
  await tab.press("Download CSV");
  return csvRows(await readFile(await tab.saveDownload(directory)));
}

/** Returns the bill's line of each kind, with the sign of a statement. Only late energy has two, which a statement nets. */
function billedKinds({ figures }: Bill) {
  return Object.fromEntries(
    Object.entries(KINDS).map(([kind, [onBill]]) => {
      const lines = figures.lines.filter((line) => line.kind === onBill);
      const micro = -sum(lines.map(({ microCoins }) => Number(microCoins)));
      const wh = kind === "fee" ? 0 : Math.abs(sum(lines.map((line) => line.wh)));
      return [kind, { cents: lines.length === 1 ? 0 - lines[0]!.cents : cents(micro), micro, wh }];
    }),
  );
}

function microIn(rows: readonly Record<string, string | undefined>[], column: string): number {
  return sum(rows.map((row) => Math.round(Number(row[column]) * 1e6)));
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
    outages: OUTAGES,
    // The home uses more in its gap than in the week before.
    planted: { [`${HOME.name} ${hourAt("2026-03-29 20:00")}`]: [0, 4_000] },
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
  await street.nextBlock();
  await atTreasurer(`books adjust ${HOME.account} --charge 250 --text Cable --yes`);
  const issued: BillsView = JSON.parse(
    await atTreasurer(`bill --all ${MARCH} --yes --json --out ${directory}/bills`),
  );
  await street.nextBlock();
  await street.street.clock.advance(4_000);

  // From now on, the street awaits a neighbour's readings.
  street.street.cutPower("dep4");
  await street.nextBlock();

  const page = await startPage(data);
  return {
    ...page,
    directory,
    atTreasurer,
    atHome,
    bill: issued.bills.find(({ bill }) => bill.account === HOME.account)?.bill as Bill,
    agent: agentClient(join(data, "agent.sock")),
    flows: street.flows,
    blocks: street.street.gateway(HOME.name).storeDisk.blocks,
    context: street.street.context,
    nextBlock: () => street.nextBlock(),
    stop: () => page.stop().then(() => street.stop()),
  };
}
