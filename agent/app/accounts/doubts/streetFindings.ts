/**
 * Finds the doubts about a street's new bills.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import type { FinalBlock } from "../../../core/ledger/reports/difference.ts";
import { changeOf } from "../../../core/ledger/reports/statementLine.ts";
import type { LedgerState } from "../../../core/ledger/state/state.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { rosterOf } from "../../../core/membership/roster.ts";
import { isCommunity } from "../../../core/membership/sharing.ts";
import type { BoundaryRegisters } from "../../../core/metering/boundaryRegisters.ts";
import { oldestOpen } from "../../../core/metering/coverage.ts";
import { laterInterval } from "../../../core/metering/interval.ts";
import { latePeriodOf } from "../../../core/site/tenancy.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import { lateEntriesIn, limitedEnergyIn } from "../lateEntries.ts";
import { addRun, type Run } from "../site/tally.ts";
import { billedBlocks } from "../street/billedBlocks.ts";
import type { Household } from "../street/households.ts";
import { openingState, type StreetAccounts } from "../street/streetAccounts.ts";
import { findMissingAnswers, findMissingMarketPrices, findMissingPrices } from "./doubtfulPrices.ts";
import { addFinding, type Findings, isWithin, overlapsOf, type Span, UNKNOWN_SIZE } from "./findings.ts";
import {
  type LedgerSearch,
  ledgerSearch,
  type Owner,
  ownerOf,
  partAt,
  type SearchedRun,
  type SearchedSource,
} from "./ledgerSearch.ts";
import { findLimitedEnergy } from "./limitedEnergy.ts";
import { findMiscountedEnergy } from "./miscountedEnergy.ts";
import { findUnsettledGaps, type SettledRuns, unsettledGaps } from "./unsettledGaps.ts";

const NO_ENERGY = { consumed: 0n, generated: 0n, amount: 0n };

export async function streetFindings(
  street: StreetAccounts,
  answers: readonly SharingPeriod[],
  source: SearchedSource,
  run: SearchedRun,
): Promise<Findings> {
  const owners = street.households.map((household) => ownerFor(household, street.households));
  const search = await ledgerSearch({ ledger: street.ledger, owners }, source, run);
  if (search === null) return new Map();

  await findInBlocks(street, search);
  await findMiscountedEnergy(search, street.modules.dataDirectory, () => undefined);
  await findMissingPrices(search);
  await findMissingMarketPrices(search);
  await findMissingAnswers(search, answers);
  await findAfterCommunity(street, search, answers);
  return search.findings;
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

async function findInBlocks(street: StreetAccounts, search: LedgerSearch): Promise<void> {
  const from = search.held[0]?.from;
  const to = search.held.at(-1)?.to;
  if (from === undefined || to === undefined) return;
  const first = await openingState(street.ledger, from);
  const byKey = settledRuns(search, first);
  const settled = [...new Set(byKey.values())];

  // Only the later blocks show whether a gap of the period was settled in the end.
  const hasGaps = () => settled.some((one) => unsettledGaps(search, one).some((gap) => gap.from < to));
  const blocks = await billedBlocks(street);
  for await (const block of blocks.after(first, Number.POSITIVE_INFINITY)) {
    addRuns(byKey, block);
    for (const limited of limitedEnergyIn(block)) findLimitedEnergy(search, limited);
    findLateEnergy(search, block, blocks.since);
    if (block.header.to + 1 >= to && !hasGaps()) break;
  }

  for (const one of settled) await findUnsettledGaps(search, one, 0);
}

/** Begins each household's runs with what a state has settled around its open gaps. */
function settledRuns(
  { owners, ledger }: LedgerSearch,
  state: LedgerState,
): ReadonlyMap<MemberId, SettledRuns> {
  const members = [state, ledger.head].flatMap(
    ({ roster }) => rosterOf(ledger.context.genesis, roster).members,
  );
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
      const roles = members.findLast(({ id }) => owner.keys.has(id))?.meters.map(({ role }) => role) ?? [];
      const settled = { owner, roles, runs, expectedTo: 0 };
      return [...owner.keys].map((key) => [key, settled] as const);
    }),
  );
}

function addRuns(byKey: ReadonlyMap<MemberId, SettledRuns>, block: FinalBlock): void {
  for (const { correction, outage } of lateEntriesIn(block))
    if (outage.start.length > 0) addRun(byKey.get(correction.member)?.runs ?? [], outage);

  for (const { interval, readings, outcome } of block.body.intervals) {
    for (const { reading } of readings)
      if (reading.content.kind === "measured")
        addRun(byKey.get(reading.member)?.runs ?? [], latePeriodOf(reading, NO_ENERGY));
    for (const own of outcome.missing.flatMap(({ member }) => byKey.get(member) ?? []))
      own.expectedTo = interval + 1;
  }
}

/** @param since the first interval whose differences the bills include */
function findLateEnergy(search: LedgerSearch, block: FinalBlock, since: number): void {
  const partOf = (member: MemberId, booked: number) => partAt(search, ownerOf(search, member), booked);
  const { intervalMs } = search.source.genesis;

  for (const { correction, outage, booked } of lateEntriesIn(block)) {
    const { from, to, wh, amount } = outage;
    if (from < oldestOpen(to, intervalMs))
      addFinding(search.findings, partOf(correction.member, booked), {
        from,
        to,
        cause: "long-gap",
        wh,
        stake: amount,
        proposed: 0n,
      });
  }

  const booked = block.header.from;
  for (const { member, from, to } of booked >= since ? (block.final?.unchecked ?? []) : [])
    addFinding(search.findings, partOf(member, booked), {
      from,
      to: to + 1,
      cause: "missing-blocks",
      ...UNKNOWN_SIZE,
    });
}

/** Finds what the last bills before a community lack, because it was booked in a time that gets no bill. */
async function findAfterCommunity(
  street: StreetAccounts,
  search: LedgerSearch,
  answers: readonly SharingPeriod[],
): Promise<void> {
  const { ledger, genesis, state } = street;
  const times = answers.filter(({ sharing }) => isCommunity(sharing));
  const isInCommunity = (interval: number) => times.some((time) => isWithin(time, interval));

  for (const { from: start } of times.filter(
    ({ from }) => !isInCommunity(from - 1) && search.held.some(({ to }) => to === from),
  )) {
    const end = start + state.nextInterval - oldestOpen(state.nextInterval, genesis.intervalMs);
    for await (const { final } of (await billedBlocks(street)).after(await openingState(ledger, start), end))
      for (const difference of final?.differences ?? []) {
        const { member, cause, interval: from, booked, received, given } = difference;
        if (cause === "reversal" || isInCommunity(from) || !isInCommunity(booked)) continue;

        const stake = -changeOf(difference);
        const finding = {
          from,
          to: from + 1,
          cause: "after-community",
          wh: received - given,
          stake,
          proposed: stake,
        } as const;
        addFinding(search.findings, partAt(search, ownerOf(search, member), start - 1), finding);
      }
  }
}
