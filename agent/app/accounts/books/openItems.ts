/**
 * Sets an account's bills, credit notes and payments off against each other, and finds what stays open. Begin
 * here to read this folder.
 *
 * A balance does not say which bill is unpaid, or how much a direct debit may collect. People pay in parts or in
 * advance, banks return debits, and bills are corrected. No assignment is stored, because each of these would
 * outdate it. The items are derived from the bills, the movements and the SEPA orders whenever they are needed:
 *
 * 1. Each bill and each movement becomes an item. One more item holds whatever else the newest bill's closing
 *    balance includes, so that the items add up to the account's balance.
 * 2. Items that name each other are cleared first: a return with its payment, and an order's payment with its
 *    bill (`linkOrders.ts`).
 * 3. The remaining debts and credits are cleared oldest first. Those that the closing balance includes come
 *    before the later ones.
 *
 * Only the open amount that a bill shows may be collected or paid out. The SEPA files, the journal and the
 * review all build on these items.
 *
 * @source docs/reference/accounts.md, "Items"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { OpenItem } from "../../../api/printed/books.ts";
import { converted } from "../../../config/policy/datedSettings.ts";
import { dateAt } from "../../../input/calendar.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { centsIn } from "../document/billDocument.ts";
import { repeatedOriginals, returnsSince, shownSince } from "./laterMovements.ts";
import { isReturn, type LinkedOrder, type LinkedRecords, type Links, linkOrders } from "./linkOrders.ts";
import {
  dayOf,
  itemId,
  type Movement,
  takeListed,
  timeOf,
  unlistedMovements,
  type Valuation,
} from "./movement.ts";
import { isOffLedger, isReversal } from "./reservedTexts.ts";

/** What is recorded about the money of one account. */
export type MoneyRecords = LinkedRecords & {
  readonly account: string;
  /** What was open of the bills before the newest ones when their time ended, if that is stored. */
  readonly olderItems?: readonly OpenItem[] | undefined;
};

/** `bills` are the account's newest ones that no correction has replaced, oldest first. */
export type AccountRecords = MoneyRecords & { readonly bills: readonly Bill[] };

/** The currency in which the items are stated. */
export type ItemTerms = Valuation & { readonly today: string; readonly digits: number };

export type AccountItems = {
  readonly account: string;
  readonly bills: readonly Bill[];
  /** All items in the order of their dates, also those that are cleared. */
  readonly items: readonly OpenItem[];
  readonly orders: readonly LinkedOrder[];
  /** The open amount that bills show. Only this is collected or paid out. */
  readonly billedCents: number;
  /** What returns have opened again since the newest bill was issued. */
  readonly returnedCents: number;
};

type Items = ReadonlyMap<Movement, OpenItem>;

export function openItemsOf(records: AccountRecords, terms: ItemTerms): AccountItems {
  const { account, bills } = records;
  const movements = records.movements.filter((one) => !isOffLedger(one));
  const links = linkOrders({ ...records, movements });
  const later = new Set(unlistedMovements(bills, movements, terms));
  const shown = shownSince(bills.at(-1), [...later], terms);
  const isListed = (one: Movement) => later.has(one) || one.atMs >= (bills[0]?.figures.fromMs ?? 0);
  const reversed = new Set(movements.filter(isListed).map((one) => links.undone.get(one)));
  const worth = centsAfter(bills.at(-1), later, terms);
  const repeats = repeatedOriginals(later, links);
  // An advance, and a refund of more than was due, wait for the bill that carries them forward.
  const isBilled = (one: Movement) =>
    !later.has(one) || isReturn(one) || (shown.has(one) && one.amount > 0n && one.kind !== "refund");
  const money: Items = new Map(
    movements
      .filter((one) => isListed(one) || reversed.has(one))
      .map((one) => {
        const cents = worth.get(one) ?? terms.round(inToday(one, terms), terms);
        return [one, movementItem(one, cents, isBilled(repeats.get(one) ?? one), links)];
      }),
  );
  const closed = [...money].flatMap(([movement, item]) => (later.has(movement) ? [] : item));
  const documents = documentItems(records, movements, closed, terms);
  clearAll(inClearingOrder(documents, money, later, bills), money, later, links);
  const items = [...documents, ...money.values()].sort((one, other) => one.date.localeCompare(other.date));
  const returns = returnsSince(later, shown, repeats, links).flatMap((one) => money.get(one) ?? []);
  return {
    account,
    bills,
    items,
    orders: links.orders,
    billedCents: openSum(items.filter(({ isBilled }) => isBilled)),
    returnedCents: centsIn(returns),
  };
}

export function openSum(items: readonly OpenItem[]): number {
  return items.reduce((sum, { openCents }) => sum + openCents, 0);
}

function itemOf(facts: Pick<OpenItem, "id" | "kind" | "date" | "cents"> & Partial<OpenItem>): OpenItem {
  const open = { openCents: facts.cents, isBilled: true, order: null, clearedBy: [] };
  return { bill: null, dueDate: null, ...open, ...facts };
}

function inToday({ amount, date }: Pick<Movement, "amount" | "date">, terms: ItemTerms): bigint {
  return converted(terms.settings, amount, date, terms.today);
}

function billedInToday(cents: number, bill: Bill, terms: ItemTerms): bigint {
  return inToday({ amount: BigInt(cents) * microCoinsPerCent(bill.style), date: dayOf(bill, terms) }, terms);
}

