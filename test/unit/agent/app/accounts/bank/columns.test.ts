/** Which field each column of a bank's table gets, and what edso asks when it cannot tell. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { placeOfKey } from "../../../../../../agent/app/accounts/bank/assignColumns.ts";
import { statementOf } from "../../../../../support/accounts/bankFiles.ts";

const DAY = "15.12.2026";

/** Describes each column as `key=field`, followed by what decided it unless that is the heading. */
function columnsOf(lines, columns?, more = {}) {
  try {
    return statementOf(lines.join("\n"), { ...(columns && { mapping: { columns } }), ...more })
      .columns.map(({ key, field, by }) => `${key}=${field ?? ""}${by === "heading" ? "" : `(${by})`}`)
      .join(" ");
  } catch (error) {
    return error.faults[0].message;
  }
}

/** Adds columns to a table whose amounts have no sign, and describes only those. */
function beside(headings, cells, columns?) {
  const lines = [`Datum;Betrag;Verwendungszweck;${headings}`, ...cells.map((one) => `${DAY};5;Strom;${one}`)];
  return columnsOf(lines, columns).replace("Datum=date Betrag=amount Verwendungszweck=reference ", "");
}

test("a key names a column by its position, or by its heading in any spelling", () => {
  const places = ["#1", "#3", "#4", "#0", "", "Other", "BUCHUNGS tag", "Betrag"].map((key) =>
    placeOfKey(["Buchungstag", "", "Betrag"], key),
  );
  assert.equal(places, [0, 2, -1, -1, -1, -1, 0, 2]);
});

test("a column is listed if it has a heading or a value, with the start of its first value", () => {
  const long = "x".repeat(70);
  const { columns } = statementOf(`Datum;Betrag;Notiz;;;X\n${DAY};-5;;;a;\n${DAY};6;${long};;b;`);
  assert.equal(
    columns.map(({ key, heading, example }) => [key, heading, example]),
    [
      ["Datum", "Datum", DAY],
      ["Betrag", "Betrag", "-5"],
      ["Notiz", "Notiz", long.slice(0, 60)],
      ["#5", "", "a"],
      ["X", "X", ""],
    ],
  );
});

test("a later entry of a mapping takes a field from an earlier one, unless the field joins its columns", () => {
  assert.is(beside("A;B", ["1;2"], { A: "payer", B: "payer" }), "A=(mapping) B=payer(mapping)");
  assert.is(beside("A;B", ["1;2"], { A: "details", B: "details" }), "A=details(mapping) B=details(mapping)");
  assert.is(beside("Name;B", ["1;2"], { Name: "ignore" }), "Name=(mapping) B=");
  assert.is(beside("Name;B", ["1;2"], { B: "payer" }), "Name= B=payer(mapping)");
});

test("a mapping that names no column lists the columns, with an example where a heading is missing", () => {
  const file = `Datum;Betrag;\n${DAY};5;${"y".repeat(30)}`;
  assert.throws(
    () => statementOf(file, { mapping: { columns: { Other: "date" } } }),
    ({ faults }) => faults[0].fix === `use one of "Datum", "Betrag", "#3" (such as "${"y".repeat(20)}")`,
  );
});

test("two columns for a decisive field must agree, unless one is empty, preferred or chosen", () => {
  assert.is(beside("Summe", ["6"]), 'has two columns for amount: "Betrag", "Summe"');
  assert.is(beside("Summe", ["5"]), "Summe=");
  assert.is(beside("Summe", [""]), "Summe=");
  assert.match(beside("Summe", ["6"], { Summe: "amount" }), /Betrag= .*Summe=amount\(mapping\)$/);
  assert.match(beside("Buchungstag", ["16.12.2026"]), /^Datum= .*Buchungstag=date$/);
  assert.is(
    beside("Datum", ["16.12.2026"]),
    'has two columns for date: "Datum", "#4" (such as "16.12.2026")',
  );
  assert.is(beside("Name;Auftraggeber", ["Ada;Ben"]), "Name= Auftraggeber=payer");
  assert.is(beside("Notiz", ["A"]), "Notiz=reference");
});

