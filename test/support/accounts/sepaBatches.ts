/** Invented SEPA batches, and their records in a data directory. */
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { stageBatch } from "../../../agent/app/accounts/sepa/batchFiles.ts";
import { OWN_IBAN } from "./inventedBooks.ts";

export const TENANT_IBAN = "AT611904300234573201";
export const CREDITOR_ID = "DE98ZZZ09999999999";

/** Returns the first debit of an account's bill 1. */
export function debitOf(account, cents, more = {}) {
  return {
    endToEndId: `RF${account}-D1-1`,
    account,
    bill: "1",
    cents,
    date: "2027-02-16",
    party: { name: "Ada", iban: TENANT_IBAN, bic: null },
    mandate: { id: "M", date: "2020-01-01" },
    text: "Bill 1",
    isCancelled: false,
    ...more,
  };
}

/** Returns a batch of debits that was created on 3 February 2027. */
export function batchOf(number, orders, more = {}) {
  return {
    number,
    id: `DEBITS-${number}-20270203-080910`,
    kind: "debit",
    createdMs: Date.parse("2027-02-03T08:09:10.500Z"),
    createdOn: "2027-02-03",
    issuer: { name: "Oak Road Energy", iban: OWN_IBAN, bic: null },
    creditorId: CREDITOR_ID,
    orders,
    ...more,
  };
}

/** Writes the files that `stage` adds to a change. */
export function applyChange(dataDirectory, stage) {
  const files = new Map();
  stage({ dataDirectory, number: 1, files });
  for (const [path, text] of files) {
    mkdirSync(dirname(join(dataDirectory, path)), { recursive: true });
    writeFileSync(join(dataDirectory, path), text);
  }
}

export function storeBatches(dataDirectory, ...batches) {
  for (const batch of batches) applyChange(dataDirectory, (change) => stageBatch(change, batch));
}
