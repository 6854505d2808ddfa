/** How a list changes the recipients' bank details, and which of its rows are refused. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { parseBankDetailsList } from "../../../../../../agent/app/accounts/sepa/bankDetailsList.ts";
import { NO_BANK_DETAILS } from "../../../../../../agent/config/stored/bankDetailsFile.ts";
import { TENANT_IBAN } from "../../../../../support/accounts/sepaBatches.ts";
import { failsWith } from "../../../../../support/base/failure.ts";

const STORED = { ...NO_BANK_DETAILS, iban: TENANT_IBAN, email: "ada@example.org" };

function read(lines, known = {}) {
  return parseBankDetailsList("list.csv", Buffer.from(lines.join("\n")), {
    accounts: new Set(["0001", "0002", "0003", "0004"]),
    before: { "0001": STORED },
    today: "2027-03-03",
    ...known,
  });
}

async function faultsOf(...lines) {
  const { faults } = await failsWith(() => read(lines), "TABLE_INVALID");
  return faults.map(({ line, message }) => `${line}: ${message}`);
}

test("a filled cell replaces the stored value, and an empty cell keeps it", () => {
  const { details, notes } = read([
    "Konto;Inhaber;IBAN;Mandat;Mandatsdatum;Mail",
    "1;Ada Specimen;;M-1;31.01.2027;",
    "2;;;;;ben@example.org",
  ]);
  assert.equal(Object.fromEntries(details), {
    "0001": { ...STORED, holder: "Ada Specimen", mandateId: "M-1", mandateDate: "2027-01-31" },
    "0002": { ...NO_BANK_DETAILS, email: "ben@example.org" },
  });
  assert.equal(notes, []);
});

test("the other dates of the list, or the user, decide whether the day or the month comes first", () => {
  const datesOf = (taxFrom, known?) => {
    const lines = ["account;mandate;signed;vat status;tax status from", `1;M;01/02/2026;exempt;${taxFrom}`];
    const details = read(lines, known).details.get("0001");
    return [details.mandateDate, details.taxFrom];
  };
  assert.equal(datesOf("13/01/2027"), ["2026-02-01", "2027-01-13"]);
  assert.equal(datesOf("01/13/2027"), ["2026-01-02", "2027-01-13"]);
  assert.equal(datesOf("03/04/2027", { order: "mdy" }), ["2026-01-02", "2027-03-04"]);
});

test("an old list does not bring back a mandate that was revoked", () => {
  const revoked = { ...STORED, revokedMandates: ["M 2020-01-01"] };
  const { details, notes } = read(["account;mandate;signed", "1;M;2020-01-01"], {
    before: { "0001": revoked },
  });
  assert.equal(details.get("0001"), revoked);
  assert.match(notes.join(), "account 0001: the mandate M in the list was revoked");
});

test("one faulty row refuses the list, and every faulty row is named with its cause", async () => {
  const header = "account;iban;signed;tax status from";
  assert.equal(await faultsOf(header, "9;;;"), ["2: is not the account of a recipient"]);
  const faults = await faultsOf(header, "1;;;", "0001;;;", "2;;soon;", "3;;;later", "4;AT00;;");
  const expected = [
    /^3: is listed twice/,
    /^4: "soon" is not/,
    /^5: "later" is not/,
    /^6: is refused: the IBAN/,
  ];
  assert.is(faults.length, expected.length);
  for (const [at, pattern] of expected.entries()) assert.match(faults[at], pattern);
});

test.run();
