/** Plans each kind of change that the accounts screens can make. */

import type { Accounting, Plan } from "../../app/billing/accounting.ts";
import type { PaymentPreview, SepaPreview } from "../../app/billing/accountingViews.ts";
import { centsOf, microCoinsPerCent } from "../../app/billing/bills/figures.ts";
import { EntryError, entered } from "../../app/billing/entryError.ts";
import { readBatches, saveBatch } from "../../app/billing/sepa/batchFiles.ts";
import { planSepa } from "../../app/billing/sepa/planSepa.ts";
import { missingSettings } from "../../config/policy/billSettings.ts";
import { readBankDetails } from "../../config/stored/bankDetailsFile.ts";
import { hashOf } from "../../core/hash.ts";
import { amountReader } from "../../input/valueParsers.ts";
import { AccountsError } from "./accountsError.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import { existingAccount } from "./accountsState.ts";
import { planDetails, planRecipient } from "./planDetails.ts";
import type { ChangeSources, PlannedChange } from "./plannedChange.ts";

/**
 * Plans a change without making it.
 *
 * @throws AccountsError `PAGE_NOT_NOW` for a change that this kind of ledger does not have
 */
export async function planChange(
  accounting: Accounting,
  change: ChangeRequest,
  sources: ChangeSources,
): Promise<PlannedChange> {
  const reviewed = (plan: Plan<unknown>, signs = true) => reviewOf(change, plan, signs);
  const { planMoves = notOffered, moveOut = notOffered } = accounting;
  switch (change.kind) {
    case "bills": {
      const plan = await accounting.planBills(change.days, change.corrects);
      const commit = missingSettings(accounting.settings).length === 0 ? plan.commit : notOffered;
      // Only a site records its bills on the ledger.
      return reviewed({ ...plan, commit }, (await accounting.overview()).kind === "site");
    }
    case "import":
      return (await import("./planBankImport.ts")).planBankImport(accounting, change, sources);
    case "payment":
      return reviewed(await planPayment(accounting, change));
    case "move":
      return reviewed(await planMoves(change.move));
    case "moves":
      return reviewed(await planMoves(sources.upload(change.upload), change.dates));
    case "move-out": {
      const account = await existingAccount(accounting, change.account);
      return reviewed({ preview: { account }, commit: async (admin) => moveOut(account, await admin()) });
    }
    case "sepa":
      return reviewed(await planSepaFile(accounting, change.order, sources.dataDirectory), false);
    case "recipient":
      return reviewed(await planRecipient(accounting, change, sources), false);
    case "details":
      return reviewed(await planDetails(accounting, change.details, sources), false);
    default:
      return change satisfies never;
  }
}

function reviewOf(change: ChangeRequest, plan: Plan<unknown>, signs: boolean): PlannedChange {
  const { upload: _, ...asked } = { upload: null, ...change };
  const digest = hashOf(Buffer.from(JSON.stringify([asked, plan.preview])));
  return { needsPassword: false, ...plan, signs, digest };
}

function notOffered(): never {
  throw new AccountsError("PAGE_NOT_NOW");
}

async function planPayment(
  accounting: Accounting,
  { account, amount: typed, direction, date }: Extract<ChangeRequest, { kind: "payment" }>,
): Promise<Plan<PaymentPreview>> {
  const [{ settings }, { earlier, days }] = [accounting, await accounting.importTerms()];
  await existingAccount(accounting, account);
  const size = entered("amount", amountReader([], settings.currency)(typed));
  if (size <= 0n || size % microCoinsPerCent(settings) !== 0n)
    throw new EntryError("ENTRY_INVALID", { field: "amount" });
  if (date < days[0] || date > days[1])
    throw new EntryError("ENTRY_INVALID", {
      field: "date",
      why: `the date must be from ${days[0]} to ${days[1]}`,
    });
  const [kind, amount] = direction === "in" ? (["payment", size] as const) : (["refund", -size] as const);
  const repeats = earlier.filter(
    (one) => one.account === account && one.date === date && one.amount === amount,
  ).length;
  return {
    preview: { account, date, cents: centsOf(amount, settings), repeats },
    commit: async (admin) =>
      accounting.book([{ id: "typed", kind, account, date, amount, fee: 0n, reverses: null }], await admin()),
  };
}

async function planSepaFile(
  accounting: Accounting,
  kind: "debit" | "payout",
  dataDirectory: string,
): Promise<Plan<SepaPreview>> {
  const { batch, skipped, warnings } = planSepa({
    kind,
    claims: await accounting.claims(),
    settings: accounting.settings,
    bankDetails: await readBankDetails(dataDirectory),
    batches: await readBatches(dataDirectory),
    nowMs: Date.now(),
  });
  const items = (batch?.orders ?? []).map(({ account, party, cents, date }) => ({
    account,
    iban: party.iban,
    cents,
    date,
  }));
  return {
    preview: { items, skipped, warnings },
    commit: () => (batch === null ? notOffered() : saveBatch(dataDirectory, batch)),
  };
}
