/** How a bill asks to be paid: its open amount, its terms and its QR code. */
import { encode } from "uqr";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { openCents } from "../../../../../../agent/app/accounts/document/billDocument.ts";
import {
  paymentCodeOf,
  paymentCodeText,
  swissCodeOf,
} from "../../../../../../agent/app/accounts/document/paymentCode.ts";
import { paymentTermsOf } from "../../../../../../agent/app/accounts/document/paymentTerms.ts";
import { swissCodeText, swissQrBillOf } from "../../../../../../agent/app/accounts/document/swissQrBill.ts";
import { OWN_IBAN, settingsOf } from "../../../../../support/accounts/inventedBooks.ts";
import { CREDITOR_ID, TENANT_IBAN } from "../../../../../support/accounts/sepaBatches.ts";

const SWISS_IBAN = "CH9300762011623852957";
const SETTINGS = settingsOf({ iban: OWN_IBAN, creditorId: CREDITOR_ID });
const MANDATE = { iban: TENANT_IBAN, mandateId: "M" };
const NOW_MS = Date.parse("2027-03-02T23:30:00Z");
const termsOf = (settings, recipient?) =>
  paymentTermsOf({ ...SETTINGS, ...settings }, recipient, "RF1", NOW_MS);

function billOf(more = {}, terms = {}) {
  return {
    number: "2",
    style: { currency: "EUR" },
    letter: { name: "Ada", address: "" },
    dueCents: 6_150,
    paymentsSince: [],
    terms: { ...termsOf({}), ...terms },
    ...more,
  };
}

const ADDRESS = { street: "Seeweg 4", postcode: "8000", town: "Zürich", country: "CH" };
const SWISS_BILL = billOf({}, { iban: SWISS_IBAN, address: ADDRESS });

/** Returns the corners of each shape of an SVG path that has only moves and horizontal and vertical lines. */
function shapesOf(path) {
  return path.match(/M[^z]*z/g).map((shape) => {
    const corners = [];
    let x = 0;
    let y = 0;
    for (const [, command, first, second] of shape.matchAll(/([Mmhv])(-?[\d.]+) ?(-?[\d.]+)?/g)) {
      x += command === "v" ? 0 : Number(first);
      y += command === "v" ? Number(first) : Number(second ?? 0);
      if (command === "m") corners.pop();
      corners.push([x, y]);
    }
    return corners;
  });
}

/** Returns which modules the rectangles fill. */
function modulesOf(size, rectangles) {
  const rows = Array.from({ length: size }, () => Array(size).fill(false));
  for (const [[left, top], [right]] of rectangles) rows[top].fill(true, left, right);
  return rows;
}

test("a payment beyond the balance creates no credit, and a refund creates no debt", () => {
  for (const [dueCents, received, refunded, open] of [
    [100, 30, 0, 70],
    [100, 130, 0, 0],
    [-100, 30, 0, -100],
    [-100, 0, 30, -70],
    [-100, 0, 130, 0],
    [100, 0, 30, 100],
    [100, 130, 50, 20],
    [100, -30, 0, 130],
    [100, -30, 20, 130],
    [-100, -30, 20, -50],
    [-100, 50, 30, -70],
  ]) {
    const paymentsSince = [
      { kind: "payment", cents: -received },
      { kind: "refund", cents: refunded },
    ];
    assert.is(openCents({ dueCents, paymentsSince }), open, `${dueCents} ${received} ${refunded}`);
  }
});

test("the terms count the days from the local date, and show only the end of the recipient's IBAN", () => {
  const settings = { timeZone: "Europe/Berlin", dueDays: 10, issuer: "Oak Road Energy \n1 Oak Road" };
  assert.equal(termsOf(settings, MANDATE), {
    reference: "RF1",
    dueDate: "2027-03-13",
    holder: "Oak Road Energy",
    iban: OWN_IBAN,
    bic: null,
    recipientIbanEnd: "3201",
    directDebit: { creditorId: CREDITOR_ID, mandateId: "M" },
  });
  const { holder, recipientIbanEnd } = termsOf({ accountHolder: "Ben" }, { iban: "" });
  assert.equal([holder, recipientIbanEnd], ["Ben", null]);
});

