/**
 * Opens a site's accounts for a change, and signs the change. The commands and the web UI both work through
 * these functions.
 */

import type { TransactionView } from "../../../api/governance.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { readTenants, type Tenants } from "../../../config/stored/tenantsFile.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { type AccountStep, MAX_STEPS } from "../../../core/site/accountSteps.ts";
import type { Identity } from "../../../ports/signer.ts";
import { type AdminQueue, queueAfter } from "../../admin/readQueue.ts";
import { type SubmittingAgent, submitChanges } from "../../admin/submitChanges.ts";
import { BillingError } from "../billingError.ts";
import type { Bookkeeper } from "./bookkeeper.ts";
import { type SiteAccounts, withSteps } from "./siteAccounts.ts";

/** A site's accounts, with everything that a change to them needs. */
export type OpenAccounts = {
  readonly keeper: Bookkeeper;
  readonly agent: SubmittingAgent;
  readonly refused: AdminQueue["refused"];
  /** The accounts, including the steps that are still waiting for a block. */
  readonly siteAccounts: SiteAccounts;
  readonly nextSequence: number;
  readonly settings: BillSettings;
  readonly tenants: Tenants;
};

/**
 * Applies the pending steps to the accounts, and reads the tenants.
 *
 * @param read the result of the keeper's last read
 * @param queue as it was before that read
 */
export async function openAccounts(
  read: SiteAccounts,
  queue: AdminQueue,
  { keeper, agent, settings }: Pick<OpenAccounts, "keeper" | "agent" | "settings">,
): Promise<OpenAccounts> {
  const { waiting, nextSequence } = queueAfter(read.state, queue.waiting);
  const withPending = withSteps(
    read,
    waiting.flatMap(({ content }) => (content.kind === "accounts" ? content.steps : [])),
  );
  const siteAccounts = await keeper.splitAt(
    withPending,
    withPending.tenancies.filter((one) => !read.tenancies.includes(one)).map(({ from }) => from),
  );
  const tenants = await readTenants(keeper.place.dataDirectory);
  return { keeper, agent, refused: queue.refused, siteAccounts, nextSequence, settings, tenants };
}

/**
 * Signs the steps in as many transactions as they need, submits them, and returns them.
 *
 * @throws BillingError `BOOKS_BUSY`; ApiError
 */
export function submitSteps(
  open: OpenAccounts,
  steps: readonly AccountStep[],
  signer: Identity,
  byCashier = false,
): Promise<readonly TransactionView[]> {
  const contents: TransactionContent[] = [];
  for (let done = 0; done < steps.length; done += MAX_STEPS)
    contents.push({ kind: "accounts", byCashier, steps: steps.slice(done, done + MAX_STEPS) });
  return submitContents(open, contents, signer);
}

/** Like {@link submitSteps}, for whole transactions. */
export function submitContents(
  { keeper, agent, nextSequence: sequence }: OpenAccounts,
  contents: readonly TransactionContent[],
  admin: Identity,
): Promise<readonly TransactionView[]> {
  const overtaken = () => new BillingError("BOOKS_BUSY", { sequence });
  return submitChanges({ agent, context: keeper.place.context, admin, sequence, overtaken }, contents);
}
