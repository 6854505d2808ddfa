/**
 * The operations in which a site and a street differ when the month's accounts are done in the web UI. Each
 * implements them with the functions that its commands use. Everything else, such as reading a bank file or
 * writing a PDF, is the same for both and builds on these operations.
 */

import type { BillSettings } from "../../config/policy/billSettings.ts";
import type { Identity } from "../../ports/signer.ts";
import type { AccountsOverview, BillsPreview, MovesPreview } from "./accountingViews.ts";
import type { BillDocument, BillPayment } from "./document/billDocument.ts";
import type { ImportTerms, PaymentBooking } from "./payments/importPlan.ts";

/** A file that the user has uploaded, or will download. */
export type NamedFile = { readonly name: string; readonly bytes: Uint8Array };

/** The days from `from` up to, but not including, `to`. Both have the form `2027-01-31`. */
export type Days = { readonly from: string; readonly to: string };

/** What an operation is doing, and how much of that is done. `waiting` means waiting for a block. */
export type Progress = {
  readonly stage: "reading" | "signing" | "writing";
  readonly percent: number | null;
};

/**
 * A change that is planned but not made. Before the web UI commits a change, it plans it again and compares
 * the previews. A preview must therefore hold everything that is booked, and nothing that depends on chance
 * or on the time of day.
 */
export type Plan<Preview> = {
  readonly preview: Preview;
  /**
   * Makes the change, without waiting for the block that contains its last transaction.
   *
   * @param admin returns the GridAdmin's keys; a change that signs nothing does not call it
   */
  commit(admin: () => Promise<Identity>): Promise<void>;
};

/** One move that is entered by hand. `to` is an account number, or `vacant`. */
export type TypedMove = Readonly<Record<"flat" | "to" | "on" | "name" | "address" | "register", string>>;

/** An account's newest issued bill, and all of the account's payments up to now. */
export type AccountClaim = { readonly bill: BillDocument; readonly payments: readonly BillPayment[] };

/** The accounts at the ledger's head, including the transactions that are waiting for a block. */
export type Accounting = {
  readonly settings: BillSettings;
  overview(): Promise<AccountsOverview>;
  claims(): Promise<readonly AccountClaim[]>;
  planBills(days: Days, corrects: boolean): Promise<Plan<BillsPreview>>;
  /**
   * Returns the bills of a period that are issued and not replaced, or the drafts of its new bills. There are no
   * issued bills while one of them is waiting for its block.
   */
  bills(days: Days, standing: "issued" | "draft", corrects: boolean): Promise<readonly BillDocument[]>;
  /** Returns an issued bill, also one that was replaced, or null if there is none with that number. */
  bill(number: number): Promise<BillDocument | null>;
  importTerms(): Promise<ImportTerms>;
  /** Posts payments in their order. It resolves when all are submitted, which can take several blocks. */
  book(bookings: readonly (PaymentBooking & { readonly id: string })[], admin: Identity): Promise<void>;
  /** Plans a site's moves. */
  planMoves?(moves: TypedMove | NamedFile, dates?: "dmy" | "mdy"): Promise<Plan<MovesPreview>>;
  /** Ends the membership of a street's household, which keeps its account. */
  moveOut?(account: string, admin: Identity): Promise<void>;
};

/** Reads the accounts. The web UI calls it once for each request, and never for two requests at a time. */
export type OpenAccounting = () => Promise<Accounting>;
