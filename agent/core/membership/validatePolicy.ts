/**
 * Validates a policy's street, signature, prices and lists, and how it fits with the deployed policies.
 *
 * @source docs/reference/protocol/settlement.md, "Policy"
 */

import type { Hash } from "../hash.ts";
import type { Verify } from "../signature.ts";
import { accept, type Refusal, reject, type Verdict } from "../verdict.ts";
import { FUELS, type Fuel } from "./enrolment.ts";
import { KEEP_DAYS } from "./keepDays.ts";
import { isWeekly, type Policy, policySignBytes, type SignedPolicy } from "./policy.ts";
import type { PolicyTariff } from "./tariff.ts";

/** The codes for a policy that is invalid regardless of other policies. */
export type PolicyFormRefusal =
  "POLICY_OTHER_MICROGRID" | "POLICY_RANGE" | "POLICY_PRICES" | "POLICY_BAD_SIGNATURE";

/** The codes for a policy that conflicts with the deployed ones. */
export type PolicySequenceRefusal = "POLICY_VERSION" | "POLICY_OVERLAPS" | "POLICY_NO_CURRENCY";

/** The key that must sign a policy. `boundTo` is the argument of {@link policySignBytes}. */
export type PolicySigner = { readonly regulatorKey: Uint8Array; readonly boundTo?: Hash };

/** The fuels that are charged for carbon. */
export const FOSSIL_FUELS: readonly Fuel[] = ["diesel", "grid-mix"];
const WHOLE_PERMILLE = 1_000;

/** Validates a policy on its own: its street, its values and the Regulator's signature. */
export function validatePolicyForm(
  signed: SignedPolicy,
  street: PolicySigner & { readonly microgridId: string },
  verify: Verify,
): Verdict<SignedPolicy, PolicyFormRefusal> {
  const { policy, signature } = signed;
  if (policy.microgridId !== street.microgridId) return reject("POLICY_OTHER_MICROGRID", policy.microgridId);
  const fault = policyFault(policy);
  if (fault !== undefined) return fault;
  return verify(street.regulatorKey, policySignBytes(policy, street.boundTo), signature)
    ? accept(signed)
    : reject("POLICY_BAD_SIGNATURE");
}

/** Checks only the values of a policy, not its street or signature. Returns the first fault, or undefined. */
export function policyFault(policy: Policy): Refusal<"POLICY_RANGE" | "POLICY_PRICES"> | undefined {
  return rangeFault(policy) ?? (isWeekly(policy) ? weeklyPriceFault(policy) : priceFault(policy));
}

/**
 * Checks that a valid policy can follow the deployed ones. It must have the next version number, and it must
 * name a currency if the newest one does.
 *
 * @param mayReplace true from protocol version 5 on, where its intervals may overlap theirs
 */
export function validatePolicySequence(
  signed: SignedPolicy,
  before: readonly SignedPolicy[],
  mayReplace = false,
): Verdict<SignedPolicy, PolicySequenceRefusal> {
  const { version, from, to } = signed.policy;
  const due = nextVersion(before);
  if (version !== due) return reject("POLICY_VERSION", `version ${version}, but the next version is ${due}`);
  // A policy without a tariff would return the street to paying the supplier jointly, without saying so.
  const currency = before.find(({ policy }) => policy.version === due - 1)?.policy.tariff?.currency;
  if (currency !== undefined && signed.policy.tariff === undefined)
    return reject("POLICY_NO_CURRENCY", `the street uses ${currency}`);
  const other = before.find(({ policy }) => policy.from < to && from < policy.to);
  return other === undefined || mayReplace
    ? accept(signed)
    : reject(
        "POLICY_OVERLAPS",
        `version ${other.policy.version} covers intervals ${other.policy.from} to ${other.policy.to}`,
      );
}

/** Returns the version number that the next policy must have. */
export function nextVersion(deployed: readonly SignedPolicy[]): number {
  return 1 + Math.max(0, ...deployed.map(({ policy }) => policy.version));
}

