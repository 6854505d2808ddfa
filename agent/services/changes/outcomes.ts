/**
 * Reads the outcomes of waiting changes from the ledger. A change is refused only when no block can apply it any
 * more, so that signing it again never applies it twice.
 */

import { equalBytes } from "../../core/bytes.ts";
import { readBlock } from "../../core/ledger/blocks/block.ts";
import type { SettledTransaction } from "../../core/ledger/settlement/settledTransaction.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import { DELEGATE, GRID_ADMIN, isSameTransaction, placeOf } from "../../core/ledger/state/transaction.ts";
import {
  adminKeyFor,
  isByDelegate,
  isByGridAdmin,
  lastSequence,
} from "../../core/ledger/transactions/validateTransaction.ts";
import { epochAt } from "../../core/membership/epoch.ts";
import { type Height, height } from "../../core/units.ts";
import type { Change } from "../../ports/changeStore.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import { damagedBy } from "../ledger/ledgerOpening.ts";
import { overtakenAmong } from "../pools/overtakenPolicies.ts";
import { refusedAs, stateOf } from "./changeRules.ts";
import { withComingKeys } from "./comingKeys.ts";

/** The ledger at one height. */
export type LedgerHead = { readonly next: LedgerContext; readonly state: LedgerState };

type Found = SettledTransaction & { readonly height: Height };

/** An adopted transaction may have been applied years ago. The search for its block covers a week. */
const MAX_BLOCKS_FOR_ADOPTED = 672;

/** The key with which each waiting transaction was last verified. A long queue would otherwise delay every block. */
const verifiedKeys = new WeakMap<Change["signed"], Uint8Array>();

/** Returns the changes with the outcomes that the ledger shows. A change without news is returned as it is. */
export async function withOutcomes(
  changes: readonly Change[],
  head: LedgerHead,
  store: Pick<LedgerStore, "block">,
): Promise<readonly Change[]> {
  const isDecided = ({ outcome, signed: { transaction } }: Change) =>
    outcome === null && transaction.sequence <= lastSequence(head.state, transaction.signer);
  const found = await findPlaces(changes.filter(isDecided), head.state.height, store);
  const isInNoBlock = ({ outcome, signed }: Change) => {
    const settled = found.get(placeOf(signed));
    return outcome === null && !(settled && isSameTransaction(settled.signed, signed));
  };
  const waiting = changes.filter(isInNoBlock).map(({ signed }) => signed);
  const isOvertaken = overtakenAmong(waiting, head.state);
  return changes.map((change) => {
    if (isDecided(change)) return decided(change, found.get(placeOf(change.signed)), head);
    if (change.outcome !== null)
      return isDiscarded(change, head) ? refusedAs(change, "CHANGE_EPOCH_ENDED") : change;
    const code = whyInvalid(change, head, waiting) ?? (isOvertaken(change.signed) ? "POLICY_VERSION" : null);
    return code === null ? change : refusedAs(change, code);
  });
}

/** Yields the transactions of each block, from a height down to the oldest stored block. */
export async function* transactionsDownFrom(
  newest: Height,
  store: Pick<LedgerStore, "block">,
): AsyncGenerator<{ readonly at: Height; readonly transactions: readonly SettledTransaction[] }, void> {
  for (let at = newest; at > 0; at = height(at - 1)) {
    const stored = await store.block(at);
    if (stored === null) return;
    const read = readBlock(stored.block);
    if (read.kind !== "accept") throw damagedBy(at, read);
    yield { at, transactions: read.value.body.transactions };
  }
}

/** Searches from the newest block downwards, which usually reads one block. */
async function findPlaces(
  changes: readonly Change[],
  newest: Height,
  store: Pick<LedgerStore, "block">,
): Promise<ReadonlyMap<string, Found>> {
  const found = new Map<string, Found>();
  const isWantedAt = (at: number) =>
    changes.some(
      ({ signed, origin }) =>
        !found.has(placeOf(signed)) && (origin !== "adopted" || newest - at < MAX_BLOCKS_FOR_ADOPTED),
    );
  if (changes.length === 0) return found;
  for await (const { at, transactions } of transactionsDownFrom(newest, store)) {
    for (const settled of transactions) found.set(placeOf(settled.signed), { ...settled, height: at });
    if (!isWantedAt(at - 1)) break;
  }
  return found;
}

function decided(change: Change, found: Found | undefined, { next }: LedgerHead): Change {
  if (found === undefined) return refusedAs(change, "CHANGE_OUTCOME_UNKNOWN");
  const code = isSameTransaction(found.signed, change.signed) ? found.refusal : "CHANGE_DISPLACED";
  return {
    ...change,
    // An adopted change is older than its entry in the queue, so earlier blocks may repeat it.
    ...(change.origin === "adopted" && { comparedUpTo: change.signed.transaction.sequence - 1 }),
    epoch: epochAt(next.epochs, found.height).number,
    outcome: { height: found.height, code },
  };
}

/** Returns true if a forced recovery has replaced the block that applied the change. */
function isDiscarded(change: Change, { next }: LedgerHead): boolean {
  return (
    stateOf(change) === "applied" &&
    epochAt(next.epochs, height(change.outcome?.height ?? 0)).number > change.epoch
  );
}

function whyInvalid(
  { signed, origin, epoch, afterHeight }: Change,
  { next, state }: LedgerHead,
  waiting: readonly Change["signed"][],
): string | null {
  const { signer, sequence } = signed.transaction;
  // The gateway signs its own transactions again for a new epoch.
  if (origin !== "own" && next.roster.epoch > epoch) return "CHANGE_EPOCH_ENDED";
  // A ledger that is being fetched again does not know the newest keys.
  if (state.height < afterHeight || next.roster.epoch < epoch) return null;
  if (signer === DELEGATE) return isByDelegate(next, state, signed) ? null : "DELEGATE_NOT_NAMED";
  if (signer !== GRID_ADMIN) return state.roster.removed.includes(signer) ? "CHANGE_KEY_REPLACED" : null;

  // The steps that replace a lost admin key are signed at once, most of them with keys that are not yet in force.
  const isValid =
    hasCurrentKey(signed, { next, state }) ||
    hasCurrentKey(signed, { next, state: withComingKeys(next, state, waiting, sequence) });
  return isValid ? null : "CHANGE_KEY_REPLACED";
}

function hasCurrentKey(signed: Change["signed"], { next, state }: LedgerHead): boolean {
  const key = adminKeyFor(next.genesis, state, signed.transaction.content);
  const verified = verifiedKeys.get(signed);
  if (key === undefined) return false;
  const isValid = verified === undefined ? isByGridAdmin(next, state, signed) : equalBytes(key, verified);
  if (isValid) verifiedKeys.set(signed, key);
  return isValid;
}
