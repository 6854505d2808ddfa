/**
 * The operations with which a site's manager or a street's treasurer does the month's accounts in the web UI.
 * A site and a street each implement them with the functions that their commands use.
 */

import type { Bill } from "../api/printed/bills.ts";
import type { Identity } from "../ports/signer.ts";
import type {
  AccountingOverview,
  BillsPreview,
  ImportPreview,
  MovesPreview,
  PaymentPreview,
} from "./accountingViews.ts";

/** A file that the user has uploaded, or will download. */
export type NamedFile = { readonly name: string; readonly bytes: Uint8Array };

/** The days from `from` up to, but not including, `to`. Both have the form `2027-01-31`. */
export type Days = { readonly from: string; readonly to: string };

/** What an operation is doing, and how much of that is done. `percent` is null if that is unknown. */
export type Progress = {
  readonly stage: "reading" | "signing" | "waiting" | "writing";
  readonly percent: number | null;
};

/**
 * A change that is planned but not made. Before the web UI commits a change, it plans it again and compares
 * the previews, so a preview must hold everything that is booked, and nothing that depends on chance or on the
 * time of day.
 */
export type Plan<Preview> = {
  readonly preview: Preview;
  /** Signs and submits the change. It does not wait for the block that contains the last transaction. */
  commit(admin: Identity): Promise<void>;
};

/** A payment that is entered by hand. The amount is the text that was typed. */
export type TypedPayment = {
  readonly account: string;
  readonly amount: string;
  readonly direction: "in" | "out";
  readonly date: string;
};

/** One move that is entered by hand. `account` is `vacant` for a tenant who moves out without a successor. */
export type TypedMove = Readonly<Record<"flat" | "account" | "on" | "name" | "address" | "register", string>>;

/** What the user has decided about a bank file. */
export type ImportChoices = {
  /** The heading of each column whose meaning the user has set, by meaning. It is kept on commit. */
  readonly columns?: Readonly<Record<string, string>>;
  readonly dates?: "dmy" | "mdy";
  /** The account for each row that was a question, by the row's `id`. Null leaves the row out. */
  readonly answers: Readonly<Record<string, string | null>>;
};

/** The accounts at the ledger's head. The web UI opens them anew for each request, one request at a time. */
export type Accounting = {
  overview(): Promise<AccountingOverview>;
  /** Validates and stores the name, address and bank details of an account. Empty text removes a value. */
  saveRecipient(account: string, details: Readonly<Record<string, string>>): Promise<void>;
  planBills(days: Days, corrects: boolean): Promise<Plan<BillsPreview>>;
  /** Returns the bills of the period that a block contains and no correction has replaced, or the drafts. */
  bills(days: Days, standing: "issued" | "draft"): Promise<readonly Bill[]>;
  /** Returns an issued bill, or null if no block contains that number. */
  bill(number: number): Promise<Bill | null>;
  planImport(file: NamedFile, choices: ImportChoices): Promise<Plan<ImportPreview>>;
  planPayment(typed: TypedPayment): Promise<Plan<PaymentPreview>>;
  /** Only a site has moves. */
  planMoves?(moves: TypedMove | NamedFile, dates?: "dmy" | "mdy"): Promise<Plan<MovesPreview>>;
};
