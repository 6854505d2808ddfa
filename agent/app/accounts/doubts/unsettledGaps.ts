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

/**
 * Returns a gap's import less its export. The counters give it unless one has fallen or jumped, as at a reset. Otherwise
 * it is estimated from the mean of the settled time.
 */
function netImportIn({ roles, runs }: SettledRuns, gap: Gap): bigint | null {
  // A grid meter already shows the effect of the home's other meters.
  const other = roles.includes("grid") ? 0n : 1n;
  const signs = roles.flatMap((role) =>
    role === "grid" ? [1n, -1n] : role === "consumption" ? other : -other,
  );
  const counters = [...signs.entries()].filter(([, sign]) => sign !== 0n);
  const advanceOf = ({ start, end }: Gap, at: number) => (end[at] ?? 0n) - (start[at] ?? 0n);
  const hasRisen = (one: Gap) =>
    [one.start, one.end].every(({ length }) => length > 0 && length === signs.length) &&
    counters.every(([at]) => advanceOf(one, at) >= 0n);

  const known = runs.filter(hasRisen);
  const length = totalOf(known, ({ from, to }) => BigInt(to - from));
  const usualOf = (at: number) =>
    (totalOf(known, (run) => advanceOf(run, at)) * BigInt(gap.to - gap.from)) / length;

  const isCounted =
    hasRisen(gap) &&
    (length === 0n || counters.every(([at]) => advanceOf(gap, at) <= JUMP_FACTOR * usualOf(at)));
  if (!isCounted && length === 0n) return null;
  return totalOf(counters, ([at, sign]) => sign * (isCounted ? advanceOf(gap, at) : usualOf(at)));
}
