/**
 * Finds the gaps that the ledger has given up. No state records them, so they are the times between an owner's settled
 * readings that are no longer open.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { totalOf } from "../../../base/totalOf.ts";
import { supplierPayerUnder } from "../../../core/ledger/state/policyInForce.ts";
import type { MeterRole } from "../../../core/membership/meterRoles.ts";
import { without } from "../bills/runParts.ts";
import type { Run } from "../site/tally.ts";
import { addFinding, type Span } from "./findings.ts";
import {
  asPeriod,
  type LedgerSearch,
  type Owner,
  policyIn,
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
type Gap = Span & Pick<Run, "start" | "end">;

/** Returns the times after an owner's first reading that are neither settled nor open. */
export function unsettledGaps(
  { ledger }: LedgerSearch,
  { owner, runs, expectedTo }: SettledRuns,
): readonly Gap[] {
  const open = [...owner.keys]
    .flatMap((key) => ledger.head.members.get(key)?.coverage.gaps ?? [])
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
    if (isPaidToOwnSupplier(search, gap)) continue;
    const total = netImportOf(settled.roles, gap) ?? usualImport(settled, gap);

    for (const { part, ...time } of await unstatedTimes(search, settled.owner, "unsettled-gap", gap)) {
      const wh = total === null ? null : (total * BigInt(time.to - time.from)) / BigInt(gap.to - gap.from);
      const isSale = wh !== null && wh < 0n;
      const stake = wh === null ? null : supplierCharge(search, time, isSale ? -wh : wh, isSale, part);
      addFinding(search.findings, part, {
        ...time,
        cause: "unsettled-gap",
        isSale,
        wh,
        stake,
        proposed: stake,
        times: [time],
      });
    }
  }
}

function isPaidToOwnSupplier(search: LedgerSearch, { from }: Span): boolean {
  const { context, head } = search.ledger;
  return supplierPayerUnder(context.genesis, head, policyIn(search, from) ?? null) === "homes";
}

/** Returns the import less the export between two sets of registers, or null unless they are known and none has fallen. */
function netImportOf(roles: readonly MeterRole[], { start, end }: Pick<Run, "start" | "end">): bigint | null {
  // A grid meter already shows the effect of the home's other meters.
  const other = roles.includes("grid") ? 0n : 1n;
  const signs = roles.flatMap((role) =>
    role === "grid" ? [1n, -1n] : role === "consumption" ? other : -other,
  );
  if (signs.length === 0 || start.length !== signs.length || end.length !== signs.length) return null;

  const advances = signs.map((sign, at) => ({ sign, wh: (end[at] ?? 0n) - (start[at] ?? 0n) }));
  if (advances.some(({ sign, wh }) => sign !== 0n && wh < 0n)) return null;
  return totalOf(advances, ({ sign, wh }) => sign * wh);
}

/** Estimates a gap from the mean of the settled time. */
function usualImport({ roles, runs }: SettledRuns, gap: Span): bigint | null {
  const known = runs.filter((run) => netImportOf(roles, run) !== null);
  const length = totalOf(known, ({ from, to }) => BigInt(to - from));
  if (length === 0n) return null;
  return (totalOf(known, (run) => netImportOf(roles, run) ?? 0n) * BigInt(gap.to - gap.from)) / length;
}
