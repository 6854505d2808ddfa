/**
 * Validates policies and issues of ledger units, and applies them to the state.
 *
 * @source docs/reference/protocol/settlement.md, "Policy" and "Money"
 */
import { issueMoney } from "../../market/accounts.ts";
import { sortedByStart } from "../../market/policy.ts";
import type { MemberId } from "../../membership/address.ts";
import { MAX_POLICIES, type SignedPolicy } from "../../membership/policy.ts";
import {
  type PolicyFormRefusal,
  type PolicySequenceRefusal,
  type PolicySigner,
  validatePolicyForm,
  validatePolicySequence,
} from "../../membership/validatePolicy.ts";
import type { MicroCoins } from "../../units.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import { isInForce } from "../state/protocolVersion.ts";
import type { LedgerState } from "../state/state.ts";
import { holderOf } from "../state/successions.ts";
import { GRID_ADMIN, type TransactionSigner } from "../state/transaction.ts";

/** The reasons for which a policy has no effect. */
export type PolicyEffectRefusal =
  PolicyFormRefusal | PolicySequenceRefusal | "POLICY_NOT_GRID_ADMIN" | "POLICY_PAST" | "POLICY_TOO_MANY";

/** The reasons for which an issue of ledger units has no effect. */
export type IssueEffectRefusal = "ISSUE_NOT_GRID_ADMIN" | "ISSUE_NOT_MEMBER" | "ISSUE_RANGE";

/**
 * The minimum number of intervals between the block that deploys a policy and its start, so that every member
 * can see the prices before they apply.
 */
export const POLICY_LEAD_INTERVALS = 2;

/**
 * Deploys a policy that the Regulator has signed. Policies that it replaces completely leave the state.
 *
 * @param context with the roster of the block
 * @param state the state after the block's intervals
 */
export function applyPolicy(
  context: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  signed: SignedPolicy,
): Verdict<LedgerState, PolicyEffectRefusal> {
  if (signer !== GRID_ADMIN) return reject("POLICY_NOT_GRID_ADMIN");
  return deployPolicy(context, state, signed, {
    regulatorKey: holderOf(context.genesis, state, "regulator"),
  });
}

/** Like {@link applyPolicy}, for a policy that the given key must have signed. */
export function deployPolicy(
  { genesis, voters }: LedgerContext,
  state: LedgerState,
  signed: SignedPolicy,
  signer: PolicySigner,
): Verdict<LedgerState, PolicyEffectRefusal> {
  const form = validatePolicyForm(signed, { ...genesis, ...signer }, voters.verify);
  if (form.kind !== "accept") return form;
  const place = validatePolicySequence(signed, state.policies, isInForce("policiesReplace", genesis, state));
  if (place.kind !== "accept") return place;
  if (signed.policy.from < state.nextInterval + POLICY_LEAD_INTERVALS)
    return reject(
      "POLICY_PAST",
      `the policy starts in interval ${signed.policy.from}, but the earliest allowed is ${state.nextInterval + POLICY_LEAD_INTERVALS}`,
    );
  const all = [...state.policies, signed];
  const remaining = new Set(sortedByStart(all).map(({ version }) => version));
  const policies = all.filter(({ policy }) => remaining.has(policy.version));
  return policies.length > MAX_POLICIES ? reject("POLICY_TOO_MANY") : accept({ ...state, policies });
}

/**
 * Issues new ledger units to a member. The amount is in micro-coins. `context` must have the roster of the
 * block.
 */
export function applyIssue(
  { roster }: LedgerContext,
  state: LedgerState,
  signer: TransactionSigner,
  { to, amount }: { readonly to: MemberId; readonly amount: MicroCoins },
): Verdict<LedgerState, IssueEffectRefusal> {
  if (signer !== GRID_ADMIN) return reject("ISSUE_NOT_GRID_ADMIN");
  if (!roster.byId.has(to)) return reject("ISSUE_NOT_MEMBER", to);
  const money = amount > 0n ? issueMoney(state.money, to, amount) : null;
  return money === null ? reject("ISSUE_RANGE", `${amount}`) : accept({ ...state, money });
}
