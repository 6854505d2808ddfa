/** Words what an entry of the history has done. */

import type { BillSettings } from "../../../config/policy/billSettings.ts";
import type { Action, RecordedBooking, RecordedMoves } from "../../../config/stored/accountsHistory.ts";
import { type Adjustment, readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import type { BankRow } from "../../../config/stored/bankRowsFiles.ts";
import { HOUSE } from "../../../core/market/siteAccount.ts";
import type { MemberId } from "../../../core/membership/address.ts";
import { type Numbering, printedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import type { Accounting } from "../accounting.ts";
import { centsOf } from "../bills/figures.ts";
import { issuedNumbering } from "../bills/numbering.ts";
import { amountText, signedAmountText, type Unit, unitOfDay } from "../books/reviewAdvice.ts";
import { decisionTexts } from "../doubts/planDecision.ts";
import type { Holder } from "../moves/moveHistory.ts";
import { localText, pointName } from "../site/siteAccounts.ts";
import type { StreetAccounts } from "../street/streetAccounts.ts";
import { settingChangeTexts, valueChangeTexts } from "./valueTexts.ts";

/** Says what was done. */
export function actionText(action: Action, numbering: Numbering): string {
  switch (action.kind) {
    case "recipients":
      if (action.moved !== undefined) return msg`recorded or changed moves`;
      return action.file ? msg`imported the list ${action.file}` : msg`changed the details of recipients`;
    case "settings":
      return msg`changed the billing details`;
    case "erasure":
      return msg`erased details of account ${action.accounts.join(", ")}`;
    case "flats":
      return msg`imported the names of the flats`;
    case "street-move":
      return msg`recorded or changed moves`;
    case "invoice":
      return msg`entered the supplier's invoice`;
    case "year-closed":
      return msg`closed the year ${action.year}`;
    case "year-opened":
      return msg`opened the year ${action.year} again`;
    case "adjustment":
      return msg`entered an adjustment`;
    case "decision":
      return msg`decided doubts about bills`;
    case "bills":
      return issuedText(printedNumber(numbering, action.first), printedNumber(numbering, action.last));
    case "sepa":
      return msg`created SEPA file ${action.number}`;
    case "sepa-cancel":
      return msg`cancelled orders of SEPA file ${action.number}`;
    case "operator-files":
      return msg`imported ${action.file} as import ${action.imports.join(", ")}`;
    case "withdrawal":
      return msg`withdrew import ${action.imports.join(", ")}`;
    case "payments":
      return msg`recorded a payment or a transfer`;
    case "bank-file":
      return msg`imported the bank file ${action.file}`;
    case "reversal":
      return action.assigned ? msg`assigned bank rows` : msg`corrected payments`;
    default:
      return action satisfies never;
  }
}

/** Returns a sentence for each value or payment of a change. @param day when the change was made */
export async function detailTexts(
  accounting: Accounting,
  action: Action,
  day: string,
): Promise<readonly string[]> {
  const { dataDirectory, settings } = accounting;
  if (action.kind === "recipients")
    return [...moveTexts(accounting, action.moved), ...action.values.flatMap(valueChangeTexts)];
  if (action.kind === "street-move" && accounting.kind === "street")
    return [streetMoveText(accounting.street, action)];
  if (action.kind === "erasure") return action.values.flatMap(valueChangeTexts);
  if (action.kind === "settings")
    return action.values.flatMap((one) => settingChangeTexts(one, unitOfDay(settings, day)));
  if (action.kind === "reversal") return reversalLines(action, settings);
  if (action.kind === "bills")
    return action.cancels
      ? [msg`bill ${printedNumber(await issuedNumbering(accounting.issued), action.cancels)} is cancelled`]
      : [];
  if (action.kind === "decision") return decisionTexts(accounting, action.number, unitOfDay(settings, day));
  if (action.kind === "sepa-cancel") return action.accounts.map((one) => msg`account ${one}`);
  if (action.kind !== "adjustment")
    return "bookings" in action ? action.bookings.map((one) => bookingText(one, settings)) : [];
  const own = (await readAdjustments(dataDirectory)).filter(({ number }) => number === action.number);
  return own.map((one) => adjustmentText(one, settings));
}

export function moveTexts(accounting: Accounting, moved: RecordedMoves | undefined): readonly string[] {
  if (accounting.kind !== "site" || moved === undefined) return [];
  const { siteAccounts } = accounting.site;
  return moved.moves.map(({ point, from, before, after }) => {
    const place = msg`${pointName(siteAccounts, point as MemberId)} on ${localText(siteAccounts, from)}`;
    return msg`${place}: from ${holderText(before)} to ${holderText(after)}`;
  });
}

export function streetMoveText(
  street: StreetAccounts,
  { before, after }: Extract<Action, { kind: "street-move" }>,
): string {
  if (after === null)
    return msg`account ${before?.next ?? ""} pays for the home from the start of its membership`;
  const day = localText(street, after.atMs / street.genesis.intervalMs);
  return msg`account ${after.next} pays for the home from ${day}, and account ${after.former} until then`;
}

/** Words what a move posts to an account. A credit is positive. */
export function transferText(
  { account, amount }: { readonly account: string; readonly amount: bigint },
  unit: Unit,
): string {
  const size = amountText(centsOf(amount, unit), unit);
  return amount > 0n
    ? msg`account ${account} is credited ${size}`
    : msg`account ${account} is charged ${size}`;
}

function issuedText(first: string, last: string): string {
  return first === last ? msg`issued bill ${first}` : msg`issued the bills ${first} to ${last}`;
}

function holderText(holder: Holder): string {
  if (holder === null) return msg`no move`;
  const name = holder.account === HOUSE ? msg`vacant` : msg`account ${holder.account}`;
  return holder.register === null ? name : msg`${name} with a meter reading of ${holder.register} Wh`;
}

export function reversalLines(
  { file, reversed, bookings, assigned }: Extract<Action, { kind: "reversal" }>,
  settings: BillSettings,
): readonly string[] {
  return [
    ...(file === undefined ? [] : [msg`withdrawn: the rows of ${file}`]),
    ...(assigned ? assignedTexts(assigned, settings) : []),
    ...reversed.map((one) => msg`reversed: ${bookingText(one, settings)}`),
    ...bookings.map((one) => msg`recorded: ${bookingText(one, settings)}`),
  ];
}

function assignedTexts(
  { before, after }: Readonly<Record<"before" | "after", readonly BankRow[]>>,
  settings: BillSettings,
): readonly string[] {
  const rowText = ({ cents, date }: BankRow) =>
    msg`${signedAmountText(cents, unitOfDay(settings, date))} booked on ${date}`;
  if (after.length === 0) return before.map((row) => msg`${rowText(row)} no longer counts as cash`);

  return after.map((row) => {
    if (row.source === "cash") return msg`${rowText(row)} counts as cash`;
    if (row.account === null)
      return row.isOther ? msg`${rowText(row)} belongs to no account` : msg`${rowText(row)} is unassigned`;
    return row.feeCents === 0
      ? msg`${rowText(row)} belongs to account ${row.account}`
      : msg`${rowText(row)} belongs to account ${row.account}, and includes the bank's fee of ${amountText(row.feeCents, unitOfDay(settings, row.date))}`;
  });
}

export function adjustmentText(
  { account, microCoins, text, date }: Adjustment,
  settings: BillSettings,
): string {
  const unit = unitOfDay(settings, date);
  const cents = centsOf(BigInt(microCoins), unit);
  return cents < 0
    ? msg`a credit of ${amountText(cents, unit)} on the next bill of account ${account}: ${text}`
    : msg`a charge of ${amountText(cents, unit)} on the next bill of account ${account}: ${text}`;
}

function bookingText({ account, date, microCoins }: RecordedBooking, settings: BillSettings): string {
  const unit = unitOfDay(settings, date);
  const cents = centsOf(BigInt(microCoins), unit);
  return cents > 0
    ? msg`${amountText(cents, unit)} from account ${account} on ${date}`
    : msg`${amountText(cents, unit)} to account ${account} on ${date}`;
}
