/** The policy that an interval is settled by, under the rules of its street. */

import { bylawsAt, underBylaws } from "../../council/bylaws.ts";
import type { CouncilFacts } from "../../council/council.ts";
import { policyAt } from "../../market/policy.ts";
import { policiesOver } from "../../market/runOn.ts";
import type { GenesisBody } from "../../membership/genesis.ts";
import type { Policy, SignedPolicy } from "../../membership/policy.ts";
import type { IntervalIndex } from "../../units.ts";
import { isInForce, type RulesFacts } from "./rules.ts";

/** A state, as far as policies are concerned. */
export type PolicyFacts = RulesFacts & CouncilFacts & { readonly policies: readonly SignedPolicy[] };

/** @param genesis of the street @param state before the interval @param at any @returns the policy that holds or runs on in it, under the bylaws; null for none */
export function policyInForce(genesis: GenesisBody, state: PolicyFacts, at: IntervalIndex): Policy | null {
  const policy = regulatorsPolicy(genesis, state, at);
  return policy && underBylaws(policy, bylawsAt(state.council?.bylaws ?? [], at));
}

/** As {@link policyInForce}, without what the households have decided. */
export function regulatorsPolicy(genesis: GenesisBody, state: PolicyFacts, at: IntervalIndex): Policy | null {
  const holding = policyAt(state.policies, at);
  if (holding !== null || !isInForce("policiesRunOn", genesis, state)) return holding;
  return policiesOver(state.policies, at, at, genesis.intervalMs)[0] ?? null;
}
