/**
 * The data that the operations of `accounting.ts` give to the browser. Amounts are in the currency's smallest
 * unit, and an amount that is owed is positive. Days have the form `2027-01-31`.
 */

import type { Bill, CrossCheck } from "../api/printed/bills.ts";

export type AccountRow = {
  /** A tenant's account number, or a household's name in the street. */
  readonly account: string;
  /** The name, address and bank details, as `saveRecipient` takes them. */
  readonly details: Readonly<Record<string, string>>;
  /** The flats that the account has held. Empty in a street. `to` is null while the stay lasts. */
  readonly stays: readonly { readonly point: string; readonly from: string; readonly to: string | null }[];
  /** What the account owes now, including the time that is not billed yet. */
  readonly dueCents: number;
  /** What the latest bill asked for, minus the payments that it does not show. Null before the first bill. */
  readonly openCents: number | null;
  /** The day after the last billed day. */
  readonly billedTo: string | null;
};

export type AccountingOverview = {
  readonly kind: "site" | "street";
  readonly name: string;
  readonly style: Bill["style"];
  readonly today: string;
  /** The first day of the accounts, and the first day that is not completely settled. */
  readonly settled: { readonly from: string; readonly to: string };
  readonly accounts: readonly AccountRow[];
  /** A site's flats, each with its current account or null if it is vacant. Empty in a street. */
  readonly flats: readonly { readonly name: string; readonly account: string | null }[];
  /** The number of signed transactions that are waiting for a block. */
  readonly waiting: number;
  /** Descriptions of signed transactions that had no effect and must be entered again. */
  readonly lost: readonly string[];
};

export type BillsPreview = {
  readonly bills: readonly {
    /** A `waiting` bill is signed, but no block contains it yet. */
    readonly standing: "new" | "waiting" | "issued" | "outdated";
    readonly number: number;
    readonly corrects: number | null;
    readonly account: string;
    readonly name: string;
    readonly wh: number;
    readonly totalCents: number;
    readonly dueCents: number;
  }[];
  /** A site's reconciliation with its main meter and its supplier. Null in a street. */
  readonly check: CrossCheck | null;
  /** The metering points or households whose readings for the period are incomplete. */
  readonly unread: readonly string[];
};

/** How one column of a file was understood. `meaning` is null for a column that is ignored. */
export type ColumnMeaning = { readonly heading: string; readonly meaning: string | null };

export type ImportRow = {
  /** Identifies the row within its file. */
  readonly id: string;
  readonly date: string;
  /** Positive for money that was received. */
  readonly cents: number;
  readonly payer: string;
  readonly reference: string;
  readonly outcome: "book" | "question" | "recorded" | "skipped";
  /** The account that is booked, or the one that a question suggests. */
  readonly account: string | null;
  /** The kind of booking, or the reason for a question or for skipping the row. */
  readonly reason: string;
};

export type ImportPreview = {
  readonly format: string;
  readonly columns: readonly ColumnMeaning[];
  readonly rows: readonly ImportRow[];
};

export type PaymentPreview = {
  readonly account: string;
  readonly date: string;
  /** Positive for money that was received. */
  readonly cents: number;
  /** True if the account already has a payment of this amount on this day. */
  readonly isRepeated: boolean;
};

export type MovesPreview = {
  /** Empty for a move that was typed. */
  readonly columns: readonly ColumnMeaning[];
  readonly moves: readonly {
    readonly flat: string;
    readonly from: string;
    readonly before: string;
    readonly account: string;
    readonly details: Readonly<Record<string, string>>;
    readonly registerWh: number | null;
  }[];
  /** What accounts are charged because a move is backdated. A credit is negative. */
  readonly backdated: readonly { readonly account: string; readonly cents: number }[];
};
