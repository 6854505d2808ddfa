import { suite } from "uvu";
import * as assert from "uvu/assert";
import { withoutPauses } from "../../../../../../agent/base/pausable.ts";
import { workbookAsCsv } from "../../../../../../agent/input/workbookTable.ts";
import {
  bankFile,
  camtOf,
  csvOf,
  entryOf,
  outcomes,
  referenceOf,
  refusalOf,
  statementOf,
  transactionOf,
  workbookOf,
  zipOf,
} from "../../../../../support/accounts/bankFiles.ts";
import { savedIn } from "../../../../../support/base/codePages.ts";

const test = suite("reading bank files");
const RETURNED = ["payment 0001 61.50", "bounced 0001 -61.50"];
const CAMT = bankFile("camt053.xml").toString();
const MT940 = bankFile("mt940.sta").toString();

const withSigns = (heading: string, credit: string, debit: string) =>
  `Date;Details;Amount;${heading}\n2026-12-15;Power 0001;61.50;${credit}\n2026-12-21;Power 0001;61.50;${debit}`;

test("a column with the sign is read by its heading or by its values", () => {
  for (const file of [
    bankFile("debit-flag.csv"),
    withSigns("Af Bij", "Bij", "Af"),
    withSigns("Transaction Type", "credit", "debit"),
  ])
    assert.equal(outcomes(file), RETURNED);
});

test("an unknown column that may hold the sign is named, and can be mapped", () => {
  for (const [credit = "", debit = ""] of [
    ["Tulo", "Meno"],
    ["C", "D"],
    ["1", "2"],
  ]) {
    const file = withSigns("Laji", credit, debit);
    assert.match(refusalOf(file), /^TABLE_INVALID: .*"Laji"/);
    assert.equal(
      outcomes(file, {}, { mapping: { columns: { Laji: "direction" }, debitValues: [debit] } }),
      RETURNED,
    );
  }
  assert.match(refusalOf(withSigns("D/K", "K", "X")), 'unknown direction "X"');
});

test("only a status that is known to be final is booked", () => {
  assert.equal(outcomes(bankFile("status.csv")), [
    "payment 0001 61.50",
    "skipped not-final",
    "skipped not-final",
  ]);
  const listed = (heading: string, status: string) =>
    `date,account,amount,${heading}\n2026-12-15,1,5,${status}`;
  for (const status of ["Denied", "Rejected", "Reversed", "Ausstehend"])
    assert.equal(outcomes(listed("Zustand", status)), ["skipped not-final"], status);
  assert.equal(outcomes(listed("status", "Valmis")), ["question unknown-status 0001"]);
  assert.equal(
    outcomes(listed("status", "Valmis"), {}, { mapping: { columns: {}, finalValues: ["valmis"] } }),
    ["payment 0001 5"],
  );
  const entries = ["PDNG", "XXXX"].map((status) => entryOf("5", transactionOf("Strom 0001"), status));
  assert.equal(outcomes(camtOf(entries.join(""))), ["skipped not-final", "question unknown-status 0001"]);
});

test("every column is reported, and a doubled optional column is ignored", () => {
  assert.equal(
    statementOf(bankFile("ing.csv"))
      .columns.map(({ key, field }) => `${key}=${field}`)
      .join(" "),
    "Buchung=date Valuta=null Auftraggeber/Empfänger=payer Buchungstext=details Verwendungszweck=reference Saldo=null Währung=null Betrag=amount #9=currency",
  );
  const [row] = statementOf("Date,Amount,Counterparty,Name,Description\n2026-12-15,5,NL00,Ada,Power").rows;
  assert.is(row?.payer, "Ada");
  assert.match(
    refusalOf("date,amount,sum,account\n2026-12-15,5,6,1"),
    'two columns for amount: "amount", "sum"',
  );
});

test("a missing column is named, and a kept mapping applies only to the same headings", () => {
  const file = "Выписка\nДата;Сумма;Назначение\n15.12.2026;5,00;0001";
  assert.match(refusalOf(file), /has no column date, amount, reference; not understood: "Дата"/);
  assert.match(refusalOf("Datum;Betrag;Wofür\n15.12.2026;5,00;0001"), /no column reference.*"Wofür"/);
  assert.match(refusalOf("date;desc;notes;amount\n15.12.2026;Strom 0001;;5"), /no column reference.*"desc"/);
  const mapping = { columns: { Дата: "date", Сумма: "amount", "#3": "reference" } } as const;
  const keptMappings = { [`${statementOf(file, { mapping }).layout}`]: mapping };
  assert.equal(outcomes(file, {}, { keptMappings }), ["payment 0001 5"]);
  assert.match(refusalOf(file.replace("Сумма", "Остаток"), {}, { keptMappings }), "has no column");
  assert.match(refusalOf(file, {}, { mapping: { columns: { Nothing: "date" } } }), 'no column "Nothing"');
});

