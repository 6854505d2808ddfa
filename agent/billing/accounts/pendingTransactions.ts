/**
 * Stores the transactions that were signed here but are not in a block yet. They are kept as files, so that
 * the next command includes them and can resubmit them to an agent that has restarted. Each sequence number
 * is signed only once, so nothing is posted twice.
 */

import { mkdir, readdir } from "node:fs/promises";
import { join } from "node:path";
import type { LocalApi } from "../../api/endpoints.ts";
import { readSignedFile, type SignedFile } from "../../config/stored/signedFile.ts";
import { ACCOUNTS_DIRECTORY } from "../../config/stored/tenantsFile.ts";
import { equalBytes } from "../../core/bytes.ts";
import { decode, encode } from "../../core/codec.ts";
import { isAgentError } from "../../core/errors.ts";
import { transactionText } from "../../core/ledger/reports/transactionText.ts";
import {
  encodeTransaction,
  GRID_ADMIN,
  MAX_TRANSACTION_BYTES,
  type SignedTransaction,
  signedTransaction,
  type Transaction,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { currencyOf } from "../../core/market/policy.ts";
import { type AccountStep, cborAccountStep } from "../../core/site/accountSteps.ts";
import { createDurably, removeDurably } from "../../files/durableFile.ts";
import { BillingError } from "../billingError.ts";
import { pointName, type SiteAccounts } from "./siteAccounts.ts";

/**
 * The error codes which mean that the agent already has the transaction, or that a block has just used its
 * sequence number.
 */
const KNOWN = ["TRANSACTION_DUPLICATE", "TRANSACTION_REPLAYED"];

const PENDING_FILE: SignedFile<SignedTransaction> = {
  kind: "a transaction",
  code: "TRANSACTION_REFUSED",
  maxBytes: MAX_TRANSACTION_BYTES,
  validate: (bytes) => decode(bytes, signedTransaction, MAX_TRANSACTION_BYTES),
};

/** A signed transaction that no block has applied, described for the manager who must enter it again. */
export type LostTransaction = { readonly sequence: number; readonly text: string };

/** Owns the files of the pending transactions. */
export class PendingTransactions {
  readonly #directory: string;
  readonly #agent: Pick<LocalApi, "submit">;
  readonly #onLost: (lost: LostTransaction) => void;

  constructor(
    dataDirectory: string,
    agent: Pick<LocalApi, "submit">,
    onLost: (lost: LostTransaction) => void,
  ) {
    this.#directory = join(dataDirectory, ACCOUNTS_DIRECTORY, "waiting");
    this.#agent = agent;
    this.#onLost = onLost;
  }

  /**
   * Returns the transactions that are still pending after `books`. It deletes the others, and reports those
   * that had no effect.
   */
  async after(siteAccounts: SiteAccounts): Promise<readonly Transaction[]> {
    const names = (await readdir(this.#directory).catch(() => [])).filter((name) => /^\d+\.tx$/.test(name));
    const waiting: Transaction[] = [];
    for (const sequence of names.map((name) => Number.parseInt(name, 10)).sort((one, other) => one - other)) {
      const signed = await readSignedFile(this.#pathOf(sequence), PENDING_FILE);
      const isNext = sequence === lastSequence(siteAccounts.state, GRID_ADMIN) + waiting.length + 1;
      if (isNext && (await this.#isHeld(signed))) waiting.push(signed.transaction);
      else await this.#forget(siteAccounts, signed.transaction);
    }
    return waiting;
  }

  /**
   * Saves a signed transaction and submits it to the agent.
   *
   * @throws BillingError `BOOKS_BUSY`; ApiError, after which the transaction stays pending unless the agent
   *   rejected it
   */
  async add(signed: SignedTransaction): Promise<void> {
    const { sequence } = signed.transaction;
    const [path, encoded] = [this.#pathOf(sequence), encodeTransaction(signed)];
    await mkdir(this.#directory, { recursive: true, mode: 0o700 });
    if (!(await createDurably(path, encoded))) throw new BillingError("BOOKS_BUSY", { sequence });
    await this.#agent.submit(encoded).catch(async (error) => {
      const code = refusalIn(error);
      if (code === "TRANSACTION_DUPLICATE") return;
      if (code !== null) await removeDurably(path);
      const isOvertaken = code === "TRANSACTION_CONTRADICTED" || code === "TRANSACTION_REPLAYED";
      throw isOvertaken ? new BillingError("BOOKS_BUSY", { sequence }) : error;
    });
  }

  #isHeld(signed: SignedTransaction): Promise<boolean> {
    return this.#agent.submit(encodeTransaction(signed)).then(
      () => true,
      (error) => [null, ...KNOWN].includes(refusalIn(error)),
    );
  }

  async #forget(siteAccounts: SiteAccounts, transaction: Transaction): Promise<void> {
    const { sequence, content } = transaction;
    if (content.kind === "accounts" && !isApplied(siteAccounts, transaction))
      this.#onLost({
        sequence,
        text: transactionText(content, (id) => pointName(siteAccounts, id), currencyOf(siteAccounts.state)),
      });
    await removeDurably(this.#pathOf(sequence));
  }

  #pathOf(sequence: number): string {
    return join(this.#directory, `${sequence}.tx`);
  }
}

/** Returns true if a block has applied exactly these steps. */
export function isApplied({ events, state }: SiteAccounts, { sequence, content }: Transaction): boolean {
  const taken = events.flatMap((event) =>
    "sequence" in event && event.sequence === sequence ? [event] : [],
  );
  const cashier: AccountStep = { kind: "cashier", cashier: state.accounts?.cashier ?? null };
  const bytesOf = (steps: readonly AccountStep[]) => encode(steps.map(cborAccountStep));
  return (
    content.kind === "accounts" &&
    equalBytes(bytesOf(content.steps), bytesOf(taken.length > 0 ? taken : [cashier]))
  );
}

function refusalIn(error: unknown): string | null {
  return isAgentError(error) && error.code === "API_REFUSED" ? String(error.detail.apiCode) : null;
}
