/**
 * The data that the operations of `accounting.ts` give to the browser. Amounts are in the currency's smallest
 * unit, and an amount that is owed is positive. Days have the form `2027-01-31`.
 */

import type { LateEnergy } from "../../api/printed/bills.ts";
import type { CrossCheck } from "../../api/printed/crossCheck.ts";
import type { Doubt } from "../../api/printed/doubts.ts";
import type { SepaOrder, SepaPlanView } from "../../api/printed/sepa.ts";
import type { Member } from "../../config/stored/communityFile.ts";
import type { ColumnReport } from "../../input/columnReport.ts";
import type { LowerTolerance } from "../admin/lowerTolerance.ts";
import type { SoleRole } from "../admin/soleRoles.ts";
import type { Statement } from "./bank/statement.ts";
import type { Payee } from "./payee.ts";
import type { PaymentBooking, PlannedRow } from "./payments/importPlan.ts";
import type { SepaPlan } from "./sepa/planSepa.ts";

export type AccountsOverview = {
  readonly kind: "site" | "street" | "community";
  readonly name: string;
  /** The first day of the accounts, and the first day that is not completely settled. */
  readonly settled: { readonly from: string; readonly to: string };
  /** The days on which a street was a registered or unregistered community, oldest first. `to` is the day after. */
  readonly unbillable?: readonly { readonly from: string; readonly to: string }[];
  /** Says whether a community's newest whole month can be billed, unless it has bills. */
  readonly verdict?: "billable" | "doubtful" | "prevented";
  /** Every account that has a recipient, so not a site's own account. */
  readonly accounts: readonly {
    readonly account: string;
    /** Only a community's account has this. */
    readonly member?: Member;
    /** The flats or the home that the account has held. `to` is null while the stay lasts. */
    readonly stays: readonly { readonly point: string; readonly from: string; readonly to: string | null }[];
    /** What the account owes now, including the time that is not billed yet, but without `unbillable`. */
    readonly dueCents: number;
    /** The day after the last billed day. */
    readonly billedTo: string | null;
  }[];
  /** A site's flats, each with its current account or null if it is vacant. Empty in a street. */
  readonly flats: readonly { readonly name: string; readonly account: string | null }[];
  /** The number of signed transactions that are waiting for a block. */
  readonly waiting: number;
  /** Descriptions of signed transactions that had no effect and must be entered again. */
  readonly lost: readonly string[];
};

/** The issued bills that no longer match their inputs, and the periods in which to correct them. */
export type DifferenceList = {
  readonly texts: readonly string[];
  readonly periods: readonly { readonly from: string; readonly to: string }[];
};

export type BillsPreview = {
  readonly bills: readonly {
    /** A `waiting` bill is signed, but no block contains it yet. */
    readonly standing: "new" | "waiting" | "issued" | "outdated";
    readonly number: number;
    readonly corrects: number | null;
    /** Present if the charges of its time are taken back. */
    readonly isCancelled?: true;
    readonly account: string;
    readonly name: string;
    readonly wh: number;
    readonly totalCents: number;
    /** What the bill asks for, or pays out if it is negative. */
    readonly openCents: number;
  }[];
  /** The total of all bills, what the ledger charged for the same time, and the rounding between the two. */
  readonly check: Pick<CrossCheck, "billedCents" | "billRoundingCents" | "unbilledWh"> & {
    readonly ledgerCents: number;
  };
  /** What the grid operator has allocated to a community in the period, and how much of it is on these bills. */
  readonly allocation?: Readonly<Record<"boughtWh" | "soldWh" | "billedBoughtWh" | "billedSoldWh", number>>;
  /** What the period's own bills charge beyond its energy: fees, adjustments, and changes of earlier bills. */
  readonly otherCents: number;
  /** The numbers of the new bills for a time that was left out before, or that follows a corrected balance. */
  readonly otherPeriods: readonly number[];
  /** The accounts for which the run covers late energy. */
  readonly lateEnergy: LateEnergy;
  readonly differences: DifferenceList;
  /** Further things to know before the bills are issued. */
  readonly warnings: readonly string[];
  /** The metering points or homes whose readings for the period are incomplete. */
  readonly unread: readonly string[];
  /** The accounts whose new bills would name no recipient. */
  readonly unnamed: readonly string[];
  /**
   * The time before the period that this gateway has no bills for, and that the run leaves out. `to` has a time of day
   * unless it is a midnight. If a street has lost those bills, it would use their numbers again.
   */
  readonly unbilledBefore: { readonly from: string; readonly to: string } | null;
  /** Null unless a new bill names a bank account. */
  readonly payee: Payee | null;
  /** True if the GridAdmin has not signed for this gateway as a street's treasurer. */
  readonly isUnconfirmed?: boolean;
  /** The doubts for which bills wait. Their accounts have no new bill in this run. */
  readonly doubts: readonly Doubt[];
};

