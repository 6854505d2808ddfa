/**
 * Verifies the daily totals against the blocks they were computed from.
 *
 * @source docs/contributing/daily-totals.md, "Checking"
 */

import { join } from "node:path";
import { isDeepStrictEqual } from "node:util";
import { type AccountTotals, AccountTotalsBuilder, changesOf, finalEntriesIn } from "./accountTotals.ts";
import { type HouseholdTotals, HouseholdTotalsBuilder } from "./householdTotals.ts";
import { type OpenedTotals, openTotals, type TotalsSource } from "./openTotals.ts";
import { type ListedRecord, listedRecords, type RecordTotals } from "./recordTotals.ts";
import { TotalsError } from "./totalsError.ts";
import { fileName, type TotalsFile } from "./totalsFiles.ts";

/**
 * The numbers of checked and unused files. Readers ignore unused files, and the agent replaces or removes
 * them.
 */
export type CheckedTotals = { readonly checked: number; readonly unused: number };

/** Wraps the iteration over the days, for example to show progress. */
export type DayWatcher = <Day>(days: readonly Day[]) => AsyncIterable<Day> | Iterable<Day>;

/**
 * Recomputes every file that readers would use, and compares the result with the file.
 *
 * @throws TotalsError `TOTALS_WRONG`, `TOTALS_SOURCE`
 */
export async function checkTotals(
  source: TotalsSource,
  watched: DayWatcher = (days) => days,
): Promise<CheckedTotals> {
  const { files } = source;
  const opened = await openTotals(source);
  const all = (await files.names()).length;
  const days = new Map<string, readonly TotalsFile[]>();
  for (const file of [...opened.household, ...opened.records, ...opened.accounts]) {
    const blocks = `${file.first}-${file.last}`;
    days.set(blocks, [...(days.get(blocks) ?? []), file]);
  }
  let checked = 0;
  for await (const day of watched([...days.values()])) {
    const expected = await addUp(opened, day);
    for (const file of day) {
      const content = files.read<HouseholdTotals | AccountTotals | RecordTotals>(file);
      if (content === null) continue;
      if (!isSame(content, file, expected, opened.chain.whole.first)) {
        const path = join(files.directory, fileName(file));
        throw new TotalsError("TOTALS_WRONG", {
          height: file.first,
          path,
          why: `${path} does not match the blocks it covers`,
        });
      }
      checked += 1;
    }
  }
  return { checked, unused: Math.max(0, all - checked) };
}

/**
 * Recomputes the totals of one day.
 *
 * @param day the day's files, with the accounts file last, because only that may start with blocks that are not held
 */
async function addUp(
  { context, chain, streetHistory, keys, household, records }: OpenedTotals,
  day: readonly TotalsFile[],
) {
  const [file] = day as readonly [TotalsFile];
  const own = new HouseholdTotalsBuilder(keys, context.genesis.intervalMs);
  const accounts = new AccountTotalsBuilder(streetHistory, context.genesis.intervalMs);
  const listed: ListedRecord[] = [];
  const first =
    household.includes(file) || records.includes(file) ? file.first : Math.max(file.first, chain.whole.first);
  let from = file.from;
  let to = file.to;
  for (let at = first; at <= file.last; at += 1) {
    const block = await chain.provenBlock(at);
    own.add(block);
    listed.push(...listedRecords(block));
    if (at >= chain.whole.first) accounts.add(block);
    if (at === file.first) from = block.header.from;
    to = block.header.to + 1;
  }
  return { from, to, own: own.totals(), accounts: accounts.totals(), listed };
}

/**
 * Compares a file with the recomputed totals.
 *
 * @param lowest the first block that is stored in full; readers ignore runs that start before it
 */
function isSame(
  content: HouseholdTotals | AccountTotals | RecordTotals,
  file: TotalsFile,
  expected: Awaited<ReturnType<typeof addUp>>,
  lowest: number,
): boolean {
  if (file.from !== expected.from || file.to !== expected.to) return false;
  if ("rows" in content) return JSON.stringify(content) === JSON.stringify(expected.own);
  if ("records" in content) {
    // A list may have more records than a statement archive, and readers check each one in its block.
    const listed = new Set(content.records.map(String));
    const isUnused = !content.isWhole && file.last >= lowest;
    return isUnused || expected.listed.every((record) => listed.has(String(record)));
  }
  const { balancesWh } = expected.accounts;
  const prunedIntervals = file.to - file.from - balancesWh.length;
  if (JSON.stringify(content.balancesWh.slice(prunedIntervals)) !== JSON.stringify(balancesWh)) return false;
  const held = { first: lowest, last: file.last };
  if (!isDeepStrictEqual(finalEntriesIn(content, held), finalEntriesIn(expected.accounts, held)))
    return false;
  const textsOf = (totals: AccountTotals) =>
    totals.runs
      .filter(({ first }) => first >= lowest)
      .map((run) => JSON.stringify({ ...run, changes: changesOf(totals, run).join(" ") }));
  const right = new Set(textsOf(expected.accounts));
  return textsOf(content).every((text) => right.has(text));
}