test("the booking text is the reference only if no other column has one", () => {
  const fields = (reference, columns?) =>
    columnsOf(["Datum;Betrag;Notiz;Buchungstext;Vorgang", `${DAY};-5;${reference};a;b`], columns).slice(41);
  assert.is(fields("Strom"), "Buchungstext=details Vorgang=details");
  assert.is(fields(""), "Buchungstext=reference Vorgang=details");
  assert.is(fields("", { Buchungstext: "details" }), "Buchungstext=details(mapping) Vorgang=details");
  assert.is(beside("Notiz;Buchungstext", [";a"]), "Notiz=reference Buchungstext=details");
});

test("a known heading loses its meaning where the values contradict it", () => {
  assert.is(beside("Konto", ["0001", "12345678"]), "Konto=account");
  assert.is(beside("Konto", [""]), "Konto=account");
  assert.is(beside("Konto", ["12345678", "DE02120300000000202051"]), "Konto=");
  assert.is(beside("Info", ["Hello there", "Umsatz gebucht"]), "Info=status");
  assert.is(beside("Info", ["Hello there"]), "Info=");
  assert.is(beside("Status", ["Hello there"]), "Status=status");
});

test("a table needs a date, an amount and a column that can name the payer", () => {
  const read = (headings, cells, columns?) => columnsOf([headings, `${DAY};${cells}`], columns);
  assert.is(read("Datum;Betrag", "5"), "has no column reference");
  assert.is(read("Datum;Betrag;Leer", "5;"), "has no column reference");
  assert.is(read("Datum;Haben;Konto", "5;1"), "Datum=date Haben=credit Konto=account");
  assert.is(read("Datum;Betrag;Notiz", "5;"), "Datum=date Betrag=amount Notiz=reference");
  assert.is(read("Datum;Betrag;Notiz;X", "-5;;a"), 'has no column reference; not understood: "X"');
  assert.match(read("Datum;Betrag;Notiz;X", "-5;;a", { Notiz: "reference" }), /X=$/);
  assert.match(read("Datum;Betrag;Notiz;X;Name", "-5;;a;Ada"), /X= Name=payer$/);
  assert.throws(
    () => statementOf(`Datum;Wert;Notiz\n${DAY};5;a`),
    ({ question, columns, faults }) =>
      question.fields.join() === "amount" && columns.length === 3 && faults[0].line === 1,
  );
});

test("a column with a pending row is the status, unless the user or its heading says otherwise", () => {
  assert.is(beside("X", ["Booked", "Pending"]), "X=status(values)");
  assert.is(beside("X", ["Booked"]), "X=");
  assert.is(beside("X", ["Pending"], { X: "ignore" }), "X=(mapping)");
  assert.is(beside("Name", ["Pending"]), "Name=payer");
  assert.is(beside("Status;Name", ["Booked;Pending"]), "Status=status Name=payer");
  assert.is(beside("Status;X", ["Booked;Pending"]), 'has two columns for status: "Status", "X"');
});

test("the direction is looked for only if neither an amount nor another column has the sign", () => {
  assert.is(beside("X", ["Haben", "Soll"]), "X=direction(values)");
  assert.is(beside("Vorgang", ["Gutschrift", "Belastung"]), "Vorgang=direction(values)");
  assert.is(beside("X", ["Haben", "Soll"], { X: "ignore" }), "X=(mapping)");
  assert.is(beside("Name", ["Haben", "Soll"]), "Name=payer");
  assert.is(beside("Vorzeichen;X", ["+;Soll"]), "Vorzeichen=direction X=");
  assert.is(beside("Soll;X", [";Soll"]), "Soll=debit X=");
  assert.match(columnsOf(["Datum;Betrag;Notiz;X", `${DAY};5;a;Haben`, `${DAY};-5;a;Soll`]), /X=$/);
  assert.match(columnsOf(["Datum;Haben;Notiz;X", `${DAY};5;a;Soll`]), /X=$/);
});

