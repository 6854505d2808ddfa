/** Checks what a bill tells its recipient and the bookkeeping, with values that are worked out from the inputs. */

import { readFile, rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BillsView } from "../../../agent/api/printed/bills.ts";
import { documentOf } from "../../../agent/app/accounts/bills/documentOf.ts";
import { draftBill } from "../../../agent/app/accounts/bills/draftBill.ts";
import { type BillPayment, openCents } from "../../../agent/app/accounts/document/billDocument.ts";
import { billHtml } from "../../../agent/app/accounts/document/billHtml.ts";
import { bookingOf } from "../../../agent/app/accounts/site/balances.ts";
import { Bookkeeper } from "../../../agent/app/accounts/site/bookkeeper.ts";
import { ALL_TIME, daysIn } from "../../../agent/app/accounts/site/siteAccounts.ts";
import { usageOf } from "../../../agent/app/accounts/site/usage.ts";
import type { LedgerReader } from "../../../agent/app/dependencies.ts";
import { readBillSettings } from "../../../agent/config/policy/billSettings.ts";
import { accountNumbered, HOUSE } from "../../../agent/core/market/siteAccount.ts";
import { policySignBytes } from "../../../agent/core/membership/policy.ts";
import { laterInterval } from "../../../agent/core/metering/interval.ts";
import { meterOf } from "../../../agent/demo/site/scenario.ts";
import { definitionSummary } from "../../../drivers/commissioning/definitionSummary.ts";
import { meterDefinition } from "../../../drivers/registry.ts";
import {
  type BilledHouse,
  HOUR_MS,
  HOUSE_TIME,
  houseInterval,
  withBilledHouse,
} from "../../support/accounts/billedHouse.ts";
import { NOW_MS } from "../../support/commands/cliWorld.ts";
import { euroPolicy } from "../../support/ledger/testTariff.ts";

const test = suite("the contents of bills");
const ISSUER = "issuer: Test Management\ncurrency: EUR\n";
const HOURS_PER_YEAR = 365 * 24;

function withHouseFrom(firstDay: string, act: (house: BilledHouse) => Promise<void>): Promise<void> {
  return withBilledHouse(act, { firstDay, intervalMs: HOUR_MS });
}

async function billsOf({ ok }: BilledHouse, words: string): Promise<BillsView["bills"]> {
  return JSON.parse(await ok(`bill ${words} --json`)).bills;
}

function configure({ directory }: BilledHouse, yaml: string): Promise<void> {
  return writeFile(join(directory, "bill.yaml"), `timeZone: Europe/Berlin\n${yaml}`);
}

/** Returns the text of an HTML page, with one plain space between its words. */
function wordsOf(html: string): string {
  return html.replace(/<style>.*<\/style>|<[^>]*>/gs, " ").replace(/\s+/g, " ");
}

async function draftText(house: BilledHouse, words: string): Promise<string> {
  return wordsOf(billHtml((await billsOf(house, `${words} --draft`)).map(({ bill }) => documentOf(bill))));
}

test("later payments, returns and refunds leave the right amount open", () => {
  const cases: readonly [due: number, since: Partial<Record<BillPayment["kind"], number>>, open: number][] = [
    [2_044, { payment: -2_345 }, 0],
    [2_044, { payment: -2_044, bounced: 2_044 }, 2_044],
    // The rent was paid into the wrong account, and was sent back.
    [2_044, { payment: -78_000, refund: 78_000 }, 2_044],
    [2_044, { payment: -5_000, refund: 2_956 }, 0],
    [2_044, { refund: 500 }, 2_044],
    [-1_000, { payment: -5_000 }, -1_000],
    [-1_000, { payment: -5_000, refund: 1_000 }, 0],
    [-1_000, { refund: 400 }, -600],
    [-1_000, { refund: 1_500 }, 0],
  ];
  for (const [dueCents, since, open] of cases) {
    const paymentsSince = Object.entries(since).map(
      ([kind, cents]) => ({ kind, cents, atMs: 0 }) as BillPayment,
    );
    assert.is(openCents({ dueCents, paymentsSince }), open, JSON.stringify([dueCents, since]));
  }
});

