/** Derives each street's next policy from its own policies and the user's options. */

import type { TariffPlan } from "../../../app/prices/planTariff.ts";
import {
  PRICE_FLAGS,
  type PriceFlags,
  plannedTariff,
  requestOf,
} from "../../../cli/shared/prices/priceOptions.ts";
import { planLines } from "../../../cli/shared/prices/tariffLines.ts";
import { optionOf } from "../../../cli/shared/prices/timedPrices.ts";
import type { TariffRequest, TariffStreet } from "../../../config/policy/tariffRequest.ts";
import { decode } from "../../../core/codec.ts";
import { isAgentError } from "../../../core/errors.ts";
import { MAX_KEPT_STATE_BYTES } from "../../../core/ledger/state/state.ts";
import { changedTerm, excessivePeriod } from "../../../core/market/delegatedPolicy.ts";
import { newestTariff } from "../../../core/market/policy.ts";
import { type Policy, policyHash, signedPolicy } from "../../../core/membership/policy.ts";
import { intervalIndex } from "../../../core/units.ts";
import { isSignedBy } from "../deployable.ts";
import { earliestInterval } from "../leadTime.ts";
import { fromBase64, type Omission, omitted, type ReadyStreet } from "../signingApi.ts";
import { MIX_FLAGS, type MixFlags, mixRequestOf, mixWarnings } from "./mixOptions.ts";
import { collectStreets, type Plan, type Target } from "./plan.ts";
import { groupedLines, type Session } from "./session.ts";

/** The options of `edso tariff set`, and those for the energy mix. `from` is a local time of each street. */
export type PriceOptions = PriceFlags & MixFlags & Pick<TariffRequest, "from" | "cancelScheduled">;

type Derived = { readonly content: Policy; readonly lines: readonly string[] };

/**
 * Plans a policy for each street whose terms the options change.
 *
 * @throws AppError `TARIFF_REFUSED` if the times of a price cannot be read, and `CLI_USAGE` for a wrong fuel or share
 */
export async function planPrices(session: Session, options: PriceOptions): Promise<Plan> {
  const { from, cancelScheduled } = options;
  const request = { ...requestOf(options), ...mixRequestOf(options), from, cancelScheduled };
  const terms = { kind: "prices", options: optionsText(options) } as const;
  // Listing ten years of clock changes takes milliseconds, and most streets of a region have the same terms.
  const known = new Map<string, Derived | Omission>();
  const collected = await collectStreets<Derived>(session, terms, (target, facts) => {
    const deployed = verifiedPolicies(session, target, facts);
    if ("reason" in deployed) return deployed;
    const { microgridId, intervalMs, mode } = target.identity;
    const earliest = earliestInterval(session.nowMs, intervalMs);
    const street = { microgridId, intervalMs, mode, isSite: facts.isSite, earliest, deployed };
    const unnamed = deployed.map((policy) => policyHash({ ...policy, microgridId: "" }));
    const key = [intervalMs, mode, facts.isSite, microgridId.length, ...unnamed].join();
    const derived = known.get(key) ?? derive(session, request, street);
    known.set(key, derived);
    if ("reason" in derived) return derived;
    const content = { ...derived.content, microgridId };
    const fault = target.identity.isDelegated
      ? (changedTerm(content, deployed) ?? excessivePeriod(content, earliest, intervalMs))
      : null;
    return fault === null
      ? { ...derived, content }
      : omitted("prices-refused", `a delegate cannot deploy this policy: ${fault}`);
  });
  return { ...collected, terms, shown: groupedLines(collected.planned) };
}

/**
 * Accepts only policies that a key of the user's choice has signed. A policy names its street but not its chain, so
 * a key that the service presents, even within a genesis, could slip other terms into the new one. A delegate's
 * signature is bound to the genesis, so a delegate can also trust the Regulator that the genesis names.
 */
function verifiedPolicies(
  session: Session,
  target: Target,
  facts: ReadyStreet,
): readonly Policy[] | Omission {
  const keys = [...session.signers.map(({ publicKey }) => publicKey), ...session.regulatorKeys];
  const { identity } = target;
  if (identity.isDelegated) keys.push(identity.regulatorKey);
  // The street may have delegated at one time and not at another.
  const forms = [identity, { ...identity, isDelegated: !identity.isDelegated }];
  const policies: Policy[] = [];
  for (const text of facts.policies) {
    const read = decode(fromBase64(text), signedPolicy, MAX_KEPT_STATE_BYTES);
    if (read.kind !== "accept") return omitted("unverified", "a policy cannot be read");
    if (!keys.some((key) => forms.some((form) => isSignedBy(read.value, key, form, session.verify))))
      return omitted(
        "unverified",
        `you did not sign policy ${read.value.policy.version}; if a former Regulator did, add --regulator-key`,
      );
    policies.push(read.value.policy);
  }
  const isComplete = policies.every(
    ({ version }, place) => version === facts.number - policies.length + place,
  );
  return isComplete && (policies.length > 0 || facts.number === 1)
    ? policies
    : omitted("unverified", "one of its newest policies is missing");
}

function derive({ settings }: Session, request: TariffRequest, street: TariffStreet): Derived | Omission {
  const { currency, timeZone } = newestTariff(street.deployed) ?? settings;
  let plan: TariffPlan;
  try {
    const defaults = { currency: request.currency ?? currency, timeZone: request.timeZone ?? timeZone };
    plan = plannedTariff({ ...request, ...defaults }, street, { env: {} });
  } catch (error) {
    if (!isAgentError(error) || error.code !== "TARIFF_REFUSED") throw error;
    return omitted("prices-refused", String(error.detail.why));
  }
  // Without the policy in force, the terms of a scheduled one would start early.
  if (plan.before !== undefined && plan.before.from > plan.policy.from && street.deployed[0]?.version !== 1)
    return omitted("unverified", "the policy in force at the start is missing; check this computer's clock");
  if (plan.policy.tariff.currency !== settings.currency)
    return omitted("other-currency", plan.policy.tariff.currency);
  return changesNothing(plan)
    ? omitted("unchanged")
    : {
        content: plan.policy,
        lines: [...planLines(plan, street), ...mixWarnings(request, plan.policy, street)],
      };
}

/** Returns true if the newest policy already applies at the start, and has the same terms. */
function changesNothing({ policy, before }: TariffPlan): boolean {
  if (before?.tariff === undefined || before.version !== policy.version - 1) return false;
  const zero = intervalIndex(0);
  const tariff = before.tariff;
  const hashOf = (one: Policy, own: typeof tariff) =>
    policyHash({ ...one, version: 0, from: zero, to: zero, tariff: { ...own, offsets: tariff.offsets } });
  const isRunning = before.from <= policy.from && policy.from < before.to;
  return isRunning && hashOf(policy, policy.tariff) === hashOf(before, tariff);
}

function optionsText(options: PriceOptions): string {
  return [...PRICE_FLAGS, ...MIX_FLAGS, "from" as const]
    .flatMap((name) => [options[name] ?? []].flat().map((value) => `${optionOf(name)} ${value}`))
    .join(" ");
}
