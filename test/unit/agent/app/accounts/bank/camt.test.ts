/** The elements of ISO 20022 statements, and how the statements of one file are joined. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  camtOf,
  entryOf,
  refusalOf,
  statementOf,
  transactionOf,
  zipOf,
} from "../../../../../support/accounts/bankFiles.ts";

const OWN = "DE89370400440532013000";
const OTHER = "DE02120300000000202051";

/** Nests a text in the elements of a path. */
const at = (path, text) => path.split("/").reduceRight((inner, name) => `<${name}>${inner}</${name}>`, text);
const amount = (euros, currency = "EUR") => `<Amt Ccy="${currency}">${euros}</Amt>`;
const micro = (euros) => BigInt(euros * 1e6);
const balance = (code, euros, direction = euros < 0 ? "DBIT" : "CRDT") =>
  at("Bal", at("Tp/CdOrPrtry/Cd", code) + amount(Math.abs(euros)) + at("CdtDbtInd", direction));
const withElements = (entry, elements) => entry.replace("<NtryDtls>", `${elements}$&`);
const rowsOf = (entries) => statementOf(camtOf(entries)).rows;
const rowOf = (euros, elements) => rowsOf(entryOf(`${euros}`, at("TxDtls", elements)))[0];
const entry = (day, euros, status = "BOOK") => entryOf(`${euros}`, transactionOf("Strom"), status, day);

/** Each statement is an account, an opening balance, a closing balance and its entries. */
function fileOf(...statements) {
  const sections = statements.map(([iban, opening, closing, ...entries]) =>
    at(
      "Stmt",
      at("Acct/Id/IBAN", iban) +
        (opening === null ? "" : balance("OPBD", opening)) +
        (closing === null ? "" : balance("CLBD", closing)) +
        entries.join(""),
    ),
  );
  return at("Document/BkToCstmrStmt", sections.join("\n"));
}

test("an entry has its booking day or else its value day, and a valid amount", () => {
  const dated = (elements) => rowsOf(entry(15, 5).replace(/<BookgDt>.*<\/BookgDt>/, elements))[0];
  assert.is(
    dated(at("BookgDt/DtTm", "2026-12-14T23:00:00") + at("ValDt/Dt", "2026-12-16")).date,
    "2026-12-14",
  );
  assert.equal(
    [dated(at("ValDt/Dt", "2026-12-16")).date, rowsOf(entry(15, 5))[0].fault],
    ["2026-12-16", null],
  );
  for (const day of ["2026-12", "2026-02-30", ""]) {
    const { date, fault } = dated(at("BookgDt/Dt", day));
    assert.equal([date, fault.message], [null, "has no valid date"]);
  }
  for (const wrong of [entry(15, "x"), entry(15, 5).replace("CRDT", "OTHR")])
    assert.match(refusalOf(camtOf(wrong)), "has an entry without a valid amount and direction in line 1");
  assert.equal(rowsOf(entry(15, 5, ""))[0].status, { kind: "unknown", text: "no status" });
  assert.is(rowsOf(entry(15, 5, "X".repeat(50)))[0].status.text.length, 40);
  assert.is(rowsOf(entry(15, 5).replace("EUR", "EURO"))[0].currency, "EUR");
});

test("the other party is the debtor of money coming in, and a return keeps the roles of its payment", () => {
  const parties = at("RltdPties", at("Dbtr/Nm", "Debtor") + at("Cdtr/Pty/Nm", "Creditor"));
  const payers = [5, -5].flatMap((euros) =>
    ["", "<RtrInf/>"].map((more) => rowOf(euros, parties + more).payer),
  );
  assert.equal(payers, ["Debtor", "Creditor", "Creditor", "Debtor"]);
});

test("a transaction code on the entry or on its transaction marks a return", () => {
  const code = (family) => at("BkTxCd/Domn/Fmly/SubFmlyCd", family);
  assert.equal(
    [
      rowOf(-5, code("UPDD")),
      rowOf(-5, code("ESCT")),
      ...rowsOf(withElements(entryOf("5", ""), code("RRTN"))),
    ].map(({ isReturn }) => isReturn),
    [true, false, true],
  );
});

