/**
 * Names the situations that are specific to protocol version 3. A rule that no drawn case reaches has not been
 * compared.
 */
import type { Correction, CorrectionBasis } from "../../../agent/core/ledger/settlement/correction.ts";
import type { SettledInterval } from "../../../agent/core/ledger/settlement/settledInterval.ts";
import type { DrawnInterval } from "./drawInterval.ts";
import type { DrawnLate } from "./drawLate.ts";

type Entry = Correction & CorrectionBasis;

/** The situations in an interval. */
export const OF_THIRD = {
  "drawn over the rating": adjusted(({ overRating }) => overRating > 0n),
  "generation set apart": adjusted(({ apart }) => apart.generated > 0n),
  "consumption set apart": adjusted(({ apart }) => apart.consumed > 0n),
  "arrears that earn": adjusted(({ amount }) => amount > 0n),
  "arrears that cost": adjusted(({ amount }) => amount < 0n),
  "arrears of earlier intervals": adjusted(({ generated, since }, at) => generated > 0n && since < at),
  "a trade of several generators' fuels": ({ settlement }) =>
    settlement?.trades.some(({ fuels }) => fuels.length > 1) ?? false,
  "a trade below zero": ({ settlement }) => settlement?.trades.some(({ received }) => received < 0n) ?? false,
  "a residual below zero": ({ settlement }) =>
    settlement?.residuals.some(({ amount }) => amount < 0n) ?? false,
  "an auction below zero": ({ settlement }, { policies }) =>
    policies[0]?.pricing === "auction" && (settlement?.price ?? 0n) < 0n,
  "a policy that repeats": endedWith("repeat"),
  "a policy whose last price runs on": endedWith("last-price"),
  "a policy that does not run on": endedWith("free"),
} satisfies Record<string, (settled: SettledInterval, drawn: DrawnInterval) => boolean>;

/** The situations in a late reading. */
export const OF_THIRD_LATE = {
  "late: drawn over the rating": ({ overRating }) => overRating > 0n,
  "late: generation set apart": ({ apart }) => apart.generated > 0n,
  "late: consumption set apart": ({ apart }) => apart.consumed !== 0n,
  "late: generation of before the gap": ({ since, generated }, { gap }) => generated > 0n && since < gap.from,
  "late: several meters of a role": (_, drawn) => rolesOf(drawn).size < drawn.members[0]!.meters.length,
  "late: a span netted by its edges": ({ met }, drawn) => isLong(drawn) && met > 0n && !isDerived(drawn),
  "late: a span with what passed no grid meter": ({ met }, drawn) =>
    isLong(drawn) && met > 0n && isDerived(drawn),
  "late: a price below zero": ({ prices }) => prices.generated < 0n,
  "late: under a policy that runs on": ({ policyVersion, since }, { policies }) =>
    policies.some(({ version, to }) => version === policyVersion && to <= since),
} satisfies Record<string, (entry: Entry, drawn: DrawnLate) => boolean>;

function adjusted(occurs: (entry: Entry, interval: number) => boolean) {
  return ({ adjustments = [], interval }: SettledInterval) =>
    adjustments.some((entry) => occurs({ ...entry, ...entry.basis! }, interval));
}

function endedWith(rule: string) {
  return ({ interval }: SettledInterval, { policies, edition = 1 }: DrawnInterval) =>
    edition >= 3 && policies.some(({ to, afterEnd = "repeat" }) => to <= interval && afterEnd === rule);
}

function isLong({ content, interval }: DrawnLate): boolean {
  return content.kind === "spanning" && content.from < interval;
}

function rolesOf({ members }: DrawnLate): ReadonlySet<string> {
  return new Set(members[0]?.meters.map(({ role }) => role));
}

function isDerived(drawn: DrawnLate): boolean {
  return rolesOf(drawn).has("grid") && rolesOf(drawn).has("generation");
}
