/**
 * Which bills a period needs. No interval of an account is billed twice: what was issued stands until it is corrected,
 * and the time around it gets bills of its own.
 *
 * @source docs/bills.md, "Numbers and corrections"
 */

import { randomBytes } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { Bill, BillsView } from "../../api/printed/bills.ts";
import type { BillSettings } from "../../config/billSettings.ts";
import type { Tenants } from "../../config/tenantsFile.ts";
import type { AccountStep, BillEntry } from "../../core/ledger/accounts/accountSteps.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { microCoinsOf } from "../../core/market/coins.ts";
import { costOf } from "../../core/market/settle.ts";
import { HOUSE, type SiteAccount } from "../../core/market/siteAccount.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import { BillingError } from "../billingError.ts";
import { bookingOf, moveBookings } from "../books/balances.ts";
import type { Bookkeeper } from "../books/bookkeeper.ts";
import { type Books, eventsOf, localText, withSteps } from "../books/books.ts";
import { type PeriodUsage, sumOfKinds, type UsageItem, usageOf } from "../books/usage.ts";
import { billHash, billLost, keptBill } from "./billFiles.ts";
import { ENERGY_KINDS, figuresOf } from "./figures.ts";

export type BillOrder = {
  readonly accounts: readonly SiteAccount[];
  readonly period: Period;
  readonly settings: BillSettings;
  readonly tenants: Tenants;
  /** Issued bills that the books or the names have left behind get successors. */
  readonly corrects: boolean;
  readonly nowMs: number;
};

export type PlannedBill = {
  readonly standing: BillsView["bills"][number]["standing"];
  readonly bill: Bill;
  readonly items: readonly UsageItem[];
};

/** The bills, the steps that issue the new ones, and the whole period with those steps. */
export type BillPlan = {
  readonly bills: readonly PlannedBill[];
  readonly steps: readonly AccountStep[];
  readonly usage: PeriodUsage;
};

type Part = Period & { readonly account: SiteAccount; readonly issued: BillEntry | null };

/** Keeps whoever has the ledger from trying names against a bill's hash. */
const SALT_BYTES = 16;

/** @throws BillingError `BILL_OVERLAPS`, `BILL_FILE_LOST`, `BOOKS_GONE` */
export async function planBills(keeper: Bookkeeper, read: Books, order: BillOrder): Promise<BillPlan> {
  const parts = order.accounts.flatMap((account) => partsOf(read, account, order.period));
  const books = await keeper.cutAt(
    read,
    parts.flatMap(({ from, to }) => [from, to]),
  );
  const steps = [...moveBookings(books), ...tariffBookings(books, parts, order)];
  const usageIn = usages(withSteps(books, steps));
  const bills: PlannedBill[] = [];
  let number = Math.max(books.state.accounts?.bills ?? 0, eventsOf(books, "bill").at(-1)?.number ?? 0);
  for (const { account, from, to, issued } of parts.toSorted(
    (one, other) => one.from - other.from || one.to - other.to,
  )) {
    const usage = usageIn({ from, to });
    const { items } = usage.of(account);
    const draft = draftOf(usage, account, order);
    const kept = issued && (await keptBill(keeper.place.dataDirectory, issued));
    const holds = kept !== null && isSame(kept, draft);
    if (issued !== null && (holds || !order.corrects)) {
      if (kept === null) throw billLost(issued);
      bills.push({ standing: holds ? "issued" : "outdated", bill: kept, items });
    } else if (issued !== null || items.length > 0) {
      number += 1;
      const bill = { ...draft, number, corrects: issued?.number ?? null };
      bills.push({ standing: "new", bill, items });
      steps.push({ kind: "bill", number, account, from, to, hash: billHash(bill), corrects: bill.corrects });
    }
  }
  return { bills, steps, usage: usageIn(order.period) };
}

/** @returns a bill without a number */
function draftOf(
  usage: PeriodUsage,
  account: SiteAccount,
  { settings, tenants, nowMs }: Pick<BillOrder, "settings" | "tenants" | "nowMs">,
): Bill {
  const { genesis, state } = usage.books;
  const { issuer, notes } = settings;
  const { name = "", address = "" } = tenants[account] ?? {};
  return {
    schema: "edso.bill/1",
    number: null,
    corrects: null,
    issuedMs: nowMs,
    site: genesis.microgridId,
    account,
    letter: { issuer, name, address, notes },
    style: styleOf(settings),
    figures: figuresOf(usage, account, settings),
    ledger: { chainId: chainIdOf(genesis), height: state.height, blockHash: state.head },
    salt: randomBytes(SALT_BYTES).toString("hex"),
  };
}

export function styleOf({ language, currency, digits, timeZone }: BillSettings): Bill["style"] {
  return { language, currency, digits, timeZone };
}

/** @returns an account's bills that none has replaced, in order of time */
export function standingBills(books: Books, account: SiteAccount): readonly BillEntry[] {
  const own = eventsOf(books, "bill").filter((bill) => bill.account === account);
  return own
    .filter(({ number }) => own.every(({ corrects }) => corrects !== number))
    .sort((one, other) => one.from - other.from);
}

function partsOf(books: Books, account: SiteAccount, period: Period): readonly Part[] {
  const parts: Part[] = [];
  let { from } = period;
  for (const issued of standingBills(books, account)) {
    if (issued.to <= period.from || issued.from >= period.to) continue;
    if (issued.from < from || issued.to > period.to) {
      const why = `bill ${issued.number} of ${account} is --from ${localText(books, issued.from)} --to ${localText(books, issued.to)}`;
      throw new BillingError("BILL_OVERLAPS", { why });
    }
    parts.push({ account, from, to: issued.from, issued: null }, { ...issued, issued });
    from = issued.to;
  }
  return [...parts, { account, from, to: period.to, issued: null }].filter((part) => part.from < part.to);
}

/** Where the registers alone are priced, the house bears what the quarter-hours came to beyond that. */
function tariffBookings(
  books: Books,
  parts: readonly Part[],
  { settings, corrects }: BillOrder,
): readonly AccountStep[] {
  if (settings.basis !== "registers") return [];
  const [usageIn, price] = [usages(books), microCoinsOf(settings.price ?? "0")];
  return parts.flatMap(({ account, from, to, issued }) => {
    if (issued !== null && !corrects) return [];
    const { items } = usageIn({ from, to }).of(account);
    const lacking =
      costOf(sumOfKinds(items, "metered").wh, price) + sumOfKinds(items, ...ENERGY_KINDS).amount;
    return bookingOf("tariff", [account, HOUSE], lacking, to - 1);
  });
}

/** Most bills are of the same period as the one before. */
function usages(books: Books): (period: Period) => PeriodUsage {
  let last: PeriodUsage | null = null;
  return (period) => {
    if (last?.period.from !== period.from || last.period.to !== period.to) last = usageOf(books, period);
    return last;
  };
}

function isSame(kept: Bill, draft: Bill): boolean {
  const said = ({ figures, letter, style }: Bill) => [figures, letter, style];
  return isDeepStrictEqual(said(kept), said(draft));
}
