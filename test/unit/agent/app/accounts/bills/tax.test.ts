/** Checks tax, its documents and its warnings on bills whose figures are written by hand. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { Bill, Figures } from "../../../../../../agent/api/printed/bills.ts";
import { asCorrection, isUnchanged } from "../../../../../../agent/app/accounts/bills/billChanges.ts";
import { documentOf } from "../../../../../../agent/app/accounts/bills/documentOf.ts";
import { figuresOf, taxesOf } from "../../../../../../agent/app/accounts/bills/figures.ts";
import {
  statusChangeDays,
  taxDetailsOf,
  taxWarnings,
} from "../../../../../../agent/app/accounts/bills/taxDetails.ts";
import { centsIn } from "../../../../../../agent/app/accounts/document/billDocument.ts";
import { billHtml } from "../../../../../../agent/app/accounts/document/billHtml.ts";
import { bookkeepingCsv } from "../../../../../../agent/app/accounts/document/bookkeepingCsv.ts";
import { soldPartOf } from "../../../../../../agent/app/accounts/site/tally.ts";
import type { PeriodUsage } from "../../../../../../agent/app/accounts/site/usage.ts";
import { type BillSettings, parseBillSettings } from "../../../../../../agent/config/policy/billSettings.ts";
import { NO_BANK_DETAILS } from "../../../../../../agent/config/stored/bankDetailsFile.ts";
import type { Correction } from "../../../../../../agent/core/ledger/settlement/correction.ts";
import { accountNumbered } from "../../../../../../agent/core/market/siteAccount.ts";
import { LocalTime } from "../../../../../../agent/input/localTime.ts";

type Line = Figures["lines"][number];

const test = suite("tax on bills");
const DETAILS = {
  status: "private",
  recipientNumber: "",
  issuerNumber: "DE123456789",
  issuerAddress: "1 Oak Road\n12345 Exampletown",
  exemption: "",
} as const;
const SALE = { isSale: true } as const;
const PURCHASE = line("supplier", 4_000, 120, 20);

function line(
  kind: Line["kind"],
  wh: number,
  cents: number,
  taxPercent: number,
  more: Partial<Line> = {},
): Line {
  return { kind, wh, cents, microCoins: `${cents * 10_000}`, taxPercent, ...more };
}

function billOf(lines: Line[], details: Partial<Bill["taxDetails"]> = {}): Bill {
  const totalCents = centsIn(lines);
  const style = { language: "en", currency: "EUR", digits: 2, timeZone: "UTC" } as const;
  return {
    schema: "edso.bill/1",
    number: 7,
    corrects: null,
    issuedMs: Date.UTC(2026, 3, 2),
    salt: "",
    style,
    site: "oak-road",
    isStreet: true,
    account: "0003",
    taxDetails: { ...DETAILS, ...details },
    letter: {
      issuer: "Oak Road Energy",
      name: "Household 3",
      address: "3 Oak Road, 12345 Exampletown",
      notes: "",
    },
    ledger: { chainId: "ab".repeat(32), height: 1, blockHash: "cd".repeat(32) },
    figures: {
      fromMs: Date.UTC(2026, 2),
      toMs: Date.UTC(2026, 3),
      stays: [],
      meters: [],
      months: [],
      payments: [],
      meteredWh: 0,
      gapWh: 0,
      roundingCents: 0,
      openingCents: 0,
      dueMicroCoins: `${totalCents * 10_000}`,
      lines,
      totalCents,
      dueCents: totalCents,
      taxes: taxesOf(lines, style),
    },
  };
}

/** Returns a bill as c8f0e240 stored it. Its lines have no direction, so its tax is on their sum. */
function releasedBill(...lines: Line[]): Bill {
  const { taxDetails: _, ...bill } = billOf(lines);
  return bill;
}

function wordsOf(bill: Bill): string {
  return billHtml([documentOf(bill)])
    .replace(/<style>.*<\/style>|<[^>]*>/gs, " ")
    .replace(/\s+/g, " ");
}

test("each direction and rate has its own tax, whatever the signs of the amounts", () => {
  const lines = [line("sold", -9_000, 60, 20, SALE), line("local", 1_000, -110, 10), PURCHASE];
  assert.equal(taxesOf(lines, { digits: 2 }), [
    { percent: 10, netCents: -100, taxCents: -10 },
    { percent: 20, netCents: 100, taxCents: 20 },
    { percent: 20, netCents: 50, taxCents: 10, isSale: true },
  ]);
});

