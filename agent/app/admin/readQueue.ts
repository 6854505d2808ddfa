/** Reads what the GridAdmin has signed but the ledger does not show, whether the agent is running or not. */

import type { ChangeView } from "../../api/changes.ts";
import type { LocalApi } from "../../api/endpoints.ts";
import { readChanges } from "../../config/stored/changeFile.ts";
import { readPendingTransactions } from "../../config/stored/pendingTransactions.ts";
import { isAgentError } from "../../core/errors.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import {
  GRID_ADMIN,
  type SignedTransaction,
  type Transaction,
  transactionId,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { memberNames } from "../../core/membership/memberNames.ts";
import { datedText } from "../../history/datedText.ts";
import { waitingTransactions } from "../prices/tariffStreet.ts";

const MAX_IN_NOTICE = 20;

/** The GridAdmin's part of a gateway's queue. */
export type AdminQueue = {
  readonly waiting: readonly Transaction[];
  /** The refused changes that nobody has dismissed or made again. There are none while the agent is stopped. */
  readonly refused: readonly ChangeView[];
};

/** Reads the queue. Call it before reading the ledger, so that a block between the two cannot hide a transaction. */
export async function readQueue(
  agent: Pick<LocalApi, "charter" | "changes">,
  dataDirectory: string,
): Promise<AdminQueue> {
  try {
    const refused = (await listChanges(agent)).filter(
      (one) => one.signer === GRID_ADMIN && one.state === "refused" && !one.isSeen && !one.isSignedAgain,
    );
    return { waiting: waitingTransactions(await agent.charter()), refused };
  } catch (error) {
    if (!isAgentError(error) || error.code !== "API_UNREACHABLE") throw error;
    return {
      waiting: (await storedWaiting(dataDirectory)).map(({ transaction }) => transaction),
      refused: [],
    };
  }
}

/** Returns the waiting transactions that follow `state` without a gap, and the first free sequence number. */
export function queueAfter(
  state: LedgerState,
  queued: readonly Transaction[],
): { readonly waiting: readonly Transaction[]; readonly nextSequence: number } {
  const first = lastSequence(state, GRID_ADMIN) + 1;
  const waiting = queued
    .filter(({ sequence }) => sequence >= first)
    .filter(({ sequence }, at) => sequence === first + at);
  return { waiting, nextSequence: first + waiting.length };
}

/** Describes the newest refused changes for a notice. The list of changes has all of them. */
export function refusedTexts(refused: AdminQueue["refused"]): readonly string[] {
  return refused.slice(-MAX_IN_NOTICE).map(({ what }) => what);
}

/** Returns true if a change waits behind a missing sequence number. The street info does not list such a change. */
export function isBehindGap({ code }: ChangeView): boolean {
  return code === "CHANGE_STUCK";
}

export async function listChanges(agent: Pick<LocalApi, "changes">): Promise<readonly ChangeView[]> {
  return (await agent.changes()).changes;
}

/** Returns the GridAdmin's transactions that a stopped gateway will offer at its next start, in order. */
export async function storedWaiting(dataDirectory: string): Promise<readonly SignedTransaction[]> {
  const changes = (await readChanges(dataDirectory)) ?? [];
  const known = new Set(changes.map(({ signed }) => transactionId(signed.transaction)));
  const inFiles = (await readPendingTransactions(dataDirectory)).flatMap(({ read }) =>
    read.kind === "accept" && !known.has(transactionId(read.value.transaction)) ? read.value : [],
  );
  return [...changes.flatMap(({ outcome, signed }) => (outcome === null ? signed : [])), ...inFiles]
    .filter(({ transaction }) => transaction.signer === GRID_ADMIN)
    .sort((one, other) => one.transaction.sequence - other.transaction.sequence);
}

/** Describes the GridAdmin's transactions that wait on a stopped gateway whose ledger has reached `state`. */
export async function describeWaiting(
  dataDirectory: string,
  context: LedgerContext,
  state: LedgerState,
): Promise<readonly string[]> {
  const nameOf = memberNames(context.genesis, state.roster);
  return (await storedWaiting(dataDirectory))
    .filter(({ transaction }) => transaction.sequence > lastSequence(state, GRID_ADMIN))
    .map(({ transaction }) => datedText(context.genesis, state, transaction.content, nameOf));
}