test("a table without a header is mapped by position", () => {
  const mapping = { columns: { "#1": "date", "#2": "reference", "#3": "amount" } } as const;
  assert.equal(
    outcomes("15.12.2026;Strom 0001;61,50\n21.12.2026;Strom 0001;-61,50", {}, { mapping }),
    RETURNED,
  );
});

test("pending rows without a date are not taken for the header", () => {
  const mapping = { columns: { Tag: "date", Info: "reference", Wert: "amount" } } as const;
  const file = "Tag;Info;Wert\nPending;Strom 0005;5,00\n15.12.2026;Strom 0001;6,00";
  assert.equal(outcomes(file, {}, { mapping }), ["skipped not-final", "payment 0001 6"]);
});

test("rows cannot hide in a stray quote or in a second table", () => {
  assert.match(refusalOf(csvOf('15;;"Strom 0001;5', '16;;Strom 0005";6')), "contains whole rows");
  assert.match(
    refusalOf(`${csvOf("15;;Strom 0001;5")}\nDatum;Betrag;Text;Saldo\n16.12.26;5;0001;900`),
    "second table",
  );
});

test("text stays as written, also in Windows-1250", () => {
  const [row] = statementOf(csvOf("15;=1+1;<b>12½</b> & Co;5")).rows;
  assert.equal([row?.payer, row?.reference], ["=1+1", "<b>12½</b> & Co"]);
  const polish = Buffer.from(csvOf("15;\xa3ucja W\xf3jcik;Pr\xb9d za grudzie\xf1;5"), "latin1");
  assert.is(statementOf(polish).rows[0]?.payer, "Łucja Wójcik");
  assert.is(
    statementOf(camtOf(entryOf("5", transactionOf("&lt;b&gt; &#228;<![CDATA[&]]>")))).rows[0]?.reference,
    "<b> ä&",
  );
});

test("a batch of direct debits becomes its transactions, and is refused if they do not add up", () => {
  const part = (account: string, amount: number) =>
    transactionOf(referenceOf(account), `<Amt Ccy="EUR">${amount}</Amt>`);
  const parts = part("0001", 20) + part("0005", 30);
  assert.equal(outcomes(camtOf(entryOf("50", parts))), ["payment 0001 20", "payment 0005 30"]);
  assert.match(
    refusalOf(camtOf(entryOf("51", parts))),
    "batch of 2 transactions whose amounts do not add up",
  );
  assert.equal(outcomes(camtOf(entryOf("50", "<Btch><NbOfTxs>2</NbOfTxs></Btch>"))), ["skipped unreadable"]);
});

test("CAMT is read with namespace prefixes, as camt.052 and camt.054, in UTF-16 and from an archive", () => {
  for (const file of [
    CAMT.replace(/<(\/?)(?=[A-Z])/g, "<$1c:").replace("xmlns=", "xmlns:c="),
    CAMT.replaceAll("Stmt>", "Rpt>"),
    CAMT.replaceAll("Stmt>", "Ntfctn>"),
    Buffer.from(`\ufeff${CAMT}`, "utf16le"),
    zipOf({ "a.xml": CAMT }),
  ])
    assert.equal(outcomes(file), outcomes(CAMT));
});

test("every format reports a guessed encoding, and is read in the one that the user names", () => {
  const mt940 = ":20:X\n:60F:C261230EUR0,\n:61:2612301230C5,NTRF\n:86:166?20Strom?32NAME\n:62F:C261230EUR5,";
  const camt = camtOf(entryOf("5", "<TxDtls><RltdPties><Dbtr><Nm>NAME</Nm></Dbtr></RltdPties></TxDtls>"));
  const [csv, ...others] = ["Datum;Name;Text;Betrag\n30.12.2026;NAME;Strom;5", mt940, camt].map((text) =>
    savedIn("windows-1250", text.replace("NAME", "Dvořák")),
  );
  for (const file of [csv, ...others, ...others.map((content) => zipOf({ a: content }))]) {
    const guessed = statementOf(file);
    assert.equal(guessed.guessedEncoding?.words, [guessed.rows[0]?.payer]);
    const payerIn = (encoding) => statementOf(file, { encoding }).rows[0]?.payer;
    assert.equal([payerIn("windows-1250"), payerIn("windows-1252")], ["Dvořák", "Dvoøák"]);
  }
});