test("the sale in late energy is what was delivered and not used at home", () => {
  const prices = { consumed: 300_000n, generated: 80_000n };
  const cases = [
    [{ generated: 5_000n, consumed: 3_000n, amount: -280_000n, basis: { met: 1_000n } }, -4_000n, 320_000n],
    [{ generated: 0n, consumed: -2n, amount: 600n, basis: { met: 0n } }, 0n, 0n],
    // Before protocol version 3, only the energy of a single interval was netted.
    [{ generated: 5_000n, consumed: 3_000n, amount: -500_000n }, -5_000n, 400_000n],
    [{ generated: 5_000n, consumed: 3_000n, amount: 160_000n }, -2_000n, 160_000n],
    [{ generated: 3_000n, consumed: 5_000n, amount: -600_000n }, 0n, 0n],
  ] as const;
  for (const [entry, wh, amount] of cases)
    assert.equal(soldPartOf({ prices, ...entry } as unknown as Correction), { wh, amount });
});

test("a tenant's late energy is divided by direction, and so is its energy at a fixed price", () => {
  const items = [
    {
      kind: "late",
      at: 1,
      wh: 1_000n,
      amount: -740_000n,
      prices: { sold: { wh: -2_000n, amount: 160_000n } },
    },
    // A summary of c8f0e240 has no parts.
    { kind: "late", at: 2, wh: -500n, amount: 40_000n },
    { kind: "tariff", at: 2, wh: 0n, amount: 600_000n },
    { kind: "metered", at: 2, wh: 500n, amount: 0n },
    { kind: "gap", at: 2, wh: 7n, amount: 0n },
  ];
  const genesis = { intervalMs: 900_000, firstInterval: 0 };
  const time = new LocalTime("UTC");
  const siteAccounts = {
    genesis,
    time,
    since: 0,
    state: { nextInterval: 9 },
    points: new Map(),
    tenancies: [],
    events: [],
    summaries: [],
  };
  const usage = {
    siteAccounts,
    period: { from: 0, to: 9 },
    opening: new Map(),
    of: () => ({ items, runs: [] }),
  };
  const figuresWith = (yaml: string) => {
    const file = parseBillSettings(
      `taxPercent: { usual: 19, fed-in: 7, sold: 5 }\n${yaml}`,
      "bill.yaml",
      null,
    );
    const settings = { ...file, currency: "EUR", digits: 2, timeZone: "UTC" };
    const recipient = { ...NO_BANK_DETAILS, taxStatus: "taxable", taxFrom: "1970-01-01" };
    return figuresOf(usage as unknown as PeriodUsage, accountNumbered(1), settings, recipient);
  };
  const linesWith = (yaml: string) => figuresWith(yaml).lines;
  assert.equal([figuresWith("").gapWh, figuresWith("basis: registers\nprice: 0.20").gapWh], [7, 0]);
  assert.equal(linesWith("").slice(0, 2), [line("late", 3_000, 90, 19), line("late", -2_500, -20, 7, SALE)]);
  assert.equal(linesWith("basis: registers\nprice: 0.20"), [
    line("energy", 3_000, 60, 19),
    line("energy", -2_500, -50, 5, SALE),
  ]);
});

test("a released bill is outdated only if its amounts or its tax were wrong", () => {
  const sale = (percent: number, more = {}) => line("sold", -9_000, -60, percent, more);
  const late = (percent: number) => [line("late", 2_000, 60, percent), line("late", -3_000, -24, 0, SALE)];
  const cases = [
    ["no tax on the sale", [PURCHASE, sale(0)], [PURCHASE, sale(0, SALE)], true],
    ["only a taxable sale", [sale(20)], [sale(20, SALE)], true],
    ["late energy without tax", [line("late", -1_000, 36, 0)], late(0), true],
    ["tax on a private sale", [sale(20)], [sale(0, SALE)], false],
    ["netted tax", [PURCHASE, sale(20)], [PURCHASE, sale(20, SALE)], false],
    ["netted late energy", [line("late", -1_000, 36, 20)], late(20), false],
    ["other energy", [PURCHASE], [{ ...PURCHASE, wh: 4_001 }], false],
    ["another period's charge", [PURCHASE], [{ ...PURCHASE, forBill: 3 }], false],
    ["an adjustment", [PURCHASE], [{ ...PURCHASE, adjustment: { number: 1, text: "" } }], false],
  ] as const;
  for (const [name, old, now, holds] of cases)
    assert.is(isUnchanged(releasedBill(...old), billOf([...now])), holds, name);
});

