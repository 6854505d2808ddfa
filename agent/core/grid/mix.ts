/**
 * Steers the market towards the policy's mix target. It tallies the fuels delivered under the policy so far,
 * and ranks the fuels by how far they lag behind the target. A mix by time has a separate tally for each target.
 *
 * @source docs/reference/protocol/allocation.md, "Target mix"
 */
import { MAX_WH } from "../codec.ts";
import { least } from "../integers.ts";
import {
  amountOf,
  type FuelAmounts,
  fuelAmountsOf,
  PROVENANCES,
  type Provenance,
} from "../market/provenance.ts";
import { tiersOf } from "../market/sharing.ts";
import type { Policy } from "../membership/policy.ts";
import { FOSSIL_FUELS } from "../membership/validatePolicy.ts";

const PERMILLE = 1_000n;

/** The fuels of the street's totals, summed over the intervals of one policy. */
export type MixTally = {
  readonly policyVersion: number;
  /** The tally for the policy's only target, or for the first entry of its mix by time. */
  readonly fuels: FuelAmounts;
  /** The tallies for the other entries of the mix by time. Absent if there are no other entries. */
  readonly later?: readonly FuelAmounts[];
};

/** The ranking of the fuels for one interval. */
export type MixOrder = {
  /** All fuels, the most wanted first. */
  readonly fuels: readonly Provenance[];
  /** The fuels that are below their target. */
  readonly behind: ReadonlySet<Provenance>;
};

/** Returns true for a fuel that is charged for carbon. */
export function isFossil(fuel: Provenance): boolean {
  return FOSSIL_FUELS.some((fossil) => fossil === fuel);
}

/**
 * Ranks the fuels by their lag behind the target. Fossil fuels that are not behind come last. Returns null if
 * the target is used only for reporting.
 *
 * @param tally the tally before the interval
 */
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

/** Returns the rank of a fuel, starting at 0. Without a mix order, all fuels have rank 0. */
export function placeIn(mix: MixOrder | null, fuel: Provenance): number {
  return mix?.fuels.indexOf(fuel) ?? 0;
}

/** Adds the fuels of an interval's totals to the tally. Returns null unless the policy sets `reachMix`. */
export function tallied(policy: Policy | null, tally: MixTally | null, fuels: FuelAmounts): MixTally | null {
  if (policy?.reachMix !== true) return null;
  const before = deliveredUnder(policy, tally);
  const sum = fuelAmountsOf((fuel) => least(amountOf(before, fuel) + amountOf(fuels, fuel), MAX_WH));
  const kept = talliesOf(policy, tally);
  const current = entryOf(policy);
  const [first = sum, ...later] = (policy.tariff?.mix ?? []).map((_, entry) =>
    entry === current ? sum : (kept[entry] ?? []),
  );
  return { policyVersion: policy.version, fuels: first, ...(later.length > 0 && { later }) };
}

/**
 * Returns the fuels that were delivered while the policy's current target applied, or none if the tally belongs
 * to another policy version.
 *
 * @param policy the result of `policyInForce`, whose `mixTarget` is that of the interval
 */
export function deliveredUnder(policy: Policy, tally: MixTally | null): FuelAmounts {
  return talliesOf(policy, tally)[entryOf(policy)] ?? [];
}

function talliesOf({ version }: Policy, tally: MixTally | null): readonly FuelAmounts[] {
  return tally?.policyVersion === version ? [tally.fuels, ...(tally.later ?? [])] : [];
}

/** Returns the first entry with the current target, so that a night has one tally before and after midnight. */
function entryOf({ tariff, mixTarget }: Policy): number {
  return Math.max(0, tariff?.mix.findIndex(({ target }) => target.join() === mixTarget.join()) ?? 0);
}
