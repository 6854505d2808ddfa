/** The IBANs and the reference are the examples of the Swiss Implementation Guidelines for the QR-bill. */

import { execFileSync } from "node:child_process";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { BillDocument } from "../../../../../../agent/app/accounts/document/billDocument.ts";
import { billExports } from "../../../../../../agent/app/accounts/document/billExports.ts";
import { billHtml } from "../../../../../../agent/app/accounts/document/billHtml.ts";
import { billPdf } from "../../../../../../agent/app/accounts/document/billPdf.ts";
import { paymentTermsOf } from "../../../../../../agent/app/accounts/document/paymentTerms.ts";
import { PdfWriter } from "../../../../../../agent/app/accounts/document/pdf/pdfWriter.ts";
import {
  qrBillWarnings,
  swissCodeText,
  swissQrBillOf,
} from "../../../../../../agent/app/accounts/document/swissQrBill.ts";
import { type BillSettings, parseBillSettings } from "../../../../../../agent/config/policy/billSettings.ts";
import { turnsDuring } from "../../../../../support/base/loopTurns.ts";
import { hasPrograms } from "../../../../../support/runner/hasPrograms.ts";

const ISSUED_MS = Date.UTC(2026, 3, 2);
const YAML = `issuer: LEG Grünau
iban: CH58 0079 1123 0008 8901 2
address: { street: Rue du Lac 12b, postcode: "2501", town: Biel, country: CH }`;
const SETTINGS: BillSettings = {
  ...parseBillSettings(YAML, "bill.yaml", null),
  currency: "CHF",
  digits: 2,
  timeZone: "UTC",
};
const LETTER = {
  issuer: "LEG Grünau",
  name: "Zoë Ilić",
  address: "c/o Muster, Seeweg 4, 9490 Vaduz",
  notes: "",
};
/** The elements in the order of the guidelines' table, with a bar for each line break. */
const CODE =
  "SPC|0200|1|CH5800791123000889012|S|LEG Grünau|Rue du Lac|12b|2501|Biel|CH||||||||1949.70|CHF|S|Zoë Ilic|Seeweg|4|9490|Vaduz|LI|SCOR|RF18539007547034||EPD";

function billOf(changes: Partial<BillDocument> = {}, changed: Partial<BillSettings> = {}): BillDocument {
  const settings = { ...SETTINGS, ...changed };
  const cents = 194_970;
  const reference = "RF18539007547034";
  return {
    number: "7",
    replaces: null,
    issuedMs: ISSUED_MS,
    fromMs: Date.UTC(2026, 2),
    toMs: Date.UTC(2026, 3),
    isInternal: false,
    origin: "gruenau",
    account: "0003",
    reference,
    letter: LETTER,
    checkText: "",
    marks: [],
    places: [],
    meters: [],
    gapWh: 0,
    billedWh: 0,
    comparison: null,
    months: [],
    taxes: [],
    taxDetails: null,
    roundingCents: 0,
    totalCents: cents,
    openingCents: 0,
    balanceRoundingCents: 0,
    dueCents: cents,
    follows: null,
    isCarriedForward: false,
    converted: null,
    payments: [],
    paymentsSince: [],
    lines: [{ label: "Energy", note: "", quantity: null, price: null, cents, taxPercent: 0 }],
    style: { language: "de", currency: settings.currency, digits: 2, timeZone: "UTC" },
    terms: paymentTermsOf(settings, undefined, reference, ISSUED_MS),
    ...changes,
  };
}

function codeOf(...changes: Parameters<typeof billOf>): string | null {
  const qrBill = swissQrBillOf(billOf(...changes));
  return qrBill && swissCodeText(qrBill).replaceAll("\n", "|");
}

const test = suite("Swiss QR-bill");

test("the code has the 31 elements of the guidelines, in francs or euros", () => {
  assert.is(CODE.split("|").length, 31);
  assert.is(codeOf(), CODE);
  assert.is(codeOf({}, { currency: "EUR" }), CODE.replace("CHF", "EUR"));
});

test("a recipient without a Swiss address is left for the payer to fill in", () => {
  for (const address of ["", "8000 Zürich", "Weg 1, 79539 Lörrach", "Weg 1, 6900 Bregenz, Österreich"])
    assert.is(codeOf({ letter: { ...LETTER, address } }), CODE.replace(/S\|Zoë.*LI/, "||||||"), address);
  assert.match(
    codeOf({ letter: { ...LETTER, address: "Hof, CH-8000 Zürich, Schweiz" } }) ?? "",
    "|Hof||8000|Zürich|CH|",
  );
});

test("the PDF's library encodes the same text as the HTML page, whatever the name", async () => {
  const { generateQRData } = await import(
    new URL("../../../../../../node_modules/swissqrbill/lib/esm/shared/qr-code.js", import.meta.url).href
  );
  for (const name of [LETTER.name, "", "a\r\nb\u0000", "Щ".repeat(60), "李 🙂"]) {
    const qrBill = swissQrBillOf(billOf({ letter: { ...LETTER, name } }))!;
    assert.is(generateQRData(qrBill), swissCodeText(qrBill));
    assert.match(swissCodeText(qrBill), /^([ -~¡-ÿ]{0,70}\n){30}EPD$/);
  }
});