test("the bank's notes are the reference only if the payer wrote nothing", () => {
  const texts = (written) => {
    const transaction = at("TxDtls", at("Refs/EndToEndId", "E") + at("AddtlTxInf", "Note") + written);
    const [row] = rowsOf(
      withElements(entryOf("5", transaction), at("AddtlNtryInf", "Entry") + at("AcctSvcrRef", "R")),
    );
    return [row.reference, row.details];
  };
  assert.equal(texts(""), ["Entry Note", "E R"]);
  assert.equal(texts(at("RmtInf/Strd/CdtrRefInf/Ref", "RF1")), ["RF1", "E Entry Note R"]);
  assert.is(texts(at("RmtInf", at("Ustrd", "a").repeat(101)))[0].split(" ").length, 100);
});

test("a return's original amount is the instructed one, or else the booked one without the included charges", () => {
  const original = (elements) => rowOf(-58, `<RtrInf/>${elements}`).originalAmount;
  const instructed = (...input) => at("AmtDtls/InstdAmt", amount(...input));
  const record = (euros, more = "") => at("Rcrd", amount(euros) + more);
  for (const [elements, euros] of [
    [instructed(55) + at("Chrgs", record(1)), 55],
    [instructed(58) + at("Chrgs", record(1)), 57],
    [instructed(55, "USD") + at("Chrgs", amount(2)), 56],
    [at("Chrgs/TtlChrgsAndTaxAmt", "4"), 54],
    [
      at(
        "Chrgs",
        at("TtlChrgsAndTaxAmt", "7") + record(1) + record(2) + record(4, at("ChrgInclInd", "false")),
      ),
      55,
    ],
    [at("Chrgs", record(1) + record("x")), 57],
  ])
    assert.is(original(elements), micro(euros), elements);
  assert.equal([original(""), rowOf(-58, instructed(55)).originalAmount], [null, null]);
  assert.is(rowOf(58, `<RtrInf/>${at("Chrgs", record(3))}`).originalAmount, micro(55));
});

test("a batch's transactions may have their own direction, and their amount in any one place", () => {
  const amounts = (total, ...parts) =>
    rowsOf(entryOf(total, parts.map((part) => at("TxDtls", part)).join("\n"))).map(
      ({ line, amount: size, fault }) => fault?.message ?? [line, size],
    );
  assert.equal(amounts("20", amount(30), amount(10) + at("CdtDbtInd", "DBIT")), [
    [1, micro(30)],
    [2, micro(-10)],
  ]);
  const nested = (euros) => amount(1) + at("AmtDtls/TxAmt", amount(euros));
  assert.equal(amounts("-30", nested(20), nested(10)), [
    [1, micro(-20)],
    [2, micro(-10)],
  ]);
  assert.equal(amounts("30", amount(30), ""), [
    "is a batch of 2 transactions whose amounts do not add up to it",
  ]);
});

test("a batch that cannot be divided keeps its texts, and says what to import instead", () => {
  const read = (details) => {
    const [{ reference, batchIds, fault }] = rowsOf(
      withElements(entryOf("0", details), at("AddtlNtryInf", "Sum")),
    );
    return [reference, batchIds, fault?.message, fault?.fix.includes("camt.054")];
  };
  const announced = (count) => at("Btch", at("PmtInfId", "P") + at("NbOfTxs", count));
  assert.equal(read(announced(1)), ["Sum", "P", undefined, undefined]);
  assert.equal(read(announced(3)), ["Sum", "P", "is a batch of 3 transactions without their details", true]);
  assert.equal(read(announced(2) + transactionOf("a")).slice(2), [
    "is a batch of 2 transactions without their details",
    true,
  ]);
  assert.equal(read(transactionOf("a") + transactionOf("b")), [
    ...["a b", "", "is a batch of 2 transactions whose amounts do not add up to it"],
    false,
  ]);
});

test("the charges of a batch of returns are a row that returns nothing", () => {
  const part = transactionOf("a", amount(20) + at("Chrgs", amount(1)));
  const rows = rowsOf(withElements(entryOf("-42", part + part), at("RvslInd", "true")));
  assert.equal(
    rows.map((row) => [row.amount, row.isReturn, row.originalAmount]),
    [-20, -20, -2].map((euros) => [micro(euros), euros === -20, null]),
  );
});

