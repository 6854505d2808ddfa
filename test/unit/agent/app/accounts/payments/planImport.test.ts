import { suite } from "uvu";
import * as assert from "uvu/assert";
import { paymentReference } from "../../../../../../agent/app/accounts/paymentReference.ts";
import {
  bankFile,
  camtOf,
  csvOf,
  entryOf,
  outcomes,
  paid,
  planOf,
  referenceOf,
  refusalOf,
  TERMS,
  transactionOf,
} from "../../../../../support/accounts/bankFiles.ts";

const test = suite("planning an import");
const SAME_STATEMENT = ["ing.csv", "erste.csv", "camt053.xml", "mt940.sta", "workbook.xlsx"];
const RF = referenceOf("0001");

test("other people's rows and the rent are questions, which show the payer and the reference", () => {
  assert.equal(outcomes(bankFile("others.csv")), [
    "payment 0001 61.50",
    "question money-out 0005",
    "question money-out 0006",
  ]);
  assert.equal(outcomes(bankFile("rent.csv")), ["payment 0001 61.50", "question other-purpose 0001"]);
  assert.equal(
    planOf(bankFile("rent.csv")).rows.map(({ payer, reference }) => `${payer}: ${reference}`),
    ["Example Tenant A: Strom 0001", "Example Tenant A: Miete Dezember 0001"],
  );
});

test("a row is booked only if its match is strong", () => {
  const earlier = [paid("0005", 10, 55)];
  for (const [row, expected] of [
    [`Anybody;Miete ${RF.toLowerCase().replace(/.{4}/g, "$& ")};30`, "payment 0001 30"],
    ["Anybody;Strom0001 12/2026;30", "payment 0001 30"],
    ["Anybody;Strom Dezember 2026 Konto 0001;30", "payment 0001 30"],
    ["MUELLER, J.;Strom Hinterhaus 0001;30", "payment 0001 30"],
    ["Anybody;Rechnung 0005;47,11", "payment 0005 47.11"],
    ["Ben Sample;Strom 2026;30", "payment 2026 30"],
    ["Anybody;Rechnung 0005;47,12", "question number-only 0005"],
    ["Utility Ltd;Strom Vertrag 0005;30", "question number-only 0005"],
    ["Anybody;Strom Dezember 2026;30", "question number-only 2026"],
    ["Anybody;Hausgeld Dezember 2026;300", "question other-purpose 2026"],
    ["Jörg Müller;Fahrradraum 0001;30", "question number-only 0001"],
    ["Jörg Müller;Warmmiete und Strom 0001;830", "question other-purpose 0001"],
    ["Jörg Müller;Strom;30", "question name-only 0001"],
    ["Ada Specimen;Strom 0001;30", "question name-differs 0001 0005"],
    ["Anybody;Strom 0001 und 0005;30", "question several-accounts 0001 0005"],
    [`Anybody;${RF.slice(0, -1)}5;30`, "question unknown-reference 0005"],
    [`Anybody;Strom 0001 ${paymentReference("other", "0001")};30`, "question unknown-reference 0001"],
    ["Anybody;Rücklastschrift Strom 0001;30", "question money-returned 0001"],
    ["Roofing Ltd;Rechnung 0005;-55", "question money-out 0005"],
    ["Anybody;Strom 0001;-30", "question money-out 0001"],
    [`Anybody;${RF};-30`, "question money-out 0001"],
    [`Anybody;${RF} PAYOUT;-30`, "refund 0001 -30"],
    [`Anybody;${referenceOf("0005")} PAYOUT;-55`, "refund 0005 -55"],
    [`Anybody;${referenceOf("0006")};-12,30`, "refund 0006 -12.30"],
    ["Anybody;Rücklastschrift 0005 Konto erloschen;-55", "bounced 0005 -55"],
    ["Anybody;Danke;30", "skipped no-account"],
  ])
    assert.equal(outcomes(csvOf(`20;${row}`), { earlier }), [expected], row);
});

