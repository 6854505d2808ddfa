/**
 * Looks up the policy that is in force in an interval, and its prices and limits.
 *
 * @source docs/reference/protocol/settlement.md, "Policy"
 */

import { greatest } from "../integers.ts";
import type { MemberId } from "../membership/address.ts";
import type { GenesisBody } from "../membership/genesis.ts";
import type { Policy, PriceStep, SignedPolicy } from "../membership/policy.ts";
import type { RosterMember } from "../membership/roster.ts";
import type { PolicyTariff } from "../membership/tariff.ts";
import type { ConnectionBounds } from "../metering/countEnergy.ts";
import { plausibleWh } from "../metering/energy.ts";
import { type IntervalIndex, intervalIndex, type MicroCoins, microCoins, type Wh, wh } from "../units.ts";
import type { Currency } from "./coins.ts";
import type { Provenance } from "./provenance.ts";

/**
 * The limits of a plausible reading. No fuse passes four times its rating for a whole interval, and no home
 * draws 100 kW, however low its enrolled rating is.
 */
const PLAUSIBLE = { ratings: 4n, leastW: 100_000 } as const;

/**
 * Returns the policies sorted by their first interval, without overlaps. A policy that a newer one overlaps
 * ends where the newer one starts, and is left out if none of its intervals remains.
 */
export function sortedByStart(deployed: readonly Pick<SignedPolicy, "policy">[]): readonly Policy[] {
  const policies = deployed.map(({ policy }) => policy);
  return policies
    .flatMap((policy) => unreplaced(policy, policies))
    .sort((one, other) => one.from - other.from);
}

/**
 * Returns the policy whose period contains an interval, or null. Use `policyInForce` for prices, because this
 * result has no steps for weekly or dated prices.
 */
export function policyAt(deployed: readonly SignedPolicy[], interval: IntervalIndex): Policy | null {
  return sortedByStart(deployed).find(({ from, to }) => from <= interval && interval < to) ?? null;
}

/** Returns the tariff of the newest policy, whose currency and time zone are the street's, or null. */
export function newestTariff(policies: Iterable<Policy>): PolicyTariff | null {
  const [newest] = [...policies].sort((one, other) => other.version - one.version);
  return newest?.tariff ?? null;
}

/** Returns the currency of the newest policy, which is the street's. */
export function currencyOf({ policies }: { readonly policies: readonly SignedPolicy[] }): Currency {
  return newestTariff(policies.map(({ policy }) => policy))?.currency ?? null;
}

/** Returns a policy's prices for an interval in which it is in force. */
export function stepAt(policy: Policy, interval: IntervalIndex): PriceStep {
  const step = policy.prices.findLast(({ from }) => from <= interval);
  if (step === undefined)
    throw new RangeError(`policy ${policy.version} has no price for interval ${interval}`);
  return step;
}

/**
 * Returns how far a member's balance may fall below 0 before it can no longer buy from neighbours. The result
 * is never negative.
 */
export function creditLimitOf(policy: Policy, member: MemberId): MicroCoins {
  return policy.creditLimits.find(([id]) => id === member)?.[1] ?? policy.creditLimit;
}

/**
 * Returns the energy that a member's connection can carry in one interval. It uses the rating in the policy
 * if there is one, and otherwise the enrolled rating.
 *
 * @param policy the policy in force, or null
 */
export function connectionBound(
  { intervalMs, timeLapse }: Pick<GenesisBody, "intervalMs" | "timeLapse">,
  policy: Policy | null,
  { id, connectionRatingW }: Pick<RosterMember, "id" | "connectionRatingW">,
): Wh {
  const named = policy?.connectionRatings.find(([member]) => member === id)?.[1];
  return plausibleWh(named ?? connectionRatingW, intervalMs, timeLapse);
}

/** Returns {@link connectionBound} together with the highest reading that is still plausible. */
export function connectionBounds(
  genesis: Pick<GenesisBody, "intervalMs" | "timeLapse">,
  policy: Policy | null,
  member: Pick<RosterMember, "id" | "connectionRatingW">,
): ConnectionBounds {
  const rated = connectionBound(genesis, policy, member);
  const leastWh = plausibleWh(PLAUSIBLE.leastW, genesis.intervalMs, genesis.timeLapse);
  return { rated, believed: wh(greatest(rated * PLAUSIBLE.ratings, leastWh)) };
}

/** Returns the grams of CO₂ per kWh for which a fuel is charged. */
export function gramsOf({ carbon }: Policy, fuel: Provenance): bigint {
  return BigInt(carbon.grams.find(([name]) => name === fuel)?.[1] ?? 0);
}

/**
 * Returns the policies that the state must keep: those that have not ended or whose intervals can still be
 * corrected, and the newest version.
 *
 * @param oldest the oldest closed interval that can still be corrected
 * @param doRunOn true from protocol version 3 on, where the last policy that began by `oldest` is kept too
 *   because it runs on
 */
export function stillDeployed(
  policies: readonly SignedPolicy[],
  oldest: IntervalIndex,
  doRunOn = false,
): readonly SignedPolicy[] {
  const newest = Math.max(0, ...policies.map(({ policy }) => policy.version));
  const inOrder = sortedByStart(policies);
  const running = doRunOn ? inOrder.findLast(({ from }) => from <= oldest) : undefined;
  const needed = inOrder.filter((policy) => policy.to > oldest || policy === running);
  const versions = new Set([newest, ...needed.map(({ version }) => version)]);
  const kept = policies.filter(({ policy }) => versions.has(policy.version));
  return kept.length === policies.length ? policies : kept;
}

/**
 * Returns for how many days complete blocks are kept, according to the policy that began last, or else the
 * first future one. A policy still counts after it has ended, so that a late successor does not cause the
 * street to lose blocks. Returns undefined if the street's default applies.
 */
export function keptDays(policies: readonly SignedPolicy[], interval: IntervalIndex): number | undefined {
  const inOrder = sortedByStart(policies);
  return (inOrder.findLast(({ from }) => from <= interval) ?? inOrder[0])?.keepDays;
}

/**
 * Returns true if a member may buy from its neighbours: there is no policy, or its balance is above minus its
 * credit limit.
 *
 * @source docs/reference/protocol/settlement.md, "Eligibility"
 */
export function mayBuy(policy: Policy | null, member: MemberId, balance: MicroCoins): boolean {
  return policy === null || balance > microCoins(-creditLimitOf(policy, member));
}

/** Returns the part of a policy before the start of the first newer policy that overlaps it, if any remains. */
function unreplaced(policy: Policy, all: readonly Policy[]): readonly Policy[] {
  const newer = all.filter(
    ({ version, from, to }) => version > policy.version && from < policy.to && policy.from < to,
  );
  if (newer.length === 0) return [policy];
  const to = intervalIndex(Math.min(...newer.map(({ from }) => from)));
  return to <= policy.from ? [] : [{ ...policy, to, prices: policy.prices.filter(({ from }) => from < to) }];
}
