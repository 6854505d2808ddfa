/** Bills, payments and SEPA orders of account 0001 in 2027, for tests of the rules that need no stored accounts. */
import { centsOf, taxesOf } from "../../../agent/app/accounts/bills/figures.ts";
import { openItemsOf } from "../../../agent/app/accounts/books/openItems.ts";
import { centsIn } from "../../../agent/app/accounts/document/billDocument.ts";
import { parseBillSettings } from "../../../agent/config/policy/billSettings.ts";

export const ITEM_TERMS = {
  settings: { changes: [], currency: "EUR", digits: 2 },
  round: centsOf,
  today: "2027-06-20",
  digits: 2,
};
export const OWN_IBAN = "DE89370400440532013000";

export function settingsOf(more = {}) {
  const written = { issuer: "Oak Road Energy", currency: "EUR", timeZone: "UTC", ...more };
  return { ...parseBillSettings(JSON.stringify(written), "bill.yaml", null), digits: 2 };
}

export function line(kind, wh, cents, taxPercent = 0, more = {}) {
  return { kind, wh, cents, microCoins: `${cents * 10_000}`, taxPercent, ...more };
}

/**
 * Returns the bill of a month, which has the month's number. It is issued on the 2nd of the next month, and due on
 * the 16th.
 *
 * @param charged its lines, or its total
 */
export function monthlyBill(month, charged, { openingCents = 0, payments = [], figures = {}, ...more } = {}) {
  const lines = Array.isArray(charged) ? charged : [line("local", 1_000, charged)];
  const style = { language: "en", currency: "EUR", digits: 2, timeZone: "UTC" };
  const totalCents = centsIn(lines);
  const dueCents = openingCents + totalCents + centsIn(payments);
  return {
    schema: "edso.bill/1",
    number: month,
    corrects: null,
    issuedMs: Date.UTC(2027, month, 2),
    site: "oak-road",
    account: "0001",
    style,
    letter: { issuer: "Oak Road Energy", name: "Ada Specimen", address: "1 Oak Road", notes: "" },
    ledger: { chainId: "", height: 10 * month, blockHash: "" },
    rates: { taxPercent: { usual: 0 } },
    terms: {
      reference: "RF1",
      dueDate: dayOf(month + 1, 16),
      iban: OWN_IBAN,
      directDebit: { mandateId: "M" },
    },
    figures: {
      fromMs: Date.UTC(2027, month - 1),
      toMs: Date.UTC(2027, month),
      stays: [],
      meters: [],
      months: [],
      lines,
      totalCents,
      openingCents,
      payments,
      dueCents,
      dueMicroCoins: `${dueCents * 10_000}`,
      taxes: taxesOf(lines, style),
      ...figures,
    },
    ...more,
  };
}

export function dayOf(month, day) {
  return new Date(Date.UTC(2027, month - 1, day)).toISOString().slice(0, 10);
}

/** The cents are positive if the account owes more afterwards. The result also serves as a payment on a bill. */
export function movement(kind, cents, date, more = {}) {
  const amount = BigInt(cents) * 10_000n;
  return {
    id: date.slice(5),
    account: "0001",
    kind,
    date,
    height: 0,
    atMs: Date.parse(date),
    amount,
    cents,
    ...more,
  };
}

/** Returns the first debit of a bill, or its payout if the cents are negative. It is ordered on the 3rd for the 16th. */
export function order(bill, cents, more = {}) {
  const kind = cents > 0 ? "debit" : "payout";
  const createdOn = dayOf(bill + 1, 3);
  return {
    endToEndId: `RF1-${cents > 0 ? "D" : "P"}${bill}-1`,
    account: "0001",
    bill: `${bill}`,
    cents: Math.abs(cents),
    date: dayOf(bill + 1, 16),
    party: { iban: "AT611904300234573201" },
    mandate: cents > 0 ? { id: "M", date: "2020-01-01" } : null,
    isCancelled: false,
    batch: {
      number: bill,
      kind,
      createdOn,
      createdMs: Date.parse(createdOn),
      issuer: { name: "Oak Road Energy" },
    },
    ...more,
  };
}

/** Returns the bank's row of a movement. */
export function rowOf({ date, cents, account }, more = {}) {
  return { date, cents: -cents, feeCents: 0, account, order: null, ...more };
}

/** Returns an account's history, whose `open` has its items. */
export function historyOf(bills, movements = [], more = {}) {
  const records = { account: "0001", bills, movements, orders: [], bankRows: [], knownFromMs: 0, ...more };
  const open = { ...openItemsOf(records, ITEM_TERMS), isComplete: true };
  return { series: bills, issued: bills, ...records, open };
}
