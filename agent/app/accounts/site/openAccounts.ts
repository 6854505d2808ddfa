/**
 * Opens a site's accounts for a change, and signs the change. The commands and the web UI both work through
 * these functions.
 */

import type { LocalApi } from "../../../api/endpoints.ts";
import type { TransactionView } from "../../../api/governance.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { AccountsStore } from "../../../config/stored/accountsStore.ts";
import { readTenants, type Tenants } from "../../../config/stored/tenantsFile.ts";
import type { TransactionContent } from "../../../core/ledger/state/transaction.ts";
import { currencyOf } from "../../../core/market/policy.ts";
import { type AccountStep, accountStepText, MAX_STEPS } from "../../../core/site/accountSteps.ts";
import type { Identity } from "../../../ports/signer.ts";
import { type AdminQueue, queueAfter } from "../../admin/readQueue.ts";
import type { SubmittingAgent } from "../../admin/submitChanges.ts";
import { readDueUpgrade, submitWithUpgrade, type Upgrade } from "../../admin/upgrade.ts";
import type { LedgerPlan } from "../../plan.ts";
import { BillingError } from "../billingError.ts";
import type { Bookkeeper } from "./bookkeeper.ts";
import { pointName, type SiteAccounts, withSteps } from "./siteAccounts.ts";

/** A site's accounts, with everything that a change to them needs. */
export type OpenAccounts = {
  readonly keeper: Bookkeeper;
  readonly store: AccountsStore;
  readonly agent: SubmittingAgent & Pick<LocalApi, "status" | "dso" | "charter" | "changes">;
  /** True if the cashier signs instead of the GridAdmin. */
  readonly byCashier?: boolean;
  readonly refused: AdminQueue["refused"];
  /** The accounts, including the steps that are still waiting for a block. */
  readonly siteAccounts: SiteAccounts;
  readonly nextSequence: number;
  readonly settings: BillSettings;
  readonly tenants: Tenants;
  readonly nowMs: () => number;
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
  {
    keeper,
    store,
    agent,
    settings,
    nowMs,
  }: Pick<OpenAccounts, "keeper" | "store" | "agent" | "settings" | "nowMs">,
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
  return {
    keeper,
    store,
    agent,
    refused: queue.refused,
    siteAccounts,
    nextSequence,
    settings,
    tenants,
    nowMs,
  };
}

export type StepsPlan<Preview> = LedgerPlan<Preview> & { readonly steps: readonly AccountStep[] };

/**
 * Plans to sign the steps in as many transactions as they need.
 *
 * @param store saves what must be on disk before the steps reach the ledger
 */
export function planSteps<Preview>(
  site: OpenAccounts,
  steps: readonly AccountStep[],
  preview: Preview,
  store?: () => Promise<unknown>,
  kind: "payments" | "other" = "other",
): StepsPlan<Preview> {
  const { siteAccounts, byCashier = false } = site;
  const contents: TransactionContent[] = [];
  for (let done = 0; done < steps.length; done += MAX_STEPS)
    contents.push({ kind: "accounts", byCashier, steps: steps.slice(done, done + MAX_STEPS) });
  return {
    preview,
    steps,
    stepTexts: () =>
      steps.map((step) =>
        accountStepText(step, (point) => pointName(siteAccounts, point), currencyOf(siteAccounts.state)),
      ),
    commit: async (signer) => {
      // The cashier's key cannot sign an upgrade.
      const mayUpgrade = kind === "payments" && steps.length > 0 && !byCashier;
      const upgrade = mayUpgrade ? await readDueUpgrade(site.agent, siteAccounts) : null;
      const keys = steps.length === 0 ? null : await signer(upgrade);
      await store?.();
      return keys === null ? [] : submitContents(site, contents, keys, upgrade);
    },
  };
}

/**
 * Signs and submits transactions, and returns them.
 *
 * @throws BillingError `BOOKS_BUSY`; ApiError
 */
export function submitContents(
  { keeper, agent, nextSequence: sequence }: OpenAccounts,
  contents: readonly TransactionContent[],
  admin: Identity,
  upgrade: Upgrade | null = null,
): Promise<readonly TransactionView[]> {
  const overtaken = () => new BillingError("BOOKS_BUSY", { sequence });
  return submitWithUpgrade(
    { agent, context: keeper.place.context, admin, sequence, overtaken },
    contents,
    upgrade,
  );
}
