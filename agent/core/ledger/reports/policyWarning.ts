/**
 * The warning that a street has no prices, or that its policies are running out. The log, the status and the
 * Regulator's commands share its text.
 */

import { sortedByStart } from "../../market/policy.ts";
import { SINCE } from "../../membership/contracts.ts";
import { type AfterEnd, isWeekly, type Policy } from "../../membership/policy.ts";
import { DAY_MS, type IntervalIndex } from "../../units.ts";

/** Describes what happens after a policy ends. */
export const AFTER_END_TEXTS: Readonly<Record<AfterEnd, string>> = {
  repeat: "its last tariff repeats",
  "last-price": "its last prices continue to apply",
  free: "no prices apply, and the bills wait for a decision",
};

/** Says that a street has never had a policy. */
export const NO_PRICES_TEXT = "The street has no prices, so energy is billed later, at the next prices.";

/** Long enough to agree on new prices and obtain both signatures. */
const WARNING_DAYS = 14;

/** A warning about the street's prices. If its text changes every day, it is logged again each day. */
export type PolicyWarning = {
  readonly code: "PRICES_NOT_SET" | "POLICY_ENDING" | "POLICY_ENDED";
  readonly says: string;
};

/**
 * Returns a warning if no prices apply within a day, or if they are set for two more weeks or less. Returns
 * null otherwise.
 *
 * @param at the next interval
 * @param street the length and time-lapse factor of the intervals, and the protocol version in force
 */
export function policyWarning(
  deployed: readonly { readonly policy: Policy }[],
  at: IntervalIndex,
  { intervalMs, timeLapse, edition }: Readonly<Record<"intervalMs" | "timeLapse" | "edition", number>>,
): PolicyWarning | null {
  const inOrder = sortedByStart(deployed);
  const daysUntil = (interval: number) => ((interval - at) * intervalMs * timeLapse) / DAY_MS;
  const [first] = inOrder;
  if (first === undefined) return { code: "PRICES_NOT_SET", says: NO_PRICES_TEXT };
  if (daysUntil(first.from) > 1) {
    const starts = `Policy ${first.version} starts in ${daysText(daysUntil(first.from))}`;
    return { code: "PRICES_NOT_SET", says: `${starts}. Earlier energy is billed later, at those prices.` };
  }
  const last = inOrder.find(
    (policy, index) =>
      (inOrder[index + 1]?.from ?? Infinity) > Math.max(policy.to, at) && !isTimeless(policy),
  );
  if (last === undefined || daysUntil(last.to) > WARNING_DAYS) return null;
  const duration = daysText(daysUntil(last.to));
  const follows = `Until the next policy starts, ${edition < SINCE.policiesRunOn ? AFTER_END_TEXTS.free : afterEndText(last)}`;
  return last.to > at
    ? { code: "POLICY_ENDING", says: `Policy ${last.version} ends in ${duration}. ${follows}.` }
    : { code: "POLICY_ENDED", says: `Policy ${last.version} ended ${duration} ago. ${follows}.` };
}

/** Describes what happens after a policy ends. Weekly prices follow only the clock changes that it lists. */
export function afterEndText(policy: Policy): string {
  const { afterEnd = "repeat" } = policy;
  return isWeekly(policy) &&
    afterEnd === "repeat" &&
    policy.tariff.offsets.every(({ from }) => from < policy.to)
    ? "its weekly prices continue, but no longer follow clock changes"
    : AFTER_END_TEXTS[afterEnd];
}

/** Returns true if a policy's end changes nothing, because its terms continue and are the same at all hours. */
export function isTimeless(policy: Policy): boolean {
  if (!isWeekly(policy) || policy.afterEnd === "free") return false;
  return policy.tariff.week.length === 1 && policy.tariff.mix.length <= 1;
}

function daysText(signedDays: number): string {
  const days = Math.floor(Math.abs(signedDays));
  return days === 0 ? "less than a day" : `${days} ${days === 1 ? "day" : "days"}`;
}
