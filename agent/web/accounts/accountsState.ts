/** Builds the state that the accounts screens show, and replaces tenant codes. */

import { type Accounting, todayOf } from "../../app/accounts/accounting.ts";
import type { AccountsOverview } from "../../app/accounts/accountingViews.ts";
import { issuedNumbering } from "../../app/accounts/bills/numbering.ts";
import { byAccount, ONLY_OPEN } from "../../app/accounts/books/accountRecords.ts";
import { openSum } from "../../app/accounts/books/openItems.ts";
import { type AccountBooks, readOpenBooks } from "../../app/accounts/books/readBooks.ts";
import { undeliveredBills } from "../../app/accounts/delivery/undelivered.ts";
import { EntryError } from "../../app/accounts/entryError.ts";
import { mailServerView } from "../../app/accounts/mail/mailServer.ts";
import type { BatchSummary } from "../../app/accounts/sepa/batchFiles.ts";
import { hasUncopiedBills } from "../../app/accounts/site/lastIssued.ts";
import {
  lacksConfirmation,
  standingOf,
  whyNotCurrent,
  whyNotTreasurer,
} from "../../app/accounts/street/treasurer.ts";
import { timeInZone } from "../../app/accounts/timeInZone.ts";
import { whyClosed } from "../../app/community/community.ts";
import { billingDetailsOf } from "../../config/policy/billingDetails.ts";
import { missingSettings } from "../../config/policy/billSettings.ts";
import { settingsOn, tariffNamed, tariffNames } from "../../config/policy/datedSettings.ts";
import {
  type BankDetailsByAccount,
  NO_BANK_DETAILS,
  readBankDetails,
} from "../../config/stored/bankDetailsFile.ts";
import { readDisplayNames } from "../../config/stored/displayNameFiles.ts";
import { type AgentError, isAgentError } from "../../core/errors.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { shownName } from "../../core/membership/displayName.ts";
import { showShortCode } from "../../core/membership/shortCode.ts";
import type { BillEntry } from "../../core/site/accountSteps.ts";
import { DAY_MS } from "../../core/units.ts";
import { dateAt, laterDate } from "../../input/calendar.ts";
import { refusalOf } from "./accountsError.ts";
import type { AccountState, AccountsState } from "./accountsViews.ts";

/** Two years of monthly direct debits and payouts. */
const MAX_BATCHES = 48;

type StoredState = Omit<AccountsState, "changing" | "maxUploadBytes" | "signer">;

export async function accountsState(accounting: Accounting): Promise<StoredState> {
  const { settings, dataDirectory, issued } = accounting;
  const waitingBills = accounting.kind === "site" ? accounting.waitingBills : [];
  const overview = await accounting.overview();
  const banks = await readBankDetails(dataDirectory);
  // A damaged file must not hide the screens on which the manager can repair its effects.
  const damage: unknown[] = [];
  const orNone = (error: unknown): readonly never[] => {
    damage.push(error);
    return [];
  };
  if (accounting.kind === "street") {
    const refusal = whyNotTreasurer(accounting).then((why) => why ?? whyNotCurrent(accounting.street));
    // Without the agent's answer, these may be a neighbour's screens.
    const orDamage = (error: unknown) =>
      isAgentError(error) && error.code.startsWith("API_") ? Promise.reject(error) : orNone(error);
    damage.push(...[(await refusal.catch(orDamage)) ?? []].flat());
  }
  if (accounting.kind === "community") damage.push(...[whyClosed(dataDirectory) ?? []].flat());
  const [records] = await accounting.records(ONLY_OPEN).then((one) => [one], orNone);
  const books = byAccount(records ? await readOpenBooks(accounting, records).catch(orNone) : []);
  const [mailServer = null] = await mailServerView(dataDirectory).then((one) => [one], orNone);
  const accounts = overview.accounts.map(accountStateReader(accounting, banks, books));
  const entries = [...issued.entries, ...waitingBills];
  return withoutDetailsOfOthers({
    ...overview,
    accounts,
    ...(accounting.kind !== "community" && entries.length > 0 && billedPeriods(accounting, entries)),
    damage: damage.map(refusalOf),
    currency: settings.currency,
    digits: settings.digits,
    timeZone: settings.timeZone,
    numbering: await issuedNumbering({ ...issued, entries }),
    today: todayOf(accounting),
    details: billingDetailsOf(settings, todayOf(accounting)),
    settingChanges: settings.changes,
    tariffs: tariffsOf(accounting, accounts),
    hasPricedCurrency: (await accounting.tariff()) !== null,
    canIssue: missingSettings(settings).length === 0,
    mailServer,
    ...(await deliveryState(accounting, damage)),
    batches: (records?.batches ?? []).toReversed().slice(0, MAX_BATCHES).map(batchState),
  });
}

/**
 * Refuses the accounts on a gateway that is not the treasurer's, because they are outdated and not its business.
 *
 * @throws TreasuryError `TREASURER_OTHER`, `TREASURER_UNNAMED`
 */
export async function assertTreasurer(accounting: Accounting): Promise<void> {
  const refusal = await whyNotTreasurer(accounting);
  if (refusal !== null) throw refusal;
}

/**
 * Checks that an account exists.
 *
 * @throws EntryError `ENTRY_INVALID`
 */
