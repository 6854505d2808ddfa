/** Everything that a bill says, in reading order and in its language. The HTML page and the PDF only lay it out. */

import { inGroupsOfFour } from "../../../input/bankIdentifiers.ts";
import { type BillMessages, billMessages } from "../bills/billMessages.ts";
import { type BillDocument, isCreditNote, openCents } from "./billDocument.ts";
import {
  type BillTable,
  changeRows,
  dueRows,
  meterReadingRows,
  paymentRows,
  placesText,
} from "./billTables.ts";
import { chargeTables, type TitledTable } from "./chargeTables.ts";
import { type PaymentCode, paymentCodeOf } from "./paymentCode.ts";

export type Fact = readonly [label: string, value: string];

export type BillContent = {
  readonly w: BillMessages;
  readonly title: string;
  /** The title with the bill's number, or with the notice that it is a draft. */
  readonly name: string;
  readonly subject: string;
  readonly issuer: readonly string[];
  readonly address: readonly string[];
  readonly facts: readonly Fact[];
  readonly due: BillTable;
  /** Says what sharing has saved and what the final settlement has changed. It may be empty. */
  readonly remarks: string;
  /** What the recipient is to do. Null on an internal statement. */
  readonly payment: PaymentAdvice | null;
  readonly tables: readonly TitledTable[];
  /** The months to chart. Empty if a chart would say nothing. */
  readonly months: BillDocument["months"];
  readonly footer: string;
};

export type PaymentAdvice = {
  readonly text: string;
  readonly facts: readonly Fact[];
  readonly code: PaymentCode | null;
  readonly notes: string;
};

/** A bill appears in up to four files of an export, and its QR code takes long to compute. */
const contents = new WeakMap<BillDocument, BillContent>();

/** Formats a bill's content. */
export function contentOf(bill: BillDocument): BillContent {
  const content = contents.get(bill) ?? newContentOf(bill);
  contents.set(bill, content);
  return content;
}

function newContentOf(bill: BillDocument): BillContent {
  const { letter, number, replaces, taxDetails } = bill;
  const issuer = linesOf(letter.issuer || bill.origin, /\n/);
  const w = billMessages(bill.style);
  const isCredit = isCreditNote(bill);
  const title = bill.isInternal ? w.houseTitle : isCredit ? w.creditTitle : w.title;

  // Only an amount that this bill asks for has a due date.
  const isDue = bill.terms !== null && !bill.isInternal && !bill.isCarriedForward && openCents(bill) > 0;
  return {
    w,
    title,
    name: number === null ? `${title} (${w.draft})` : `${title} ${w.numbered(number)}`,
    subject: placesText(bill, w),
    issuer: issuer.toSpliced(1, 0, ...linesOf(taxDetails?.issuerAddress ?? "", /\n/)),
    address: [letter.name, ...linesOf(letter.address, /, /)].filter(Boolean),
    facts: factsOf([
      [isCredit ? w.creditNumber : w.number, number === null ? w.draft : w.numbered(number)],
      [w.replaces, replaces && w.numbered(replaces.number)],
      [w.date, w.dateOf(bill.issuedMs)],
      [w.account, bill.account],
      [w.issuerTaxNumber, taxDetails?.issuerNumber],
      [w.recipientTaxNumber, taxDetails?.recipientNumber],
      [w.dueDate, isDue && bill.terms && w.calendar(bill.terms.dueDate, { dateStyle: "medium" })],
    ]),
    due: dueRows(bill, w),
    remarks: [...(bill.savedCents ? [w.saved(w.money(bill.savedCents))] : []), ...(bill.remarks ?? [])].join(
      " ",
    ),
    payment: bill.isInternal || bill.isPaymentWithheld ? null : adviceOf(bill, w),
    tables: tablesOf(bill, w),
    months: bill.months.length > 1 ? bill.months : [],
    footer: bill.isPaymentWithheld ? "" : (letter.footer ?? ""),
  };
}

function adviceOf(bill: BillDocument, w: BillMessages): PaymentAdvice {
  const { terms, letter } = bill;
  const open = openCents(bill);
  const plain = { facts: [], code: null };
  if (bill.isCarriedForward) return { ...plain, text: w.carriedForward, notes: "" };
  if (terms === null)
    return {
      ...plain,
      text: open > 0 ? w.payWith(bill.account) : open < 0 ? w.creditStays : "",
      notes: letter.notes,
    };
  const { directDebit, recipientIbanEnd } = terms;
  if (open <= 0) {
    const credit = recipientIbanEnd === null ? w.creditStays : w.creditTo(recipientIbanEnd);
    return { ...plain, text: open === 0 ? w.nothingDue : credit, notes: "" };
  }
  const amount = w.money(open);
  const date = w.calendar(terms.dueDate, { dateStyle: "medium" });
  const reference = [w.reference, inGroupsOfFour(terms.reference)] as const;
  if (directDebit !== null)
    return {
      text: w.willCollect(amount, date, recipientIbanEnd ?? ""),
      facts: [[w.creditorId, directDebit.creditorId], [w.mandate, directDebit.mandateId], reference],
      code: null,
      notes: letter.notes,
    };
  return {
    text: w.payBy(amount, date),
    facts: factsOf([
      [w.payee, terms.iban && terms.holder],
      ["IBAN", terms.iban && inGroupsOfFour(terms.iban)],
      ["BIC", terms.bic],
      reference,
    ]),
    code: paymentCodeOf(bill),
    notes: letter.notes,
  };
}

function tablesOf(bill: BillDocument, w: BillMessages): BillContent["tables"] {
  const { replaces, comparison, payments, paymentsSince } = bill;
  const compared = comparison && w.lastYear(w.kwh(comparison.wh, 0), w.kwh(comparison.lastYearWh, 0));
  return [
    replaces?.document && { title: w.changes, table: changeRows(replaces.document, bill, w) },
    ...chargeTables(bill, w),
    bill.meters.length > 0 && {
      title: w.used,
      table: { ...meterReadingRows(bill, { ...w, gapWhy: bill.gapWhy ?? w.gapWhy }), note: compared ?? "" },
    },
    payments.length > 0 && { title: w.paymentsIn, table: paymentRows(payments, w) },
    paymentsSince.length > 0 && { title: w.paymentsAfter, table: paymentRows(paymentsSince, w) },
  ].flatMap((section) => section || []);
}

function factsOf(facts: readonly (readonly [string, string | false | null | undefined])[]): readonly Fact[] {
  return facts.flatMap(([label, value]) => (value ? [[label, value] as const] : []));
}

function linesOf(text: string, separator: RegExp): readonly string[] {
  return text
    .split(separator)
    .map((line) => line.trim())
    .filter(Boolean);
}
