/**
 * Applies a transaction of the key to which a street has delegated its prices and grid instructions.
 *
 * @source docs/reference/protocol/delegation.md
 */

import type { SignedInstruction } from "../../grid/instruction.ts";
import {
  changedTerm,
  DELEGATE_HORIZON_MS,
  excessivePeriod,
  MAX_DELEGATED_POLICIES,
  overriddenVote,
} from "../../market/delegatedPolicy.ts";
import { chainIdOf } from "../../membership/genesis.ts";
import type { SignedPolicy } from "../../membership/policy.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import { delegatesOf } from "../state/regionState.ts";
import type { LedgerState } from "../state/state.ts";
import type { TransactionContent } from "../state/transaction.ts";
import { deployPolicy, type PolicyEffectRefusal } from "./applyPolicy.ts";
import { applyInstruction, type InstructionRefusal } from "./grid/applyInstruction.ts";

/** The reasons for which a delegate's transaction has no effect. */
export type DelegatedRefusal =
  | PolicyEffectRefusal
  | InstructionRefusal
  | "DELEGATE_NOT_ALLOWED"
  | "DELEGATE_NOT_NAMED"
  | "DELEGATE_TERMS"
  | "DELEGATE_TOO_FAR";

type Effect = Verdict<LedgerState, DelegatedRefusal>;

/** Returns true for what a region may deploy: a policy or a grid instruction. */
export function isDelegable(content: TransactionContent): boolean {
  return content.kind === "policy" || (content.kind === "grid" && content.request.kind === "word");
}

/**
 * Returns the state after a delegate's transaction, whose signature has been verified.
 *
 * @param context with the roster of the block
 * @param state the state after the block's intervals
 */
export function applyDelegated(
  context: LedgerContext,
  state: LedgerState,
  content: TransactionContent,
): Effect {
  const key = delegatesOf(state)?.regulatorKey;
  if (key === undefined) return reject("DELEGATE_NOT_NAMED");
  if (content.kind === "policy") return withPolicy(context, state, key, content.signed);
  return content.kind === "grid" && content.request.kind === "word"
    ? withInstruction(context, state, key, content.request.signed)
    : reject("DELEGATE_NOT_ALLOWED", content.kind);
}

function withPolicy(
  context: LedgerContext,
  state: LedgerState,
  regulatorKey: Uint8Array,
  signed: SignedPolicy,
): Effect {
  const { genesis } = context;
  const { policy } = signed;
  const after = deployPolicy(context, state, signed, { regulatorKey, boundTo: chainIdOf(genesis) });
  if (after.kind !== "accept") return after;
  const deployed = state.policies.map((one) => one.policy);
  const changed =
    changedTerm(policy, deployed) ?? overriddenVote(policy, deployed, state.council?.bylaws ?? []);
  if (changed !== null) return reject("DELEGATE_TERMS", changed);
  const excess = excessivePeriod(policy, state.nextInterval, genesis.intervalMs);
  if (excess !== null) return reject("DELEGATE_TOO_FAR", excess);
  return after.value.policies.length > MAX_DELEGATED_POLICIES
    ? reject("POLICY_TOO_MANY", `a delegate may fill ${MAX_DELEGATED_POLICIES} places`)
    : after;
}

function withInstruction(
  context: LedgerContext,
  state: LedgerState,
  regulatorKey: Uint8Array,
  signed: SignedInstruction,
): Effect {
  const grid = applyInstruction(context, state, signed, regulatorKey);
  if (grid.kind !== "accept") return grid;
  const end = "spans" in signed.word ? (signed.word.spans.at(-1)?.to ?? 0) : 0;
  return (end - state.nextInterval) * context.genesis.intervalMs > DELEGATE_HORIZON_MS
    ? reject("DELEGATE_TOO_FAR", "it ends more than 366 days ahead")
    : accept({ ...state, grid: grid.value });
}