test("a released bill reads as before, and its correction reverses the netted tax", () => {
  const old = releasedBill(PURCHASE, line("sold", -9_000, -60, 20));
  assert.match(
    wordsOf(old),
    "Charges for this period €0.60 All prices include tax: €0.50 net + €0.10 tax at 20 %",
  );
  const correction = {
    ...asCorrection(billOf([PURCHASE, line("sold", -9_000, -60, 0, SALE)]), old),
    number: 8,
  };
  assert.match(wordsOf(correction), "VAT €0.10 €0.20");
  const rows = bookkeepingCsv([documentOf(correction)], { [correction.account]: {} }, ",")
    .trim()
    .split("\r\n")
    .slice(1);
  assert.equal(
    rows.map((row) => [4, 8, 10, 15].map((column) => row.split(",")[column]).join(" ")),
    ["reversal -0.50 -0.10 ", "bill 1.00 0.20 purchase", "bill -0.60 0.00 sale"],
  );
});

test("a self-billed sale states both parties, net prices, and the tax of each direction", () => {
  const lines = [PURCHASE, line("member-fee", 0, 250, 0), line("sold", -10_000, -110, 10, SALE)];
  const bill = billOf(lines, {
    status: "taxable",
    recipientNumber: "DE987654321",
    exemption: "Fees are exempt.",
  });
  for (const text of [
    "Oak Road Energy 1 Oak Road 12345 Exampletown Household 3 3 Oak Road 12345 Exampletown",
    "Our tax number DE123456789 Your tax number DE987654321",
    "Your purchases €3.70 Your sales (Self-billing) −€1.10",
    "4.000 kWh €0.3000 / kWh average, €0.2500 net €1.20",
    "Reason for charges without VAT: Fees are exempt.",
    "10.000 kWh €0.1100 / kWh average, €0.1000 net €1.10",
    "Your purchases 20 % €1.00 €0.20 €1.20 Your purchases 0 % €2.50 €0.00 €2.50 Your sales (Self-billing) 10 % €1.00 €0.10 €1.10",
  ])
    assert.match(wordsOf(bill), text);
  const exempt = billOf([PURCHASE, line("sold", -1_000, -10, 0, SALE)], { status: "exempt" });
  assert.match(
    wordsOf({ ...exempt, style: { ...bill.style, language: "de" } }),
    /Verkäufe \(Gutschrift\).*Steuerbefreiung für Kleinunternehmer/,
  );
});

test("added lines have their own notes and take no prices, and the previous balance names its origin", () => {
  const added = [
    line("supplier", 1_000, 33, 10, { forBill: 3 }),
    line("supplier", 0, -12, 20, { adjustment: { number: 1, text: "<b>Goodwill" } }),
  ];
  const words = wordsOf({
    ...billOf([PURCHASE, ...added, line("local", 0, 0, 20, { forBill: 4 })]),
    prices: [{ kind: "supplier", priceMicroCoins: 300_000, wh: 4_000, microCoins: "1200000" }],
    follows: 6,
    converted: { currency: "CZK", digits: 2, cents: 13_068, rate: "24.5" },
  });
  assert.match(words, "Closing balance of bill 6: CZK 130.68, converted at 1 EUR = 24.5 CZK");
  assert.match(words, "Grid import (10 %) For the period of bill 3 1.000 kWh €0.3300 / kWh");
  assert.match(words, /Adjustment: Grid import \(20 %\) &[^ ]+Goodwill −€0.10 net −€0.12 Total €1.41/);
  assert.not.match(words, "bill 4");
});

test("a preview warns of each missing detail, and of each setting without effect", () => {
  const warnings = (bill: Bill, yaml = "{}") =>
    taxWarnings([bill], parseBillSettings(yaml, "bill.yaml", null) as BillSettings);
  const plain = billOf([PURCHASE]);
  const sale = line("sold", -1_000, -10, 0, SALE);
  assert.equal([warnings(plain), warnings(billOf([PURCHASE, sale]))], [[], []]);
  const cases = [
    [warnings(billOf([PURCHASE], { issuerNumber: "" })), "`taxNumber`"],
    [warnings(billOf([PURCHASE], { issuerAddress: "" })), "`address`"],
    [warnings(billOf([PURCHASE, line("local", 1, 1, 0)])), "must state why"],
    [warnings(billOf([PURCHASE], { exemption: "Exempt" })), "appears on no bill"],
    [warnings(billOf([sale]), "taxPercent: { sold: 19 }"), "none of these sellers is taxable"],
    [
      warnings({ ...plain, letter: { ...plain.letter, address: "" } }),
      "name and address; enter them for account 0003",
    ],
    [warnings(billOf([sale], { status: "exempt" })), "--tax-number"],
    [warnings(billOf([sale], { status: "taxable", recipientNumber: "1" })), "a rate of 0"],
  ] as const;
  for (const [found, text] of cases)
    assert.equal(
      found.map((warning) => warning.includes(text)),
      [true],
      text,
    );
});

