/**
 * Plans to erase a former member's personal data from the accounts of a street, a site or a community.
 *
 * @source docs/reference/accounts.md, "Erasing a former member"
 */

import { join } from "node:path";
import type { Action } from "../../../config/stored/accountsHistory.ts";
import type { AccountsChange } from "../../../config/stored/accountsJsonFile.ts";
import { changeAccounts } from "../../../config/stored/accountsStore.ts";
import { changeMembers } from "../../../config/stored/communityFile.ts";
import { replacedAccounts } from "../../../config/stored/formerAccountsFiles.ts";
import { readIssuedBills } from "../../../config/stored/issuedBillsFiles.ts";
import { isAgentError } from "../../../core/errors.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import { type Accounting, todayOf } from "../accounting.ts";
import type { AccountsOverview } from "../accountingViews.ts";
import { BillingError } from "../billingError.ts";
import { accountItemsViews } from "../books/readBooks.ts";
import { isFormerTreasurer } from "../street/treasurer.ts";
import { stageErasure } from "./stageErasure.ts";

/**
 * The preview says what is erased and what stays. An erasure that was interrupted can be repeated.
 *
 * @throws BillingError `ACCOUNT_NOT_CLOSED`; FileError
 */
export async function planErasure(
  accounting: Accounting,
  account: SiteAccount,
): Promise<LocalPlan<readonly string[]>> {
  const { dataDirectory, nowMs } = accounting;
  // A former treasurer issues no further bill, and its accounts do not show what has been paid since.
  const isFormer = accounting.kind === "street" && (await isFormerTreasurer(accounting.street));
  const warnings = isFormer ? [] : await assertClosed(accounting, account);

  const action: Action = { kind: "erasure", accounts: [account], values: [] };
  const stageReplaced = async (change: AccountsChange) =>
    stageErasure(change, account, await readIssuedBills(change.dataDirectory, null));
  const replaced = replacedAccounts(dataDirectory);
  const damaged: string[] = [];
  for (const name of replaced)
    if (!(await canStage(join(dataDirectory, name), stageReplaced))) damaged.push(name);

  const commit = async () => {
    await accounting.change(action, async (change) => {
      await stageErasure(change, account, accounting.issued.entries);
      stageWithoutGateway(accounting, account, change);
    });
    for (const name of replaced.filter((one) => !damaged.includes(one)))
      await changeAccounts(join(dataDirectory, name), nowMs, action, stageReplaced);
  };
  const unchanged = damaged.map(
    (name) => msg`The folder ${name} has earlier accounts that are damaged, and is not changed. Delete it.`,
  );
  const ofOthers = await otherAccountsTexts(accounting, account);
  return { preview: [...effectTexts(accounting, account), ...ofOthers, ...unchanged, ...warnings], commit };
}

/** A name can also be a common word, so the user sees what happens to the texts of other accounts. */
async function otherAccountsTexts(accounting: Accounting, account: SiteAccount): Promise<readonly string[]> {
  const changed = await stageErasure(trialChange(accounting.dataDirectory), account, []);
  return [...changed].map(
    ([before, after]) => msg`The text "${before}" of another account becomes "${after}".`,
  );
}

