/** Parsing of amounts and dates in the forms that people write. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { amountReader, dateReader, type Parsed } from "../../../../../../agent/input/valueParsers.ts";

const test = suite("written values");
const told = (read: Parsed<bigint | string>) =>
  "value" in read ? String(read.value) : read.message.replace(/^".*" /, "");

// biome-ignore format: a row a meaning
const AMOUNTS: readonly (readonly [string, readonly string[], string?])[] = [
  ["1234500000", ["1234.50", "1234,5", "1.234,50", "1,234.50", "1 234,50 €", "EUR 1'234.50", "+1234,50", "1234,50 H"]],
  ["-60000000", ["-60", "−60,00", "60,00-", "(60.00)", "60,00 S", "-€60.00", "-60,-"]],
  ["is ambiguous: the separator could mark decimals or thousands", ["1.234", "1,234"]],
  ["1234000000", ["1.234"], "60,00"],
  ["1234000", ["1.234"], "60.00"],
  ["is not a valid amount in EUR", ["", "sixty", "1.2.3", "12,34,5", "$60", "60 USD", "1e3", "--5"]],
];

for (const [meant, texts, beside = ""] of AMOUNTS)
  test(`${texts.join(" | ")} beside "${beside}": ${meant}`, () => {
    for (const written of texts)
      assert.is(told(amountReader([written, beside], "EUR")(written)), meant, written);
  });

test("a date is read in every usual form", () => {
  for (const written of [
    "2027-03-02",
    "2027/3/2",
    "20270302",
    "02.03.2027",
    "2.3.27",
    "2 Mar 2027",
    "March 2nd, 2027",
    "2. März 2027",
    "2027-03-02 14:30:00",
  ])
    assert.is(told(dateReader([])(written)), "2027-03-02", written);
  for (const written of ["", "30.02.2027", "46448", "03/2027"])
    assert.is(told(dateReader([])(written)), "is not a valid date", written);
});

test("day and month are told apart by the other dates or by the option, and never guessed", () => {
  const readers = [
    dateReader(["13/03/2027"]),
    dateReader(["03/13/2027"]),
    dateReader([], "mdy"),
    dateReader([]),
    dateReader(["13/03/2027", "03/13/2027"]),
  ];
  const open = "is ambiguous: the day or the month could come first";
  assert.equal(
    readers.map((read) => told(read("02/03/2027"))),
    ["2027-03-02", "2027-02-03", "2027-02-03", open, open],
  );
});

test.run();
