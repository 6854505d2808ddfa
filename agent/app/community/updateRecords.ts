/**
 * Brings the stored open records of a community up to date. It usually reads only the files that were added since.
 *
 * All years are read again for a member whose new record is a return or a reversal, or is dated in closed time. After
 * a cancelled order or a restore, they are read for all members.
 *
 * @source docs/reference/accounts.md, "Files"
 */

import { isDeepStrictEqual } from "node:util";
import { pause } from "../../base/pausable.ts";
import { conversionsOf } from "../../config/policy/datedSettings.ts";
import { bankRowsVersions } from "../../config/stored/bankRowsFiles.ts";
import { byAccount } from "../accounts/books/accountRecords.ts";
import { batchVersions, readBatch, summaryOf } from "../accounts/sepa/batchFiles.ts";
import { type Closing, closeRecords, type OpenRecords, takesBack } from "./closeRecords.ts";
import { listVersions, readMovements } from "./communityPayments.ts";
import { readOpenRecords, type Sources, type StoredRecords, writeOpenRecords } from "./openRecordsFile.ts";
import { numbersOf, type RecordFiles, readRecordFiles } from "./recordFiles.ts";

/** The members whose records of all years are read together have about this many bills, which fits a gateway's heap. */
const BILLS_PER_PASS = 20_000;

export type RecordsPlace = Closing & { readonly dataDirectory: string; readonly accounts: readonly string[] };

/** @throws BillingError `SEPA_RECORD_DAMAGED`; FileError */
export async function updateRecords(place: RecordsPlace): Promise<StoredRecords> {
  const { dataDirectory, accounts, issued } = place;
  const sources = await sourcesOf(place);
  const found = readOpenRecords(dataDirectory);
  const stored = found !== null && isContinued(found.sources, sources, place) ? found : null;
  const hasAll = accounts.every((account) => stored?.accounts.has(account));
  if (stored !== null && hasAll && isDeepStrictEqual(stored.sources, sources)) return stored;
  const continued =
    stored === null ? new Map<string, OpenRecords>() : await continuedRecords(place, stored, sources);
  const others = accounts.filter((account) => !continued.has(account));
  const size = Math.ceil((accounts.length * BILLS_PER_PASS) / Math.max(1, issued.entries.length));
  for (let at = 0; at < others.length; at += size)
    for (const records of await recordsOfAllYears(place, sources, others.slice(at, at + size)))
      continued.set(records.account, records);
  const updated = { ...(await indexOf(dataDirectory, sources, stored)), sources, accounts: continued };
  await writeOpenRecords(dataDirectory, updated);
  return updated;
}

async function sourcesOf({ dataDirectory, issued: { entries }, terms }: RecordsPlace): Promise<Sources> {
  return {
    settings: `${terms.digits} ${conversionsOf(terms.settings).length}`,
    bills: { count: entries.length, lastHash: entries.at(-1)?.hash ?? "" },
    lists: await listVersions(dataDirectory),
    batches: await batchVersions(dataDirectory),
    rows: await bankRowsVersions(dataDirectory),
  };
}

/** Returns true if files were only added, apart from the bank's rows. Cancelling an order changes its SEPA file. */
function isContinued(before: Sources, now: Sources, { issued }: RecordsPlace): boolean {
  return (
    before.settings === now.settings &&
    before.bills.lastHash === (issued.entries[before.bills.count - 1]?.hash ?? "") &&
    before.lists.every((version, at) => version === now.lists[at]) &&
    before.batches.every((version, at) => version === now.batches[at]) &&
    Object.keys(before.rows).every((year) => year in now.rows)
  );
}

/** Adds the new records. It leaves out the members for whom one of them reaches back into closed time. */
async function continuedRecords(
  place: RecordsPlace,
  { sources: before, accounts }: StoredRecords,
  now: Sources,
): Promise<Map<string, OpenRecords>> {
  const { dataDirectory, issued } = place;
  const years = Object.keys(now.rows).filter((year) => now.rows[year] !== before.rows[year]);
  const added: RecordFiles = {
    lists: numbersOf(now.lists).slice(before.lists.length),
    batches: numbersOf(now.batches).slice(before.batches.length),
    years,
  };
  const addedOf = await readRecordFiles(dataDirectory, added, () => 0);
  const billsOf = byAccount(issued.entries.slice(before.bills.count));
  const lastKnown = issued.entries[before.bills.count - 1]?.number ?? 0;
  const continued = new Map<string, OpenRecords>();
  for (const account of place.accounts) {
    await pause();
    const isNew = issued.current(account).every(({ number }) => number > lastKnown);
    const own = accounts.get(account) ?? (isNew ? noRecords(account) : undefined);
    if (own === undefined) continue;
    const { movements, orders, bankRows } = addedOf(account);
    const olderEnd = issued.numbered(own.olderBill)?.to ?? 0;
    const reachesBack =
      movements.some((one) => takesBack(one) || Date.parse(one.date) < own.fromMs) ||
      billsOf(account).some((entry) => entry.from < olderEnd || issued.startMs(entry) < own.fromMs);
    if (reachesBack) continue;
    const records = {
      ...own,
      movements: [...own.movements, ...movements],
      orders: [...own.orders, ...orders],
      bankRows: [
        ...own.bankRows.filter(({ date }) => !years.some((year) => date.startsWith(year))),
        ...bankRows,
      ],
    };
    const closed = await closeRecords(records, place);
    // A new order can take a payment that named none, and the older order then needs a closed one.
    if (closed.fromMs >= own.fromMs) continued.set(account, closed);
  }
  return continued;
}

function noRecords(account: string): OpenRecords {
  return { account, knownFromMs: 0, fromMs: 0, movements: [], orders: [], bankRows: [] };
}

async function recordsOfAllYears(
  place: RecordsPlace,
  { lists, batches, rows }: Sources,
  accounts: readonly string[],
): Promise<readonly OpenRecords[]> {
  const wanted = new Set(accounts);
  const recordsOf = await readRecordFiles(
    place.dataDirectory,
    { lists: numbersOf(lists), batches: numbersOf(batches), years: Object.keys(rows) },
    (account) => (wanted.has(account) ? 0 : Number.POSITIVE_INFINITY),
  );
  const closed: OpenRecords[] = [];
  for (const account of accounts) {
    await pause();
    closed.push(await closeRecords(recordsOf(account), place));
  }
  return closed;
}

/** Describes each file, so that a reader of some time can leave out the older ones. */
async function indexOf(
  dataDirectory: string,
  sources: Sources,
  stored: StoredRecords | null,
): Promise<Pick<StoredRecords, "listsEndMs" | "batches">> {
  const listsEndMs = [...(stored?.listsEndMs ?? [])];
  const batches = [...(stored?.batches ?? [])];
  for (const number of numbersOf(sources.lists).slice(listsEndMs.length))
    listsEndMs.push(
      (await readMovements(dataDirectory, number)).reduce((end, { atMs }) => Math.max(end, atMs), 0),
    );
  for (const number of numbersOf(sources.batches).slice(batches.length))
    batches.push(summaryOf(await readBatch(dataDirectory, number)));
  return { listsEndMs, batches };
}
