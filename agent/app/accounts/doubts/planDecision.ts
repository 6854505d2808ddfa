/**
 * Plans the treasurer's decision about doubts of a run of bills, or takes one back.
 *
 * @source docs/reference/doubts.md, "Decisions"
 */

import type { Doubt } from "../../../api/printed/doubts.ts";
import { type Decision, readDecisions, storeDecision } from "../../../config/stored/decisionsFile.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan } from "../../plan.ts";
import type { Accounting } from "../accounting.ts";
import { BillingError } from "../billingError.ts";
import type { BillOrder } from "../bills/billsPlan.ts";
import { centsOf, microCoinsPerCent } from "../bills/figures.ts";
import { signedAmountText, type Unit } from "../books/reviewAdvice.ts";
import { EntryError } from "../entryError.ts";
import { notUndone } from "../history/historyError.ts";

export type DecisionRequest = {
  /** The run that lists the doubts. */
  readonly order: BillOrder;
  /** The default is all doubts of the run. */
  readonly ids?: readonly string[] | undefined;
  /** The proposed amount, no change, or other micro-coins including tax, which are positive for a charge. */
  readonly amount: "accept" | "keep" | bigint;
  /** Whether later doubts of the same accounts and causes are decided in the same way. */
  readonly isAlways: boolean;
};

/** Each doubt with the amount that its bill gets. */
export type DecisionPreview = readonly (Doubt & { readonly cents: number })[];

/** @throws BillingError `DOUBT_UNKNOWN`; EntryError `ENTRY_INVALID`; and as a run of bills */
export async function planDecision(
  accounting: Accounting,
  { order, ids, amount, isAlways }: DecisionRequest,
): Promise<LocalPlan<DecisionPreview>> {
  const { doubts: open } = (await accounting.planBills(order)).preview;
  const chosen = open.filter(({ id }) => ids?.includes(id) ?? true);
  if (chosen.length === 0 || ids?.some((id) => chosen.every((one) => one.id !== id)))
    throw new BillingError("DOUBT_UNKNOWN");

  if (typeof amount === "bigint") assertOwnAmount(accounting, amount, chosen.length > 1 || isAlways);
  const preview = chosen.map((doubt) => ({ ...doubt, cents: centsFor(accounting, doubt, amount) }));

  const number = ((await readDecisions(accounting.dataDirectory)).at(-1)?.number ?? 0) + 1;
  const decision: Decision = {
    number,
    doubts: preview.map(({ id, account, cause, cents }) => ({ id, account, cause, cents })),
    ...(isAlways && typeof amount === "string" && { always: amount }),
  };
  const commit = () =>
    accounting.change({ kind: "decision", number }, (change) => storeDecision(change, decision));
  return { preview, commit };
}

/** Plans to take back a decision. An issued bill that states it stays as it is. @throws HistoryError `HISTORY_NOT_UNDONE` */
export async function planUndoneDecision(
  accounting: Accounting,
  number: number,
  undoes: number,
): Promise<LocalPlan<readonly string[]>> {
  const found = (await readDecisions(accounting.dataDirectory)).find((one) => one.number === number);
  if (found === undefined || found.isUndone) throw notUndone(msg`this decision is no longer in force`);
  return {
    preview: [msg`bills that are not issued yet wait for a new decision; issued bills stay as they are`],
    commit: () =>
      accounting.change({ kind: "decision", number, undoes }, (change) =>
        storeDecision(change, { ...found, isUndone: true }),
      ),
  };
}

/** Describes a stored decision for the history. */
export async function decisionTexts(
  { dataDirectory }: Accounting,
  number: number,
  unit: Unit,
): Promise<string[]> {
  const { doubts = [], always } =
    (await readDecisions(dataDirectory)).find((one) => one.number === number) ?? {};
  return [
    ...doubts.map(
      ({ account, cents }) => msg`${signedAmountText(cents, unit)} on the bill of account ${account}`,
    ),
    ...(always ? [msg`the decision also covers later doubts with the same cause`] : []),
  ];
}

function centsFor({ settings }: Accounting, doubt: Doubt, amount: DecisionRequest["amount"]): number {
  if (typeof amount === "bigint") return centsOf(amount, settings);
  const cents = amount === "keep" ? 0 : doubt.proposedCents;
  if (cents === null) throw invalid(msg`the doubt ${doubt.id} has no proposed amount, so enter one`);
  return cents;
}

function assertOwnAmount({ settings }: Accounting, amount: bigint, isForSeveral: boolean): void {
  if (isForSeveral) throw invalid(msg`an amount that you enter decides only one doubt`);
  if (amount === 0n || amount % microCoinsPerCent(settings) !== 0n)
    throw invalid(msg`the amount must be above 0, with at most ${settings.digits} decimal places`);
}

function invalid(why: string): EntryError {
  return new EntryError("ENTRY_INVALID", { field: "amount", why });
}