export type MovesPreview = {
  /** Null for a move that was typed. */
  readonly report: ColumnReport | null;
  readonly moves: readonly {
    readonly flat: string;
    readonly from: string;
    readonly before: string;
    readonly account: string;
    readonly name: string;
    readonly address: string;
    readonly registerWh: number | null;
  }[];
  /** The names and addresses that change for tenants whose move is already recorded. */
  readonly details: readonly Readonly<Record<"account" | "name" | "address", string>>[];
  /** What accounts are charged because a move is backdated. A credit is negative. */
  readonly backdated: readonly { readonly account: string; readonly cents: number }[];
};

/**
 * The largest file that can be uploaded. It holds about 30,000 rows of a bank's CSV file, and reading it stays
 * within the memory limit of systemd/edso-page.service.
 */
export const MAX_UPLOAD_BYTES = 8 * 1_048_576;

/** The rows of a bank file are sent in pages, so that a long file does not overload a phone. */
export const ROWS_PER_PAGE = 100;

/** Answered questions stay among the questions, so that rows do not move while the user works. */
export type RowGroup = "questions" | "book" | "recorded" | "skipped";

export type ImportRow = Pick<
  PlannedRow,
  "id" | "line" | "date" | "payer" | "reference" | "note" | "kind" | "isAnswerable"
> & {
  /** Positive for money that was received. */
  readonly cents: number | null;
  readonly reason: Extract<PlannedRow, { reason: string }>["reason"] | null;
  readonly account: string | null;
  readonly candidates: readonly string[];
  readonly booking: {
    readonly kind: PaymentBooking["kind"];
    readonly cents: number;
    readonly feeCents: number;
  } | null;
};

export type ImportPreview = Pick<
  Statement,
  "format" | "columns" | "mapping" | "isBalanceChecked" | "guessedEncoding"
> & {
  readonly groups: Readonly<
    Record<RowGroup, { readonly count: number; readonly page: number; readonly rows: readonly ImportRow[] }>
  >;
  readonly warnings: readonly string[];
  readonly bookings: number;
  /** True if there is something to store, which may be only rows that belong to no account yet. */
  readonly isChange: boolean;
  readonly inCents: number;
  readonly outCents: number;
  readonly unanswered: number;
};

export type PaymentPreview = {
  readonly account: string;
  readonly date: string;
  /** Positive for money that was received. */
  readonly cents: number;
  /** How many payments of this amount the account already has on this day. */
  readonly repeats: number;
};

export type AdjustmentPreview = {
  readonly account: string;
  readonly cents: number;
  readonly taxPercent: number;
  /** How many adjustments of this amount already wait for the account's next bill. */
  readonly repeats: number;
};

export type SepaPreview = Pick<SepaPlan, "skipped" | "warnings" | "hasReturns"> &
  Pick<SepaPlanView, "changedIbans"> & {
    readonly items: readonly (Pick<SepaOrder, "account" | "cents" | "date"> &
      Readonly<Record<"holder" | "iban", string>>)[];
    readonly payee: Payee | null;
  };

export type MoveOutPreview = {
  readonly account: string;
  /** True if the household has open gaps, whose energy the move-out leaves unsettled. */
  readonly hasOpenGaps: boolean;
  /** True if the end of this membership has already been signed. */
  readonly isSigned: boolean;
  readonly lowerTolerance: LowerTolerance | null;
  /** What only this home provides. */
  readonly soleRoles: readonly SoleRole[];
};
