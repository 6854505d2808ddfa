/** The fields of MT940 statements. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { mt940Details } from "../../../../../../agent/app/accounts/bank/mt940Details.ts";
import { refusalOf, statementOf } from "../../../../../support/accounts/bankFiles.ts";

const EURO = 1_000_000n;
const balance = (euros) => `${euros < 0 ? "D" : "C"}261215EUR${Math.abs(euros)},`;
const message = (opening, closing, ...lines) =>
  [":20:X", ":25:123456", `:60F:${balance(opening)}`, ...lines, `:62F:${balance(closing)}`, ""].join("\n");
const rowOf = (euros, ...lines) => statementOf(message(0, euros, ...lines)).rows[0];
const ENTRY = ":61:261215C5,NTRFNONREF";

test("the mark gives the direction, and a reversal or the type RTI is a return", () => {
  for (const [mark, type, euros, isReturn] of [
    ["C", "TRF", 5, false],
    ["D", "TRF", -5, false],
    ["RC", "TRF", -5, true],
    ["RD", "TRF", 5, true],
    ["D", "RTI", -5, true],
  ]) {
    const row = rowOf(euros, `:61:261215${mark}5,N${type}`);
    assert.equal(
      [row.amount, row.isReturn, row.currency, row.line],
      [BigInt(euros) * EURO, isReturn, "EUR", 4],
    );
  }
});

test("the entry date wins over the value date, also in the year before", () => {
  const dateOf = (digits) => {
    const { date, fault } = rowOf(5, `:61:${digits}C5,NTRF`);
    return date ?? fault.message;
  };
  assert.equal(["2701021231", "2612151214", "261215    ", "2606010101", "260230"].map(dateOf), [
    ...["2026-12-31", "2026-12-14", "2026-12-15", "2026-01-01"],
    "has the invalid date 2026-02-30",
  ]);
});

test("an entry's references and further lines are details, also if the bank breaks it or cuts it short", () => {
  assert.is(rowOf(5, ":61:261215C5,NTRFA//B", "More").details, "A//B More");
  assert.is(rowOf(5, ":61:261215C5, ", "NTRFA", "More").details, "A More");
  assert.is(rowOf(5, ":61:261215C5,N", "More").details, "More");
  assert.is(rowOf(-8, ":61:261215D8,NRTIA", "/OCMT/EUR5,/").originalAmount, 5n * EURO);
});

test("an entry has all the fields 86 that follow it, and a time in them is no tag", () => {
  assert.is(
    rowOf(5, ENTRY, ":86:At 12", ":30:15 paid", ":86:again", ":NS:other", ":86:no").reference,
    "At 12 :30:15 paid again",
  );
  assert.is(rowOf(5, ENTRY, ":86:At 12", ":25:15").reference, "At 12 :25:15");
  const many = Array(70).fill("a");
  assert.is(rowOf(5, ENTRY, ":86:a", ...many, ":86:a", ...many).reference.split(" ").length, 64);
});

test("messages may stand in SWIFT envelopes, or have two at signs for a line's end", () => {
  const two = [message(-5, 0, ENTRY, ":86:a@@b"), message(0, 5, ENTRY).replace("123456", "654321")];
  const wrapped = two.map((one) => `{1:F01X}{4:${one}:86:End\n-}\nOutside\n`).join("");
  for (const [file, reference] of [
    [wrapped, "a@@b"],
    [two.join("").replaceAll("\n", "@@"), "a b"],
  ]) {
    const { rows, ownAccounts, format, balances } = statementOf(file);
    assert.equal(
      [rows.map((row) => row.reference), ownAccounts, format],
      [[reference, ""], ["123456", "654321"], "mt940"],
    );
    assert.is(balances[0].opening, -5n * EURO);
  }
  assert.is(rowOf(5, ENTRY, ":86:a", "-", "Outside").reference, "a");
});

test("a statement without its first fields begins after the closing balance of the one before", () => {
  const second = message(5, 10, ENTRY).split("\n").slice(2).join("\n");
  assert.is(statementOf(`${message(0, 5, ENTRY)}:64:${balance(5)}\n${second}`).rows.length, 2);
});

test("a fault names the line of its statement or its entry", () => {
  const first = message(0, 5, ENTRY);
  assert.match(
    refusalOf(first + first.replace(":60F:C", ":60F:X")),
    "opening balance (:60F:) for the statement in line 6",
  );
  assert.match(
    refusalOf(first.replace(/:62F.*\n/, "") + first),
    "closing balance (:62F:) for the statement in line 1",
  );
  assert.match(refusalOf(message(0, 5, ":61:2612")), "an entry (:61:) that cannot be read in line 4");
});

test("numbered subfields give the name, the text and the kind of transaction", () => {
  const name = "Example Housing Cooperative";
  assert.equal(mt940Details([`109?00RETOURE?20EREF+7?21SVWZ+Str`, `om?60again?30BIC?32${name}?33s`], ""), {
    payer: `${name}s`,
    reference: "Strom again",
    details: "RETOURE EREF+ 7",
    isReturn: true,
    originalAmount: null,
  });
  assert.is(mt940Details(["166>20Strom"], "").isReturn, false);
  assert.is(mt940Details(["166>20COAM+3,00"], "").originalAmount, null);
});

test("code words give the same, and the first of a repeated one counts", () => {
  const text =
    "/TRTP/SEPA/NAME/Ada/CNTP/NL00/BIC1/Other/City/REMI/STRD/CUR/RF1/EREF/7/PREF/P/RTRN/MS03/NAME/Ben/";
  assert.equal(mt940Details([text], ""), {
    payer: "Ada",
    reference: "RF1",
    details: "SEPA 7",
    batchIds: "P",
    isReturn: true,
    originalAmount: null,
  });
  assert.is(mt940Details(["/NAME/Ada/"], "").isReturn, false);
});

test("other text is the reference, and a full line continues without a space", () => {
  const full = "x".repeat(65);
  for (const [lines, reference] of [
    [[full, "y", "z"], `${full}y z`],
    [["/Strom/"], "/Strom/"],
    [["Strom /NAME/Ada"], "Strom /NAME/Ada"],
  ])
    assert.equal(mt940Details(lines, ""), {
      payer: "",
      reference,
      details: "",
      isReturn: false,
      originalAmount: null,
    });
});

test("after the text below a closing balance, only an account or a known field is a tag", () => {
  const second = message(5, 10, ENTRY).replace(":20:X\n:25:123456", ":25:654321");
  const { ownAccounts } = statementOf(`${message(0, 5, ENTRY)}:86:At 12\n:21:15\n:28:15\n${second}`);
  assert.equal(ownAccounts, ["123456", "654321"]);
  assert.is(statementOf(`${message(0, 5, ENTRY)}:86:At 12\n:21:15`).rows.length, 1);
});

test("a statement without entries has balances of its own, unless it continues the one before", () => {
  const balances = (text) => statementOf(text).balances.map(({ last, closing }) => `${last} ${closing}`);
  const empty = (euros) => `:20:X\n:25:123456\n:60F:C261220EUR${euros},\n:62F:C261221EUR${euros},\n`;
  const [own] = balances(message(0, 5, ENTRY));
  assert.equal(balances(message(0, 5, ENTRY) + empty(5)), [own]);
  assert.equal(balances(message(0, 5, ENTRY) + empty(7)), [own, "2026-12-21 7000000"]);
  assert.equal(balances(empty(7).replace("261221", "000000")), []);
});

test("a field keeps at most 64 lines", () => {
  assert.is(rowOf(5, ENTRY, ...Array(70).fill("a")).details.split(" ").length, 64);
});

test.run();
