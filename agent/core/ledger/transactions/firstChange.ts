/**
 * The first release cannot read a change of rules, nor the block that holds one. So the first change in a street waits
 * only while a quorum can read it, and no block ever owes it: if that quorum is gone, the others go on without it.
 *
 * @source docs/rules.md, "Releases side by side"
 */

import type { MemberId } from "../../membership/address.ts";
import { editionOf } from "../../membership/contracts.ts";
import type { LedgerContext } from "../state/context.ts";
import type { LedgerState } from "../state/state.ts";
import { GRID_ADMIN, type SignedTransaction, transactionNeeds } from "../state/transaction.ts";
import { isKnownToQuorum } from "./applyRules.ts";

/**
 * @param context with the roster of the next block
 * @param state after the head
 * @param signed a transaction
 * @param stated what gateways know, by their recent readings
 * @returns false for a first change that too few can read
 */
export function isReadByQuorum(
  context: LedgerContext,
  state: LedgerState,
  signed: SignedTransaction,
  stated: ReadonlyMap<MemberId, number>,
): boolean {
  return (
    !isFirstChange(context, state, signed) ||
    isKnownToQuorum(context.roster, stated, transactionNeeds(signed))
  );
}

/** @param context of the chain @param state before a block @param waiting for it, in its order @returns those that a vote may name */
export function owable(
  context: LedgerContext,
  state: LedgerState,
  waiting: readonly SignedTransaction[],
): readonly SignedTransaction[] {
  const first = waiting.findIndex((signed) => isFirstChange(context, state, signed));
  return waiting.filter(
    ({ transaction }, place) => first < 0 || place < first || transaction.signer !== GRID_ADMIN,
  );
}

function isFirstChange(
  { genesis }: LedgerContext,
  state: LedgerState,
  { transaction }: SignedTransaction,
): boolean {
  return transaction.content.kind === "rules" && state.rules === null && editionOf(genesis.contracts) === 1;
}
