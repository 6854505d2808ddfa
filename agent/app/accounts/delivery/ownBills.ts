/**
 * Reads the bills that this household's gateway has fetched from the treasurer's.
 *
 * @source docs/reference/bills.md, "Delivery"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { TreasurerView } from "../../../api/treasurer.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { readOwnBillText, readReceivedList } from "../../../config/stored/deliveredBillsFiles.ts";
import { readDisplayNames } from "../../../config/stored/displayNameFiles.ts";
import type { Hash } from "../../../core/hash.ts";
import { shownName } from "../../../core/membership/displayName.ts";
import type { BillList, ListedBill, ReceivedList } from "../../../core/records/billDelivery.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { dateAt, laterDate } from "../../../input/calendar.ts";
import { documentOf } from "../bills/documentOf.ts";
import { centsOf } from "../bills/figures.ts";
import { suppliedSpan } from "../bills/suppliedSpan.ts";
import { newestBill } from "../books/billStates.ts";
import { timeOf } from "../books/movement.ts";
import type { BillDocument } from "../document/billDocument.ts";
import { type PaymentCode, paymentCodeOf, swissCodeOf } from "../document/paymentCode.ts";
import { payeeOfBill } from "../payee.ts";
import type { LedgerPayment } from "../street/currentBalance.ts";

/** Amounts are in the currency's smallest unit, and a credit is negative. */
export type OwnBill = Pick<ListedBill, "number" | "hash" | "date" | "openCents"> &
  Pick<Bill["style"], "currency" | "digits"> & {
    readonly state: ListedBill["state"] | "overdue";
    readonly printedNumber: string;
    readonly firstDay: string;
    readonly lastDay: string;
    readonly totalCents: number;
    readonly dueDate: string | null;
    /** The size of what is open, in today's currency. Null if all or nothing is open. */
    readonly rest: (Pick<BillList, "currency" | "digits"> & { readonly cents: number }) | null;
  };

export type OwnTransfer = {
  readonly cents: number;
  readonly holder: string;
  readonly iban: string | null;
  readonly bic: string | null;
  readonly reference: string;
  readonly code: PaymentCode | null;
  /** True if the bill of the previous run named another holder or IBAN. */
  readonly isPayeeChanged: boolean;
};

export type OwnBillsView = Pick<BillList, "currency" | "digits"> & {
  /** Newest first. */
  readonly bills: readonly OwnBill[];
  /** The number of listed bills that have not arrived or cannot be read. */
  readonly missing: number;
  /** What to transfer for all open bills, and how. */
  readonly transfer: OwnTransfer | null;
  /** The name of the treasurer's home, unless another gateway sent the bills. */
  readonly sender: string | null;
  /** When the bills' states arrived. */
  readonly receivedMs: number;
  /** True if the accounts have changed since. */
  readonly isBehind: boolean;
  /** True unless the sender is the treasurer's gateway, and the GridAdmin has signed for it. The view then asks for no transfer. */
  readonly isUnconfirmed: boolean;
};

export type OwnBillsPlace = {
  readonly dataDirectory: string;
  readonly standing: Pick<TreasurerView, "self" | "treasurer" | "treasurerName" | "isConfirmed">;
  /** Checks the schema of a bill, which another gateway has written. */
  isBill(value: unknown): boolean;
};

type BillFiles = Omit<OwnBillsPlace, "standing">;

/**
 * Returns null unless this gateway has received a list under its present key.
 *
 * @param payments the household's recent payments on the ledger, which the list may not include yet
 */
export function ownBillsView(
  place: OwnBillsPlace,
  nowMs: number,
  payments: readonly LedgerPayment[] = [],
): OwnBillsView | null {
  const { dataDirectory } = place;
  const { self, treasurer, treasurerName } = place.standing;
  const received = readReceivedList(dataDirectory, self);
  if (received === null || received.list.bills.length === 0) return null;
  const { list, receivedMs, treasurer: sentBy } = received;
  const found = list.bills.flatMap((listed) => {
    const bill = readOwnBill(place, listed.hash);
    return bill === null ? [] : [{ ...listed, bill }];
  });
  const isUnconfirmed = !isFromConfirmed(received, place);
  const sender =
    treasurer?.gateway !== sentBy || !treasurerName
      ? null
      : shownName(treasurerName, readDisplayNames(dataDirectory));
  const newest = isUnconfirmed
    ? undefined
    : found.find(({ hash }) => hash === newestListed(list.bills)?.hash)?.bill;
  const previous = newestListed(found.filter(({ bill }) => bill.issuedMs !== newest?.issuedMs))?.bill;
  const unlisted = payments.filter(({ sequence }) => sequence > list.sequence);
  return {
    currency: list.currency,
    digits: list.digits,
    sender,
    receivedMs,
    isUnconfirmed,
    bills: found
      .map(({ bill, ...listed }) =>
        ownBillOf(listed, isUnconfirmed ? { ...bill, terms: undefined } : bill, list, nowMs),
      )
      .sort((one, other) => other.number - one.number),
    missing: list.bills.length - found.length,
    transfer: newest === undefined ? null : transferOf(newest, previous, lessPayments(list, unlisted)),
    isBehind: unlisted.length > 0 || list.revision < (treasurer?.revisions[0].number ?? 0),
  };
}