test("a returned debit has bounced, and the bank's fee is apart", () => {
  assert.equal(outcomes(bankFile("return-fee.csv")), ["payment 0005 55", "bounced 0005 -55 fee 3"]);
  const earlier = [paid("0001", 10, 55)];
  const returned = `<Refs><EndToEndId>${RF}-D7-1</EndToEndId></Refs><RtrInf><Rsn><Cd>AM04</Cd></Rsn></RtrInf>`;
  for (const file of [
    camtOf(
      entryOf(
        "-58",
        transactionOf("", `${returned}<AmtDtls><InstdAmt><Amt Ccy="EUR">55</Amt></InstdAmt></AmtDtls>`),
      ),
    ),
    camtOf(
      entryOf("-58", transactionOf("", `${returned}<Chrgs><Rcrd><Amt Ccy="EUR">3</Amt></Rcrd></Chrgs>`)),
    ),
    ":20:X\n:60F:C261214EUR58,\n:61:261215D58,NDDTNONREF\n:86:109?20OAMT+55,00?21SVWZ+Strom 0001\n:62F:C261215EUR0,",
  ]) {
    assert.equal(outcomes(file, { earlier }), ["bounced 0001 -55 fee 3"]);
    assert.is(planOf(file, { earlier }).bookings[0]?.reverses, "0001/10");
  }
});

test("a fee that the file does not state needs an answer, and the row is then recognised again", () => {
  const file = csvOf("20;;Rücklastschrift 0001;-58");
  const earlier = [paid("0001", 10, 55)];
  assert.equal(outcomes(file, { earlier }), ["question return-with-fee 0001"]);
  const answers = { [`${planOf(file).rows[0]?.id}`]: "0001" };
  assert.equal(outcomes(file, { earlier, answers }), ["bounced 0001 -55 fee 3"]);
  assert.equal(outcomes(file, { earlier: [...earlier, paid("0001", 20, -55)] }), ["already 0001"]);
});

test("a payment can be returned only once", () => {
  const file = csvOf("20;;Retour 0001;-55", "21;;Retour 0001;-55");
  assert.equal(outcomes(file, { earlier: [paid("0001", 10, 55)] }), [
    "bounced 0001 -55",
    "question money-out 0001",
  ]);
});

test("one statement gives the same payments in five formats, and none of them is booked after another", () => {
  const openBills = [{ number: "1", amount: 1_000_000_000n }];
  const accounts = TERMS.accounts.map((one) => (one.id === "0005" ? { ...one, openBills } : one));
  const earlier = planOf(bankFile("ing.csv"), { accounts }).bookings;
  for (const name of SAME_STATEMENT) {
    assert.equal(
      outcomes(bankFile(name), { accounts }),
      ["payment 0001 61.50", "payment 0005 1234.56", "skipped no-account", "bounced 0001 -61.50"],
      name,
    );
    assert.equal(
      outcomes(bankFile(name), { accounts, earlier }),
      ["already 0001", "already 0005", "skipped no-account", "already 0001"],
      name,
    );
  }
});

test("overlapping files book only what is new, also of two equal payments on one day", () => {
  const rows = ["15;;Strom 0001;20", "15;;Strom 0001;20", "16;;Strom 0001;20"];
  const first = planOf(csvOf(...rows.slice(0, 1)));
  const second = planOf(csvOf("14;;Other;1", ...rows));
  assert.is(second.rows[1]?.id, first.rows[0]?.id);
  assert.is(new Set(second.rows.map(({ id }) => id)).size, 4);
  assert.equal(outcomes(csvOf(...rows), { earlier: first.bookings }), [
    "already 0001",
    "payment 0001 20",
    "payment 0001 20",
  ]);
});

test("a payment that was recorded under a nearby date is a question, except in a list", () => {
  const earlier = [paid("0001", 14, 20)];
  assert.equal(outcomes(csvOf("15;;Strom 0001;20"), { earlier }), ["question possible-duplicate 0001"]);
  assert.equal(outcomes("date,account,amount\n2026-12-15,1,20", { earlier }), ["payment 0001 20"]);
});