test("MT940 is read with code words, and with an entry date in the next year", () => {
  const text =
    ":20:X\n:60F:C261230EUR0,\n:61:2612310102C5,NTRFEREF\n:86:/EREF/1//CNTP/NL00/INGBNL2A/A. Exam\nple///REMI/USTD//Stroom 0005/\n:62F:C270102EUR5,";
  const [row] = statementOf(text).rows;
  assert.equal([row?.date, row?.payer, row?.reference], ["2027-01-02", "A. Example", "Stroom 0005"]);
});

test("a workbook's dates, numbers, gaps and stored formula results are read", () => {
  const styles =
    '<styleSheet><numFmts><numFmt numFmtId="164" formatCode="0000"/></numFmts><cellXfs><xf/><xf numFmtId="14"/><xf numFmtId="164"/></cellXfs></styleSheet>';
  const cells =
    '<c s="1"><v>44909</v></c><c r="C1"><f>A1</f><v>0.30000000000000004</v></c><c><v>1.234</v></c><c s="2"><v>5</v></c><c t="inlineStr"><is><r><t>a;</t></r><r><t>b</t></r></is></c>';
  const csv = withoutPauses(
    workbookAsCsv("file", workbookOf(`<row>${cells}</row>`, { "xl/styles.xml": styles }), 1e6),
  );
  assert.is(Buffer.from(csv).toString(), '2026-12-15;;0.3;1.2340;0005;"a;b"\n');
});

test("CAMT is read despite a misplaced or invalid declaration, and also from joined documents", () => {
  const { rows } = statementOf(CAMT);
  const invalid = CAMT.replace("?>", ' standalone="true"?>');
  for (const file of [`\r\n${CAMT}`, invalid, `${camtOf("")}\n${CAMT}`])
    assert.equal(statementOf(file).rows.length, rows.length);
});

test("a damaged, inconsistent or hostile file is refused with its cause", () => {
  const entity = '?><!DOCTYPE d [<!ENTITY a "0001">]>';
  for (const [file, cause] of [
    [CAMT.replace("61.50", "61.51"), "does not add up"],
    [MT940.replace("CR61,50", "CR61,51"), "does not add up"],
    [CAMT.slice(0, -200), "not well-formed"],
    [MT940.slice(0, -30), "no valid closing balance"],
    [MT940 + MT940, "overlap"],
    [CAMT.replace("?>", entity), "DOCTYPE"],
    [CAMT.replace("Strom 0001", "&a;"), "not well-formed"],
    [camtOf("<a>".repeat(100)), "too many nested elements"],
    [zipOf({ "a.xml": CAMT }).subarray(0, 100), "damaged"],
    [zipOf({ "a.zip": zipOf({ "a.xml": CAMT }) }), "neither CAMT nor MT940"],
    [zipOf({ "a.xml": Buffer.alloc(200_000) }), "unpacks to more than 100000 bytes"],
  ] as const)
    assert.match(refusalOf(file, {}, { maxBytes: 100_000 }), new RegExp(`^BANK_FILE_INVALID: .*${cause}`));
  assert.match(refusalOf(workbookOf(" ".repeat(200_000)), {}, { maxBytes: 100_000 }), "unpacks to more than");
  assert.match(refusalOf(workbookOf('<row><c r="XFD1"><v>1</v></c></row>')), "more than 256 columns");
  assert.match(refusalOf(csvOf("15;;0001;5") + "\n".repeat(100_001)), "more than 100000 rows");
});

test("a format that is not read is named", () => {
  for (const [file, format] of [
    ["OFXHEADER:100\nDATA:OFXSGML", "OFX"],
    ['<?xml version="1.0"?>\n<?OFX OFXHEADER="200"?>\n<OFX>', "OFX"],
    ["%PDF-1.7", "PDF"],
    [Buffer.from("d0cf11e0a1b11ae1", "hex"), "xls"],
    [":20:X\n:34F:EUR0,\n:61:261215C5,NTRF", "MT942"],
    [zipOf({ "content.xml": "" }), "OpenDocument"],
  ] as const)
    assert.match(refusalOf(file), new RegExp(`^BANK_FILE_FORMAT: .*${format}`));
});

test.run();
