/** Where a bank's table begins, what its cells mean, and its limits. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { headerIn } from "../../../../../../agent/app/accounts/bank/bankTable.ts";
import { statusOf } from "../../../../../../agent/app/accounts/bank/cellWords.ts";
import { meaningOf } from "../../../../../../agent/app/accounts/bank/headings.ts";
import {
  csvOf,
  listWorkbookOf,
  refusalOf,
  statementOf,
  workbookOf,
} from "../../../../../support/accounts/bankFiles.ts";

const DAY = "15.12.2026";
const EURO = 1_000_000n;

function startOf(...lines) {
  const start = headerIn(lines.map((line, at) => ({ line: at + 1, values: line.split(";") })));
  return start && `${start.hasHeader ? "header" : "rows"} at ${start.at}`;
}

function faultOf(file) {
  try {
    return statementOf(file) && null;
  } catch ({ faults: [{ line, message }] }) {
    return `${line}: ${message}`;
  }
}

const rowsOf = (headings, rows, options?) =>
  statementOf([`Datum;Notiz;${headings}`, ...rows.map((row) => `${DAY};a;${row}`)].join("\n"), options).rows;

test("the header is the row with the most known headings, among them a date and an amount", () => {
  assert.is(startOf("Konto;Name;Währung;Status", "Datum;Haben", `${DAY};5`), "header at 1");
  assert.is(startOf("Datum;Betrag", "Datum;Betrag;Name", `${DAY};5;A`), "header at 1");
  assert.is(startOf(`Datum;${DAY};Betrag;Name`, "Datum;Betrag"), "header at 1");
  assert.is(startOf("Title", "Datum;Name"), "header at 1");
  assert.is(startOf("Title", "Other"), null);
  assert.is(startOf(...Array(63).fill("Title"), "Datum;Betrag"), "header at 63");
  assert.is(startOf(...Array(64).fill("Title"), "Datum;Betrag"), null);
  assert.is(startOf(`Datum;Betrag${";".repeat(254)}`), "header at 0");
  assert.is(startOf(`Datum;Betrag${";".repeat(255)}`), null);
});

test("without known headings, the table begins at the wide rows that have a date and an amount", () => {
  const row = `${DAY};a;b;5,00`;
  assert.is(startOf(row), "rows at 0");
  assert.is(startOf("12/31/2026;5.00"), "rows at 0");
  assert.is(startOf(`${DAY};${DAY}`, "a;5,00"), null);
  assert.is(startOf(`${DAY};100,00`, "A;B;C;D", row), "header at 1");
  assert.is(startOf("A;B;C;", row), "header at 0");
  assert.is(startOf("A;B;;", row), "rows at 1");
  assert.is(startOf(`From;${DAY};to;then`, row), "rows at 1");
  assert.is(startOf("A;B;C;D", "Pending;a;b;5,00", row), "header at 0");
  assert.is(startOf("Title", "Balance;5,00", row), "rows at 2");
  assert.is(startOf(`${row}${";".repeat(252)}`), "rows at 0");
  assert.is(startOf(`${row}${";".repeat(253)}`), null);
});

test("the separator is the one that gives the widest rows", () => {
  const mapping = { columns: { "#1": "date", "#2": "amount", "#4": "reference" } };
  for (const [wide, narrow] of ["\t;", ";\t"]) {
    const line = [DAY, "-5", "x", `a${narrow}${DAY}${narrow}6`].join(wide);
    assert.is(statementOf(line, { mapping }).rows[0].amount, -5n * EURO);
  }
});

test("rows keep the lines of the file, also after titles, empty lines and a repeated header", () => {
  const header = "Datum,Betrag,Notiz";
  const lines = ["Title;x", "", "IBAN,DE89 3704 0044 0532 0130 00", "Other,DE02120300000000202051", header];
  const { rows, ownAccounts, format, isBalanceChecked } = statementOf(
    [...lines, `${DAY},5,a`, `${header},`, "Datum,6,b"].join("\n"),
  );
  assert.equal(
    rows.map(({ line, fault }) => [line, fault?.column]),
    [
      [6, undefined],
      [8, "date"],
    ],
  );
  assert.equal([ownAccounts, format, isBalanceChecked], [["DE89 3704 0044 0532 0130 00"], "csv", false]);
  const listed = statementOf(`${lines[3]}\n${header},Auftragskonto\n${DAY},5,a,123456\n${DAY},5,a,`);
  assert.equal(listed.ownAccounts, ["123456"]);
});

test("a table that cannot be trusted is refused with its line", () => {
  assert.is(faultOf("Hello\nthere"), "1: has no column date, amount");
  assert.is(faultOf(listWorkbookOf("Hello", "there")), "1: has no column date, amount");
  assert.is(faultOf(csvOf("15;;a;5", "15;;a;5;6")), "3: has a row with more cells than the header");
  assert.is(faultOf(csvOf("15;;a;5;;")), null);
  assert.is(faultOf(csvOf('15;;"a\nb;c;d";5', '15;;"a;b;c;d";5')), null);
  assert.is(faultOf(csvOf("15;;a;5", '15;;"a\nb;c;d;e";5')), "4: has a quoted cell that contains whole rows");
  assert.is(faultOf(`${csvOf("15;;a;5")}\nDatum;Betrag;5`), null);
  const wide = (length) => csvOf("15;;a;5", `15;;${"x".repeat(length - 14)};5`);
  for (const end of ["", "\n"]) {
    assert.is(faultOf(wide(16_384) + end), null);
    assert.is(faultOf(wide(16_385) + end), "3: has a line that is too long for a table");
  }
  assert.match(refusalOf(csvOf("15;;a;5").padEnd(24 * 1_048_576 + 1)), "larger than 25165824 bytes");
  assert.match(faultOf(csvOf("32;;a;5", "15;;a;x")), /^2: has no row that can be read: the date /);
});

test("a heading may end with a currency or a number, or list the two directions", () => {
  const read = (heading) => {
    const meaning = meaningOf(heading);
    return meaning && `${meaning.field} ${meaning.currency}`;
  };
  assert.equal(
    ["Betrag (CHF)", "Umsatz in €", "Amount ($)", "VWZ12", "Betrag2", "D/K", "S/D", "H/K", "S/H/X"].map(read),
    [
      ...["amount CHF", "amount EUR", "amount null", "reference null", null, "direction null"],
      ...[null, null, null],
    ],
  );
  assert.equal([read("Betrag".padEnd(64)), read("Betrag".padEnd(65))], ["amount null", null]);
  assert.equal(statusOf("x".repeat(50)), { kind: "unknown", text: "x".repeat(40) });
});

test("the sign comes from the amount, from its column, or from a word beside it", () => {
  const amounts = (...input) => rowsOf(...input).map(({ amount, fault }) => fault?.column ?? amount / EURO);
  assert.equal(amounts("Haben;Soll", ["5;", ";6", ";-7", "0,00;8", "9;0,00", ";0", "1;2"]), [
    ...[5n, -6n, -7n, -8n, 9n, 0n],
    "amount",
  ]);
  const rows = ["5;S", "-5;S", "5;H", "-5;", "5;X", "5;Y"];
  assert.equal(amounts("Betrag;Vorzeichen", rows), [-5n, -5n, 5n, -5n, "amount", "amount"]);
  const mapping = { columns: {}, debitValues: ["x"] };
  assert.equal(amounts("Betrag;Vorzeichen", rows, { mapping }), [-5n, -5n, 5n, -5n, -5n, 5n]);
});

test("the other party is the payee of money going out, and otherwise the payer", () => {
  const rows = rowsOf("Betrag;Auftraggeber;Empfänger", [
    "5;A;B",
    "-5;A;B",
    "0;A;B",
    "5;;B",
    "-5;A;",
    "x;A;B",
  ]);
  assert.is(rows.map(({ payer }) => payer).join(), "A,B,A,,,A");
});

test("a single column of names has the other party, unless it names the account's holder as the payee", () => {
  const rows = rowsOf("Betrag;Empfänger", ["5;Ada", "5;EEG SONNE", "-5;EEG Sonne"], { holder: "EEG Sonne" });
  assert.equal(
    rows.map(({ payer, holder }) => [payer, holder]),
    [
      ["Ada", undefined],
      ["", "EEG SONNE"],
      ["EEG Sonne", undefined],
    ],
  );
});

test("a row's currency, original amount and texts come from their columns", () => {
  const currencies = rowsOf("Betrag (EUR);Währung", ["5;chf", "5;xyz", "5;", "5;1"], { currency: null });
  assert.equal(
    currencies.map(({ currency }) => currency),
    ["CHF", "XYZ", "EUR", "EUR"],
  );
  const originals = rowsOf("Betrag;Ursprungsbetrag", ["-8;5", "-8;-5", "-8;", "-8;x"]);
  assert.equal(
    originals.map(({ originalAmount }) => originalAmount),
    [5n * EURO, 5n * EURO, null, null],
  );
  const full = "Strom für Dezember 2026: 00";
  const referenceOf = (headings, second) =>
    statementOf(`Datum;Betrag;${headings}\n${DAY};5;${full};${second}`).rows[0].reference;
  assert.is(referenceOf("VWZ1;VWZ2", "31"), `${full}31`);
  assert.is(referenceOf("Notiz;Memo", "31"), `${full} 31`);
  assert.is(referenceOf("Notiz;Memo", full), full);
  const [row] = statementOf(`Datum;Betrag;Vorgang;Notiz\n${DAY};-8;Retoure;EREF+7 OAMT+5,00 SVWZ+Strom`).rows;
  assert.equal(
    [row.reference, row.details, row.originalAmount, row.isReturn],
    ["Strom", "Retoure EREF+ 7 OAMT+ 5,00", 5n * EURO, false],
  );
});

test("a workbook's statement is the sheet that has a table", () => {
  const { format, rows, guessedEncoding } = statementOf(
    listWorkbookOf("Title", "Datum;Betrag;Konto", `${DAY};5;1`),
  );
  assert.equal(
    [format, guessedEncoding, rows.length, rows[0].line, rows[0].account],
    ["xlsx", null, 1, 3, "1"],
  );
});

test("a row of headings needs both a date and an amount to win over the rows below it", () => {
  const row = `${DAY};a;b;5,00`;
  for (const title of ["Betrag;Name", "Datum;Name"]) assert.is(startOf(title, "A;B;C;D", row), "header at 1");
  for (const header of ["Datum;Betrag", "Datum;Haben"])
    assert.is(startOf(header, "A;B;C;D", row), "header at 0");
  assert.is(startOf("Title", "Datum"), "header at 1");
  assert.is(faultOf(`${csvOf("15;;a;5")}\nName;Konto`), null);
});

test("a cell is an amount only if it is short and is no date", () => {
  const withAmountOf = (length) => startOf(`${DAY};${"5".padStart(length, "0")}`);
  assert.equal([withAmountOf(48), withAmountOf(49)], ["rows at 0", null]);
  assert.is(startOf("20261215;a"), null);
});

test("a table is refused if none of its final rows can be read", () => {
  const faultsOf = (...rows) => rowsOf("Betrag;Status", rows).map(({ fault }) => fault?.column ?? "");
  assert.equal(faultsOf("x;Booked", "5;Booked"), ["amount", ""]);
  assert.equal(faultsOf("x;Pending"), ["amount"]);
  assert.match(
    faultOf(`Datum;Notiz;Betrag;Status\n${DAY};a;5;Pending\n${DAY};a;x;Booked`),
    /^3: has no row that can be read: the amount /,
  );
});

test("a row keeps its date or its amount if only the other cannot be read", () => {
  const { rows } = statementOf(csvOf("15;;a;5", "32;;a;6", "16;;a;x"));
  assert.equal(
    rows.map(({ date, amount }) => [date, amount]),
    [
      ["2026-12-15", 5n * EURO],
      [null, 6n * EURO],
      ["2026-12-16", null],
    ],
  );
});

test("a statement has a currency only if its rows agree on it", () => {
  const currencyWith = (second) =>
    statementOf(`Datum;Notiz;Betrag;Währung\n${DAY};a;5;EUR\n${DAY};a;5;${second}`).currency;
  assert.equal(["EUR", "", "CHF"].map(currencyWith), ["EUR", "EUR", null]);
});

test("the last word of a heading is dropped only if it is a currency", () => {
  assert.equal([meaningOf("Betrag alt"), meaningOf("Money out").field], [null, "debit"]);
});

test("a workbook's sheets without a table are passed over", () => {
  const cell = (text) => `<c t="inlineStr"><is><t>${text}</t></is></c>`;
  const rowOf = (line) => `<row>${line.split(";").map(cell).join("")}</row>`;
  const workbook = workbookOf(rowOf("Read me"), {
    "xl/workbook.xml": '<workbook><sheet name="A" r:id="a"/><sheet name="B" r:id="b"/></workbook>',
    "xl/_rels/workbook.xml.rels":
      '<Relationships><Relationship Id="a" Target="a.xml"/><Relationship Id="b" Target="b.xml"/></Relationships>',
    "xl/b.xml": `<worksheet><sheetData>${rowOf("Datum;Betrag;Konto")}${rowOf(`${DAY};5;1`)}</sheetData></worksheet>`,
  });
  assert.is(statementOf(workbook).rows[0].amount, 5n * EURO);
});

test.run();
