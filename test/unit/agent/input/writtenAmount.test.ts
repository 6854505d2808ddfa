/** Prices and amounts as people type them. @source docs/reference/tariff-settings.md, "Accepted forms" */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  type ReadAmount,
  readAmount,
  readBareAmount,
  readPrice,
} from "../../../../agent/input/writtenAmount.ts";

const outcome = (read: ReadAmount) => (read.kind === "read" ? read.micro : read.fault);

function check(
  read: typeof readPrice,
  rows: readonly (readonly [bigint | string, ...string[]])[],
  currency = "EUR",
) {
  for (const [expected, ...forms] of rows)
    for (const typed of forms) assert.is(outcome(read(typed, currency)), expected, `${typed} in ${currency}`);
}

test("reads a price with a decimal comma, a currency, in cents or per MWh", () => {
  check(readPrice, [
    [
      320_000n,
      "0.32",
      "0,32",
      ".32",
      " 0,320 ",
      "+0.32",
      "€0.32",
      "0,32 €",
      "0.32 EUR",
      "eur 0.32",
      "0,32 €/kWh",
    ],
    [320_000n, "32ct", "32 ct/kWh", "32 Cent pro kWh", "32¢", "32,000 ct", "32\u00a0ct"],
    [320_000n, "320/MWh", "320 EUR/MWh", "€320 per MWh", "320,00 €/MWh", "32000 ct/MWh"],
    [324_560n, "32,456 ct", "324.56/MWh"],
    [-50_000n, "-0.05", "\u22120,05", "\u20135 ct", "-€0.05", "€-0.05", "-50/MWh"],
    [0n, "0", "0,00"],
  ]);
  check(readPrice, [[245_000n, "24.5p", "£0.245"]], "GBP");
  check(readPrice, [[270_000n, "27 Rp.", "CHF 0.27"]], "CHF");
  check(readPrice, [[1_850_000n, "185 öre/kWh", "1,85 kr"]], "SEK");
});

test("refuses cents or a price per MWh without its unit, and offers forms that it accepts", () => {
  check(readPrice, [["too-high", "32", "8", "32,5", "320", "32 €", "-5", "2.01", "999999999/kWh"]]);
  check(readPrice, [[2_000_000n, "2"]]);
  check(readPrice, [["too-high", "185"]], "SEK");
  check(readPrice, [[31_000_000n, "31"]], "JPY");
  const refusal = readPrice("32", "EUR");
  const offered = [...(refusal.kind === "refused" ? refusal.says : "").matchAll(/write ([^;]+)/g)];
  assert.equal(
    offered.map(([, form = ""]) => outcome(readPrice(form, "EUR"))),
    [320_000n, 32_000n, 32_000_000n],
  );
});

test("refuses a separator that can mean decimals or thousands", () => {
  check(readPrice, [["ambiguous", "1,250", "1,250 €/MWh"]]);
  check(readPrice, [[1_250_000n, "1.250", "1,25"]]);
  check(readAmount, [
    ["ambiguous", "1,000", "1.000", "12.500 €"],
    [1_000_000_000n, "1000", "1000,00", "1000.000"],
    [125_000n, "0,125"],
  ]);
});

test("reads an amount copied from a bank, but does not join two numbers", () => {
  check(readAmount, [
    [1_234_500_000n, "1.234,50 €", "1,234.50", "1 234,50", "1'234.50"],
    [-12_000_000n, "12,00-", "(12.00)"],
    ["not-a-number", "12 50", "12'5", "1 234 50"],
  ]);
});

test("reads an amount of an unknown currency only without a unit", () => {
  const typed = ["0,25", "1.200", "01,200", "1,200", "+1.200", "5 €", "5ct", "0.1234567"];
  assert.equal(typed.map(readBareAmount), [250_000n, 1_200_000n, 1_200_000n, null, null, null, null, null]);
});

test("refuses another currency, and its hundredths", () => {
  check(readPrice, [["other-currency", "$0.32", "0.32 USD", "24p", "27 Rp", "£0.32"]]);
});

test("refuses text that is not one number, and never rounds", () => {
  check(readPrice, [
    [
      "not-a-number",
      "",
      " ",
      "ct",
      "abc",
      "3 2",
      "0. 32",
      "0.",
      "0.3.2",
      "1,000.50",
      "3e-1",
      "--1",
      "-€-1",
      "0x10",
    ],
    ["not-a-number", "20%", "0.32 kWh", "0.32/Wh", "0.32 constructor", "0.2-0.3", "1".repeat(50)],
    ["too-precise", "0.1234567", "0.00001 ct", "0.0001/MWh"],
  ]);
  check(readAmount, [["not-a-number", "250/kWh"]]);
});

test.run();
