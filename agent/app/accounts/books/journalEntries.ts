/**
 * Turns the history of the accounts into balanced double-entry postings.
 *
 * @source docs/reference/accounts.md, "The journal"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { mapPausably, type Pausable } from "../../../base/pausable.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { conversionsOf, converted } from "../../../config/policy/datedSettings.ts";
import { type BankRow, isOfBank } from "../../../config/stored/bankRowsFiles.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { microCoinsPerCent, SALE_KINDS } from "../bills/figures.ts";
import { firstDayOf } from "../bills/runParts.ts";
import { centsIn } from "../document/billDocument.ts";
import { bankEntries } from "./bankEntries.ts";
import { isReturn, type Links, linkOrders } from "./linkOrders.ts";
import { matchBankRows } from "./matchBankRows.ts";
import { dayOf, itemId, type Movement, timeOf, unlistedMovements } from "./movement.ts";
import { openSum } from "./openItems.ts";
import {
  type Amounts,
  BANK,
  balanced,
  type JournalEntry,
  type JournalPosting,
  reversalOf,
  SUSPENSE,
  type Terms,
  termsWithUnits,
  type Unit,
} from "./postings.ts";
import { type AccountHistory, closingOn, type History, openingGaps } from "./readHistory.ts";
import { isReversal } from "./reservedTexts.ts";

export type Journal = {
  /** In the order of their dates. */
  readonly entries: readonly JournalEntry[];
  /** The balance of each recipient according to its open items, which the entries must add up to. */
  readonly balances: readonly JournalPosting[];
  readonly today: string;
};

const CASH = "Assets:Cash";
const FEES = "Expenses:Bank fees";
const ROUNDING = "Expenses:Rounding";
const CONVERSION = "Equity:Conversion";

/** The title of each kind of movement, and the account on its other side. */
const MOVEMENTS: Readonly<Record<Movement["kind"], readonly [title: string, account: string]>> = {
  payment: ["Payment", BANK],
  bounced: ["Returned payment", BANK],
  refund: ["Payout", BANK],
  transfer: ["Transfer", "Equity:Transfers"],
  credit: ["Credit", "Expenses:Credits"],
};

/** @param unit today's currency */
export function* journalEntries(history: History, unit: Unit): Pausable<Journal> {
  const { accounts, bankRows } = history;
  const terms = termsWithUnits(history.terms, unit);
  const { unitOn } = terms;

  const movements = accounts.flatMap((one) => one.movements);
  const rows = matchBankRows(movements, bankRows, ({ amount, date }) => terms.round(amount, unitOn(date)));
  const matched = new Set(rows.values());
  const entries = [
    ...(yield* mapPausably(accounts, (one) => accountEntries(one, rows, terms), { every: 1 })).flat(),
    ...bankRows.filter((row) => isOfBank(row) && !matched.has(row)).map((row) => suspenseEntry(row, terms)),
  ];

  // These entries depend on the balances that all others give.
  entries.push(...bankEntries(history, entries, terms));
  for (const { from } of conversionsOf(terms.settings).filter((one) => one.from <= terms.today))
    entries.push(...conversionEntries(accounts, entries, from, terms));

  return {
    entries: entries.sort((one, other) => one.date.localeCompare(other.date)),
    balances: accounts.map(({ account, open }) => ({
      account: receivable(account),
      amount: BigInt(openSum(open.items)) * microCoinsPerCent(terms),
      unit: unitOn(terms.today),
    })),
    today: terms.today,
  };
}

function receivable(account: string): string {
  return `Assets:Receivable:${account}`;
}

function accountEntries(history: AccountHistory, rows: ReadonlyMap<Movement, BankRow>, terms: Terms) {
  const { account: party, issued, series, movements } = history;
  const links = linkOrders(history);
  const gaps = openingGaps(history, terms).map(({ bill, cents }): JournalEntry => {
    const [title, other] =
      bill === series[0]
        ? ["Balance brought forward", "Equity:Opening balances"]
        : ["Amount on no bill", "Revenue:Unbilled"];
    return {
      date: dateAt(timeOf(bill), bill.figures.fromMs),
      title,
      party,
      tags: { bill: bill.number },
      postings: balanced([[receivable(party), cents]], other, terms.unitOn(dayOf(bill, terms)), bill.style),
    };
  });
  const documents = issued.flatMap((bill) => {
    const entry = billEntry(bill, terms);
    if (series.includes(bill)) return entry;
    const correction = issued.find(({ corrects }) => corrects === bill.number);
    const reversal = {
      ...reversalOf(entry),
      date: correction ? dateAt(timeOf(correction), correction.issuedMs) : entry.date,
      tags: { bill: bill.number, "replaced-by": correction?.number },
    };
    return [entry, reversal];
  });
  return [...gaps, ...documents, ...movements.map((one) => movementEntry(one, rows.get(one), links, terms))];
}

