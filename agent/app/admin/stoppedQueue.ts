/** Changes the queue of a stopped gateway. The caller must have locked the ledger. */

import { changeFile, readChanges } from "../../config/stored/changeFile.ts";
import { readStoredMeteringPoints } from "../../config/stored/siteFiles.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  isSameTransaction,
  type SignedTransaction,
  type Transaction,
  transactionId,
} from "../../core/ledger/state/transaction.ts";
import { isByGridAdmin, lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import type { Change } from "../../ports/changeStore.ts";
import type { RewindPlan } from "../../ports/rewind.ts";
import { queueAfter, storedWaiting } from "./readQueue.ts";

/** Where a list of metering points goes in the queue. A list that is still waiting gives up its number. */
export type PlaceForPoints = {
  readonly sequence: number;
  /** The metering points that the waiting list names. */
  readonly waiting: readonly string[];
  /** True if later changes wait for this number. */
  readonly isAwaited: boolean;
};

/** Returns the place of a new list of metering points. `context` is that of the block after `state`. */
export async function placeForPoints(
  dataDirectory: string,
  context: LedgerContext,
  state: LedgerState,
): Promise<PlaceForPoints> {
  const imported = await readStoredMeteringPoints(dataDirectory);
  // The agent refuses the changes of an ended epoch at its next start.
  const stored = [...(imported ? [imported] : []), ...(await storedWaiting(dataDirectory))]
    .filter((signed) => isByGridAdmin(context, state, signed))
    .map(({ transaction }) => [transaction.sequence, transaction] as const);
  const queue = queueAfter(
    state,
    [...new Map(stored).values()].sort((one, other) => one.sequence - other.sequence),
  );
  const replaced = queue.waiting.findLast(isListOfPoints);
  const sequence = replaced?.sequence ?? queue.nextSequence;
  const content = (replaced ?? (imported && (await ifUnreported(dataDirectory, state, imported))))?.content;
  const { listed = [], retired = [] } =
    content?.kind === "roster" && content.change.kind === "points" ? content.change : {};
  const named = [...listed, ...retired.flatMap((id) => context.roster.byId.get(id) ?? [])];
  return {
    sequence,
    waiting: named.map(({ name }) => resolveAliases(context.genesis, name)),
    isAwaited: sequence + 1 < queue.nextSequence,
  };
}

/** Removes the waiting list of metering points that a new import replaces. */
export async function withdrawPoints(dataDirectory: string, sequence: number, newest: number): Promise<void> {
  const store = changeFile(dataDirectory);
  const changes = await store.load();
  const kept = changes.filter(
    ({ outcome, epoch, signed: { transaction } }) =>
      outcome !== null ||
      epoch !== newest ||
      transaction.sequence !== sequence ||
      !isListOfPoints(transaction),
  );
  if (kept.length < changes.length) await store.keep(kept);
}

/** Returns the changes after a rewind. Those above its target wait again, or are refused. */
export function rewound(changes: readonly Change[], { to, repeated }: RewindPlan): readonly Change[] {
  const idOf = ({ transaction }: SignedTransaction) => transactionId(transaction);
  const again = new Set(repeated.map(idOf));
  return changes.map((change) => {
    if (change.outcome !== null && (change.outcome.height ?? 0) <= to.height) return change;
    const outcome = again.has(idOf(change.signed)) ? null : { height: null, code: "CHANGE_REWOUND" };
    return { ...change, afterHeight: to.height, outcome, isSeen: false };
  });
}

/** Returns an import that neither the ledger nor the queue knows, so that nothing would report its loss. */
async function ifUnreported(
  dataDirectory: string,
  state: LedgerState,
  imported: SignedTransaction,
): Promise<Transaction | null> {
  const isQueued = (await readChanges(dataDirectory))?.some(({ signed }) =>
    isSameTransaction(signed, imported),
  );
  return isQueued || imported.transaction.sequence <= lastSequence(state, GRID_ADMIN)
    ? null
    : imported.transaction;
}

function isListOfPoints({ content }: Transaction): boolean {
  return content.kind === "roster" && content.change.kind === "points";
}
