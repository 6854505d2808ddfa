/**
 * A bill or credit note as its recipient reads it. Sites and streets both produce this type, and the HTML page,
 * the PDF, the bookkeeping export and the SEPA files are made from it.
 *
 * "Cents" means the smallest unit of the currency. Amounts that the recipient owes are positive.
 */

import type { Bill, Figures, PaymentTerms, TaxDetails } from "../../../api/printed/bills.ts";

export type BillSpan = { readonly fromMs: number; readonly toMs: number };

/** A charge, or a credit if `cents` is negative. */
export type BillLine = {
  /** In the bill's language, as is `note`. */
  readonly label: string;
  readonly note: string;
  readonly quantity: { readonly wh: number } | { readonly days: number } | null;
  /** The price per kWh or per day in millionths, or null if the line has no price. */
  readonly price: { readonly microCoins: number; readonly isAverage: boolean } | null;
  readonly cents: number;
  readonly taxPercent: number;
  readonly isSale?: true | undefined;
};

/** Money that was received (negative) or paid out (positive). */
export type BillPayment = Figures["payments"][number];

export type BillDocument = BillSpan & {
  /** Null for a draft. */
  readonly number: string | null;
  /** The bill that this one replaces. */
  readonly replaces: ReplacedBill | null;
  readonly issuedMs: number;
  readonly style: Bill["style"];
  /** True for the statement of the issuer's own account, which is neither paid nor booked. */
  readonly isInternal: boolean;
  /** The name of the site or street. */
  readonly origin: string;
  readonly account: string;
  /** The account's payment reference. */
  readonly reference: string;
  /** `issuer`, `notes` and `footer` have several lines, and commas separate the lines of `address`. */
  readonly letter: Bill["letter"];
  /** The flats or homes that were supplied, and when. */
  readonly places: readonly (BillSpan & { readonly name: string })[];
  readonly meters: Figures["meters"];
  /** The share of the metering difference, and the energy that the lines charge. */
  readonly gapWh: number;
  readonly billedWh: number;
  /** Replaces the usual explanation of the metering difference. */
  readonly gapWhy?: string | undefined;
  /** The consumption in this period and in the same period a year earlier. Null if that is not known. */
  readonly comparison: { readonly wh: number; readonly lastYearWh: number } | null;
  /** What sharing saved against the supplier's prices. A bill that did not record it never states it. */
  readonly savedCents?: number | undefined;
  /** Sentences about the final settlement, in the bill's language. */
  readonly remarks?: readonly string[];
  readonly months: Figures["months"];
  readonly lines: readonly BillLine[];
  /** The difference between the total and the sum of the lines. */
  readonly roundingCents: number;
  readonly totalCents: number;
  readonly taxes: Figures["taxes"];
  /** Null on an internal statement, and on a bill that does not separate purchases from sales. */
  readonly taxDetails: TaxDetails | null;
  readonly openingCents: number;
  /** The number of the bill with whose closing balance this one opens. */
  readonly follows: string | null;
  /** True if a later bill has the balance, so that this one asks for no payment. */
  readonly isCarriedForward: boolean;
  /** The opening balance in the former currency. */
  readonly converted: NonNullable<Bill["converted"]> | null;
  readonly payments: readonly BillPayment[];
  /** What is added to the opening balance, the total and the payments to get the ledger's rounded balance. */
  readonly balanceRoundingCents: number;
  /** The balance at the end of the period. */
  readonly dueCents: number;
  /** The payments from the end of the period until the bill was issued. */
  readonly paymentsSince: readonly BillPayment[];
  /** Null on a bill that was issued without terms of payment. */
  readonly terms: PaymentTerms | null;
  /** Leaves out how to pay, and the issuer's notes and footer, which may name a bank account. */
  readonly isPaymentWithheld?: boolean;
  /** Tells the recipient how to check the bill, in the bill's language. */
  readonly checkText: string;
  /** Labelled values that tie the bill to the ledger. */
  readonly marks: readonly (readonly [label: string, value: string])[];
};

/** What a correction needs to know about the bill that it replaces. */
export type ReplacedBill = {
  readonly number: string;
  /** Null if the copy of that bill has been lost. */
  readonly document: BillDocument | null;
};

/**
 * Returns the amount that is still to be paid, or the credit that is still to be paid out.
 *
 * Money that arrives beyond the balance is an advance on the next bill, so it neither creates nor increases a
 * credit. Likewise, a refund can use up a credit or take back such a payment, but never increases the debt.
 */
export function openCents({
  dueCents,
  paymentsSince,
}: Pick<BillDocument, "dueCents" | "paymentsSince">): number {
  const refunded = centsIn(paymentsSince.filter(({ kind }) => kind === "refund"));
  const received = refunded - centsIn(paymentsSince);
  const sentBack = Math.min(refunded, Math.max(received, 0));
  const balance = dueCents - received;
  return Math.max(balance + sentBack, Math.min(balance + refunded, 0), Math.min(dueCents + refunded, 0));
}

/** Returns true if the recipient earned more than they were charged, and has nothing to pay. */
export function isCreditNote(bill: BillDocument): boolean {
  return bill.totalCents < 0 && openCents(bill) <= 0;
}

/** Adds up the net amounts and the tax of the recipient's purchases, or of its sales. */
export function directionTotal(
  bill: Pick<BillDocument, "taxes" | "totalCents">,
  direction: "purchase" | "sale",
) {
  const entries = taxEntries(bill).filter(({ isSale }) => direction === (isSale ? "sale" : "purchase"));
  const netCents = entries.reduce((sum, entry) => sum + entry.netCents, 0);
  const taxCents = entries.reduce((sum, entry) => sum + entry.taxCents, 0);
  return { entries, netCents, taxCents, grossCents: netCents + taxCents };
}

/** Returns the entries of `taxes`. A bill that has none consists of purchases at a rate of 0. */
export function taxEntries({
  taxes,
  totalCents,
}: Pick<BillDocument, "taxes" | "totalCents">): Figures["taxes"] {
  return taxes.length > 0 ? taxes : [{ percent: 0, netCents: totalCents, taxCents: 0 }];
}

/** Returns the part of the total that rounding leaves outside the net amounts and the tax. */
export function taxRoundingCents(bill: Pick<BillDocument, "taxes" | "totalCents">): number {
  return taxEntries(bill).reduce(
    (rest, { netCents, taxCents }) => rest - netCents - taxCents,
    bill.totalCents,
  );
}

/** Adds up the cents of lines or payments. */
export function centsIn(parts: readonly { readonly cents: number }[]): number {
  return parts.reduce((sum, { cents }) => sum + cents, 0);
}