test("the question about a weak match says that an equal payment is already recorded", () => {
  const earlier = [paid("0001", 14, 20)];
  for (const file of [
    csvOf("15;Jörg Müller;Danke;20"),
    csvOf("15;Anybody;Rechnung 0001;20"),
    "Buchungstag;Verwendungszweck;Betrag;Status\n15.12.2026;Strom 0001;20;Valmis",
  ]) {
    assert.equal(outcomes(file, { earlier }), ["question possible-duplicate 0001"]);
    assert.is(planOf(file, { earlier }).rows[0]?.note, "0001, 2026-12-14");
  }
  assert.equal(outcomes(csvOf("15;Jörg Müller;Danke;21"), { earlier }), ["question name-only 0001"]);
});

test("rows that an older release booked are not booked again, even where it booked them wrongly", () => {
  const earlier = [paid("0001", 15, 61.5), paid("0005", 16, -480), paid("0006", 17, -24.11)];
  assert.equal(outcomes(bankFile("others.csv"), { earlier }), [
    "already 0001",
    "already 0005",
    "already 0006",
  ]);
  assert.is(
    planOf(bankFile("return-fee.csv"), { earlier: [paid("0005", 15, 55), paid("0005", 18, -58)] }).bookings
      .length,
    0,
  );
  assert.equal(
    outcomes(bankFile("debit-flag.csv"), { earlier: [paid("0001", 15, 61.5), paid("0001", 21, 61.5)] }),
    ["already 0001", "question possible-duplicate 0001"],
  );
});

test("an answer overrides a match, and the row is never booked to a second account", () => {
  const file = csvOf("15;Anybody;Strom 0001;20");
  const id = `${planOf(file).rows[0]?.id}`;
  const answers = { [id]: "0005" };
  const earlier = [paid("0005", 15, 20)];
  assert.equal(outcomes(file, { answers }), ["payment 0005 20"]);
  assert.is.not(planOf(file, { answers }).digest, planOf(file).digest);
  assert.equal(outcomes(file, { keptAnswers: { [id]: "skip" } }), ["skipped answer"]);
  assert.equal(outcomes(file, { earlier, keptAnswers: answers }), ["already 0005"]);
  assert.equal(outcomes(csvOf("15;;Strom 0001;20"), { earlier, keptAnswers: answers }), [
    "question possible-duplicate 0001",
  ]);
  for (const wrong of [{ [id]: "0006" }, { [id]: "0099" }, { unknown: "0005" }])
    assert.match(refusalOf(file, { earlier, keptAnswers: answers, answers: wrong }), "BANK_ANSWER");
});

test("another account's statement and another currency are refused", () => {
  const entry = entryOf("5", transactionOf(RF));
  const other = "DE02120300000000202051";
  for (const file of [
    camtOf(entry, other),
    `IBAN;${other}\n${csvOf("15;;Strom 0001;5")}`,
    `Auftragskonto;Datum;Text;Betrag\n202051;15.12.26;0001;5`,
    bankFile("mt940.sta").toString().replace("0532013000", "202051"),
  ])
    assert.match(refusalOf(file), /^BANK_OTHER_ACCOUNT: .*202051/);
  assert.match(refusalOf(camtOf(entry.replace("EUR", "CHF"))), /^BANK_OTHER_CURRENCY: .*CHF/);
  for (const file of [
    "Datum;Text;Betrag (CHF)\n15.12.26;0001;5",
    "Datum;Text;Betrag;Valuta\n15.12.26;0001;5;CHF",
    "Datum;Text;Betrag;Währung\n15.12.26;0001;5;EUR\n15.12.26;0005;5;CHF",
    "Datum;Text;Betrag\n15.12.26;0001;5 CHF",
  ])
    assert.match(refusalOf(file), /^TABLE_INVALID: .*CHF/, file);
});

test("5,000 rows in more than 1 MiB are booked once", () => {
  const rows = Array.from(
    { length: 5_000 },
    (_, at) => `${10 + (at % 15)};${"x".repeat(200)};Strom 0001;${1 + (at % 97)},00`,
  );
  const file = csvOf(...rows);
  const { bookings } = planOf(file);
  assert.ok(file.length > 1_048_576);
  assert.is(new Set(bookings.map(({ id }) => id)).size, 5_000);
  assert.is(planOf(file, { earlier: bookings }).bookings.length, 0);
});

test.run();