test("a direct debit needs euros, a creditor identifier, a mandate and two banks in the European Economic Area", () => {
  for (const [settings, recipient] of [
    [{ currency: "CZK" }, MANDATE],
    [{ creditorId: undefined }, MANDATE],
    [{ iban: SWISS_IBAN }, MANDATE],
    [{}, { ...MANDATE, iban: SWISS_IBAN }],
    [{}, { ...MANDATE, mandateId: "" }],
    [{}, undefined],
  ])
    assert.is(termsOf(settings, recipient).directDebit, null, JSON.stringify([settings, recipient]));
});

test("the code for a SEPA transfer has one line for each element of the guideline", () => {
  const linesOf = (...input) => paymentCodeText(billOf(...input)).replaceAll("\n", "|");
  assert.is(linesOf(), `BCD|002|1|SCT||Oak Road Energy|${OWN_IBAN}|EUR61.50||RF1`);
  assert.is(
    linesOf({ dueCents: 1 }, { iban: SWISS_IBAN, bic: "UBSWCHZH", holder: "Oak\nRoad" }),
    `BCD|002|1|SCT|UBSWCHZH|Oak Road|${SWISS_IBAN}|EUR0.01||RF1`,
  );
  assert.match(linesOf({ dueCents: 99_999_999_999 }), "|EUR999999999.99|");
});

test("only an issued bill that asks for a transfer of euros within SEPA has that code", () => {
  for (const [bill, terms] of [
    [{ number: null }],
    [{ isInternal: true }],
    [{ style: { currency: "CHF" } }],
    [{ dueCents: 0 }],
    [{ dueCents: 100_000_000_000 }],
    [{ terms: null }],
    [{}, { iban: null }],
    [{}, { directDebit: { mandateId: "M" } }],
    [{}, { iban: "TR330006100519786457841326", bic: "TGBATRIS" }],
    [{}, { iban: SWISS_IBAN }],
  ])
    assert.is(paymentCodeOf(billOf(bill, terms)), null, JSON.stringify([bill, terms]));
});

test("the code holds at most 331 bytes", () => {
  // The other elements and the line breaks take 52 bytes, and each umlaut takes two.
  const textWith = (end) => paymentCodeText(billOf({}, { holder: "ä".repeat(139) + end }));
  assert.is(Buffer.byteLength(textWith("a")), 331);
  assert.is(textWith("aa"), null);
});

test("the path draws the code's dark modules inside a margin of four modules", () => {
  const { size, path } = paymentCodeOf(billOf());
  const { data } = encode(paymentCodeText(billOf()), { ecc: "M", border: 4 });
  assert.equal(modulesOf(size, shapesOf(path)), data);
});

test("a Swiss code is 46 mm wide, and the 7 mm in its centre are left for the logo", () => {
  const { size, path, widthMm } = swissCodeOf(SWISS_BILL);
  const moduleMm = widthMm / size;
  assert.is(((size - 8) * moduleMm).toFixed(3), "46.000");
  const { data } = encode(swissCodeText(swissQrBillOf(SWISS_BILL)), { ecc: "M", border: 4 });
  const middle = (size - 1) / 2;
  const isOutside = (x, y) => Math.max(Math.abs(x - middle), Math.abs(y - middle)) * moduleMm > 3.5;
  assert.equal(
    modulesOf(size, shapesOf(path).slice(0, -2)),
    data.map((row, y) => row.map((isDark, x) => isDark && isOutside(x, y))),
  );
  assert.is(swissCodeOf(billOf()), null);
});

test("the logo is a square of 6 mm, with a cross that runs the other way round and so stays white", () => {
  const { size, path, widthMm } = swissCodeOf(SWISS_BILL);
  const fromCentre = (at) => (((at - size / 2) * widthMm) / size).toFixed(1);
  const [square, cross] = shapesOf(path)
    .slice(-2)
    .map((corners) => corners.map((corner) => corner.map(fromCentre).join()).join(" "));
  assert.is(square, "-3.0,-3.0 3.0,-3.0 3.0,3.0 -3.0,3.0");
  // Each bar of the cross is 3.89 mm long and 1.17 mm wide.
  assert.is(
    cross,
    "-0.6,-1.9 -0.6,-0.6 -1.9,-0.6 -1.9,0.6 -0.6,0.6 -0.6,1.9 0.6,1.9 0.6,0.6 1.9,0.6 1.9,-0.6 0.6,-0.6 0.6,-1.9",
  );
});

test.run();
