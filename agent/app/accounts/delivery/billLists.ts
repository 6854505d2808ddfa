/** Lists each household's bills with their states, for the treasurer's agent. */

import { readBankDetails } from "../../../config/stored/bankDetailsFile.ts";
import type { AccountsRevision } from "../../../core/ledger/state/treasurer.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import {
  type AccountBills,
  type ListedBill,
  MAX_DELIVERED_BILLS,
} from "../../../core/records/billDelivery.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { dateAt } from "../../../input/calendar.ts";
import type { RunningLedger } from "../../../ports/treasury.ts";
import { nullIfLost } from "../bills/billFiles.ts";
import { type IssuedSeries, issuedSeries } from "../bills/issuedSeries.ts";
import { byAccount, readAllRecords } from "../books/accountRecords.ts";
import { billStateOf, transferCents } from "../books/billStates.ts";
import { timeOf } from "../books/movement.ts";
import { booksOf, itemTermsOf } from "../books/readBooks.ts";
import { streetMovements } from "../street/paymentsArchive.ts";
import { readSettledAccounts } from "../street/streetAccounts.ts";
import { roundOwed } from "../street/streetPayments.ts";
import { TreasuryError } from "../street/treasuryError.ts";
import type { StoredAccounts } from "../treasury/storedAccounts.ts";

/**
 * Returns the list of each of these gateways. It holds the bills of only one household in memory at a time.
 *
 * @throws TreasuryError `TREASURER_OUTDATED`; BillingError; FileError; ConfigError
 */
export async function billListsOf(
  stored: StoredAccounts,
  nowMs: () => number,
  { source, context }: RunningLedger,
  revision: AccountsRevision,
  members: readonly MemberId[],
): Promise<ReadonlyMap<MemberId, AccountBills>> {
  if (!(await stored.continues(revision))) throw new TreasuryError("TREASURER_OUTDATED");
  const dataDirectory = stored.directory;
  const street = await readSettledAccounts({
    ledger: source,
    context,
    dataDirectory,
    env: process.env,
    nowMs,
  });
  const { settings, genesis } = street;
  const records = await readAllRecords(dataDirectory, await streetMovements(street));
  const banks = await readBankDetails(dataDirectory);
  const entriesOf = byAccount(street.issued);
  const terms = itemTermsOf({ settings, round: roundOwed, nowMs });
  const lists = new Map<MemberId, AccountBills>();
  for (const member of members) {
    const account = street.households.find(({ keys }) => keys.has(member))?.account ?? "";
    const issued = issuedSeries(dataDirectory, entriesOf(account), genesis.intervalMs);
    const recent = (await issued.recent(issued.current(account)).catch(nullIfLost)) ?? [];
    const books = booksOf({ ...records.of(account), bills: recent }, terms);
    const hasMandate = Boolean(banks[account]?.mandateId);
    const bills: ListedBill[] = [];
    for (const entry of issued.entries.slice(-MAX_DELIVERED_BILLS).reverse()) {
      const state = (await correctionOf(entry, issued)) ?? billStateOf(books, entry.number, hasMandate);
      bills.push({ number: entry.number, hash: entry.hash, ...state });
    }
    const { currency, digits } = settings;
    lists.set(member, { bills, currency, digits, transferCents: transferCents(books, hasMandate) });
  }
  return lists;
}

async function correctionOf({ number }: BillEntry, issued: IssuedSeries) {
  const entry = issued.entries.find(({ corrects }) => corrects === number);
  if (entry === undefined) return null;
  const bill = await issued.load(entry);
  return { state: "corrected", date: bill && dateAt(timeOf(bill), bill.issuedMs), openCents: 0 } as const;
}
