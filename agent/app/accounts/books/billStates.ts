/**
 * Derives the state of each bill from the open items of its account.
 *
 * @source docs/reference/accounts.md, "States of a bill"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { OpenItem } from "../../../api/printed/books.ts";
import type { ListedBill } from "../../../core/records/billDelivery.ts";
import { dateAt } from "../../../input/calendar.ts";
import { centsIn } from "../document/billDocument.ts";
import { timeOf } from "./movement.ts";
import type { AccountBooks } from "./readBooks.ts";

export type BillState = Pick<ListedBill, "state" | "date" | "openCents">;

/** Returns the bill whose terms of payment apply to everything that is open. */
export function newestBill<One extends Pick<Bill, "number">>(bills: readonly One[]): One | undefined {
  return bills.toSorted((one, other) => (one.number ?? 0) - (other.number ?? 0)).at(-1);
}

/** Returns what the recipient has to transfer: the open amount of its bills that no direct debit collects. */
export function transferCents(books: AccountBooks, hasMandate: boolean): number {
  if (!books.isComplete || willBeDebited(books, hasMandate)) return 0;
  return Math.max(0, books.billedCents - centsIn(waitingOrders(books, "debit")));
}

/** Returns the state of a bill that no correction has replaced. */
export function billStateOf(books: AccountBooks, number: number, hasMandate: boolean): BillState {
  const { items, isComplete } = books;
  if (!isComplete || books.bills.length === 0) return { state: "unknown", date: null, openCents: 0 };
  const item = items.find(({ bill }) => bill === number);
  if (item === undefined) {
    const isOpen = items.some(({ kind, openCents }) => kind === "brought-forward" && openCents !== 0);
    return { state: isOpen ? "carried-forward" : "settled", date: null, openCents: 0 };
  }
  const { openCents } = item;
  if (openCents === 0) return { state: "settled", date: settledOn(item, items), openCents };
  const order = waitingOrders(books, openCents > 0 ? "debit" : "payout").find((one) => +one.bill >= number);
  if (order !== undefined) return { state: "ordered", date: order.date, openCents };
  return openCents > 0 && willBeDebited(books, hasMandate)
    ? { state: "ordered", date: null, openCents }
    : { state: "open", date: item.date, openCents };
}

/** Returns true if nothing that a bill asks for is open, which includes the balance that it begins with. */
export function isPaidInFull(books: AccountBooks, number: number): boolean {
  const isOpen = ({ bill, isBilled, openCents }: OpenItem) =>
    isBilled && openCents > 0 && (bill ?? 0) <= number;
  return billStateOf(books, number, false).state === "settled" && !books.items.some(isOpen);
}

/** Returns true if no credit that a bill states is open, because it was paid out or set off against later bills. */
export function isCreditSettled(books: AccountBooks, number: number): boolean {
  const isOpen = ({ bill, openCents }: OpenItem) => openCents < 0 && (bill ?? 0) <= number;
  return billStateOf(books, number, false).state === "settled" && !books.items.some(isOpen);
}

/** Returns the open items that the recipient should have transferred before today. */
export function overdueItems(books: AccountBooks, hasMandate: boolean, today: string): readonly OpenItem[] {
  return books.items.filter(({ bill, isBilled, openCents, date, dueDate }) => {
    if (!isBilled || openCents <= 0) return false;
    if (bill !== null)
      return (dueDate ?? today) < today && billStateOf(books, bill, hasMandate).state === "open";
    // An amount that is not a bill's own, such as one brought forward, is due with the first bill that shows it.
    const asking = books.bills.find((one) => dateAt(timeOf(one), one.issuedMs) >= date) ?? books.bills.at(-1);
    return (asking?.terms?.dueDate ?? today) < today;
  });
}

/** A debit that the bank has returned is repeated only on request or with the next bill. */
function willBeDebited({ bills, orders }: AccountBooks, hasMandate: boolean): boolean {
  const newest = newestBill(bills);
  const isReturned = orders.some(
    ({ bill, state }) => bill === `${bills.at(-1)?.number}` && state === "returned",
  );
  return hasMandate && Boolean(newest?.terms?.directDebit) && !isReturned;
}

function waitingOrders({ orders }: AccountBooks, kind: "debit" | "payout"): AccountBooks["orders"] {
  return orders.filter(({ batch, state }) => batch.kind === kind && state === "waiting");
}

function settledOn({ date, clearedBy }: OpenItem, items: readonly OpenItem[]): string {
  const clearing = items.filter((item) => clearedBy.some(({ id }) => id === item.id));
  return [date, ...clearing.map((item) => item.date)].sort().at(-1) ?? date;
}
