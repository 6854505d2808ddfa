/**
 * Finds the gaps that the ledger has given up. No state records them as such, so they are the times between an owner's settled
 * readings that are no longer open.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { totalOf } from "../../../base/totalOf.ts";
import type { MeterRole } from "../../../core/membership/meterRoles.ts";
import { microCoinsPerCent } from "../bills/figures.ts";
import { type Part, without } from "../bills/runParts.ts";
import { ALL_TIME } from "../site/siteAccounts.ts";
import type { Run } from "../site/tally.ts";
import { addFinding, type Finding, merged, overlapsOf, type Span } from "./findings.ts";
import {
  asPeriod,
  homesPaySupplier,
  inCurrencyOf,
  type LedgerSearch,
  meterNames,
  type Owner,
  policyIn,
  statedIn,
  supplierCharge,
  unstatedTimes,
} from "./ledgerSearch.ts";

/** The times for which an owner's energy is settled, with the registers of its meters at their ends. */
export type SettledRuns = {
  readonly owner: Owner;
  readonly roles: readonly MeterRole[];
  readonly runs: Run[];
  /** The end of the last interval in which the ledger expected a reading and had none. */
  expectedTo: number;
};

/** `start` and `end` are empty if the registers are not known. */
export type Gap = Span & Pick<Run, "start" | "end">;

/** A counter that has advanced by more than this multiple of its mean is taken to have jumped. */
const JUMP_FACTOR = 10n;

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
  const names = meterNames(settled.owner);
  for (const gap of unsettledGaps(search, settled).filter(({ to }) => to > since)) {
    if (isPaidToOwnSupplier(search, gap)) continue;

    for (const { part, ...time } of await unstatedTimes(search, settled.owner, "unsettled-gap", gap, names)) {
      const figures = gapFigures(search, settled, gap, time, part);
      addFinding(search.findings, part, { ...time, ...figures, cause: "unsettled-gap", times: [time] });
    }
  }

  await findSettledSince(search, settled, since);
}

/** Returns the share of a gap's energy that belongs to a time within it, and its value at the supplier's prices. */
export function gapFigures(
  search: LedgerSearch,
  settled: SettledRuns,
  gap: Gap,
  time: Span,
  part: Part,
): Pick<Finding, "isSale" | "wh" | "stake" | "proposed"> {
  const total = netImportIn(settled, gap);
  if (total === null) return { isSale: false, wh: null, stake: null, proposed: null };

  const wh = (total * BigInt(time.to - time.from)) / BigInt(gap.to - gap.from);
  const isSale = wh < 0n;
  const stake = supplierCharge(search, time, isSale ? -wh : wh, isSale, part);
  return { isSale, wh, stake, proposed: stake };
}

/** A meter swap that is reported late can settle a gap after a bill has stated a decision about it. */
async function findSettledSince(
  search: LedgerSearch,
  { owner, runs }: SettledRuns,
  oldest: number,
): Promise<void> {
  const lengthOf = (spans: readonly Span[]) => totalOf(spans, ({ from, to }) => BigInt(to - from));
  const accounts = new Set(owner.staysIn(ALL_TIME).map(({ account }) => account));
  const names = meterNames(owner);
  const since = Math.max(oldest, merged(runs)[0]?.from ?? Infinity);
  const lastOf = ({ figures }: Bill) => figures.toMs / search.source.genesis.intervalMs - 1;

  for (const account of accounts) {
    for (const { bill, doubt, times } of await statedIn(search, account, "unsettled-gap", since)) {
      const decided = BigInt(doubt.cents) * microCoinsPerCent(bill.style);
      const own = times.filter(({ meter }) => names.includes(meter));
      for (const span of overlapsOf(own, runs))
        for (const { part, ...time } of await unstatedTimes(search, owner, "settled-gap", span, names)) {
          const stake = inCurrencyOf(
            search,
            part,
            (-decided * lengthOf([time])) / lengthOf(times),
            lastOf(bill),
          );
          const figures = { isSale: doubt.isSale ?? false, wh: null, stake, proposed: stake };
          addFinding(search.findings, part, { ...time, ...figures, cause: "settled-gap", times: [time] });
        }
    }
  }
}

export function isPaidToOwnSupplier(search: LedgerSearch, { from }: Span): boolean {
  return homesPaySupplier(search, policyIn(search, from));
}

/** Lists the counters of some meters in the order of a run. The sign is 1 for import, -1 for export, and 0 if it is not billed. */
export function countersOf(roles: readonly MeterRole[]): readonly { role: MeterRole; sign: bigint }[] {
  // A grid meter already shows the effect of the home's other meters.
  const other = roles.includes("grid") ? 0n : 1n;
  return roles.flatMap((role) =>
    (role === "grid" ? [1n, -1n] : [role === "consumption" ? other : -other]).map((sign) => ({ role, sign })),
  );
}

/** Returns a counter's mean advance in a time of this length, or null if no run shows it. */
export function usualAdvance(
  { roles, runs }: Pick<SettledRuns, "roles" | "runs">,
  at: number,
  time: Span,
): bigint | null {
  const known = runs.filter((run) => hasRisen(roles, run));
  const length = totalOf(known, ({ from, to }) => BigInt(to - from));
  if (length === 0n) return null;
  return (totalOf(known, (run) => advanceOf(run, at)) * BigInt(time.to - time.from)) / length;
}

/**
 * Returns a gap's import less its export. The counters give it unless one has fallen or jumped, as at a reset. Otherwise
 * it is estimated from the mean of the settled time.
 */
function netImportIn(settled: SettledRuns, gap: Gap): bigint | null {
  const counters = countersOf(settled.roles).flatMap(({ sign }, at) =>
    sign === 0n ? [] : { sign, counted: advanceOf(gap, at), usual: usualAdvance(settled, at, gap) },
  );

  const hasJumped = counters.some(({ counted, usual }) => usual !== null && counted > JUMP_FACTOR * usual);
  if (hasRisen(settled.roles, gap) && !hasJumped)
    return totalOf(counters, ({ sign, counted }) => sign * counted);
  if (counters.every(({ usual }) => usual === null)) return null;
  return totalOf(counters, ({ sign, usual }) => sign * (usual ?? 0n));
}

function hasRisen(roles: readonly MeterRole[], run: Gap): boolean {
  const counters = countersOf(roles);
  return (
    [run.start, run.end].every(({ length }) => length > 0 && length === counters.length) &&
    counters.every(({ sign }, at) => sign === 0n || advanceOf(run, at) >= 0n)
  );
}

function advanceOf({ start, end }: Gap, at: number): bigint {
  return (end[at] ?? 0n) - (start[at] ?? 0n);
}
