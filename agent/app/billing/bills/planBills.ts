/**
 * Determines which bills a period needs. No interval is billed twice to the same account: an issued bill
 * stays valid until it is corrected, and the time before and after it gets separate bills.
 *
 * @source docs/guides/administrator/bills.md, "Correct a bill"
 */

import type { Bill, BillsView } from "../../../api/printed/bills.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { readBillTexts } from "../../../config/stored/billTextsFile.ts";
import type { Tenants } from "../../../config/stored/tenantsFile.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import { microCoinsOf } from "../../../core/market/coins.ts";
import { costOf } from "../../../core/market/settle.ts";
import { HOUSE, type SiteAccount } from "../../../core/market/siteAccount.ts";
import type { AccountStep, BillEntry } from "../../../core/site/accountSteps.ts";
import { bookingOf, moveBookings } from "../accounts/balances.ts";
import type { Bookkeeper } from "../accounts/bookkeeper.ts";
import { eventsOf, localText, type SiteAccounts, withSteps } from "../accounts/siteAccounts.ts";
import {
  beginsClockChangeDay,
  type PeriodUsage,
  sumOfKinds,
  type UsageItem,
  usageOf,
} from "../accounts/usage.ts";
import { BillingError } from "../billingError.ts";
import { asCorrection, isUnchanged } from "./billChanges.ts";
import { billHash, billLostError, loadBill } from "./billFiles.ts";
import { draftBill } from "./draftBill.ts";
import { ENERGY_KINDS, figuresOf } from "./figures.ts";
import { standingBookings } from "./standingCharges.ts";

/** The accounts and the period to bill, and the settings to use. */
export type BillRequest = {
  readonly accounts: readonly SiteAccount[];
  readonly period: Period;
  readonly settings: BillSettings;
  readonly tenants: Tenants;
  /** Whether to issue corrections for bills that no longer match the accounts or the tenant's details. */
  readonly corrects: boolean;
  readonly nowMs: number;
};

/** A new, issued or outdated bill, with the items from which its figures are computed. */
export type PlannedBill = {
  readonly standing: BillsView["bills"][number]["standing"];
  readonly bill: Bill;
  readonly items: readonly UsageItem[];
};

/**
 * The bills of a period, the ledger steps that issue the new ones, and the period's usage after those steps.
 */
export type BillPlan = {
  readonly bills: readonly PlannedBill[];
  readonly steps: readonly AccountStep[];
  readonly usage: PeriodUsage;
};

type Part = Period & { readonly account: SiteAccount; readonly issued: BillEntry | null };

/**
 * Plans the bills of a period without signing or saving them.
 *
 * Postings for late moves, a fixed price and whole days are applied first, so that each bill shows the true balance.
 * New bills are numbered consecutively, because the ledger accepts a bill only under the next number.
 *
 * @throws BillingError `BILL_OVERLAPS`, `BILL_FILE_LOST`, `BOOKS_GONE`
 */
export async function planBills(
  keeper: Bookkeeper,
  read: SiteAccounts,
  order: BillRequest,
): Promise<BillPlan> {
  const parts = order.accounts
    .flatMap((account) => partsOf(read, account, order.period))
    .sort((one, other) => one.from - other.from || one.to - other.to);
  const siteAccounts = await keeper.splitAt(
    read,
    parts.flatMap(({ from, to }) => [from, to]),
  );
  const { dataDirectory } = keeper.place;
  const kept = new Map<Part, Bill | null>();
  for (const part of parts) if (part.issued) kept.set(part, await loadBill(dataDirectory, part.issued));
  const steps = [...moveBookings(siteAccounts), ...tariffBookings(siteAccounts, parts, order)];
  steps.push(...wholeDayBookings(withSteps(siteAccounts, steps), parts, kept, order));
  const posted = withSteps(siteAccounts, steps);
  const [bankDetails, texts] = [await readBankDetails(dataDirectory), await readBillTexts(dataDirectory)];
  const [usageIn, sources] = [usages(posted), { ...order, bankDetails, texts, usageIn: usages(posted) }];
  let number = Math.max(
    siteAccounts.state.accounts?.bills ?? 0,
    eventsOf(siteAccounts, "bill").at(-1)?.number ?? 0,
  );
  const bills = parts.flatMap((part): PlannedBill[] => {
    const { account, from, to, issued } = part;
    const usage = usageIn({ from, to });
    const [{ items }, old] = [usage.of(account), kept.get(part)];
    const draft = draftBill(usage, account, sources);
    const holds = !!old && isUnchanged(old, draft);
    if (issued !== null && (holds || !order.corrects)) {
      if (!old) throw billLostError(issued);
      return [{ standing: holds ? "issued" : "outdated", bill: old, items }];
    }
    if (issued === null && items.length === 0) return [];
    number += 1;
    const bill = { ...(old ? asCorrection(draft, old) : draft), number, corrects: issued?.number ?? null };
    steps.push({ kind: "bill", number, account, from, to, hash: billHash(bill), corrects: bill.corrects });
    return [{ standing: "new", bill, items }];
  });
  return { bills, steps, usage: usageIn(order.period) };
}

