/** The issued bills of a street or a site. Reading them needs no blocks. */

import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import type { Adjustment } from "../../../config/stored/adjustmentsFile.ts";
import type { IssuedEntry } from "../../../config/stored/issuedBillsFiles.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { BillEntry } from "../../../core/site/accountSteps.ts";
import { DAY_MS, type IntervalIndex } from "../../../core/units.ts";
import { billLostError, loadBill, loadRemovedBills } from "./billFiles.ts";

/** A debit without a mandate can be returned for 13 months. Older bills matter only as a balance. */
export const RECENT_MS = 400 * DAY_MS;

export type IssuedSeries = {
  /** All bills in the order of their numbers. */
  readonly entries: readonly IssuedEntry[];
  /** Finds a bill by its number, also one that was replaced. */
  numbered(number: number | undefined): IssuedEntry | undefined;
  /** The intervals at which any bill begins or ends, in order. */
  readonly boundaries: readonly IntervalIndex[];
  /** Returns an account's bills that no correction has replaced, in chronological order. */
  current(account: string): readonly IssuedEntry[];
  /** Returns when a bill's period begins, or 0 without a bill. */
  startMs(entry: BillEntry | undefined): number;
  /** Returns when the first of an account's recent bills begins, or 0 without a bill. */
  recentFromMs(account: string): number;
  /** Returns the current bills that lie within a period. */
  within(period: Period): readonly BillEntry[];
  /** Reads a bill once. Returns null if its file is lost. */
  load(entry: BillEntry): Promise<Bill | null>;
  /** @throws BillingError `BILL_FILE_LOST` */
  read(entry: BillEntry): Promise<Bill>;
  /**
   * Reads the last of the given bills of an account, and the unbroken series of recent ones before it.
   *
   * @throws BillingError `BILL_FILE_LOST` if the last is lost
   */
  recent(entries: readonly BillEntry[]): Promise<readonly Bill[]>;
  /** Reads the bills that a rewind has removed from a site's ledger. */
  removed(): Promise<readonly Bill[]>;
  /** Returns the adjustments that no current bill shows. */
  unbilled<One extends Adjustment>(adjustments: readonly One[]): Promise<readonly One[]>;
};

export function issuedSeries(
  dataDirectory: string,
  entries: readonly BillEntry[],
  intervalMs: number,
): IssuedSeries {
  const replaced = new Set(entries.map(({ corrects }) => corrects));
  const chronological = entries
    .filter(({ number }) => !replaced.has(number))
    .sort((one, other) => one.from - other.from);
  const byAccount = new Map<string, readonly BillEntry[]>(
    groupsOf(chronological, ({ account }) => account).map((own) => [own[0].account, own]),
  );
  const current = (account: string) => byAccount.get(account) ?? [];
  const loaded = new Map<number, Bill | null>();
  const load = async (entry: BillEntry) => {
    if (!loaded.has(entry.number)) loaded.set(entry.number, await loadBill(dataDirectory, entry));
    return loaded.get(entry.number) ?? null;
  };
  const read = async (entry: BillEntry) => (await load(entry)) ?? Promise.reject(billLostError(entry));
  const within = (period: Period) =>
    chronological.filter(({ from, to }) => from >= period.from && to <= period.to);
  const startMs = (entry: BillEntry | undefined) => (entry?.from ?? 0) * intervalMs;
  const recentFromMs = (account: string) => startMs(recentEntries(current(account), intervalMs)[0]);
  const recent = async (own: readonly BillEntry[]) => {
    const bills = [] as Bill[];
    for (const entry of recentEntries(own, intervalMs).reverse()) {
      const bill = await (bills.length === 0 ? read(entry) : load(entry));
      if (bill === null) break;
      bills.unshift(bill);
    }
    return bills;
  };
  const unbilled: IssuedSeries["unbilled"] = (all) => unbilledOf(all, { current, load });
  return {
    entries,
    numbered: (number = 0) => entryNumbered(entries, number),
    boundaries: boundariesOf(entries),
    current,
    startMs,
    recentFromMs,
    within,
    load,
    read,
    recent,
    removed: () => loadRemovedBills(dataDirectory, entries),
    unbilled,
  };
}

function entryNumbered(entries: readonly BillEntry[], number: number): BillEntry | undefined {
  // Only a site that has lost bills has gaps in its numbers.
  const first = entries[0]?.number ?? 1;
  const hasGaps = entries.at(-1)?.number !== first + entries.length - 1;
  return hasGaps ? entries.find((entry) => entry.number === number) : entries[number - first];
}

function recentEntries(own: readonly BillEntry[], intervalMs: number): BillEntry[] {
  const end = own.at(-1)?.to ?? 0;
  return own.filter(({ to }) => (end - to) * intervalMs < RECENT_MS);
}

function boundariesOf(entries: readonly BillEntry[]): readonly IntervalIndex[] {
  const ends = new Set<IntervalIndex>();
  // A skipped number has no period.
  for (const { from, to } of entries) if (from < to) ends.add(from).add(to);
  return [...ends].sort((one, other) => one - other);
}

async function unbilledOf<One extends Adjustment>(
  adjustments: readonly One[],
  { current, load }: Pick<IssuedSeries, "current" | "load">,
): Promise<readonly One[]> {
  const isBilled = async ({ account, afterBill, number }: Adjustment) => {
    for (const entry of current(account).filter((one) => one.number > afterBill))
      if ((await load(entry))?.figures.lines.some((line) => line.adjustment?.number === number)) return true;
    return false;
  };
  const left: One[] = [];
  for (const one of adjustments) if (!(await isBilled(one))) left.push(one);
  return left;
}
