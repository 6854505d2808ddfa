/**
 * Finds the energy that a home used while it had no member: after a move-out or a recovery had removed one household,
 * and before the first reading of the next, if there is one. No block has that energy, but the meters kept counting.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { readBlocks } from "../../ledger/reader/blocks.ts";
import { RECENT_MS } from "../bills/issuedSeries.ts";
import type { Part } from "../bills/runParts.ts";
import type { Run } from "../site/tally.ts";
import type { Household } from "../street/households.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import { addToScan, type BlockScan, openScan } from "./blockScan.ts";
import { addFinding, overlapsOf, UNKNOWN_SIZE } from "./findings.ts";
import { isPaidToOwnSupplier, type LedgerSearch, statedIn } from "./ledgerSearch.ts";
import { shareOf } from "./proposedEnergy.ts";
import type { SettledRuns } from "./unsettledGaps.ts";
import { countedImport, estimatedImport, type Gap, usualImport } from "./usualEnergy.ts";

const CAUSE = "between-households";

/** `left` is the interval after the membership. `last` is missing if this gateway knows no settled reading. */
type Departure = { readonly left: number; readonly last: Run | undefined };

export async function findEnergyBetweenHouseholds(
  street: StreetAccounts,
  search: LedgerSearch,
  scan: BlockScan,
): Promise<void> {
  const lost = new Set(street.households.filter(({ isLost }) => isLost));

  for (const [at, next] of street.households.entries()) {
    const former = formerOf(next, street.households.slice(0, at));
    if (former === undefined) continue;
    lost.delete(former);

    const hasEarlierReading = [...next.keys].some((key) => (scan.opening.get(key)?.sequence ?? 0) > 0);
    if (!hasEarlierReading) await findBetween(street, search, scan, former, next);
  }

  for (const household of lost) await findLostHome(search, household);
}

/** No gateway reads a lost home's meters, and no block says how long it was supplied, so only the treasurer can tell. */
async function findLostHome(search: LedgerSearch, lost: Household): Promise<void> {
  const from = earliestEnd(lost);
  const part = answeringPart(search, lost.account, from);
  if (part === undefined || isPaidToOwnSupplier(search, from)) return;

  const time = { from, to: part.to };
  const times = [{ ...time, meter: lost.member }];
  const stated = await statedIn(search, lost.account, "lost-home", from);
  if (stated.length === 0)
    addFinding(search.findings, part, { ...time, ...UNKNOWN_SIZE, cause: "lost-home", times });
}

/** A dated move names the former household. Without one, it is the last that had the home's name. */
function formerOf(next: Household, earlier: readonly Household[]): Household | undefined {
  const dated = next.tenancy?.moves.find(({ move }) => move.next === next.account)?.move.former;
  return earlier.findLast(({ account, name, hasLeft }) =>
    dated === undefined ? hasLeft && name === next.name : account === dated,
  );
}

async function findBetween(
  street: StreetAccounts,
  search: LedgerSearch,
  { byKey }: BlockScan,
  former: Household,
  next: Household,
): Promise<void> {
  const settled = byKey.get(next.member);
  const first = settled?.runs.toSorted((one, other) => one.from - other.from)[0];
  if (settled === undefined || first === undefined) return;

  const { left, last } = await departureOf(street, former);
  const between = { from: left, to: first.from };
  const gap: Gap = { from: last?.to ?? left, to: first.from, start: last?.end ?? [], end: first.start };
  if (left >= first.from || isPaidToOwnSupplier(search, left)) return;
  const formerRuns = { keys: former.keys, runs: byKey.get(former.member)?.runs ?? [] };
  const lacking = { ...between, wh: await importAfter(search, formerRuns, settled, gap, left) };

  // An amount that the treasurer has billed for a lost home covers an unknown part of this energy.
  const billed = await statedIn(search, former.account, "lost-home", left);
  const isBilled = billed.some(({ doubt }) => doubt.cents !== 0);

  // Until a dated move says otherwise, the next household pays, because a move-out is signed on the day of the move.
  const movedIn = next.tenancy?.from ?? -Infinity;
  const stays = [
    { account: former.account, from: -Infinity, to: movedIn },
    { account: next.account, from: movedIn, to: Infinity },
  ];

  for (const { account, ...stay } of stays) {
    const [time] = overlapsOf([between], [stay]);
    const part = answeringPart(search, account, first.from);
    const stated = (await statedIn(search, account, CAUSE, between.from)).flatMap(({ times }) => times);
    if (!time || !part || stated.some(({ meter }) => meter === former.member)) continue;

    const times = [{ ...time, meter: former.member }];
    const share = shareOf(search, lacking, time, part);
    const figures = isBilled ? { ...share, ...UNKNOWN_SIZE, wh: share.wh } : share;
    if (figures.wh !== 0n) addFinding(search.findings, part, { ...time, ...figures, cause: CAUSE, times });
  }
}

/** Returns the import less the export of the part of a gap that follows the former membership. */
async function importAfter(
  search: LedgerSearch,
  former: Pick<Household, "keys"> & Pick<SettledRuns, "runs">,
  settled: SettledRuns,
  gap: Gap,
  left: number,
): Promise<bigint | null> {
  const counted = countedImport(settled, gap);
  if (counted === null) return usualImport(settled, { from: left, to: gap.to });

  // The counters also include a gap before the removal, whose own doubt proposes the former household's usual energy.
  const before = { from: gap.from, to: left };
  const proposed = await estimatedImport(search, former, { ...settled, runs: former.runs }, before);
  const byTime = (counted * BigInt(left - gap.from)) / BigInt(gap.to - gap.from);
  const rest = counted - (proposed ?? byTime);
  return rest * counted < 0n ? 0n : rest;
}

/** The first reading, or the day of the move, can become known after its time was billed. The next bill then answers. */
function answeringPart({ scopes, source }: LedgerSearch, account: string, at: number): Part | undefined {
  const scope = scopes.find(({ part, to }) => part.account === account && to > at);
  if (scope === undefined) return undefined;

  // Only the recent bills are searched for an earlier decision.
  const isRecent = (scope.to - at) * source.genesis.intervalMs < RECENT_MS;
  return scope.from <= at || isRecent ? scope.part : undefined;
}

/** The ledger's state forgets a member's registers when it leaves, so they come from the blocks of its last days. */
async function departureOf(street: StreetAccounts, former: Household): Promise<Departure> {
  const { ledger, genesis } = street;
  let left = earliestEnd(former);
  let last: Run | undefined;

  const scan = await openScan(street, left - 1);
  const settled = scan.byKey.get(former.member);
  for await (const { block } of readBlocks(ledger.source, scan.last.height + 1, ledger.head.height)) {
    addToScan(scan, block, genesis.intervalMs);
    last = settled?.runs.toSorted((one, other) => one.to - other.to).at(-1);
    left = Math.max(left, last?.to ?? 0, settled?.expectedTo ?? 0);
    if (left <= block.header.to) break;
  }
  return { left, last };
}

/** A membership ends later than this if blocks settled several intervals while it left. */
function earliestEnd(former: Household): number {
  const { from, to } = former.tenancy?.undated ?? former;
  return to ?? from;
}