/** Refuses while a bill, a reminder or a payout may still need the details, and otherwise returns warnings. */
async function assertClosed(accounting: Accounting, account: SiteAccount): Promise<readonly string[]> {
  const { accounts, settled } = await accounting.overview();
  const own = accounts.find((one) => one.account === account);
  // The account of a withdrawn move has a tenant, but is not on the ledger.
  if (own === undefined) return [];

  const ends = own.stays.flatMap(({ to }) => to ?? []).sort();
  const end = ends.at(-1) ?? "";
  if (ends.length < own.stays.length || end > todayOf(accounting))
    throw notClosed(
      msg`the holder of account ${account} has not left yet`,
      msg`record the move or the last day, and wait until it has passed`,
    );
  if (end > settled.to)
    throw notClosed(
      msg`the energy of the last days of account ${account} is not known yet`,
      msg`issue its last bill first`,
    );
  if (await hasOpenAmount(accounting, own))
    throw notClosed(
      msg`account ${account} still has an open amount, or an order that waits for the bank`,
      msg`issue its last bill and record the payment, or write the amount off with an adjustment and a bill`,
    );
  if (await hasLateChange(accounting, account))
    throw notClosed(
      msg`a bill of account ${account} no longer matches its inputs`,
      msg`correct it as the review of the accounts says, and record the payment`,
    );

  return end > (own.billedTo ?? "")
    ? [msg`No bill covers the last days of this account. A later bill for them would have no recipient.`]
    : [];
}

async function hasOpenAmount(
  accounting: Accounting,
  { account, dueCents }: AccountsOverview["accounts"][number],
): Promise<boolean> {
  const isOpen = (await accountItemsViews(accounting, [account])).some(
    ({ balanceCents, orders, adjustments }) =>
      balanceCents !== 0 || adjustments.length > 0 || orders.some(({ state }) => state === "waiting"),
  );
  return isOpen || dueCents !== 0;
}

/** Such an amount is in no balance until a bill settles it. */
async function hasLateChange(accounting: Accounting, account: SiteAccount): Promise<boolean> {
  return (await accounting.differences("all")).some(
    ({ bill, cents, taxCents }) => bill.account === account && (cents !== 0 || taxCents !== 0),
  );
}

function effectTexts({ kind, tenants }: Accounting, account: SiteAccount): readonly string[] {
  const { name = "" } = tenants[account] ?? {};
  const recipient = `${account} ${name}`.trim();
  const namesakes = Object.entries(tenants).flatMap(([other, tenant]) =>
    name !== "" && other !== account && tenant?.name === name ? other : [],
  );
  const alsoKept = {
    street: msg`The street's ledger keeps the name of the home, its readings and the texts of its payments.`,
    site: msg`The site's ledger keeps the flat's readings under the account number. The tenant code ends.`,
    community: msg`The metering points and the grid operator's original files stay, because the bills are based on them. Those files may have the name.`,
  }[kind];

  return [
    msg`This erases the name, address, bank details, e-mail address and tax number of account ${recipient}, also from the history, the records of e-mails and the texts of its entries. It cannot be undone.`,
    msg`Issued bills and SEPA files stay as they are, because the law requires you to keep them, usually for ten years. Balances and the journal's amounts do not change.`,
    msg`If a debit is returned or a bill needs a correction later, enter the name and address again from the issued bills.`,
    alsoKept,
    msg`Earlier backups, and the lists and downloads on your computer, still have everything.`,
    ...namesakes.map((other) => msg`Account ${other} has the same name, and keeps it.`),
  ];
}

/** A community names a member's gateway by its home, which is often named after the household. */
function stageWithoutGateway(accounting: Accounting, account: SiteAccount, change: AccountsChange): void {
  if (accounting.kind !== "community") return;
  const member = accounting.community.members[account];
  if (member?.gateway)
    changeMembers(change, accounting.community, new Map([[account, { ...member, gateway: null }]]));
}

/** Accounts are often replaced because they are damaged, and that must not prevent every later erasure. */
function canStage(
  dataDirectory: string,
  stage: (change: AccountsChange) => Promise<unknown>,
): Promise<boolean> {
  return stage(trialChange(dataDirectory)).then(
    () => true,
    (error: unknown) => (isAgentError(error) ? false : Promise.reject(error)),
  );
}

/** Returns a change that is never stored. */
function trialChange(dataDirectory: string): AccountsChange {
  return { dataDirectory, number: 0, files: new Map() };
}

function notClosed(why: string, fix: string): BillingError {
  return new BillingError("ACCOUNT_NOT_CLOSED", { why, fix });
}
