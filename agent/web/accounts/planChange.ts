/** Parses each kind of change that the accounts screens can make, and turns its plan into a review. */

import type { Accounting, Days } from "../../app/accounts/accounting.ts";
import type { MovesPreview, SepaPreview } from "../../app/accounts/accountingViews.ts";
import { centsOf } from "../../app/accounts/bills/figures.ts";
import {
  type AdjustmentRequest,
  planAdjustment,
  typedBillNumber,
} from "../../app/accounts/books/planAdjustment.ts";
import { planYearEnd } from "../../app/accounts/books/planYearEnd.ts";
import { planDecision } from "../../app/accounts/doubts/planDecision.ts";
import { EntryError, entered } from "../../app/accounts/entryError.ts";
import { planErasure } from "../../app/accounts/erasure/planErasure.ts";
import { planUndo, type UndoPlan } from "../../app/accounts/history/planUndo.ts";
import { parseMoveList } from "../../app/accounts/moves/moveList.ts";
import { planTenancies } from "../../app/accounts/moves/planMoves.ts";
import { planStreetMove } from "../../app/accounts/moves/planStreetMove.ts";
import { typedMove } from "../../app/accounts/moves/typedMove.ts";
import { planAssignment } from "../../app/accounts/payments/planAssignment.ts";
import { planPayment, type TypedPayment } from "../../app/accounts/payments/planPayment.ts";
import { planDetails } from "../../app/accounts/planDetails.ts";
import { planSepaFile } from "../../app/accounts/sepa/sepaFile.ts";
import type { LocalPlan, Plan } from "../../app/plan.ts";
import { missingSettings } from "../../config/policy/billSettings.ts";
import { hashOf } from "../../core/hash.ts";
import { isDate, laterDate } from "../../input/calendar.ts";
import { listAsCsv } from "../../input/listFile.ts";
import { parseAmount } from "../../input/writtenAmount.ts";
import { AccountsError } from "./accountsError.ts";
import type { ChangeRequest } from "./accountsRequests.ts";
import { existingAccount } from "./accountsState.ts";
import { mailPlan } from "./mailRequests.ts";
import type { CommunityChange } from "./planCommunityChange.ts";
import type { AnyPlan, ChangeSources, PlannedChange } from "./plannedChange.ts";
import { planRecipient } from "./planRecipient.ts";

type Correction = Extract<ChangeRequest, { kind: "undo" | "assign" | "cash" }>;
type NeedsPassword = Extract<
  ChangeRequest,
  { kind: "details" | "street-move" | "year-end" | "erase" | "delete-accounts" }
>;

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
  const reviewed = (plan: AnyPlan, signs = true) => reviewOf(change, plan, signs);
  switch (change.kind) {
    case "bills":
      return billsPlan(accounting, change).then((plan) => reviewed(plan, plan.onLedger !== null));
    case "decision":
      return reviewed(await decisionPlan(accounting, change), false);
    case "import":
      return (await import("./planBankImport.ts")).planBankImport(accounting, change, sources);
    case "payment":
      return reviewed(await planPayment(accounting, typedPayment(accounting, change)));
    case "move":
    case "moves":
      return reviewed(await movesPlan(accounting, change, sources));
    case "move-out":
      return reviewed(await moveOutPlan(accounting, change.account));
    case "members":
    case "member-rows":
    case "operator-file":
      return reviewed(await communityPlan(accounting, change, sources), false);
    case "sepa":
      return reviewed(await sepaPlan(accounting, change), false);
    case "adjustment":
      return reviewed(await adjustmentPlan(accounting, change), false);
    case "mail":
      return reviewed(await mailPlan(accounting, change, sources), false);
    case "undo":
    case "assign":
    case "cash":
      return correctionReview(accounting, change);
    case "recipient":
      return reviewed(await planRecipient(accounting, change), false);
    case "details":
    case "street-move":
    case "year-end":
    case "erase":
    case "delete-accounts":
      return reviewed({ ...(await passwordPlan(accounting, change)), needsPassword: true }, false);
    default:
      return change satisfies never;
  }
}