test("a bill shows a later payment, each price, the flat's listed name and last year's use", () =>
  withHouseFrom("2026-12-14", async (house) => {
    const { ok, run, until, file, past } = house;
    const { context, admin, store } = past.modules;
    const week = "0006 --from 2026-12-14 --to 2026-12-21";
    await ok("site move flat-3 --to 6 --on 2026-12-14");
    const deployed = past.state.policies.map((signed) => signed.policy);
    const policy = euroPolicy(
      { timeZone: HOUSE_TIME.zone, supplierSells: "0.40", standingCharge: "0.35", from: "2026-12-18" },
      { ...context.genesis, isSite: true, earliest: laterInterval(past.state.nextInterval, 48), deployed },
    );
    await past.submit({
      kind: "policy",
      signed: { policy, signature: await admin.sign(policySignBytes(policy)) },
    });
    await until("2026-12-21 01:00");
    await ok(`site pay ${await file("date,account,amount\n2026-12-22,0006,23.45\n")}`);
    const list = await file(
      `name,meter,line,unit,serial\nFLAT 3,eastron-sdm630,1,6,${meterOf(house, "flat-3").serial}\n`,
    );
    const reader = {
      ...house.past.ledger,
      base: store.base,
      head: () => store.head(),
      close: async () => {},
    } as LedgerReader;
    const imported = await run(`site import ${list} --no-compare --yes`, {
      openLedger: async () => reader,
      meterDefinitions: () => [definitionSummary(meterDefinition("eastron-sdm630"))],
    });
    assert.is(imported.exit, 0, imported.error);

    const text = await draftText(house, week);
    const charged = Number(/Charges for this period €(\S+)/.exec(text)?.[1]);
    for (const expected of [
      "FLAT 3, 14 Dec 2026 – 20 Dec 2026",
      "Paid since 21 Dec 2026 −€23.45",
      `Amount due €${Math.max(0, charged - 23.45).toFixed(2)}`,
      "Payment 22 Dec 2026 €23.45",
      "4 days €0.2000 / day €0.168067 net €0.80",
      "3 days €0.3500 / day €0.294118 net €1.05",
    ])
      assert.match(text, expected, `${expected} is missing from ${text}`);
    const imports = [...text.matchAll(/Grid import (.+?) (\S+) kWh €(\S+) \/ kWh €\S+ net €(\S+)/g)];
    assert.equal(
      imports.map(([, dates, , price]) => [dates, price]),
      [
        ["14 Dec 2026 – 17 Dec 2026", "0.3427"],
        ["18 Dec 2026 – 20 Dec 2026", "0.4000"],
      ],
    );
    for (const [line, , kwh, price, amount] of imports)
      assert.is((Number(kwh) * Number(price)).toFixed(2), amount, line);
    assert.not.match(text, "a year earlier");
    await checkLastYear(house);
  }));

/** Settling a year takes too long, so the summaries of 15 and 16 December are copied to a year before 14 and 15. */
async function checkLastYear(house: BilledHouse): Promise<void> {
  const { past, directory: dataDirectory } = house;
  const place = { context: past.modules.context, dataDirectory, time: HOUSE_TIME };
  const read = await new Bookkeeper(past.ledger, place).read();
  const dayOf = (day: number) => houseInterval(`2026-12-${day}`, HOUR_MS);
  const earlier = (interval: number) => laterInterval(dayOf(14), interval - dayOf(15) - HOURS_PER_YEAR);
  const old = daysIn(read, ALL_TIME)
    .filter(({ from }) => from === dayOf(15) || from === dayOf(16))
    .map((summary) => ({ ...summary, from: earlier(summary.from), to: earlier(summary.to) }));
  const drafted = (movedIn: number) => {
    const tenancies = read.tenancies.map((tenancy) => ({ ...tenancy, from: earlier(movedIn) }));
    const siteAccounts = { ...read, tenancies, summaries: [...old, ...read.summaries] };
    return draftBill(usageOf(siteAccounts, { from: dayOf(14), to: dayOf(15) }), accountNumbered(1), {
      tenants: {},
      bankDetails: {},
      texts: { points: {}, bookings: {} },
      nowMs: NOW_MS,
      settings: readBillSettings(dataDirectory, {}),
      usageIn: (period) => usageOf(siteAccounts, period),
    });
  };
  const shown = (day: number) => Number(meterOf(house, "flat-1").shownAt(dayOf(day)).importWh);
  const bill = drafted(dayOf(15));
  assert.equal(documentOf(bill).comparison, { wh: shown(15) - shown(14), lastYearWh: shown(16) - shown(15) });
  assert.match(wordsOf(billHtml([documentOf(bill)])), /You used \d+ kWh, and \d+ kWh in the same period/);
  assert.is(drafted(dayOf(16)).lastYearWh, undefined, "the tenant moved in later");
  assert.is(documentOf({ ...bill, lastYearWh: -4_000 }).comparison, null, "net generation is not use");
}