test("only an issued bill that asks for a transfer to a Swiss account is a QR-bill", () => {
  const bills = [
    { number: null },
    { isInternal: true },
    { isCarriedForward: true },
    { dueCents: 0 },
    { dueCents: 1e11 },
  ];
  for (const change of bills) assert.is(codeOf(change), null, JSON.stringify(change));
  for (const change of [{ currency: "USD" }, { iban: "DE89370400440532013000" }])
    assert.equal([codeOf({}, change), qrBillWarnings({ ...SETTINGS, ...change })], [null, []]);
});

test("a warning says why a QR-IBAN or a missing address gives no payment part", () => {
  assert.equal(qrBillWarnings(SETTINGS), []);
  for (const [change, cause] of [
    [{ iban: "CH4431999123000889012" }, "ordinary IBAN"],
    [{ address: undefined }, "`address`"],
  ] as const) {
    assert.is(codeOf({}, change), null);
    assert.match(qrBillWarnings({ ...SETTINGS, ...change }).join(), cause);
  }
});

test("the HTML page prints the code 46 mm wide", () => {
  const [, modules = "", width = ""] =
    /viewBox="0 0 (\d+) \d+" width="([\d.]+)mm"/.exec(billHtml([billOf()])) ?? [];
  assert.is(Math.round((Number(width) * (Number(modules) - 8)) / Number(modules)), 46);
  assert.not.match(billHtml([billOf({ number: null })]), "<svg");
});

if (hasPrograms("the text of a payment part", "pdftotext"))
  test("the lowest 105 mm of each bill's last page hold only the receipt and the payment part", async () => {
    const { bytes } = await billPdf([billOf(), billOf({ dueCents: 100 })]);
    const area = ["-x", "0", "-y", "545", "-W", "600", "-H", "300"];
    const pages = execFileSync("pdftotext", [...area, "-", "-"], { input: bytes, encoding: "utf8" }).split(
      "\f",
    );
    assert.equal(
      pages.map((page) => /Empfangsschein.*Zahlteil/s.test(page)),
      [false, true, false, true, false],
    );
    for (const text of ["CH58 0079 1123 0008 8901 2", "RF18 5390 0754 7034", "1 949.70", "Zoë Ilic"])
      assert.is(pages[1]?.split(text).length, 3, text);
    assert.not.match(pages[1] ?? "", "Seite");
  });

test("an export lets the event loop turn within each bill, and reports its progress", async () => {
  const bills = [billOf(), billOf({ dueCents: 100 })];
  const reports = [] as number[];
  await billPdf(bills.slice(1));
  const turns = await turnsDuring(() =>
    billExports(bills, { tenants: {}, bankDetails: {} }, ";", [], (done) => reports.push(done)),
  );
  // Each bill is drawn twice.
  assert.ok(turns >= 5 * 2 * bills.length, `${turns} turns`);
  assert.equal(reports, [0.5, 1, 1.5, 2]);
});

test("a PDF shapes no word again that an earlier one has shaped, and has the same bytes", async () => {
  // An open writer keeps the shaped words from the garbage collector.
  const open = await PdfWriter.open({ title: "", author: "", language: "de", createdMs: 0 });
  const bills = [billOf({ checkText: "Unrepeated words" })];
  const first = await billPdf(bills);
  open.addPage();
  open.widthOf("edso", { size: 10 });
  let shaped = 0;
  open.withDocument((document) => {
    const { font } = Reflect.get(document, "_font");
    font.layout = (...words: readonly unknown[]) => {
      shaped += 1;
      return Object.getPrototypeOf(font).layout.apply(font, words);
    };
  });
  assert.equal([(await billPdf(bills)).bytes, shaped], [first.bytes, 0]);
  open.widthOf("unshaped", { size: 10 });
  assert.is(shaped, 1);
});

test("a QR-bill asks for 0.01 to 999,999,999.99, and needs terms with an IBAN and no direct debit", () => {
  assert.match(codeOf({ dueCents: 1 }), "|0.01|CHF|");
  assert.match(codeOf({ dueCents: 99_999_999_999 }), "|999999999.99|CHF|");
  const { terms } = billOf();
  for (const other of [null, { ...terms, iban: null }, { ...terms, directDebit: { mandateId: "M" } }])
    assert.is(codeOf({ terms: other }), null);
});

test("the parts of an address are cut to the lengths of the guidelines", () => {
  const long = "x".repeat(80);
  const address = { street: long, postcode: long, town: long, country: "CH" };
  const { creditor } = swissQrBillOf(billOf({}, { accountHolder: long, address }));
  assert.equal(
    [creditor.name, creditor.address, creditor.zip, creditor.city].map(({ length }) => length),
    [70, 70, 16, 35],
  );
});

test("a recipient without a name or a street is left for the payer to fill in", () => {
  for (const change of [{ name: " " }, { address: ", 8000 Zürich" }])
    assert.not("debtor" in swissQrBillOf(billOf({ letter: { ...LETTER, ...change } })));
});

test("bills in euros get the same warnings, and an account in another country gets none", () => {
  assert.equal(qrBillWarnings({ ...SETTINGS, currency: "EUR", address: undefined }).length, 1);
  for (const change of [{ currency: "USD" }, { iban: "DE89370400440532013000" }])
    assert.equal(qrBillWarnings({ ...SETTINGS, address: undefined, ...change }), []);
  assert.not("address" in billOf({}, { address: undefined }).terms);
});

test.run();
