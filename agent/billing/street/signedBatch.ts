/**
 * Signs a street's payments at once and submits them block by block, because a block takes only a few of the
 * GridAdmin's transactions.
 *
 * The batch was planned from the ledger and the waiting transactions, and its sequence numbers follow theirs. If
 * any other transaction takes one of these numbers, the plan may be out of date, so the rest is not submitted.
 *
 * @source docs/reference/street-bills.md, "Payments"
 */

import { setTimeout as sleep } from "node:timers/promises";
import { waitingTransactions } from "../../config/policy/tariffStreet.ts";
import { storePendingTransaction } from "../../config/stored/pendingTransactions.ts";
import { isAgentError } from "../../core/errors.ts";
import { newestEpoch } from "../../core/ledger/state/context.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_WAITING_PER_SIGNER,
  type SignedTransaction,
  type Transaction,
  type TransactionContent,
  transactionId,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import type { Signer } from "../../ports/signer.ts";
import { BillingError } from "../billingError.ts";
import type { StreetAccounts } from "./streetAccounts.ts";
import { StreetLedger } from "./streetLedger.ts";
import { TreasuryError } from "./treasuryError.ts";

export type SubmitOptions = {
  /** Also wait until a block contains the last transaction. */
  readonly waitsForLast?: boolean;
  /** Is called before each wait for a block, with the number of transactions that have been submitted. */
  readonly onWait?: (submitted: number) => void;
};

const POLL_EVERY_MS = 500;
/**
 * If other transactions fill the next block, another import may still be running. It continues as soon as that
 * block exists, and this delay lets it go first, so that two gateways do not use the same numbers at once.
 */
const YIELD_MS = 3_000;
/** The agent's error codes which mean that another transaction has the sequence number. */
const NUMBER_TAKEN = ["TRANSACTION_CONTRADICTED", "TRANSACTION_DUPLICATE", "TRANSACTION_REPLAYED"];

/** Returns the GridAdmin's first sequence number that is neither used nor waiting. */
export function nextSequenceOf({ state, waiting }: StreetAccounts): number {
  return lastSequence(state, GRID_ADMIN) + waiting.length + 1;
}

/**
 * Checks that the gateway is running and has the street's newest block. A gateway that is behind does not
 * know the newest payments.
 *
 * @throws TreasuryError `BOOKS_BEHIND`; ApiError
 */
export async function assertCurrent({ modules }: StreetAccounts): Promise<void> {
  const { sync, settlement } = await modules.agent.status();
  if (sync.behindBy > 0)
    throw new TreasuryError("BOOKS_BEHIND", {
      why: `this gateway is ${sync.behindBy} blocks behind the street`,
    });
  if (settlement.state === "no-quorum")
    throw new TreasuryError("BOOKS_BEHIND", { why: "this gateway does not receive new blocks" });
}

/** Signs the contents with consecutive sequence numbers. The key is not needed afterwards. */
export async function signBatch(
  street: StreetAccounts,
  contents: readonly TransactionContent[],
  admin: Signer,
): Promise<readonly SignedTransaction[]> {
  const { chainId, number: epoch } = newestEpoch(street.modules.context);
  return Promise.all(
    contents.map(async (content, index) => {
      const transaction: Transaction = {
        signer: GRID_ADMIN,
        sequence: nextSequenceOf(street) + index,
        content,
      };
      return { transaction, signature: await admin.sign(transactionSignBytes(transaction, chainId, epoch)) };
    }),
  );
}

/**
 * Submits a batch in order.
 *
 * @throws BillingError `BOOKS_BUSY`; TreasuryError `BOOKS_BEHIND`; ApiError
 */
export async function submitBatch(
  street: StreetAccounts,
  batch: readonly SignedTransaction[],
  { waitsForLast = false, onWait = () => {} }: SubmitOptions = {},
): Promise<void> {
  let seen = street.state;
  const untilPosted = async (sequence: number, submitted: number) => {
    if (sequence <= lastSequence(seen, GRID_ADMIN)) return;
    onWait(submitted);
    await untilInBlock(street, sequence);
    if (submitted === 0) await sleep(YIELD_MS);
    seen = await assertUndisturbed(street, seen, batch, submitted);
  };
  await assertCurrent(street);
  for (const [index, signed] of batch.entries()) {
    await untilPosted(signed.transaction.sequence - MAX_WAITING_PER_SIGNER, index);
    await submitOne(street, signed, index);
  }
  if (waitsForLast) await untilPosted(batch.at(-1)?.transaction.sequence ?? 0, batch.length);
}

async function untilInBlock(street: StreetAccounts, sequence: number): Promise<void> {
  for (;;) {
    const { nextAdminSequence, waitingAdminTransactions = [] } = await street.modules.agent.charter();
    if (nextAdminSequence > sequence) return;
    if (nextAdminSequence + waitingAdminTransactions.length <= sequence)
      throw new BillingError("BOOKS_BUSY", { why: `the gateway no longer has transaction ${sequence}` });
    await assertCurrent(street);
    await sleep(POLL_EVERY_MS);
  }
}

/**
 * Checks that each number that is used or waiting since the state `seen` has the transaction that the plan
 * counted on, and that none of the batch was refused. Returns the newest state.
 */
async function assertUndisturbed(
  { modules, waiting }: StreetAccounts,
  seen: StreetAccounts["state"],
  batch: readonly SignedTransaction[],
  submitted: number,
): Promise<StreetAccounts["state"]> {
  const own = batch.slice(0, submitted).map(({ transaction }) => transaction);
  const isRelevant = ({ sequence }: Transaction) => sequence <= (batch.at(-1)?.transaction.sequence ?? 0);
  const expected = new Set([...waiting, ...own].map(transactionId));
  const unposted = waitingTransactions(await modules.agent.charter());
  const ledger = await StreetLedger.open(modules.ledger, modules.context);
  const posted = await ledger.adminTransactionsAfter(seen);
  const other = [...posted.map(({ transaction }) => transaction), ...unposted].find(
    (transaction) => isRelevant(transaction) && !expected.has(transactionId(transaction)),
  );
  if (other !== undefined) throw overtaken(other.sequence, submitted);
  const refused = posted.find(({ transaction, refusal }) => isRelevant(transaction) && refusal !== null);
  if (refused === undefined) return ledger.head;
  const why = `transaction ${refused.transaction.sequence} had no effect (${refused.refusal})`;
  throw new BillingError("BOOKS_BUSY", { why });
}

async function submitOne(
  { modules }: StreetAccounts,
  signed: SignedTransaction,
  submitted: number,
): Promise<void> {
  const [{ sequence }, encoded] = [signed.transaction, encodeTransaction(signed)];
  const { neighbours = [] } = await modules.agent.status();
  await modules.agent.submit(encoded).catch((error) => {
    const code = isAgentError(error) && error.code === "API_REFUSED" ? error.detail.apiCode : null;
    throw NUMBER_TAKEN.includes(String(code)) ? overtaken(sequence, submitted) : error;
  });
  // No other voter has a copy, so the transaction would be lost if the agent restarted before the next block.
  if (!neighbours.some(({ isVoter }) => isVoter))
    await storePendingTransaction(modules.dataDirectory, sequence, encoded);
}

function overtaken(sequence: number, submitted: number): BillingError {
  const why = `another transaction took number ${sequence}, after ${submitted} of yours had been submitted`;
  return new BillingError("BOOKS_BUSY", { sequence, why });
}
