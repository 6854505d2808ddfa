/**
 * The operations in which the accounts of a site, a street and a community differ. Everything else, such as reading a bank
 * file or writing a PDF, is the same for all and builds on them. Commands and routes call the same operations.
 */

import type { Bill } from "../../api/printed/bills.ts";
import type { BillSettings } from "../../config/policy/billSettings.ts";
import type { Action } from "../../config/stored/accountsHistory.ts";
import type { Staging } from "../../config/stored/accountsJsonFile.ts";
import type { Tenants } from "../../config/stored/tenantsFile.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import type { PolicyTariff } from "../../core/membership/tariff.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { DAY_MS } from "../../core/units.ts";
import { dateAt } from "../../input/calendar.ts";
import type { Community } from "../community/community.ts";
import type { OpenLedger, StateSource } from "../ledger/source.ts";
import type { LedgerPlan } from "../plan.ts";
import type { AccountsOverview } from "./accountingViews.ts";
import type { BillOrder, BillsPlan } from "./bills/billsPlan.ts";
import type { Difference, Reach } from "./bills/findDifferences.ts";
import type { IssuedSeries } from "./bills/issuedSeries.ts";
import type { KnownMovements, Records, Since } from "./books/accountRecords.ts";
import { timeOf, type Valuation } from "./books/movement.ts";
import type { Commit } from "./commitChange.ts";
import type { BillDocument } from "./document/billDocument.ts";
import type { ImportPlan, ImportTerms } from "./payments/importPlan.ts";
import type { OpenAccounts } from "./site/openAccounts.ts";
import type { StreetAccounts } from "./street/streetAccounts.ts";
import { timeInZone } from "./timeInZone.ts";

/** A file that the user has uploaded, or will download. */
export type NamedFile = { readonly name: string; readonly bytes: Uint8Array };

/** The days from `from` up to, but not including, `to`. Both have the form `2027-01-31`. */
export type Days = { readonly from: string; readonly to: string };

/** What an operation is doing, and how much of that is done. `waiting` means waiting for a block. */
export type Progress = {
  readonly stage: "reading" | "signing" | "writing" | "sending";
  readonly percent: number | null;
};

/** The accounts at the ledger's head, including the transactions that are waiting for a block. */
export type Accounting = (
  | {
      readonly kind: "site";
      readonly site: OpenAccounts;
      /** The bills that are signed, but in no block or no second copy yet. */
      readonly waitingBills: readonly BillEntry[];
    }
  | { readonly kind: "street"; readonly street: StreetAccounts }
  | {
      readonly kind: "community";
      readonly community: Community;
      /** The ledger with the members' signed readings. */
      readonly ledger?: OpenLedger<StateSource>;
    }
) & {
  readonly dataDirectory: string;
  readonly settings: BillSettings;
  readonly tenants: Tenants;
  /** Every account that has a recipient, so not a site's own account. */
  readonly recipients: readonly SiteAccount[];
  /** The length of the intervals in which periods are counted. */
  readonly intervalMs: number;
  readonly nowMs: () => number;
  overview(): Promise<AccountsOverview>;
  /** Returns the prices on the ledger that name the currency and the time zone, if there are any. */
  tariff(): Promise<PolicyTariff | null>;

  /** Stores a change, unless the accounts have changed since they were read, or may not be written here. */
  readonly change: Commit;
  /** Runs `write`, which sends mail or stores its server, unless the accounts may not be written here. */
  guard<Result>(write: () => Promise<Result>): Promise<Result>;
  readonly issued: IssuedSeries;
  /** Returns the movements of all accounts, also those that wait for a block. It may omit those before `firstDay`. */
  movements(firstDay?: string): Promise<KnownMovements>;
  /** @throws BillingError `SEPA_RECORD_DAMAGED`; FileError */
  records(since: Since): Promise<Records>;
  readonly round: Valuation["round"];
  periodOf(days: Days): Period;
  planBills(order: BillOrder): Promise<BillsPlan>;
  /** Lists the issued bills that no longer match their inputs. */
  differences(reach: Reach): Promise<readonly Difference[]>;
  /** Returns a period's bills that are issued and not replaced, or none while one is waiting. */
  issuedBills(period: Period): Promise<readonly BillDocument[]>;
  /** Returns an issued bill, also one that was replaced, or null if there is none with that number. */
  bill(number: number, options?: { readonly mayBeWaiting: boolean }): Promise<BillDocument | null>;
  document(bill: Bill): Promise<BillDocument>;
  /** @param firstDay the day of the earliest payment that will be compared with the terms */
  importTerms(firstDay: string): Promise<ImportTerms>;
  /**
   * Plans to post payments in their order.
   *
   * @param stored what is committed before they reach the ledger
   */
  planPayments(bookings: ImportPlan["bookings"], terms: ImportTerms, stored: StoredChange): LedgerPlan<null>;
};

/** The arguments of a {@link Commit}. */
export type StoredChange = { readonly action: Action; readonly stage?: Staging };

export type CommunityAccounting = Extract<Accounting, { kind: "community" }>;

export function todayOf({ settings, nowMs }: Pick<Accounting, "settings" | "nowMs">): string {
  return dateAt(timeInZone(settings.timeZone), nowMs());
}

/** Returns the first day whose noon is after all issued bills, or an empty string if there are none. */
export async function firstUnbilledDay({ issued }: Accounting): Promise<string> {
  for (const entry of issued.entries.toSorted((one, other) => other.to - one.to)) {
    const bill = await issued.load(entry);
    if (bill !== null) return dateAt(timeOf(bill), bill.figures.toMs + DAY_MS / 2 - 1);
  }
  return "";
}