function reviewOf(
  change: ChangeRequest,
  { preview, commit, needsPassword = false }: AnyPlan,
  signs: boolean,
): PlannedChange {
  const { upload: _, ...asked } = { upload: null, ...change };
  const digest = hashOf(Buffer.from(JSON.stringify([asked, preview])));
  return { preview, commit, needsPassword, signs, digest };
}

function notOffered(): never {
  throw new AccountsError("PAGE_NOT_NOW");
}

async function billsPlan(
  accounting: Accounting,
  { days, corrects, replaces }: Extract<ChangeRequest, { kind: "bills" }>,
) {
  const plan = await accounting.planBills({
    period: accounting.periodOf(days),
    corrects,
    replaces,
  });
  return missingSettings(accounting.settings).length === 0 ? plan : { ...plan, commit: notOffered };
}

/** A typed amount can lead to a payout, so it needs the password, as an adjustment does. */
async function decisionPlan(
  accounting: Accounting,
  {
    days,
    corrects,
    replaces,
    ids,
    choice,
    amount: typed,
    isAlways,
  }: Extract<ChangeRequest, { kind: "decision" }>,
): Promise<AnyPlan> {
  const request = { order: { period: accounting.periodOf(days), corrects, replaces }, ids, isAlways };
  if (choice === "accept" || choice === "keep")
    return planDecision(accounting, { ...request, amount: choice });

  const size = entered("amount", parseAmount(typed, accounting.settings.currency));
  if (size <= 0n) throw new EntryError("ENTRY_INVALID", { field: "amount" });
  const plan = await planDecision(accounting, { ...request, amount: choice === "credit" ? -size : size });
  return { ...plan, needsPassword: true };
}

/** What signs nothing can still bring back an IBAN or a credit, and so needs the password. */
async function correctionReview(accounting: Accounting, change: Correction): Promise<PlannedChange> {
  const plan = await correctionPlan(accounting, change);
  return reviewOf(change, { ...plan, needsPassword: !plan.movesMoney }, plan.movesMoney);
}

function correctionPlan(accounting: Accounting, change: Correction): Promise<UndoPlan> {
  switch (change.kind) {
    case "undo": {
      const to = change.to === undefined ? undefined : existingAccount(accounting, change.to);
      return planUndo(accounting, { target: change.target, to });
    }
    case "assign": {
      const { row, cents, isReturn } = change;
      const shares = change.shares.map(({ account, amount }) => ({
        account: existingAccount(accounting, account),
        amount:
          amount.trim() === "" ? null : entered("amount", parseAmount(amount, accounting.settings.currency)),
      }));
      return planAssignment(
        accounting,
        shares.length === 0
          ? { kind: "none", row, cents }
          : { kind: "accounts", row, cents, shares, isReturn },
      );
    }
    case "cash":
      return planAssignment(accounting, change);
    default:
      return change satisfies never;
  }
}

/** Plans the changes that always need the password. Billing details do because any of their texts can name a bank account. */
async function passwordPlan(accounting: Accounting, change: NeedsPassword): Promise<AnyPlan> {
  switch (change.kind) {
    case "details":
      return { ...(await planDetails(accounting, change.details)), preview: null };
    case "street-move":
      return accounting.kind === "street" ? planStreetMove(accounting.street, change) : notOffered();
    case "year-end":
      return planYearEnd(accounting, change.year);
    case "erase":
      return planErasure(accounting, existingAccount(accounting, change.account));
    case "delete-accounts": {
      const { planDeletion } = await import("../../app/accounts/treasury/planDeletion.ts");
      return accounting.kind === "street"
        ? planDeletion(accounting.street, change.acceptsLoss)
        : notOffered();
    }
    default:
      return change satisfies never;
  }
}

async function adjustmentPlan(
  accounting: Accounting,
  change: Extract<ChangeRequest, { kind: "adjustment" }>,
): Promise<AnyPlan> {
  return {
    ...(await planAdjustment(accounting, await typedAdjustment(accounting, change))),
    needsPassword: true,
  };
}

