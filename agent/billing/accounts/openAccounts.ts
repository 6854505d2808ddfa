/**
 * Opens a site's accounts for a change, and signs the change. The commands and the web UI both work through
 * these functions.
 */

import type { BillSettings } from "../../config/policy/billSettings.ts";
import { readTenants, type Tenants } from "../../config/stored/tenantsFile.ts";
import { newestEpoch } from "../../core/ledger/state/context.ts";
import {
  GRID_ADMIN,
  MAX_WAITING_PER_SIGNER,
  type Transaction,
  transactionSignBytes,
} from "../../core/ledger/state/transaction.ts";
import { lastSequence } from "../../core/ledger/transactions/validateTransaction.ts";
import { type AccountStep, MAX_STEPS } from "../../core/site/accountSteps.ts";
import type { Identity } from "../../ports/signer.ts";
import type { Bookkeeper } from "./bookkeeper.ts";
import type { PendingTransactions } from "./pendingTransactions.ts";
import { type SiteAccounts, withSteps } from "./siteAccounts.ts";

/** A site's accounts, with everything that a change to them needs. */
export type OpenAccounts = {
  readonly keeper: Bookkeeper;
  readonly waiting: PendingTransactions;
  /** The accounts, including the steps that are still waiting for a block. */
  readonly siteAccounts: SiteAccounts;
  readonly nextSequence: number;
  readonly settings: BillSettings;
  readonly tenants: Tenants;
};

/** Who signs steps, and how to wait when the agent holds as many transactions as it accepts. */
export type StepSigner = {
  readonly signer: Identity;
  readonly byCashier: boolean;
  /** Resolves once a block contains the GridAdmin's transaction with this sequence number. */
  untilSettled(sequence: number): Promise<void>;
};

/**
 * Applies the pending steps to the accounts, and reads the tenants.
 *
 * @param read the result of the keeper's last read
 */
export async function openAccounts(
  read: SiteAccounts,
  { keeper, waiting, settings }: Pick<OpenAccounts, "keeper" | "waiting" | "settings">,
): Promise<OpenAccounts> {
  const held = await waiting.after(read);
  const withPending = withSteps(
    read,
    held.flatMap(({ content }) => (content.kind === "accounts" ? content.steps : [])),
  );
  const siteAccounts = await keeper.splitAt(
    withPending,
    withPending.tenancies.filter((one) => !read.tenancies.includes(one)).map(({ from }) => from),
  );
  const nextSequence = lastSequence(read.state, GRID_ADMIN) + held.length + 1;
  const tenants = await readTenants(keeper.place.dataDirectory);
  return { keeper, waiting, siteAccounts, nextSequence, settings, tenants };
}

/**
 * Signs the steps in as many transactions as they need, submits them, and returns them.
 *
 * @throws BillingError `BOOKS_BUSY`; ApiError
 */
export async function submitSteps(
  { keeper, waiting, nextSequence }: OpenAccounts,
  steps: readonly AccountStep[],
  { signer, byCashier, untilSettled }: StepSigner,
): Promise<readonly Transaction[]> {
  const { chainId, number: epoch } = newestEpoch(keeper.place.context);
  const submitted: Transaction[] = [];
  for (let done = 0; done < steps.length; done += MAX_STEPS) {
    const transaction: Transaction = {
      signer: GRID_ADMIN,
      sequence: nextSequence + submitted.length,
      content: { kind: "accounts", byCashier, steps: steps.slice(done, done + MAX_STEPS) },
    };
    await untilSettled(transaction.sequence - MAX_WAITING_PER_SIGNER);
    await waiting.add({
      transaction,
      signature: await signer.sign(transactionSignBytes(transaction, chainId, epoch)),
    });
    submitted.push(transaction);
  }
  return submitted;
}
