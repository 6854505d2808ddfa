/** Collects what the search for a street's doubts needs from consecutive blocks, while the bills read them. */

import type { FinalBlock, LateSpan } from "../../../core/ledger/reports/difference.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import type { MeterRole } from "../../../core/membership/meterRoles.ts";
import { rosterOf } from "../../../core/membership/roster.ts";
import type { BoundaryRegisters } from "../../../core/metering/boundaryRegisters.ts";
import { oldestOpen } from "../../../core/metering/coverage.ts";
import { laterInterval } from "../../../core/metering/interval.ts";
import type { LedgerStates } from "../../ledger/reader/states.ts";
import { type LateEntry, type LimitedEnergy, lateEntriesIn, limitedEnergyIn } from "../lateEntries.ts";
import { addRun, type Run } from "../site/tally.ts";
import { billedBlocks } from "../street/billedBlocks.ts";
import type { Household } from "../street/households.ts";
import { openingState, type StreetAccounts } from "../street/streetAccounts.ts";
import { overlapsOf, type Span } from "./findings.ts";
import type { Owner } from "./ledgerSearch.ts";
import type { CatchUp } from "./missingCounters.ts";
import { type UnreadGeneration, unreadGenerationOf } from "./ownUse.ts";
import type { SettledRuns } from "./unsettledGaps.ts";
import { runsIn } from "./usualEnergy.ts";

export type BlockScan = {
  /** The first interval of its blocks. */
  readonly from: number;
  /** What was settled for each member before its blocks. */
  readonly opening: LedgerState["members"];
  /** The height of its last block, and the interval after that block. */
  last: Pick<LedgerState, "height" | "nextInterval">;
  readonly byKey: ReadonlyMap<MemberId, SettledRuns>;
  readonly limited: LimitedEnergy[];
  readonly catchUps: (CatchUp & { readonly member: MemberId; readonly booked: number })[];
  readonly unread: (UnreadGeneration & { readonly member: MemberId })[];
  /** The late energy of more than 35 days. */
  readonly longGaps: LateEntry[];
  /** The late energy that this gateway cannot settle finally. */
  readonly unchecked: (LateSpan & { readonly booked: number })[];
};

/** Begins a scan at the {@link openingState} of an interval. */
export async function openScan({ ledger, households }: StreetAccounts, from: number): Promise<BlockScan> {
  const first = await openingState(ledger, from);
  const byKey = settledRuns(ledger, ownersOf(households), first);
  const found = { limited: [], catchUps: [], unread: [], longGaps: [], unchecked: [] };
  return { from: first.nextInterval, opening: first.members, last: first, byKey, ...found };
}

/** Adds the block that follows the scan's last one. */
export function addToScan(scan: BlockScan, block: FinalBlock, intervalMs: number): void {
  const { height, from: booked, to } = block.header;
  scan.last = { height, nextInterval: laterInterval(to, 1) };

  addRuns(scan.byKey, block);
  scan.limited.push(...limitedEnergyIn(block));
  for (const entry of lateEntriesIn(block)) {
    const { correction, outage } = entry;
    const late = { ...outage, member: correction.member, since: correction.basis?.since };
    if (late.start.length > 0) scan.catchUps.push({ ...late, booked: entry.booked });
    scan.unread.push(
      ...unreadGenerationOf(entry, block, intervalMs).map((one) => ({ ...one, member: correction.member })),
    );
    if (outage.from < oldestOpen(outage.to, intervalMs)) scan.longGaps.push(entry);
  }
  scan.unchecked.push(...(block.final?.unchecked ?? []).map((span) => ({ ...span, booked })));
}

/** Returns the unread generation of the blocks before a scan, as far back as its catch-up readings have purchases. */
export async function unreadBefore(
  street: StreetAccounts,
  { from, catchUps }: Pick<BlockScan, "from" | "catchUps">,
): Promise<BlockScan["unread"]> {
  const earliest = catchUps.reduce((first, one) => Math.min(first, one.from), from);
  if (Math.max(earliest, street.ledger.base.nextInterval) >= from) return [];

  const earlier = await openScan(street, earliest);
  for await (const block of (await billedBlocks(street)).after(earlier.last, from))
    addToScan(earlier, block, street.genesis.intervalMs);
  return earlier.unread;
}

/** Returns the roles of a household's meters in the last of some states that lists it. */
export function rolesIn(
  { context }: LedgerStates,
  { keys }: Owner,
  states: readonly LedgerState[],
): readonly MeterRole[] {
  const members = states.flatMap(({ roster }) => rosterOf(context.genesis, roster).members);
  return members.findLast(({ id }) => keys.has(id))?.meters.map(({ role }) => role) ?? [];
}

export function ownersOf(households: readonly Household[]): readonly Owner[] {
  return households.map((household) => ownerFor(household, households));
}

/** After a dated move, another household of the home pays for a part of this one's membership. */
function ownerFor(household: Household, households: readonly Household[]): Owner {
  const { keys, tenancy } = household;
  const joined = (tenancy?.undated ?? household).from;
  const payers = households.filter((one) => one === household || tenancy?.otherKeys.has(one.member));
  const staysIn = (span: Span) =>
    payers.flatMap(({ account, from, tenancy: own }) => {
      const paid = { from: Math.max(from, joined), to: own?.to ?? span.to };
      return overlapsOf([span], [paid]).map((stay) => ({ ...stay, account }));
    });
  return { keys, staysIn };
}

/** Begins each household's runs with what a state has settled around its open gaps. */
function settledRuns(
  ledger: LedgerStates,
  owners: readonly Owner[],
  state: LedgerState,
): ReadonlyMap<MemberId, SettledRuns> {
  const flat = (boundary: BoundaryRegisters | null | undefined) => boundary?.registers.flat() ?? [];

  return new Map(
    owners.flatMap((owner) => {
      const runs: Run[] = [];
      for (const { gaps, edge } of [...owner.keys].flatMap((key) => state.members.get(key)?.coverage ?? [])) {
        const ends = [
          ...gaps.map(({ from: to, before }) => ({ to, before })),
          { to: state.nextInterval, before: edge },
        ];
        for (const [at, { to, before }] of ends.entries()) {
          const gap = gaps[at - 1];
          const from = gap ? laterInterval(gap.to, 1) : to;
          if (from < to || before !== null)
            runs.push({ from, to, start: flat(gap ? gap.after : before), end: flat(before) });
        }
      }
      const settled = { owner, roles: rolesIn(ledger, owner, [state, ledger.head]), runs, expectedTo: 0 };
      return [...owner.keys].map((key) => [key, settled] as const);
    }),
  );
}

function addRuns(byKey: ReadonlyMap<MemberId, SettledRuns>, block: FinalBlock): void {
  for (const { member, run } of runsIn(block)) addRun(byKey.get(member)?.runs ?? [], run);

  for (const { interval, outcome } of block.body.intervals)
    for (const own of outcome.missing.flatMap(({ member }) => byKey.get(member) ?? []))
      own.expectedTo = interval + 1;
}