/** Extracts the language and format settings that are stored in each bill. */
export function styleOf({ language, currency, digits, timeZone }: BillSettings): Bill["style"] {
  return { language, currency, digits, timeZone };
}

/** Returns an account's bills that no correction has replaced, in chronological order. */
export function currentBills(siteAccounts: SiteAccounts, account: SiteAccount): readonly BillEntry[] {
  const own = eventsOf(siteAccounts, "bill").filter((bill) => bill.account === account);
  return own
    .filter(({ number }) => own.every(({ corrects }) => corrects !== number))
    .sort((one, other) => one.from - other.from);
}

function partsOf(siteAccounts: SiteAccounts, account: SiteAccount, period: Period): readonly Part[] {
  const parts: Part[] = [];
  let { from } = period;
  for (const issued of currentBills(siteAccounts, account)) {
    if (issued.to <= period.from || issued.from >= period.to) continue;
    if (issued.from < from || issued.to > period.to) {
      const why = `bill ${issued.number} of account ${account} covers --from ${localText(siteAccounts, issued.from)} --to ${localText(siteAccounts, issued.to)}`;
      throw new BillingError("BILL_OVERLAPS", { why });
    }
    parts.push({ account, from, to: issued.from, issued: null }, { ...issued, issued });
    from = issued.to;
  }
  return [...parts, { account, from, to: period.to, issued: null }].filter((part) => part.from < part.to);
}

/**
 * Returns the postings that adjust each account to the fixed price of `basis: registers`. The ledger has
 * already charged every interval at its own price, so the difference is posted against the house.
 */
function tariffBookings(
  siteAccounts: SiteAccounts,
  parts: readonly Part[],
  { settings, corrects }: BillRequest,
): readonly AccountStep[] {
  if (settings.basis !== "registers") return [];
  const [usageIn, price] = [usages(siteAccounts), microCoinsOf(settings.price ?? "0")];
  return parts.flatMap(({ account, from, to, issued }) => {
    if (issued !== null && !corrects) return [];
    const { items } = usageIn({ from, to }).of(account);
    const lacking =
      costOf(sumOfKinds(items, "metered").wh, price) + sumOfKinds(items, ...ENERGY_KINDS).amount;
    // A posting in the first interval of such a day would count as a standing charge.
    const at = beginsClockChangeDay(siteAccounts, to - 1) ? Math.max(from, to - 2) : to - 1;
    return bookingOf("tariff", [account, HOUSE], lacking, at);
  });
}

/**
 * Returns the postings that make standing charges count whole days. A bill that stays valid gets none, because
 * the posting would outdate it.
 */
function wholeDayBookings(
  siteAccounts: SiteAccounts,
  parts: readonly Part[],
  kept: ReadonlyMap<Part, Bill | null>,
  { settings, tenants, corrects }: BillRequest,
): readonly AccountStep[] {
  const usageIn = usages(siteAccounts);
  return parts.flatMap((part) => {
    const { account, from, to, issued } = part;
    if (issued !== null && !corrects) return [];
    const [usage, old] = [usageIn({ from, to }), kept.get(part)];
    const { name = "", address = "" } = tenants[account] ?? {};
    const holds =
      old && isUnchanged(old, { figures: figuresOf(usage, account, settings), letter: { name, address } });
    return holds ? [] : standingBookings(usage, account);
  });
}

/**
 * Returns a version of `usageOf` that caches its last result, because consecutive bills usually cover the
 * same period.
 */
function usages(siteAccounts: SiteAccounts): (period: Period) => PeriodUsage {
  let last: PeriodUsage | null = null;
  return (period) => {
    if (last?.period.from !== period.from || last.period.to !== period.to)
      last = usageOf(siteAccounts, period);
    return last;
  };
}