/** Returns the document of one of this household's bills, or null if it has none with this hash. */
export function ownBillDocument(place: OwnBillsPlace, hash: string): BillDocument | null {
  const received = readReceivedList(place.dataDirectory, place.standing.self);
  const listed = received?.list.bills.find((one) => one.hash === hash);
  const bill = listed && readOwnBill(place, listed.hash);
  if (!received || !listed || !bill) return null;
  // A withdrawn bill, or one with a former IBAN, may come from a gateway that had claimed the accounts by itself.
  const iban = readOwnBill(place, (newestListed(received.list.bills) ?? listed).hash)?.terms?.iban;
  const hasFormerIban = listed.state !== "settled" && (bill.terms?.iban ?? iban) !== iban;
  if (isFromConfirmed(received, place) && listed.state !== "withdrawn" && !hasFormerIban)
    return documentOf(bill);
  return { ...documentOf(bill), terms: null, isPaymentWithheld: true };
}

/** Returns the bills that were received under a key, without those that the treasurer no longer lists. */
export function listedBills(files: BillFiles, self: string): readonly Bill[] {
  const listed = readReceivedList(files.dataDirectory, self)?.list.bills ?? [];
  return listed
    .filter(({ state }) => state !== "withdrawn")
    .flatMap(({ hash }) => readOwnBill(files, hash) ?? []);
}

function newestListed<One extends ListedBill>(bills: readonly One[]): One | undefined {
  return newestBill(bills.filter(({ state }) => state !== "withdrawn"));
}

function isFromConfirmed(received: ReceivedList, { standing }: OwnBillsPlace): boolean {
  return standing.treasurer?.gateway === received.treasurer && standing.isConfirmed === true;
}

/** Returns the bill as it was written, because its hash depends on the order of its fields. */
function readOwnBill({ dataDirectory, isBill }: BillFiles, hash: Hash): Bill | null {
  try {
    const bill: Bill = JSON.parse(readOwnBillText(dataDirectory, hash) ?? "null");
    // The schema does not check the time zone and the currency.
    return isBill(bill) && dateAt(timeOf(bill), bill.issuedMs) && documentOf(bill) ? bill : null;
  } catch {
    return null;
  }
}

function ownBillOf(listed: ListedBill, bill: Bill, { currency, digits }: BillList, nowMs: number): OwnBill {
  const { figures, style, terms } = bill;
  const dayAt = (ms: number) => dateAt(timeOf(bill), ms);
  const supplied = suppliedSpan(figures);
  const totalCents = figures.totalCents + (figures.balanceRoundingCents ?? 0);
  const dueDate = (totalCents > 0 && terms?.dueDate) || null;
  const isOverdue = listed.state === "open" && listed.openCents > 0 && dueDate && dueDate < dayAt(nowMs);
  const isPartlyOpen = listed.openCents !== 0 && listed.openCents !== totalCents;
  return {
    ...listed,
    rest: isPartlyOpen ? { cents: Math.abs(listed.openCents), currency, digits } : null,
    currency: style.currency,
    digits: style.digits,
    totalCents,
    dueDate,
    printedNumber: printedNumber(style, listed.number),
    firstDay: dayAt(supplied.fromMs),
    lastDay: dayAt(supplied.toMs - 1),
    ...(isOverdue && { state: "overdue", date: laterDate(dueDate, 1) }),
  };
}

/** Stops asking for what has been paid since. Only the treasurer's next list can ask for more. */
function lessPayments(list: BillList, payments: readonly LedgerPayment[]): BillList {
  const paidCents = Math.max(
    0,
    centsOf(
      totalOf(payments, ({ amount }) => amount),
      list,
    ),
  );
  return { ...list, transferCents: Math.max(0, list.transferCents - paidCents) };
}

/** The code asks for what is open now, which differs from the bill's own code after a part payment. */
function transferOf(
  newest: Bill,
  previous: Bill | undefined,
  { transferCents: cents, currency, digits }: BillList,
): OwnTransfer | null {
  if (cents === 0) return null;
  const bill = documentOf(newest);
  const { terms, reference } = bill;
  const asked: BillDocument = {
    ...bill,
    dueCents: cents,
    paymentsSince: [],
    isCarriedForward: false,
    style: { ...bill.style, currency, digits },
    terms: terms && { ...terms, directDebit: null },
  };
  const { holder = "", iban = null, bic = null } = terms ?? {};
  const code = swissCodeOf(asked) ?? paymentCodeOf(asked);
  const isPayeeChanged = Boolean(payeeOfBill(newest, previous)?.former);
  return { cents, holder, iban, bic, reference, code, isPayeeChanged };
}