test("a status applies from a tenant's first day, also on a bill in a time zone that is behind that of the move", () => {
  const settings = {
    ...(parseBillSettings("issuer: Elm House", "bill.yaml", null) as BillSettings),
    timeZone: "America/Cayenne",
  };
  const recipient = { ...NO_BANK_DETAILS, taxStatus: "taxable", taxFrom: "2027-10-15" } as const;
  const statusFrom = (day: string) => {
    const period = { fromMs: Date.parse("2027-09-01"), toMs: Date.parse("2027-11-01") };
    return taxDetailsOf(settings, recipient, {
      ...period,
      stays: [{ ...period, point: "flat", fromMs: Date.parse(day) }],
    }).status;
  };
  assert.equal(["2027-10-14", "2027-10-15"].map(statusFrom), ["private", "taxable"]);
});

test("a detail is asked for only where a bill needs it", () => {
  const free = line("local", 1, 1, 0);
  const sale = line("sold", -1, -1, 0, SALE);
  const taxedSale = { ...sale, taxPercent: 1 };
  const unnamed = (bill) => ({ ...bill, letter: { ...bill.letter, name: "" } });
  const bare = billOf([PURCHASE], { issuerAddress: "" });
  const seller = { status: "taxable", recipientNumber: "1", exemption: "Exempt" };
  for (const [index, [bill, count, taxPercent = {}]] of [
    [unnamed(billOf([free, sale], { issuerNumber: "", issuerAddress: "" })), 0],
    [unnamed(billOf([free], { status: "exempt" })), 0],
    [unnamed(billOf([sale], { status: "exempt", recipientNumber: "1" })), 1],
    [unnamed(billOf([line("local", 1, 1, 1)], { exemption: "Exempt" })), 2],
    [unnamed(releasedBill(PURCHASE)), 0],
    [{ ...bare, letter: { ...bare.letter, issuer: "Oak Road Energy, 1 Oak Road" } }, 0],
    [billOf([PURCHASE, free, taxedSale], seller), 0, { sold: 1 }],
    [billOf([taxedSale], seller), 0],
    [billOf([sale], { exemption: "Exempt" }), 0],
    [billOf([PURCHASE]), 0, { sold: 19 }],
    [billOf([sale]), 1, { "fed-in": 19 }],
  ].entries())
    assert.is(taxWarnings([bill], { taxPercent }).length, count, `case ${index}`);
  assert.equal(
    taxWarnings([billOf([PURCHASE]), billOf([taxedSale], seller)], { taxPercent: { sold: 1 } }),
    [],
  );
});

test("a warning names up to eight accounts, and counts the others", () => {
  const named = (length) => {
    const bills = Array.from({ length }, (_, at) => ({
      ...billOf([PURCHASE]),
      account: `${at + 1}`,
      letter: { issuer: "" },
    }));
    return taxWarnings(bills, { taxPercent: {} })[0].split(" for ")[1];
  };
  const eight = "accounts 1, 2, 3, 4, 5, 6, 7, 8";
  assert.equal([2, 8, 9].map(named), ["accounts 1, 2", eight, `${eight} and 1 more`]);
});

test("the issuer's address is added unless the issuer's text has its postcode", () => {
  const address = { street: "1 Oak Road", postcode: "12345", town: "Exampletown" };
  const addressOf = (settings) => taxDetailsOf(settings, undefined, {}).issuerAddress;
  assert.equal(
    [{ issuer: "Oak", address }, { issuer: "Oak, 12345 Exampletown", address }, { issuer: "Oak" }].map(
      addressOf,
    ),
    ["1 Oak Road\n12345 Exampletown", "", ""],
  );
});

test("a seller's status changes within a bill on the days after the first noon of supply, up to the last", () => {
  const changeDays = (lines, ...spans) => {
    const bill = billOf(lines);
    const stays = spans.map(([from, to]) => ({
      fromMs: Date.UTC(2026, 2, 1, from),
      toMs: Date.UTC(2026, 2, 1, to),
    }));
    return [1, 2, 3, 4, 5].filter(
      (day) =>
        statusChangeDays(
          { ...bill, figures: { ...bill.figures, stays } },
          { "0003": { taxStatus: "taxable", taxFrom: `2026-03-0${day}` } },
        ).length > 0,
    );
  };
  const sale = [line("sold", -1, -1, 0, SALE)];
  assert.equal(changeDays(sale, [12, 30], [40, 84]), [2, 3, 4]);
  assert.equal(changeDays(sale, [13, 83]), [3]);
  assert.equal([changeDays(sale, [20, 24]), changeDays([PURCHASE], [0, 96])], [[], []]);
});

test.run();
