/**
 * Finds the gaps that the ledger has given up. No state records them as such, so they are the times between an owner's settled
 * readings that are no longer open.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { DecidedDoubt } from "../../../api/printed/doubts.ts";
import { totalOf } from "../../../base/totalOf.ts";
import type { MeterRole } from "../../../core/membership/meterRoles.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { without } from "../bills/runParts.ts";
import { ALL_TIME } from "../site/siteAccounts.ts";
import type { Run } from "../site/tally.ts";
import { addFinding, merged, overlapsOf, type Span } from "./findings.ts";
import {
  asPeriod,
  inCurrencyOf,
  type LedgerSearch,
  meterNames,
  type Owner,
  statedIn,
  unstatedTimes,
} from "./ledgerSearch.ts";
import { proposeEnergy } from "./proposedEnergy.ts";
import { countedImport, estimatedImport, type Gap, importOf } from "./usualEnergy.ts";

/** The times for which an owner's energy is settled, with the registers of its meters at their ends. */
export type SettledRuns = {
  readonly owner: Owner;
  readonly roles: readonly MeterRole[];
  readonly runs: Run[];
  /** The end of the last interval in which the ledger expected a reading and had none. */
  expectedTo: number;
};

/** Returns the times after an owner's first reading that are neither settled nor open. */
export function unsettledGaps(
  { ledger }: LedgerSearch,
  { owner, runs, expectedTo }: SettledRuns,
): readonly Gap[] {
  // The state keeps a gap next to a reset, but no catch-up reading can settle it without the registers at both ends.
  const open = [...owner.keys]
    .flatMap((key) => ledger.head.members.get(key)?.coverage.gaps ?? [])
    .filter(
      ({ to, before, after }) => to + 1 === ledger.head.nextInterval || (before !== null && after !== null),
    )
    .map(({ from, to }) => asPeriod({ from, to: to + 1 }));

  const gaps: Gap[] = [];
  let last: (Pick<Run, "end"> & { readonly to: number }) | undefined;
  const inOrder = runs.toSorted((one, other) => one.from - other.from || one.to - other.to);
  for (const run of [...inOrder, { from: expectedTo, to: expectedTo, start: [], end: [] }]) {
    if (last !== undefined && last.to < run.from) {
      const whole = { from: last.to, to: run.from };
      for (const { from, to } of without(asPeriod(whole), open))
        gaps.push({
          from,
          to,
          start: from === whole.from ? last.end : [],
          end: to === whole.to ? run.start : [],
        });
    }
    if (last === undefined || run.to >= last.to) last = run;
  }
  return gaps;
}

/** @param since gaps that end before this interval are left out */
export async function findUnsettledGaps(
  search: LedgerSearch,
  settled: SettledRuns,
  since: number,
): Promise<void> {
  for (const gap of unsettledGaps(search, settled).filter(({ to }) => to > since)) {
    const wh = countedImport(settled, gap) ?? (await estimatedImport(search, settled.owner, settled, gap));
    await proposeEnergy(search, settled.owner, "unsettled-gap", { ...gap, wh });
  }

  await findSettledSince(search, settled, since);
}

/**
 * Takes back the decisions about times that the ledger has settled since, after a meter swap that was reported late or
 * with the late readings of a household's first hours.
 */
async function findSettledSince(search: LedgerSearch, settled: SettledRuns, oldest: number): Promise<void> {
  const { owner, runs } = settled;
  const accounts = new Set(owner.staysIn(ALL_TIME).map(({ account }) => account));
  const names = meterNames(owner);
  const since = Math.max(oldest, merged(runs)[0]?.from ?? Infinity);
  const lastOf = ({ figures }: Bill) => figures.toMs / search.source.genesis.intervalMs - 1;

  const stated = [];
  for (const account of accounts)
    for (const cause of ["unsettled-gap", "between-households"] as const)
      stated.push(...(await statedIn(search, account, cause, since)));

  for (const { bill, doubt, times } of stated) {
    // The time between two households names the former one's meter.
    const own = times.filter(({ meter }) => doubt.cause === "between-households" || names.includes(meter));
    for (const span of overlapsOf(own, runs))
      for (const { part, ...time } of await unstatedTimes(search, owner, "settled-gap", span, names)) {
        const [share, whole] = settledShare(settled, doubt, times, time);
        const decided = BigInt(doubt.cents) * microCoinsPerCent(bill.style);
        const stake = inCurrencyOf(search, part, (-decided * share) / whole, lastOf(bill));
        const figures = { isSale: doubt.isSale ?? false, wh: null, stake, proposed: stake };
        addFinding(search.findings, part, { ...time, ...figures, cause: "settled-gap", times: [time] });
      }
  }
}

/** A vacant home uses less than its next household, so that doubt is divided by the energy, and a gap by the time. */
function settledShare(
  { roles, runs }: SettledRuns,
  { cause, wh, isSale }: DecidedDoubt,
  times: readonly Span[],
  time: Span,
): readonly [share: bigint, whole: bigint] {
  const lengthOf = (spans: readonly Span[]) => totalOf(spans, ({ from, to }) => BigInt(to - from));
  if (cause !== "between-households" || !wh) return [lengthOf([time]), lengthOf(times)];

  const settledWh = totalOf(
    runs.filter((run) => run.from < run.to),
    (run) => (importOf(roles, run) * lengthOf(overlapsOf([run], [time]))) / lengthOf([run]),
  );
  return [settledWh, BigInt(isSale ? -wh : wh)];
}