test("a German credit note is paid out, every row can be booked, and only figures and recipient outdate", () =>
  withHouseFrom("2025-06-20", async (house) => {
    const { ok, until, directory, past } = house;
    const day = "--from 2025-06-20 --to 2025-06-21";
    const out = join(directory, "out");
    const written = (name: string) => readFile(join(out, name), "utf8");
    const rowsOf = async (name: string) =>
      (await written(name))
        .trim()
        .split("\r\n")
        .slice(1)
        .map((row) => row.split(";"));
    const cents = (cell = "") => Math.round(100 * Number(cell.replace(",", ".")));
    const german = `${ISSUER}language: de\ntaxPercent: { usual: 19, local: 7 }\n`;
    await configure(house, `${german}iban: DE89370400440532013000\nnotes: Bitte überweisen.\n`);
    await until("2025-06-22 01:00");
    await ok("sepa details 2 --iban NL91ABNA0417164300");
    await ok(`bill 1 2 ${day} --yes --out ${out}`);
    // A share of the supplier's credit for the second day exceeds account 2's charges of both days.
    past.steps.push(
      ...bookingOf(
        "supplier",
        [HOUSE, accountNumbered(2)],
        30_000_000n,
        houseInterval("2025-06-21 12:00", HOUR_MS),
      ),
    );
    await past.settle(1);
    const all = `--all --from 2025-06-20 --to 2025-06-22 --yes --out ${out}`;
    const bills = (await billsOf(house, all)).map(({ bill }) => bill);

    const note = wordsOf(await written("0002-bill-5.html"));
    assert.match(note, /Gutschriftsnummer 5 .*Ihr Guthaben \d+,\d\d € Sie müssen nichts zahlen.*Endung 4300/);
    assert.not.match(note, /Fällig|überweisen|Verwendungszweck/);
    assert.match(
      wordsOf(await written("0001-bill-1.html")),
      /Fällig am.*Stromrechnung.*Bitte überweisen.*1 Tag /,
    );
    const { batch } = JSON.parse(await ok("sepa payouts --json"));
    assert.equal([batch.orders.length, batch.orders[0].cents], [1, -bills[4]!.figures.dueCents]);

    const rows = await rowsOf("bookkeeping.csv");
    assert.equal(
      [...new Set(rows.map((row) => row.slice(1, 5).join(" ")))],
      [
        "2025-06-20 2025-06-20 1 bill",
        "2025-06-20 2025-06-20 2 bill",
        "2025-06-20 2025-06-21 3 internal",
        "2025-06-21 2025-06-21 4 bill",
        "2025-06-21 2025-06-21 5 credit note",
      ],
    );
    for (const {
      number,
      figures: { totalCents },
    } of bills.filter(({ account }) => account !== HOUSE))
      assert.is(
        rows.reduce((sum, row) => sum + (row[3] === `${number}` ? cents(row[11]) : 0), 0),
        totalCents,
      );
    for (const [net, rate, tax] of rows.map((row) => row.slice(8)))
      assert.ok(Math.abs((cents(net) * Number(rate)) / 100 - cents(tax)) <= 0.5);
    const [first = []] = await rowsOf("all.csv");
    assert.equal([cents(first[15]) + cents(first[8]), first[16]], [bills[0]?.figures.totalCents, "7 19"]);

    const standings = async () =>
      (await billsOf(house, `1 2 ${day} --draft`)).map(({ standing }) => standing);
    await configure(
      house,
      `${german.replace("de\n", "en\n")}iban: AT611904300234573201\ndueDays: 30\nfooter: New\n`,
    );
    assert.equal(await standings(), ["issued", "issued"]);
    await ok("site book 1 --from cash --to 1 --on 2025-06-22");
    await ok("sepa details 1 --iban NL91ABNA0417164300");
    await ok("site tenant 2 --address Elsewhere");
    assert.equal(await standings(), ["issued", "outdated"]);
    await configure(house, german.replace("19", "20"));
    assert.equal(await standings(), ["issued", "outdated"]);
    await configure(house, `${german}\nchanges: [{ from: 2025-01-01, taxPercent: { usual: 20 } }]\n`);
    assert.equal(await standings(), ["outdated", "outdated"]);
  }));

test("a day of 25 hours costs one standing charge, and missing settings are named before the question", () =>
  withHouseFrom("2025-10-25", async (house) => {
    const { ok, run, until, directory } = house;
    const days = "--from 2025-10-25 --to 2025-10-27";
    await ok("site move flat-2 --to 3 --on 2025-10-26T12:00");
    await until("2025-10-27 01:00");
    assert.match(await draftText(house, `1 ${days}`), "2 days €0.2000 / day €0.168067 net €0.40");
    const at = (local: string) =>
      Number(meterOf(house, "flat-2").shownAt(houseInterval(local, HOUR_MS)).importWh);
    const [{ gapWh } = { gapWh: 0 }] = (await billsOf(house, `3 ${days} --draft`)).map(
      ({ bill }) => bill.figures,
    );
    const { energyWh } = JSON.parse(
      await ok(`statement --member 0003 --by day ${days} --time-zone Europe/Berlin --json`),
    );
    assert.is(energyWh.consumed, at("2025-10-27") - at("2025-10-26 12:00") + gapWh);

    // The posting for a fixed price must not be taken for an adjustment of that day's standing charge.
    await configure(house, `${ISSUER}basis: registers\nprice: 1\n`);
    const [fixed] = await billsOf(house, "1 --from 2025-10-25 --to 2025-10-26T01:00 --draft");
    const { lines, meteredWh } = fixed!.bill.figures;
    assert.is(lines[0]?.microCoins, `${1_000 * meteredWh}`);

    const declined = async () =>
      (await run(`bill 1 ${days} --out ${join(directory, "out")}`, { answers: "n" })).error;
    await configure(house, "currency: EUR\n");
    assert.match(await declined(), /warning: issuer is missing.*BOOKS_UNCONFIRMED/s);
    await configure(house, "issuer: Test Management\n");
    assert.match(await declined(), /warning: currency is missing.*BOOKS_UNCONFIRMED/s);
    await rm(join(directory, "bill.yaml"));
    assert.match(await declined(), /warning: issuer and currency are missing.*BOOKS_UNCONFIRMED/s);
  }));

test.run();