function billEntry(bill: Bill, terms: Terms): JournalEntry {
  const { account, number, corrects, figures, style } = bill;
  const supplies = suppliesOf(bill).flatMap(({ percent, netCents, taxCents, isSale }): Amounts => {
    const rate = isSale && bill.taxDetails?.status === "reverse-charge" ? "Reverse charge" : `${percent}%`;
    return [
      [`${isSale ? "Expenses:Purchases" : "Revenue:Sales"}:${rate}`, -netCents],
      [`${isSale ? "Assets:Input VAT" : "Liabilities:Output VAT"}:${percent}%`, -taxCents],
    ];
  });
  const cents = figures.totalCents + (figures.balanceRoundingCents ?? 0);
  const unit = terms.unitOn(dayOf(bill, terms));
  return {
    date: dateAt(timeOf(bill), bill.issuedMs),
    title: `${cents < 0 ? "Credit note" : "Bill"} ${printedNumber(style, number ?? 0)}`,
    party: account,
    tags: {
      bill: number,
      replaces: corrects,
      "first-day": firstDayOf(bill),
      "last-day": dateAt(timeOf(bill), figures.toMs - 1),
    },
    postings: balanced([[receivable(account), cents], ...supplies], ROUNDING, unit, style),
  };
}

/** A bill without tax has no table of taxes, so its lines give the directions. */
function suppliesOf({ figures: { taxes, lines } }: Bill): Bill["figures"]["taxes"] {
  if (taxes.length > 0) return taxes;
  const soldCents = centsIn(lines.filter(({ kind }) => SALE_KINDS.includes(kind)));
  return [
    { percent: 0, netCents: centsIn(lines) - soldCents, taxCents: 0 },
    { percent: 0, netCents: soldCents, taxCents: 0, isSale: true },
  ];
}

function movementEntry(
  movement: Movement,
  row: BankRow | undefined,
  links: Links,
  terms: Terms,
): JournalEntry {
  const { kind, account, amount, date, text } = movement;
  const isMistake = [...links.undone].some((pair) => isReversal(pair[0]) && pair.includes(movement));
  const [title, usual] = MOVEMENTS[kind];
  const other = isMistake ? SUSPENSE : row?.source === "cash" ? CASH : usual;

  const unit = terms.unitOn(date);
  const cents = terms.round(amount, unit);
  // In the account's own row without an order, whatever the bank took beyond the movement is its fee.
  const feeCents = row?.account === account && row.order === null ? -row.cents - cents : (row?.feeCents ?? 0);

  const order = links.orders.find(({ payment, returned }) => movement === payment || movement === returned);
  const undone = links.undone.get(movement);
  const amounts: Amounts = [
    [receivable(account), cents],
    [FEES, feeCents],
  ];
  return {
    date: row?.date ?? date,
    title: isReversal(movement) ? "Reversal" : isReturn(movement) && amount < 0n ? "Returned payout" : title,
    party: account,
    note: text?.replace(date, "").replace(/^, /, ""),
    tags: {
      item: itemId(movement),
      bill: order?.bill,
      order: order?.endToEndId,
      returns: undone && itemId(undone),
    },
    postings: balanced(amounts, other, unit),
  };
}

function suspenseEntry({ date, cents, feeCents, account, order }: BankRow, terms: Terms): JournalEntry {
  const amounts: Amounts = [
    [BANK, cents],
    [FEES, feeCents],
  ];
  const postings = balanced(amounts, SUSPENSE, terms.unitOn(date));
  return { date, title: "Unassigned bank row", party: account, tags: { order }, postings };
}

/** Converts the balances of the bank and the recipients on the first day of a new currency. */
function conversionEntries(
  accounts: readonly AccountHistory[],
  entries: readonly JournalEntry[],
  date: string,
  terms: Terms,
): readonly JournalEntry[] {
  const eve = laterDate(date, -1);
  const entryOf = (account: string, party: string | null, centsOn: (day: string) => number) => ({
    date,
    title: "Change of currency",
    party,
    tags: {},
    postings: [
      ...balanced([[account, -centsOn(eve)]], CONVERSION, terms.unitOn(eve)),
      ...balanced([[account, centsOn(date)]], CONVERSION, terms.unitOn(date)),
    ],
  });
  const { currency } = terms.unitOn(eve);
  const former = entries.flatMap(({ postings }) => postings.filter(({ unit }) => unit.currency === currency));
  const own = [BANK, SUSPENSE].map((account) => {
    const balance = totalOf(former, (one) => (one.account === account ? one.amount : 0n));
    return entryOf(account, null, (day) =>
      terms.round(converted(terms.settings, balance, eve, day), terms.unitOn(day)),
    );
  });
  const recipients = accounts.map((one) =>
    entryOf(receivable(one.account), one.account, (day) => balanceBefore(one, date, day, terms)),
  );
  return [...own, ...recipients].filter(({ postings }) => postings.length > 0);
}

/** Values what an account owes for the time before `end` in the currency of a day, and rounds as its bills do. */
function balanceBefore(
  { series, movements }: AccountHistory,
  end: string,
  day: string,
  terms: Terms,
): number {
  const earlier = series.filter((bill) => bill === null || dayOf(bill, terms) < end);
  const known = earlier.slice(0, earlier.findLastIndex((bill) => bill !== null) + 1);
  const bills = known.slice(known.lastIndexOf(null) + 1).filter((bill) => bill !== null);
  const amounts = [
    ...bills.slice(-1).map((bill) => closingOn(bill, day, terms)),
    ...unlistedMovements(bills, movements, terms)
      .filter(({ date }) => date < end)
      .map(({ amount, date }) => converted(terms.settings, amount, date, day)),
  ];
  // A later bill lists and rounds each amount. Without one, the open items round their sum.
  const rounded = earlier.length < series.length ? amounts : [totalOf(amounts, (amount) => amount)];
  return rounded.reduce((sum, amount) => sum + terms.round(amount, terms.unitOn(day)), 0);
}
