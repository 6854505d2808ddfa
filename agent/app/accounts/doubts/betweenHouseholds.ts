/**
 * Finds the energy that a home used while it had no member: after a move-out or a recovery had removed one household,
 * and before the first reading of the next. No block has that energy, but the meters kept counting.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { baseHeight } from "../../../core/membership/epoch.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import type { Household } from "../street/households.ts";
import type { BlockScan } from "./blockScan.ts";
import { addFinding, overlapsOf } from "./findings.ts";
import { type LedgerSearch, partOf, statedIn } from "./ledgerSearch.ts";
import { type Gap, gapFigures, isPaidToOwnSupplier, type SettledRuns } from "./unsettledGaps.ts";

const CAUSE = "between-households";

export async function findEnergyBetweenHouseholds(
  search: LedgerSearch,
  households: readonly Household[],
  scan: BlockScan,
): Promise<void> {
  for (const [at, next] of households.entries()) {
    const hasEarlierReading = [...next.keys].some((key) => (scan.opening.get(key)?.sequence ?? 0) > 0);
    const settled = scan.byKey.get(next.member);
    const former = formerOf(next, households.slice(0, at));

    if (former && settled && !hasEarlierReading) await findBetween(search, former, next, settled, scan.from);
  }
}

/** A dated move names the former household. Without one, it is the last that had the home's name. */
function formerOf(next: Household, earlier: readonly Household[]): Household | undefined {
  const dated = next.tenancy?.moves.find(({ move }) => move.next === next.account)?.move.former;
  return earlier.findLast(({ account, name, hasLeft }) =>
    dated === undefined ? hasLeft && name === next.name : account === dated,
  );
}

async function findBetween(
  search: LedgerSearch,
  former: Household,
  next: Household,
  settled: SettledRuns,
  scanFrom: number,
): Promise<void> {
  const [first] = settled.runs.toSorted((one, other) => one.from - other.from);
  if (first === undefined) return;

  // The state keeps a former member's last registers. A gap before its removal is a doubt of its own.
  const { edge = null, gaps = [] } = search.ledger.head.members.get(former.member)?.coverage ?? {};
  const open = edge === null ? gaps.at(-1) : undefined;
  const between = { from: open ? open.to + 1 : await endOfMembership(search, former), to: first.from };
  const start = (open ? open.before : edge)?.registers.flat() ?? [];
  const gap: Gap = { from: open?.from ?? between.from, to: between.to, start, end: first.start };
  if (isPaidToOwnSupplier(search, between)) return;

  // Until a dated move says otherwise, the next household pays, because a move-out is signed on the day of the move.
  const movedIn = next.tenancy?.from ?? -Infinity;
  const stays = [
    { account: former.account, from: -Infinity, to: movedIn },
    { account: next.account, from: movedIn, to: Infinity },
  ];

  for (const { account, ...stay } of stays) {
    const [time] = overlapsOf([between], [stay]);
    const part = partOf(search, account, Math.max(first.from, scanFrom));
    const stated = (await statedIn(search, account, CAUSE, between.from)).flatMap(({ times }) => times);
    if (!time || !part || stated.some(({ meter }) => meter === former.member)) continue;

    const times = [{ ...time, meter: former.member }];
    const figures = gapFigures(search, settled, gap, time, part);
    addFinding(search.findings, part, { ...time, ...figures, cause: CAUSE, times });
  }
}

/** Returns the interval after a former household's last one. A recovery removes it from the start of its epoch. */
async function endOfMembership({ ledger }: LedgerSearch, former: Household): Promise<number> {
  const { to, keys } = former.tenancy?.undated ?? former;
  if (to !== null) return to;

  const epoch = ledger.context.epochs.find(({ recovery }) => recovery?.lost.some((key) => keys.has(key)));
  const first = Math.max(epoch ? baseHeight(epoch) : 0, ledger.base.height) + 1;
  for await (const { block } of readBlocks(ledger.source, first, first)) return block.header.from;
  return ledger.head.nextInterval;
}
