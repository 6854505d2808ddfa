/**
 * A mix that is reached: what was delivered under a policy so far, and which fuels are wanted most because of it.
 *
 * @source docs/sharing.md, "The mix"
 */
import { MAX_WH } from "../../codec.ts";
import { least } from "../../integers.ts";
import { FOSSIL_FUELS } from "../../membership/judgePolicy.ts";
import type { Policy } from "../../membership/policy.ts";
import { amountOf, type FuelAmounts, listed, PROVENANCES, type Provenance } from "../provenance.ts";
import { tiersOf } from "../sharing.ts";

const PERMILLE = 1_000n;

/** The fuels of the street's totals, added up over the intervals of one policy. */
export type MixTally = { readonly policyVersion: number; readonly fuels: FuelAmounts };

/** What a target says of one interval. */
export type MixOrder = {
  /** Every fuel, the most wanted first. */
  readonly fuels: readonly Provenance[];
  /** Those below their target. */
  readonly behind: ReadonlySet<Provenance>;
};

/** @param fuel any @returns true for one that carbon is counted for */
export function isFossil(fuel: Provenance): boolean {
  return FOSSIL_FUELS.some((fossil) => fossil === fuel);
}

/** @param policy in force @param tally before the interval @returns the order of the fuels; null where the target is only reported on */
export function mixOrder(policy: Policy | null, tally: MixTally | null): MixOrder | null {
  if (policy?.reachMix !== true) return null;
  const delivered = deliveredUnder(policy, tally);
  const all = delivered.reduce((sum, [, amount]) => sum + amount, 0n);
  const targets = new Map<Provenance, number>(policy.mixTarget);
  const lag = (fuel: Provenance) =>
    BigInt(targets.get(fuel) ?? 0) * all - PERMILLE * amountOf(delivered, fuel);
  const behind = new Set(PROVENANCES.filter((fuel) => lag(fuel) > 0n));
  const isLast = (fuel: Provenance) => isFossil(fuel) && !behind.has(fuel);
  return { fuels: tiersOf(PROVENANCES, (fuel) => [Number(isLast(fuel)), -lag(fuel)]).flat(), behind };
}

/** @param mix of the interval @param fuel any @returns its place from 0; without a mix all have the same */
export function placeIn(mix: MixOrder | null, fuel: Provenance): number {
  return mix?.fuels.indexOf(fuel) ?? 0;
}

/** @param policy in force @param tally before the interval @param fuels of its totals @returns the tally after it */
export function tallied(policy: Policy | null, tally: MixTally | null, fuels: FuelAmounts): MixTally | null {
  if (policy?.reachMix !== true) return null;
  const before = deliveredUnder(policy, tally);
  return {
    policyVersion: policy.version,
    fuels: listed((fuel) => least(amountOf(before, fuel) + amountOf(fuels, fuel), MAX_WH)),
  };
}

/** @param policy any @param tally of a state @returns its fuels if it is of that policy, else none */
export function deliveredUnder({ version }: Policy, tally: MixTally | null): FuelAmounts {
  return tally?.policyVersion === version ? tally.fuels : [];
}
