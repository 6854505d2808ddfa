/** Lists for how many intervals each price applied in a range of intervals. */

import { addTo } from "../integers.ts";
import type { Policy, PriceStep } from "../membership/policy.ts";
import { type IntervalIndex, intervalIndex } from "../units.ts";
import { stepsIn } from "./settleLate.ts";

/** Returns the policies that apply or run on in `[from, to]`, oldest first. */
export type PoliciesOver = (from: IntervalIndex, to: IntervalIndex) => readonly Policy[];

/** Derives one price per kWh from a price step. */
export type StepPrice = (step: PriceStep, policy: Policy) => bigint;

/** A price per kWh, and the number of intervals in which it applied. */
export type PriceRun = { readonly price: bigint; readonly intervals: bigint };

/** Returns each different price in `[from, to]`, in no particular order. Without a policy, the price is 0. */
export function priceRuns(
  policiesOver: PoliciesOver,
  from: number,
  to: number,
  priceOf: StepPrice,
): readonly PriceRun[] {
  const lengths = new Map<bigint, bigint>();
  const add = (price: bigint, length: number) => length > 0 && addTo(lengths, price, BigInt(length));

  for (let next = from; next <= to;) {
    const [policy] = policiesOver(intervalIndex(next), intervalIndex(to));
    const first = Math.max(next, policy?.from ?? to + 1);
    add(0n, first - next);
    if (policy === undefined) break;

    const end = Math.min(policy.to, to + 1);
    const steps = stepsIn(policy, intervalIndex(first), intervalIndex(end - 1));
    const isFlat = new Set(steps.map((step) => priceOf(step, policy))).size === 1;
    // A policy that runs on or has weekly prices may list only its first steps, so the end of the last one is
    // known only in the next iteration.
    next = isFlat ? end : (steps.at(-1)?.from ?? end);

    for (const [place, step] of steps.entries())
      add(priceOf(step, policy), (steps[place + 1]?.from ?? next) - Math.max(step.from, first));
  }

  return [...lengths].map(([price, intervals]) => ({ price, intervals }));
}

/** Returns the sum of a price over the intervals `[from, to]`. */
export function priceSum(...range: Parameters<typeof priceRuns>): bigint {
  return priceRuns(...range).reduce((sum, { price, intervals }) => sum + price * intervals, 0n);
}
