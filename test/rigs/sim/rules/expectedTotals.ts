/**
 * Computes a street's totals from readings and trades, without the production code for signals, residuals and claims.
 */
import { isDeepStrictEqual } from "node:util";
import type { SettledInterval } from "../../../../agent/core/ledger/settlement/settledInterval.ts";
import type { MemberId } from "../../../../agent/core/membership/address.ts";
import type { Policy } from "../../../../agent/core/membership/policy.ts";
import { excessFuels, tradeFuels } from "../expectedFuels.ts";
import type { ExpectedRoster } from "../rosterBook.ts";

/** What the other checkers know about an interval. */
export type TotalsFacts = {
  readonly edition: number;
  readonly isIslanded: boolean;
  readonly roster: ExpectedRoster;
  readonly policy: Policy | undefined;
};

/** Returns the names of an interval's wrong totals. */
export function wrongTotals(settled: SettledInterval, facts: TotalsFacts): readonly string[] {
  const { totals } = settled;
  if (totals === undefined) return facts.edition === 1 ? [] : ["none"];
  if (facts.edition === 1) return ["some, in edition 1"];
  const stated: Record<string, unknown> = { ...totals, fuels: new Map(totals.fuels) };
  return Object.entries({ ...energies(settled, facts), ...others(settled, facts) })
    .filter(([name, right]) => !isDeepStrictEqual(stated[name], right))
    .map(([name]) => name);
}

function energies(settled: SettledInterval, { edition, isIslanded, roster, policy }: TotalsFacts): object {
  const { readings, outcome, settlement } = settled;
  const measured = readings.flatMap(({ reading: { member, content } }) =>
    content.kind === "measured" && outcome.missing.every((one) => one.member !== member)
      ? [{ ...content, member }]
      : [],
  );
  const giving = measured.filter(({ position }) => position > 0n);
  const taking = measured.filter(({ position }) => position < 0n);
  const traded = sum(outcome.trades, ({ wh }) => wh);
  const left = sum(giving, ({ position }) => position) - traded;
  const lacking = sum(taking, ({ position }) => -position) - traded;
  const barred = sum(taking, ({ member, position }) =>
    edition < 5 && settlement?.ineligible.includes(member) ? -position : 0n,
  );
  const fuels = new Map<string, bigint>();
  const add = (fuel: string, wh: bigint) => wh > 0n && fuels.set(fuel, (fuels.get(fuel) ?? 0n) + wh);
  const enrolledOf = (member: MemberId) => roster.members.get(member)!;
  const sold = isIslanded
    ? tradeFuels(settled, enrolledOf)
    : giving.map(({ member }) => excessFuels(settled, member, enrolledOf(member)));
  for (const [fuel, wh] of sold.flat()) add(fuel, wh);
  if (!isIslanded && policy !== undefined) add(policy.supplierFuel, lacking);
  return {
    generated: sum(measured, ({ generated }) => generated),
    consumed: sum(measured, ({ consumed }) => consumed),
    traded,
    ...(isIslanded
      ? { baseLoad: 0n, fedIn: 0n, uncovered: lacking - barred, unsold: left }
      : { baseLoad: lacking, fedIn: left, uncovered: 0n, unsold: 0n }),
    measured: measured.length,
    missing: roster.members.size - measured.length,
    fuels,
  };
}

function others(
  { outcome: { trades, orders }, compliance, settlement }: SettledInterval,
  { policy }: TotalsFacts,
): object {
  return {
    policyVersion: policy?.version ?? null,
    price: settlement?.price ?? null,
    trades: trades.length,
    orders: orders.length,
    curtailed: sum(
      orders,
      (order) => order.wanted - (order.kind === "consumption" ? order.maxDeficit : order.maxExcess),
    ),
    complied: compliance.filter(({ result }) => result === "complied").length,
    exceeded: compliance.filter(({ result }) => result === "exceeded").length,
  };
}

function sum<T>(items: readonly T[], amountOf: (item: T) => bigint): bigint {
  return items.reduce((total, item) => total + amountOf(item), 0n);
}
