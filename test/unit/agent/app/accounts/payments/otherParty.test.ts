/** What the accounts of a row's two parties, and the number of a bill, say about a row. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import {
  camtOf,
  entryOf,
  outcomes,
  paid,
  planOf,
  referenceOf,
  refusalOf,
  TERMS,
  transactionOf,
} from "../../../../../support/accounts/bankFiles.ts";

const ADA = "AT611904300234573201";
const OTHER = "CH9300762011623852957";
const BILLED = {
  accounts: TERMS.accounts.map((one) =>
    one.id === "0005" ? { ...one, iban: ADA, openBills: [{ number: "R-17", amount: 47_110_000n }] } : one,
  ),
};

/** The headings are Bank Austria's. */
const withParties = (payer, payee) =>
  `Buchungsdatum;Betrag;Auftraggebername;Auftraggeberkonto;Empfängerkonto;Zahlungsgrund\n10.12.2026;31,00;Ada;${payer};${payee};${referenceOf("0005")}\n`;

test("a table with both parties' accounts is the issuer's if either of them is", () => {
  assert.equal(outcomes(withParties(ADA, TERMS.ownIban)), ["payment 0005 31"]);
  assert.equal(outcomes(withParties(TERMS.ownIban, ADA)), ["payment 0005 31"]);
  assert.match(refusalOf(withParties(ADA, OTHER)), "BANK_OTHER_ACCOUNT");
});

test("a row that names only the account's holder has no payer, and keeps the id of its stored answer", () => {
  const rowOf = (payer, payee) =>
    planOf(
      `Buchungstag;Betrag;Auftraggeber;Empfänger;Verwendungszweck\n10.12.2026;31,00;${payer};${payee};Strom\n`,
    ).rows[0];
  assert.equal([rowOf("", "EEG Sonne").payer, rowOf("", "EEG Sonne").id], ["", rowOf("EEG Sonne", "").id]);
});

test("a column that was taken for the statement's account can be ignored", () => {
  const mapping = { columns: { Auftraggeberkonto: "ignore" } };
  assert.equal(outcomes(withParties(ADA, OTHER), {}, { mapping }), ["payment 0005 31"]);
});

test("a stored IBAN with a bill's number and amount is certain, and less of that is a question", () => {
  const outcome = (iban, text, amount = "47,11") =>
    outcomes(
      `Datum;Betrag;Name;IBAN;Verwendungszweck\n10.12.2026;${amount};Someone Else;${iban};${text}\n`,
      BILLED,
    )[0];
  assert.is(outcome(ADA, "Rechnung R-17"), "payment 0005 47.11");
  assert.is(outcome(ADA, "Rechnung R-170"), "question iban-only 0005");
  assert.is(outcome(ADA, "Rechnung R-17", "47,00"), "question iban-only 0005");
  assert.is(outcome(OTHER, "Rechnung R-17"), "question bill-only 0005");
  assert.match(outcome(ADA, "Miete R-17"), "no-account");
});

test("CAMT and MT940 name the payer's IBAN too", () => {
  const party = `<RltdPties><DbtrAcct><Id><IBAN>${ADA}</IBAN></Id></DbtrAcct></RltdPties>`;
  const mt940 = `:20:S\n:25:${TERMS.ownIban}\n:60F:C261210EUR0,\n:61:261210C47,11NTRF\n:86:166?20R-17?31${ADA}\n:62F:C261210EUR47,11\n`;
  for (const file of [camtOf(entryOf("47.11", transactionOf("R-17", party))), mt940])
    assert.equal(outcomes(file, BILLED), ["payment 0005 47.11"]);
});

test("a Rückleitung is a return, whose excess may be the bank's fee", () => {
  const file = `Datum;Betrag;Verwendungszweck\n10.12.2026;-34,00;Rückleitung ${referenceOf("0005")}\n`;
  assert.equal(outcomes(file, { earlier: [paid("0005", 1, 31)] }), ["question return-with-fee 0005"]);
});

test.run();
