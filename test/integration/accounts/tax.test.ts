/** Checks the tax of purchases and sales on a street of real agents. */

import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, BillsView } from "../../../agent/api/printed/bills.ts";
import { centsIn } from "../../../agent/app/accounts/document/billDocument.ts";
import { BilledStreet, hourAt, VIENNA } from "../../support/accounts/billedStreet.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";

const test = suite("tax");
const JUNE = ["--from", "2026-06-29", "--to", "2026-07-01"];
const ISSUER = "issuer: Test Street Association\ntaxNumber: ATU12345675\n";
const billed = new BilledStreet({ from: "2026-06-29", until: "2026-07-01" });
const root = await mkdtemp(join(tmpdir(), "edso-tax-"));
const out = join(root, "out");
await billed.start();
const run = await billed.serve(join(root, "data"));

const configure = (yaml: string) => writeFile(join(root, "data", "bill.yaml"), `${ISSUER}${yaml}\n`);
const setDetails = (words: string) => run(["sepa", "details", ...words.split(" ")]);
const grossOf = ({ figures }: Bill, isSale?: true) =>
  centsIn(figures.lines.filter((line) => line.isSale === isSale));

async function billOf(...words: readonly string[]): Promise<BillsView["bills"][number]> {
  const done = await run(["bill", "0003", "--json", "--yes", "--out", out, ...words]);
  assert.is(done.exit, 0, done.error);
  return (done.json() as BillsView).bills[0]!;
}

async function columnsOf(name: string, ...headings: readonly string[]): Promise<string[][]> {
  const [head = [], ...rows] = (await readFile(join(out, name), "utf8"))
    .trim()
    .split("\r\n")
    .map((row) => row.split(","));
  return rows.map((row) => headings.map((heading) => row[head.indexOf(heading)] ?? "missing"));
}

test("a private seller pays VAT on all its purchases, and its sales carry none", async () => {
  await configure("taxPercent: { usual: 20, sold: 20 }");
  const { bill } = await billOf(...JUNE);
  const [bought, sold] = bill.figures.taxes;
  assert.ok(grossOf(bill) > 100 && grossOf(bill, true) < -50);
  assert.ok(Math.abs(bought!.taxCents - grossOf(bill) / 6) <= 1);
  assert.equal([bill.figures.taxes.length, sold?.percent, sold?.taxCents, sold?.isSale], [2, 0, 0, true]);
  const tax = (bought!.taxCents / 100).toFixed(2);
  assert.equal(
    (await columnsOf("bookkeeping.csv", "direction", "tax", "tax status")).filter(([direction]) => direction),
    [
      ["purchase", tax, "private"],
      ["sale", "0.00", "private"],
    ],
  );
  const html = await readFile(join(out, "0003-bill-1.html"), "utf8");
  assert.match(html, /ATU12345675.*<h2>Your sales \(Self-billing\).*Your sales carry no VAT.*<h2>VAT/s);
  assert.not.match(html.slice(html.indexOf("<h2>VAT")), "Your sales");
});

test("a tax status needs its day, and applies only from that day", async () => {
  assert.match((await setDetails("3 --tax-status taxable")).error, /needs the day.*--tax-from/s);
  await setDetails("3 --tax-status taxable --tax-from 2026-07-01 --tax-number ATU87654324");
  assert.is((await billOf(...JUNE)).standing, "issued");
  await setDetails("3 --tax-status taxable --tax-from 2026-06-30");
  assert.is((await billOf(...JUNE)).standing, "outdated");
  const list = join(root, "list.csv");
  await writeFile(list, "account;tax status;tax from\n3;Taxable;15.01.2026\n");
  await setDetails(`--file ${list}`);
  assert.is((await billOf(...JUNE)).standing, "outdated");
  const { out: table } = await setDetails("3 --tax-status exempt --tax-from 2026-07-01");
  assert.match(table, "taxable from 2026-01-15 (ATU87654324), exempt from 2026-07-01 (ATU87654324)");
});

test("the correction for a taxable seller has a VAT of its own for each direction", async () => {
  const { bill } = await billOf(...JUNE, "--correct");
  const [bought, sold] = bill.figures.taxes;
  assert.equal(bought, bill.replaced?.figures.taxes[0]);
  assert.ok(Math.abs(sold!.taxCents - grossOf(bill, true) / 6) <= 1 && sold!.taxCents < 0);
  const booked = await columnsOf("bookkeeping.csv", "type", "direction", "tax", "tax number");
  assert.equal(
    booked
      .filter(([, direction]) => direction === "sale")
      .slice(-2)
      .map(([type, , ...rest]) => [type === "reversal", ...rest]),
    [
      [true, "0.00", ""],
      [false, (sold!.taxCents / 100).toFixed(2), "ATU87654324"],
    ],
  );
  await run(["bill", "--all", "--yes", "--out", out, ...JUNE]);
  const rows = await columnsOf("all.csv", "account", "tax in it", "sales tax", "net", "sales net", "total");
  const [, ...amounts] = rows
    .find(([account]) => account === "0003")!
    .map((cell) => Math.round(100 * Number(cell)));
  assert.equal(amounts.slice(0, 2), [bought?.taxCents, sold?.taxCents]);
  assert.is(
    amounts.pop(),
    amounts.reduce((sum, cents) => sum + cents),
  );
});

test("deleting a seller's details removes its tax number and leaves its bills valid", async () => {
  await setDetails("3 --forget");
  assert.not.match(await readFile(join(root, "data/accounts/bank-details.json"), "utf8"), "ATU");
  assert.is((await billOf(...JUNE)).standing, "issued");
});

test("one late reading of both directions becomes a taxed purchase and an exempt sale", async () => {
  const { street } = billed;
  street.gateway("dep3").generation.add(300_000);
  street.gateway("dep3").consumption.add(100_000);
  street.clock.leapTo(VIENNA.instantOf("2026-07-04"));
  const settledTo = () => headStateOf(street.gateway("dep1").storeDisk).nextInterval;
  for (let steps = 0; steps < 600 && settledTo() < hourAt("2026-07-04"); steps += 1) {
    await street.clock.advance(500);
    if (steps % 4 === 3) street.clock.leapTo(street.clock.nowMs() + 30_000);
  }
  for (let blocks = 0; blocks < 5; blocks += 1) await billed.nextBlock();
  const { bill } = await billOf("--draft", "--from", "2026-07-01", "--to", "2026-07-04 04:00");
  const [bought, sold] = bill.figures.lines.filter(({ kind }) => kind === "late");
  assert.equal(
    [bought?.isSale, bought?.taxPercent, sold?.isSale, sold?.taxPercent],
    [undefined, 20, true, 0],
  );
  assert.ok(bought!.wh > 0 && bought!.cents > 0);
  // The part that the week before explains is in the supplier's lines.
  assert.is(
    bill.figures.lines.reduce((sum, { wh }) => sum + wh, 0),
    -200_000,
  );
  // The supplier pays 0.08 for each kWh.
  assert.is(sold!.microCoins, `${80 * sold!.wh}`);
  assert.is(bill.figures.roundingCents, 0);
});

test.after(async () => {
  await billed.stop();
  await rm(root, { recursive: true });
});

test.run();