export function existingAccount({ recipients }: Accounting, typed: string): SiteAccount {
  const account = recipients.find((one) => one === typed);
  if (account !== undefined) return account;
  throw new EntryError("ENTRY_INVALID", { field: "account" });
}

/** Returns where the bills begin, and the periods of those that reach into several months, each once. */
function billedPeriods(
  { settings, intervalMs }: Accounting,
  entries: readonly BillEntry[],
): Pick<AccountsState, "firstBilledDay" | "billedAcrossMonths"> {
  const time = timeInZone(settings.timeZone);
  const periods = [...new Map(entries.map((one) => [`${one.from} ${one.to}`, one])).values()];
  const start = Math.min(...periods.map(({ from }) => from));
  const monthOf = (day: string) => day.slice(0, "2027-01".length);

  // After a change of the time zone, bills end some hours from midnight. Only the first ones begin at any hour.
  const dayOf = (at: number) => dateAt(time, at * intervalMs + (at === start ? 0 : DAY_MS / 2));
  const billedAcrossMonths = periods
    .map(({ from, to }) => ({ from: dayOf(from), to: dayOf(to) }))
    .filter(({ from, to }) => monthOf(from) < monthOf(laterDate(to, -1)));
  return { firstBilledDay: dayOf(start), ...(billedAcrossMonths.length > 0 && { billedAcrossMonths }) };
}

/** Only the treasurer sees the households' details and what they owe. */
function withoutDetailsOfOthers(state: StoredState): StoredState {
  const isTreasurer = state.otherTreasurer === null && !state.lacksTreasurer;
  return isTreasurer ? state : { ...state, accounts: [], batches: [], mailServer: null };
}

function accountStateReader(
  accounting: Accounting,
  banks: BankDetailsByAccount,
  books: (account: string) => readonly AccountBooks[],
): (one: AccountsOverview["accounts"][number]) => AccountState {
  const { kind, tenants, dataDirectory } = accounting;
  const names = kind === "street" ? readDisplayNames(dataDirectory) : {};
  return (one) => {
    const { name = "", address = "", code } = tenants[one.account as SiteAccount] ?? {};
    const { earlierTax = [], revokedMandates: _, ...bank } = banks[one.account] ?? NO_BANK_DETAILS;
    const [own] = books(one.account);
    return {
      ...one,
      stays: one.stays.map((stay) => ({ ...stay, point: shownName(stay.point, names) })),
      recipient: { name, address, ...bank },
      earlierTax,
      code: kind === "site" && code !== undefined ? showShortCode(code) : null,
      bill: own === undefined ? null : billState(own, todayOf(accounting)),
    };
  };
}

function tariffsOf(accounting: Accounting, accounts: readonly AccountState[]): AccountsState["tariffs"] {
  const { settings } = accounting;
  const inForce = settingsOn(settings, todayOf(accounting));
  const used = accounts.flatMap(({ member }) => member?.holdings ?? []).flatMap(({ tariff }) => tariff ?? []);
  const names = [...new Set([...tariffNames(settings), ...used])];
  return names.map((name) => ({ name, ...tariffNamed(inForce, name) }));
}

async function deliveryState(
  accounting: Accounting,
  damage: readonly unknown[],
): Promise<
  Pick<
    AccountsState,
    | "undelivered"
    | "otherTreasurer"
    | "lacksTreasurer"
    | "asksToDeleteAccounts"
    | "isUnconfirmed"
    | "hasUncopiedBills"
  >
> {
  const other = damage.find((one): one is AgentError => isAgentError(one) && one.code === "TREASURER_OTHER");
  return {
    isUnconfirmed: accounting.kind === "street" && (await lacksConfirmation(accounting.street)),
    hasUncopiedBills: accounting.kind === "site" && hasUncopiedBills(accounting.site),
    undelivered: undeliveredBills(accounting),
    asksToDeleteAccounts:
      accounting.kind === "street" && (await standingOf(accounting.street)).asksToDeleteAccounts === true,
    lacksTreasurer: damage.some((one) => isAgentError(one) && one.code === "TREASURER_UNNAMED"),
    otherTreasurer: other
      ? shownName(`${other.detail.home}`, readDisplayNames(accounting.dataDirectory))
      : null,
  };
}

/** The due date is that of the oldest open bill, so that a new bill does not hide that an earlier one is overdue. */
function billState(
  { bills, items, billedCents, isComplete }: AccountBooks,
  today: string,
): AccountState["bill"] {
  const newest = bills.at(-1);
  if (newest === undefined || !isComplete) return null;
  const dueDate =
    items.find((one) => one.openCents > 0 && one.dueDate !== null)?.dueDate ?? newest.terms?.dueDate ?? null;
  const notDue = items.filter((one) => one.isBilled && one.openCents > 0 && (one.dueDate ?? "") >= today);
  const overdueCents = dueDate !== null && dueDate < today ? Math.max(0, billedCents - openSum(notDue)) : 0;
  return { number: `${newest.number}`, openCents: billedCents, overdueCents, dueDate };
}

function batchState({ id, kind, date, count, cents }: BatchSummary): AccountsState["batches"][number] {
  return { id, order: kind, date, count, cents, isCancelled: count === 0 };
}