function typedPayment(
  accounting: Accounting,
  { account, amount: typed, direction, date }: Extract<ChangeRequest, { kind: "payment" }>,
): TypedPayment {
  existingAccount(accounting, account);
  const size = entered("amount", parseAmount(typed, accounting.settings.currency));
  if (size <= 0n) throw new EntryError("ENTRY_INVALID", { field: "amount" });
  return { account, date, amount: direction === "in" ? size : -size };
}

async function typedAdjustment(
  accounting: Accounting,
  {
    account,
    amount,
    text,
    bill,
    isCredit,
    isSale,
    firstDay = "",
    lastDay = "",
  }: Extract<ChangeRequest, { kind: "adjustment" }>,
): Promise<AdjustmentRequest> {
  existingAccount(accounting, account);
  const size = entered("amount", parseAmount(amount, accounting.settings.currency));
  if (size <= 0n) throw new EntryError("ENTRY_INVALID", { field: "amount" });
  return {
    account,
    text,
    isSale,
    amount: isCredit ? -size : size,
    forBill: bill.trim() === "" ? undefined : await typedBillNumber(accounting, account, bill),
    days: firstDay + lastDay === "" ? undefined : typedDays({ firstDay, lastDay }),
  };
}

function typedDays(typed: Readonly<Record<"firstDay" | "lastDay", string>>): Days {
  for (const [field, day] of Object.entries(typed))
    if (!/^2\d{3}-\d\d-\d\d$/.test(day) || !isDate(day)) throw new EntryError("ENTRY_INVALID", { field });
  return { from: typed.firstDay, to: laterDate(typed.lastDay, 1) };
}

async function movesPlan(
  accounting: Accounting,
  change: Extract<ChangeRequest, { kind: "move" | "moves" }>,
  sources: ChangeSources,
): Promise<Plan<MovesPreview>> {
  const site = accounting.kind === "site" ? accounting.site : notOffered();
  const listIn = async ({ upload, dates, encoding }: Extract<ChangeRequest, { kind: "moves" }>) => {
    const [{ name, bytes }] = sources.upload(upload);
    return parseMoveList(site, name, await listAsCsv(name, bytes, { encoding }), dates);
  };
  const list = change.kind === "moves" ? await listIn(change) : null;
  const typed = change.kind === "move" ? typedMove(site, change.move, entered) : null;
  const plan = entered("account", await planTenancies(site, list?.moves ?? (typed === null ? [] : [typed])));
  const { rows, details, backdated } = plan.preview;
  const preview: MovesPreview = {
    report: list && { columns: list.columns, guessedEncoding: list.guessedEncoding },
    moves: rows,
    details,
    backdated: backdated.map(({ account, amount }) => ({ account, cents: centsOf(-amount, site.settings) })),
  };
  return { preview, commit: plan.commit };
}

async function moveOutPlan(accounting: Accounting, typed: string): Promise<AnyPlan> {
  const account = existingAccount(accounting, typed);
  const { planMoveOut } = await import("../../app/accounts/moves/planMoveOut.ts");
  return accounting.kind === "street" ? planMoveOut(accounting.street, account) : notOffered();
}

async function communityPlan(
  accounting: Accounting,
  change: CommunityChange,
  sources: ChangeSources,
): Promise<AnyPlan> {
  const { planCommunityChange } = await import("./planCommunityChange.ts");
  return accounting.kind === "community" ? planCommunityChange(accounting, change, sources) : notOffered();
}

async function sepaPlan(
  accounting: Accounting,
  { order: kind, retry }: Extract<ChangeRequest, { kind: "sepa" }>,
): Promise<LocalPlan<SepaPreview>> {
  const { preview, commit } = await planSepaFile(accounting, { kind, retry });
  const { batch, ...notes } = preview;
  const items = (batch?.orders ?? []).map(({ account, party, cents, date }) => ({
    account,
    holder: party.name,
    iban: party.iban,
    cents,
    date,
  }));
  return { preview: { items, ...notes }, commit: batch === null ? notOffered : commit };
}