function rangeFault(policy: Policy): Refusal<"POLICY_RANGE"> | undefined {
  const { creditLimits, connectionRatings, mixTarget, carbon } = policy;
  const fossil = new Set(FOSSIL_FUELS);
  const faults: Readonly<Record<string, boolean>> = {
    "from and to": policy.to <= policy.from,
    "floor and cap": policy.floor > policy.cap,
    keepDays: (policy.keepDays ?? KEEP_DAYS.usual) < KEEP_DAYS.least,
    creditLimits: !ascends(creditLimits.map(([member]) => member)),
    connectionRatings: !ascends(connectionRatings.map(([member]) => member)),
    mixTarget: !isMix(mixTarget),
    carbon:
      !areInOrder(carbon.grams.map(([fuel]) => fuel)) || carbon.grams.some(([fuel]) => !fossil.has(fuel)),
    ...(policy.tariff && tariffFaults(policy, policy.tariff)),
  };
  const fault = Object.keys(faults).find((name) => faults[name]);
  return fault === undefined ? undefined : reject("POLICY_RANGE", fault);
}

function tariffFaults(
  { from }: Policy,
  { offsets, week, mix, dated }: PolicyTariff,
): Record<string, boolean> {
  return {
    "UTC offsets": offsets[0]?.from !== from || !ascends(offsets.map((offset) => offset.from)),
    "weekly prices": !isTimetable(week) || (dated !== null && week.length === 0),
    mixByTime: !isTimetable(mix) || !mix.every(({ target }) => isMix(target)),
  };
}

/** Returns true if a list is empty, or starts at minute 0 and ascends. */
function isTimetable(entries: readonly { readonly minute: number }[]): boolean {
  return (entries[0]?.minute ?? 0) === 0 && ascends(entries.map(({ minute }) => minute));
}

function isMix(target: Policy["mixTarget"]): boolean {
  const total = target.reduce((sum, [, share]) => sum + share, 0);
  return areInOrder(target.map(([fuel]) => fuel)) && total <= WHOLE_PERMILLE;
}

/** Checks that weekly prices stand in place of price steps, and that every trade price is in bounds. */
function weeklyPriceFault({ prices, floor, cap, tariff }: Policy): Refusal<"POLICY_PRICES"> | undefined {
  if (prices.length > 0) return reject("POLICY_PRICES", "the policy has both price steps and weekly prices");
  const beyond = tariff?.week.find(({ trade }) => trade < floor || trade > cap);
  return (
    beyond &&
    reject(
      "POLICY_PRICES",
      `the trade price at minute ${beyond.minute} of the week is not between floor and cap`,
    )
  );
}

/**
 * Checks that the price steps start at the policy's first interval, ascend, and begin before its end, and
 * that every trade price is between floor and cap.
 */
function priceFault({ prices, from, to, floor, cap }: Policy): Refusal<"POLICY_PRICES"> | undefined {
  if (prices[0]?.from !== from)
    return reject("POLICY_PRICES", "the first price step does not begin at the start of the policy");
  for (const [index, step] of prices.entries()) {
    const previous = prices[index - 1];
    if (step.from >= to || (previous !== undefined && step.from <= previous.from))
      return reject(
        "POLICY_PRICES",
        `the price step at interval ${step.from} is out of order or after the end of the policy`,
      );
    if (step.trade < floor || step.trade > cap)
      return reject("POLICY_PRICES", `the trade price at interval ${step.from} is not between floor and cap`);
  }
  return undefined;
}

function ascends<Key extends string | number>(keys: readonly Key[]): boolean {
  return keys.every((key, index) => index === 0 || (keys[index - 1] ?? key) < key);
}

function areInOrder(fuels: readonly Fuel[]): boolean {
  const places = fuels.map((fuel) => FUELS.indexOf(fuel));
  return places.every((place, index) => index === 0 || (places[index - 1] ?? 0) < place);
}
