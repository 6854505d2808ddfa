/** Changes the queue of a stopped gateway. The caller must have locked the ledger. */

import { changeFile } from "../../config/stored/changeFile.ts";
import { readStoredMeteringPoints } from "../../config/stored/siteFiles.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  type SignedTransaction,
  type Transaction,
  transactionId,
} from "../../core/ledger/state/transaction.ts";
import { isByGridAdmin } from "../../core/ledger/transactions/validateTransaction.ts";
import { resolveAliases } from "../../core/membership/aliases.ts";
import type { Change } from "../../ports/changeStore.ts";
import type { RewindPlan } from "../../ports/rewind.ts";
import { queueAfter, storedWaiting } from "./readQueue.ts";

/** Returns the sequence number for a list of metering points. A list that is still waiting gives up its number. */
export async function sequenceForPoints(
  dataDirectory: string,
  context: LedgerContext,
  state: LedgerState,
): Promise<number> {
  // The agent refuses the changes of an ended epoch at its next start.
  const stored = (await storedWaiting(dataDirectory))
    .filter((signed) => isByGridAdmin(context, state, signed))
    .map(({ transaction }) => transaction);
  const { waiting, nextSequence } = queueAfter(state, stored);
  return waiting.find(isListOfPoints)?.sequence ?? nextSequence;
}

/** Names the metering points that the previous import lists or retires, if a new one would take its number. */
export async function pointsWaitingAt(
  dataDirectory: string,
  { genesis, roster }: LedgerContext,
  sequence: number,
): Promise<readonly string[]> {
  const previous = (await readStoredMeteringPoints(dataDirectory))?.transaction;
  const content = previous?.sequence === sequence ? previous.content : null;
  if (content?.kind !== "roster" || content.change.kind !== "points") return [];
  const { listed, retired } = content.change;
  return [...listed, ...retired.flatMap((id) => roster.byId.get(id) ?? [])].map(({ name }) =>
    resolveAliases(genesis, name),
  );
}

/** Removes the waiting list of metering points that a new import replaces. */
export async function withdrawPoints(dataDirectory: string, sequence: number): Promise<void> {
  const store = changeFile(dataDirectory);
  const changes = await store.load();
  const kept = changes.filter(
    ({ outcome, signed: { transaction } }) =>
      outcome !== null || transaction.sequence !== sequence || !isListOfPoints(transaction),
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

function isListOfPoints({ content }: Transaction): boolean {
  return content.kind === "roster" && content.change.kind === "points";
}