test("a full column with a few short words may be the direction, so edso asks", () => {
  const isAsked = (...cells) => beside("X", cells).startsWith("has no negative amount");
  for (const cells of [["H", "S"], ["S", ""], ["Z"], ["Tulo", "Meno"], ["1", "2", "3"], ["H", "Z"]])
    assert.ok(isAsked(...cells), cells.join());
  for (const cells of [[""], ["H"], ["Tulo"], ["Z", ""], ["1", "2", "3", "4"], ["Tulo", "Two words"]])
    assert.not(isAsked(...cells), cells.join());
  assert.not(isAsked("EUR", "Tulo"));
  assert.is(beside("Vorgang", ["Tulo", "Meno"]), "Vorgang=details");
  assert.is(beside("Konto;X", ["1;Tulo", "2;Meno"]), "Konto=account X=");
  assert.match(beside("Konto;X", ["1;H", "2;S"]), 'the column "X" (H, S) may say');
});

test("the currency is the one beside the amount", () => {
  const read = (headings, rows, columns?) =>
    columnsOf([`Datum;Notiz;${headings}`, ...rows.map((row) => `${DAY};a;${row}`)], columns).slice(27);
  assert.is(read("Betrag;X", ["-5;EUR"]), "Betrag=amount X=currency(values)");
  assert.is(read("X;Betrag", ["EUR;-5"]), "X=currency(values) Betrag=amount");
  assert.is(read("X;Betrag;Y", ["USD;-5;EUR"]), "X= Betrag=amount Y=currency(values)");
  assert.is(read("Betrag;Y;X", ["-5;;EUR"]), "Betrag=amount Y= X=");
  assert.is(read("Betrag;X", ["-5;EUR", "5;"]), "Betrag=amount X=");
  assert.is(read("Betrag;X", ["-5;EUR", "5;Other"]), "Betrag=amount X=");
  assert.is(read("Betrag;Name", ["-5;EUR"]), "Betrag=amount Name=payer");
  assert.is(read("Betrag;X", ["-5;EUR"], { X: "ignore" }), "Betrag=amount X=(mapping)");
  assert.is(read("Betrag;Währung", ["-5;EUR"]), "Betrag=amount Währung=currency");
  assert.is(read("Betrag;X;Währung", ["-5;USD;EUR"]), "Betrag=amount X= Währung=currency");
  assert.is(read("Betrag;Währung;Currency", ["-5;EUR;USD"]), "Betrag=amount Währung=currency Currency=");
  assert.is(
    read("Betrag;Währung;X", ["-5;USD;EUR"], { X: "currency" }),
    "Betrag=amount Währung= X=currency(mapping)",
  );
});

test("a bank account that different payers share is the statement's own", () => {
  const own = "DE89370400440532013000";
  const other = "DE02120300000000202051";
  const read = (headings, rows, columns?) => beside(`Name;${headings}`, rows, columns).slice(11);
  const shared = [`Ada;${own}`, `Ben;${own}`];
  assert.is(read("IBAN", shared), "IBAN=own-account(values)");
  assert.is(read("X", shared), "X=");
  assert.is(read("IBAN", shared, { IBAN: "ignore" }), "IBAN=(mapping)");
  assert.is(read("IBAN", [`Ada;${own}`, `Ada;${own}`]), "IBAN=");
  assert.is(read("IBAN", [`Ada;${own}`, `Ben;${other}`]), "IBAN=");
  assert.is(read("IBAN", [`Ada;${own}`, "Ben;"]), "IBAN=");
  assert.is(read("Konto", ["Ada;7", "Ben;7"]), "Konto=account");
  assert.is(read("IBAN;Auftragskonto", shared), "IBAN= Auftragskonto=own-account");
});

test("a given mapping is applied on top of the kept one", () => {
  const lines = ["A;B;C;D", `${DAY};-5;a;b`];
  const kept = { columns: { A: "date", B: "amount", "#3": "reference" }, finalValues: ["x"] };
  const { layout, mapping } = statementOf(lines.join("\n"), { mapping: kept });
  assert.is(mapping, kept);
  assert.match(layout, /^[0-9a-f]{16}$/);
  const columns = { C: "payer", D: "reference" };
  assert.equal(
    statementOf(lines.join("\n"), { keptMappings: { [layout]: kept }, mapping: { columns } }).mapping,
    {
      columns: { A: "date", B: "amount", ...columns },
      finalValues: ["x"],
    },
  );
});

test.run();