test("statements that continue each other have one pair of balances", () => {
  const balancesOf = (...statements) =>
    statementOf(fileOf(...statements)).balances.map(
      ({ first, last, opening, closing }) =>
        `${first.slice(8)}-${last.slice(8)} ${opening / micro(1)}>${closing / micro(1)}`,
    );
  const first = [OWN, -2, 9, entry(12, 6), entry(11, 5), entry(20, 7, "PDNG")];
  assert.equal(balancesOf(first, [OWN, 9, 9], [OWN, 9, 10, entry(12, 1)], [OWN, 10, 12, entry(14, 2)]), [
    "11-14 -2>12",
  ]);
  assert.equal(balancesOf(first, [OWN, 8, 9, entry(13, 1)]), ["11-12 -2>9", "13-13 8>9"]);
  assert.equal(balancesOf(first, [OTHER, 9, 10, entry(13, 1)]), ["11-12 -2>9", "13-13 9>10"]);
  assert.equal(balancesOf(first, [OWN, 9, 10, entry(11, 1)]), ["11-12 -2>9", "11-11 9>10"]);
  for (const [partial, ...own] of [
    [[OWN, null, 1, entry(13, 3)], "13-13 -2>1"],
    [[OWN, 1, null, entry(13, 3)]],
  ]) {
    assert.equal(balancesOf(first, partial), ["11-12 -2>9", ...own]);
    assert.is(statementOf(fileOf(first, partial)).isBalanceChecked, false);
  }
  assert.equal(statementOf(fileOf(first, [OTHER, 0, 0], ["", 0, 0], [OWN, 0, 0])).ownAccounts, [OWN, OTHER]);
  assert.ok(statementOf(camtOf(balance("OPBD", 0, "") + balance("CLBD", 0, ""))).isBalanceChecked);
});

test("an entry may repeat in a later statement only if the balances prove that there were two", () => {
  const first = [OWN, 0, 5, entry(15, 5)];
  const isOverlap = (...statements) =>
    /overlap: the entry of 2026-12-15 in line 2/.test(refusalOf(fileOf(...statements)));
  assert.not(isOverlap(first, [OWN, 5, 10, entry(15, 5)]));
  assert.not(isOverlap(first, [OTHER, 0, 5, entry(15, 5)]));
  assert.not(isOverlap(first, [OWN, null, null, entry(15, 5, "PDNG")]));
  assert.ok(isOverlap(first, [OWN, 1, 7, entry(16, 1), entry(15, 5)]));
  assert.ok(isOverlap(first, [OWN, 5, 5, entry(15, 5), entry(16, -5)]));
  assert.ok(isOverlap([OWN, null, null, entry(15, 5)], [OWN, null, 5, entry(15, 5)]));
});

test("an archive's statements are read in the order of their names, and must have one format", () => {
  const first = fileOf([OWN, 0, 5, entry(15, 5)]);
  const second = fileOf([OWN, 5, 10, entry(15, 5)]);
  const archive = zipOf({ "b.xml": second, "days/": "", "__MACOSX/._a.xml": "x", "a.xml": first });
  assert.is(statementOf(archive).balances.length, 1);
  assert.match(
    refusalOf(zipOf({ a: first, b: second.replaceAll("<Stmt>", "<Rpt>").replaceAll("</Stmt>", "</Rpt>") })),
    "mixes camt.053 and camt.052",
  );
  assert.match(refusalOf(zipOf({ "a.csv": "Datum;Betrag" })), "a.csv in file is neither");
  assert.match(refusalOf(fileOf()), "holds no statement");
});

test("an archive is refused as soon as it has too many statements", () => {
  const half = at("Document/BkToCstmrStmt", "<Stmt/>".repeat(50_001));
  assert.match(refusalOf(zipOf({ a: half, b: half, c: "Never read" })), "has more than 100000 rows");
});

test("a statement is refused beyond its size, and with a mapping of columns", () => {
  const file = camtOf("");
  assert.is(refusalOf(file, {}, { maxBytes: file.length, mapping: { columns: {} } }), "accepted");
  assert.match(refusalOf(file, {}, { maxBytes: file.length - 1 }), "is larger than");
  for (const more of [{ columns: { A: "date" } }, { debitValues: ["x"] }, { finalValues: ["x"] }])
    assert.match(
      refusalOf(file, {}, { mapping: { columns: {}, ...more } }),
      "is camt.053, which has no columns",
    );
});

test("a closing balance counts without an opening one, and gives a statement without entries its day", () => {
  const closing =
    "<Bal><Tp><Cd>CLBD</Cd></Tp><Amt>9</Amt><CdtDbtInd>CRDT</CdtDbtInd><Dt><DtTm>2026-12-20T23:00:00</DtTm></Dt></Bal>";
  const balancesOf = (entries) =>
    statementOf(camtOf(closing + entries)).balances.map(({ first, opening }) => [first, opening]);
  assert.equal(balancesOf(entryOf("5", "")), [["2026-12-15", 4_000_000n]]);
  assert.equal(balancesOf(""), [["2026-12-20", 9_000_000n]]);
});

test.run();