/** Converts the movements in a former currency by the balance after each, so that a paid bill leaves no cent open. */
function centsAfter(
  bill: Bill | undefined,
  later: ReadonlySet<Movement>,
  terms: ItemTerms,
): ReadonlyMap<Movement, number> {
  const cents = new Map<Movement, number>();
  let balance = bill ? billedInToday(bill.figures.dueCents, bill, terms) : 0n;
  for (const movement of [...later].filter((one) => inToday(one, terms) !== one.amount)) {
    const before = terms.round(balance, terms);
    balance += inToday(movement, terms);
    cents.set(movement, terms.round(balance, terms) - before);
  }
  return cents;
}

function movementItem(movement: Movement, cents: number, isBilled: boolean, { orders }: Links): OpenItem {
  const { kind, date } = movement;
  return itemOf({
    id: itemId(movement),
    kind,
    date,
    isBilled,
    cents,
    ...(isReversal(movement) && { isReversal: true }),
    order:
      orders.find(({ payment, returned }) => movement === payment || movement === returned)?.endToEndId ??
      null,
  });
}

/**
 * Returns an item for each bill. A first item holds whatever else the newest bill's closing balance includes, so that
 * the items add up to it.
 *
 * @param closed the items of the movements that this balance includes
 */
function documentItems(
  { bills, olderItems = [] }: AccountRecords,
  movements: readonly Movement[],
  closed: readonly OpenItem[],
  terms: ItemTerms,
): readonly OpenItem[] {
  const first = bills[0];
  const newest = bills.at(-1);
  if (first === undefined || newest === undefined) return [];
  const centsOf = (cents: number, bill: Bill) => terms.round(billedInToday(cents, bill, terms), terms);
  const documents = bills.map((bill) => {
    const cents = centsOf(bill.figures.totalCents + (bill.figures.balanceRoundingCents ?? 0), bill);
    return itemOf({
      id: `bill-${bill.number}`,
      kind: cents < 0 ? "credit-note" : "bill",
      bill: bill.number,
      ...(bill.cancels !== undefined && { isReversal: true }),
      cents,
      date: dateAt(timeOf(bill), bill.issuedMs),
      dueDate: cents > 0 ? (bill.terms?.dueDate ?? null) : null,
    });
  });
  const pruned = takeListed(bills, movements, terms).unknown.map(([bill, { kind, atMs, cents }], at) =>
    itemOf({
      id: `${kind}-${bill.number}.${at + 1}`,
      kind,
      date: dateAt(timeOf(bill), atMs),
      cents: centsOf(cents, bill),
    }),
  );
  const older = olderItems.map((item) => ({ ...item, clearedBy: [] }));
  const cents =
    centsOf(newest.figures.dueCents, newest) - centsIn([...older, ...documents, ...pruned, ...closed]);
  const date = dateAt(timeOf(first), first.figures.fromMs);
  const forward =
    cents === 0 ? [] : [itemOf({ id: "brought-forward", kind: "brought-forward", date, cents })];
  return [...forward, ...older, ...documents, ...pruned];
}

/**
 * Orders what the newest closing balance includes. The debts are in the order of their times, or an old payout would stay
 * open in place of a new bill. A bill counts from the end of its period, also as a correction.
 */
function inClearingOrder(
  documents: readonly OpenItem[],
  money: Items,
  later: ReadonlySet<Movement>,
  bills: readonly Bill[],
): readonly OpenItem[] {
  const endMs = new Map(bills.map(({ number, figures }) => [number, figures.toMs]));
  const closed = [
    ...documents.map((item) => ({ item, atMs: endMs.get(item.bill) ?? 0 })),
    ...[...money].flatMap(([movement, item]) => (later.has(movement) ? [] : { item, atMs: movement.atMs })),
  ];
  const debts = closed.filter(({ item }) => item.cents > 0).sort((one, other) => one.atMs - other.atMs);
  return [...debts, ...closed.filter(({ item }) => item.cents <= 0)].map(({ item }) => item);
}

/** Clears first by identifier, and then the oldest items with each other. */
function clearAll(
  closed: readonly OpenItem[],
  money: Items,
  later: ReadonlySet<Movement>,
  links: Links,
): void {
  const itemsOf = (...movements: readonly (Movement | null)[]) =>
    movements.flatMap((one) => (one && money.get(one)) ?? []);
  for (const [back, original] of links.undone) clear(itemsOf(back, original));
  for (const { bill, payment } of links.orders)
    if (payment !== null && !later.has(payment))
      clear([...closed.filter((one) => `${one.bill}` === bill), ...itemsOf(payment)]);
  clear(closed);
  const since = itemsOf(...later);
  const refunds = since.filter(({ kind, cents }) => kind === "refund" && cents > 0);
  const billed = [...closed, ...since.filter(({ isBilled }) => isBilled)];
  // A refund pays out a credit, or else takes back a payment. It never becomes a debt that is collected.
  clear([
    ...billed.filter(({ openCents }) => openCents < 0),
    ...since.filter(({ cents }) => cents < 0),
    ...refunds,
  ]);
  clear([...billed, ...since.filter(({ isBilled }) => !isBilled)]);
}

/** Sets the open debts off against the open credits, each in the given order. */
function clear(items: readonly OpenItem[]): void {
  for (const debt of items)
    for (const credit of items) {
      const cents = Math.min(debt.openCents, -credit.openCents);
      if (cents <= 0) continue;
      debt.openCents -= cents;
      credit.openCents += cents;
      debt.clearedBy.push({ id: credit.id, cents });
      credit.clearedBy.push({ id: debt.id, cents });
    }
}
