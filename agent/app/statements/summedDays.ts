/**
 * Reads the part of a summary that the daily totals cover, which is every UTC day that lies wholly within its
 * period.
 *
 * @source docs/reference/statements.md, "Time and memory"
 */

import type { NeighbourSums } from "../../core/ledger/reports/neighbourSums.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import { joinedSums, type RunningSums } from "../../core/ledger/reports/statementSums.ts";
import { DAY_MS } from "../../core/units.ts";
import { HeldChain } from "../../history/totals/heldChain.ts";
import {
  addNeighboursOf,
  countedTotals,
  HouseholdSums,
  type HouseholdTotals,
} from "../../history/totals/householdTotals.ts";
import { householdFiles } from "../../history/totals/openTotals.ts";
import {
  type BlockExtent,
  seriesOf,
  type TotalsFile,
  type TotalsFiles,
} from "../../history/totals/totalsFiles.ts";
import type { DatedPeriod } from "../../input/calendar.ts";
import { archivesUpTo } from "../ledger/reader/history.ts";
import type { OpenLedger } from "../ledger/source.ts";
import type { HouseholdQuery } from "./householdLedger.ts";

/** The sums of a day or a month. */
export type DatedSums = DatedPeriod & { readonly sums: RunningSums };

/** Splits a period into the days or months of a summary. */
export type PartsOf = (period: Period) => readonly DatedPeriod[];

/** Consecutive blocks whose sums come from the daily totals. */
export type SummedDays = BlockExtent & { readonly parts: DatedSums[]; readonly neighbours: NeighbourSums };

/**
 * Returns each unbroken series of days that have a usable totals file, oldest first. There are no such files
 * for a neighbour.
 */
export async function summedDays(
  { source, context }: OpenLedger,
  files: TotalsFiles,
  { head, keys, period, finalSinceMs }: HouseholdQuery,
  partsOf: PartsOf,
): Promise<readonly SummedDays[]> {
  if ((period.to - period.from) * context.genesis.intervalMs < DAY_MS) return [];
  const archives = await archivesUpTo(source, head.base);
  const archive = source.history.volume.bind(source.history);
  const chain = new HeldChain({ ...source, context, head, archives, archive });
  const since = async () => (await finalSinceMs()) / context.genesis.intervalMs;
  const all: SummedDays[] = [];
  for (const file of await householdFiles(files, chain, seriesOf("household", context, keys), period.from)) {
    const before = all.at(-1);
    if (file.from < Math.max(period.from, before?.to ?? 0) || file.to > period.to) continue;
    const totals = await countedTotals(files.read<HouseholdTotals>(file), file, since);
    const parts = totals && partsOfFile(totals, file, partsOf);
    if (totals === null || parts === null) continue;
    const days: SummedDays =
      before?.to === file.from ? (all.pop() ?? before) : { ...file, parts: [], neighbours: new Map() };
    for (const part of parts) appendPart(days.parts, part);
    addNeighboursOf(totals, file.last, days.neighbours);
    all.push({ ...days, last: file.last, to: file.to });
  }
  return all;
}

/** Appends the sums that follow `parts`. Two pieces of the same day or month are merged into one part. */
export function appendPart(parts: DatedSums[], next: DatedSums): void {
  const last = parts.at(-1);
  if (last?.date !== next.date) parts.push(next);
  else parts[parts.length - 1] = { ...last, to: next.to, sums: joinedSums([last.sums, next.sums]) };
}

/**
 * Splits the sums of one file into local days or months. Returns null if a local day starts inside one of the
 * file's rows.
 */
function partsOfFile(
  totals: HouseholdTotals,
  file: TotalsFile,
  partsOf: PartsOf,
): readonly DatedSums[] | null {
  const parts: DatedSums[] = [];
  for (const part of partsOf({ from: file.from, to: file.to } as Period)) {
    const sums = new HouseholdSums();
    if (sums.addRows(totals, file.from, part) !== part.to) return null;
    parts.push({ ...part, sums: sums.runningSums() });
  }
  return parts;
}
