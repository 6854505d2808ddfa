/**
 * How a street takes newer rules: the GridAdmin names an edition and a height, and it holds from there on, or from as
 * much later as it takes a quorum of the voters to know it. The same in every edition, and for editions not known here.
 *
 * @source docs/rules.md, "A change of rules"
 */

import { quorum } from "../../consensus/quorum.ts";
import type { MemberId } from "../../membership/address.ts";
import { FIRST_RELEASE } from "../../membership/contracts.ts";
import type { Roster } from "../../membership/roster.ts";
import type { SignedReading } from "../../metering/reading.ts";
import { height } from "../../units.ts";
import { accept, reject, type Verdict } from "../../verdict.ts";
import type { LedgerContext } from "../state/context.ts";
import { type RulesAt, rulesOf } from "../state/rules.ts";
import type { LedgerState } from "../state/state.ts";

/** Codes a change of rules has no effect with. */
export type RulesEffectRefusal = "RULES_NOT_NEWER";

/**
 * @param context with the roster of the block
 * @param state at its height
 * @param named by the GridAdmin; the edition in force takes back the one that was to come
 * @returns the state with it in place of the one named before, or why it has no effect
 */
export function applyRules(
  { genesis }: LedgerContext,
  state: LedgerState,
  { edition, from }: RulesAt,
): Verdict<LedgerState, RulesEffectRefusal> {
  const inForce = rulesOf(genesis, state);
  if (edition > inForce.edition) return accept({ ...state, rules: { inForce, coming: { edition, from } } });
  const takesBack = edition === inForce.edition && (state.rules?.coming ?? null) !== null;
  return takesBack
    ? accept({ ...state, rules: { inForce, coming: null } })
    : reject("RULES_NOT_NEWER", `edition ${inForce.edition} is in force`);
}

/**
 * The last step of every block. No edition begins while the voters are about to change: those that knew it might leave.
 *
 * @param context with the roster of the block
 * @param state after all else of it
 * @param readings of its last interval
 * @returns the state with the rules of the next block
 */
export function withDueRules(
  { roster }: LedgerContext,
  state: LedgerState,
  readings: readonly SignedReading[],
): LedgerState {
  const coming = state.rules?.coming ?? null;
  const from = height(state.height + 1);
  if (coming === null || from < coming.from || state.pendingChange !== null) return state;
  if (!isKnownToQuorum(roster, editionsStated(readings), coming.edition)) return state;
  return { ...state, rules: { inForce: { edition: coming.edition, from }, coming: null } };
}

/** @param readings oldest first @returns the newest edition that each of their gateways knows, by its last word */
export function editionsStated(readings: readonly SignedReading[]): ReadonlyMap<MemberId, number> {
  return new Map(readings.map(({ reading }) => [reading.member, reading.knows ?? FIRST_RELEASE]));
}

/** @param roster of a height @param stated by its gateways @param edition any @returns true when enough voters know it to agree by themselves */
export function isKnownToQuorum(
  { members }: Roster,
  stated: ReadonlyMap<MemberId, number>,
  edition: number,
): boolean {
  const voters = members.filter(({ isVoter }) => isVoter);
  const knowing = voters.filter(({ id }) => (stated.get(id) ?? FIRST_RELEASE) >= edition);
  return knowing.length >= quorum(voters.length);
}
