/** Numbers and signs the GridAdmin's transactions, and hands them to the agent's queue. */

import type { LocalApi } from "../../api/endpoints.ts";
import type { TransactionView } from "../../api/governance.ts";
import type { StreetInfoView } from "../../api/streetInfo.ts";
import { pause } from "../../base/pausable.ts";
import { toHex } from "../../core/bytes.ts";
import { type LedgerContext, newestEpoch } from "../../core/ledger/state/context.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_QUEUED_CHANGES,
  type SignedTransaction,
  type Transaction,
  type TransactionContent,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { enclose } from "../../core/membership/enclosure.ts";
import { sealPlainNamesOf } from "../../core/membership/sealedDirectory.ts";
import type { Signer } from "../../ports/signer.ts";
import { ChangeError, refusalCodeOf } from "./changeError.ts";

export type SubmittingAgent = Pick<LocalApi, "submit" | "submitChanges">;

/** Who signs, for which street, and with which first number. */
export type ChangeSigning = {
  readonly agent: SubmittingAgent;
  readonly context: LedgerContext;
  readonly admin: Pick<Signer, "sign">;
  /** The free number at the time of planning. If it has been taken since, the plan may be out of date. */
  readonly sequence: number;
  /** Builds the error for a number that was taken. By default, the agent's refusal is thrown. */
  readonly overtaken?: (cause: unknown) => Error;
};

/** The agent's error codes which mean that another transaction has the sequence number. */
const NUMBER_TAKEN = ["TRANSACTION_CONTRADICTED", "TRANSACTION_DUPLICATE", "TRANSACTION_REPLAYED"];

/** Returns the GridAdmin's first sequence number that is neither used nor waiting. */
export function freeSequenceOf(
  info: Pick<StreetInfoView, "nextAdminSequence" | "waitingAdminTransactions">,
): number {
  return info.nextAdminSequence + (info.waitingAdminTransactions?.length ?? 0);
}

/**
 * Signs a transaction for the street's newest epoch. `bytes` also contains the encrypted names that the transaction
 * refers to, and is what gets submitted.
 */
export async function signTransaction(
  admin: ChangeSigning["admin"],
  context: LedgerContext,
  sequence: number,
  content: TransactionContent,
): Promise<{ readonly signed: SignedTransaction; readonly bytes: Uint8Array }> {
  const transaction: Transaction = { signer: GRID_ADMIN, sequence, content };
  const { chainId, number: epoch } = newestEpoch(context);
  const signed = {
    transaction,
    signature: await admin.sign(transactionSignBytes(transaction, chainId, epoch)),
  };
  return { signed, bytes: enclose(encodeTransaction(signed), sealPlainNamesOf(context.genesis, content)) };
}

/**
 * Signs the contents with consecutive numbers, and resolves once the agent has stored all of them.
 *
 * @param replaces the ids of the refused changes that are being signed again
 * @throws ChangeError; ApiError `API_REFUSED` if one of them would have no effect, in which case none is stored
 */
export async function submitChanges(
  { agent, context, admin, sequence, overtaken }: ChangeSigning,
  contents: readonly TransactionContent[],
  replaces: readonly string[] = [],
): Promise<readonly TransactionView[]> {
  if (contents.length > MAX_QUEUED_CHANGES)
    throw new ChangeError("CHANGES_TOO_MANY", {
      why: `these are ${contents.length}, and the limit is ${MAX_QUEUED_CHANGES}`,
    });
  const files: Uint8Array[] = [];
  for (const [index, content] of contents.entries()) {
    if (index > 0) await pause();
    files.push((await signTransaction(admin, context, sequence + index, content)).bytes);
  }
  return submitSigned(agent, files, replaces).catch((error: unknown) => {
    throw overtaken && NUMBER_TAKEN.includes(refusalCodeOf(error) ?? "") ? overtaken(error) : error;
  });
}

/**
 * Resolves once the agent has stored all of the signed transactions.
 *
 * @throws ApiError `API_REFUSED` if one of them would have no effect, in which case none is stored
 */
export async function submitSigned(
  agent: SubmittingAgent,
  files: readonly Uint8Array[],
  replaces: readonly string[] = [],
): Promise<readonly TransactionView[]> {
  if (files.length <= 1 && replaces.length === 0) return Promise.all(files.map((file) => agent.submit(file)));

  const { changes } = await agent.submitChanges({ transactions: files.map(toHex), replaces });
  const schema = "edso.transaction/1";
  return changes.map(({ transaction: id, signer, sequence, kind, what }) => ({
    schema,
    id,
    signer,
    sequence,
    kind,
    what,
  }));
}
