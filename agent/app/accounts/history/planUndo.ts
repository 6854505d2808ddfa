/**
 * Plans the change that takes back an entry of the history, a payment, a bill or an import. It never changes a document.
 *
 * @source docs/reference/accounts.md, "History"
 */

import { groupsOf } from "../../../base/groupsOf.ts";
import {
  type Action,
  entriesAfter,
  entryNumbers,
  type HistoryEntry,
  readEntry,
} from "../../../config/stored/accountsHistory.ts";
import { type Adjustment, readAdjustments } from "../../../config/stored/adjustmentsFile.ts";
import { type BankRow, readBankRows } from "../../../config/stored/bankRowsFiles.ts";
import { storedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import type { LocalPlan, Plan } from "../../plan.ts";
import type { Accounting } from "../accounting.ts";
import { billMessages } from "../bills/billMessages.ts";
import { centsOf } from "../bills/figures.ts";
import { issuedNumbering } from "../bills/numbering.ts";
import { isMoney, itemId, type Movement, withoutReversed } from "../books/movement.ts";
import { commitAdjustment } from "../books/planAdjustment.ts";
import { planReopening } from "../books/planYearEnd.ts";
import { isOffLedger } from "../books/reservedTexts.ts";
import { planUndoneDecision } from "../doubts/planDecision.ts";
import { planFormerMove } from "../moves/planStreetMove.ts";
import { planFormerDetails } from "../planDetails.ts";
import { adjustmentText } from "./entryTexts.ts";
import { notUndone } from "./historyError.ts";
import { planCancellation } from "./planCancellation.ts";
import { bookingOfMovement, planReversal, type Reversal } from "./planReversal.ts";
import { areReversed, hasTakenEffect, inForce } from "./recordedPayments.ts";
import { planRestoredRecipients } from "./restoreRecipients.ts";
import { planWithdrawnMoves } from "./withdrawMoves.ts";

export type UndoRequest = {
  /** The number of an entry, the id of a payment or a bill among the open items, or `import-N`. */
  readonly target: string;
  /** The account that gets the payment instead. */
  readonly to?: string | undefined;
};

/** The preview has a sentence for each effect. `movesMoney` is true if it records payments, or if a ledger must record it. */
export type UndoPlan = Plan<readonly string[]> & { readonly movesMoney: boolean };

/** @throws HistoryError `HISTORY_NOT_UNDONE` */
export async function planUndo(accounting: Accounting, { target, to }: UndoRequest): Promise<UndoPlan> {
  const [, bill] = /^bill-(.+)$/.exec(target) ?? [];
  if (bill !== undefined)
    return to === undefined ? cancelBill(accounting, bill) : movePayment(accounting, null, to);
  const [, imported] = /^import-(\d+)$/.exec(target) ?? [];
  if (!/^\d+$/.test(target) && imported === undefined) return undoPayment(accounting, target, to);
  const entry = imported === undefined ? await entryInForce(accounting, Number(target)) : null;
  if (to !== undefined) return movePayment(accounting, entry, to);
  return entry === null ? withdrawImports(accounting, [Number(imported)]) : undoEntry(accounting, entry);
}

/** Returns why no entry of this kind can be undone, or null. */
export function whyFinal(action: Action): string | null {
  switch (action.kind) {
    case "bills":
      return msg`an issued bill never changes, so correct it, or cancel it among the account's items`;
    case "sepa":
      return msg`the bank may have this SEPA file, so cancel it only if the bank will not execute it`;
    case "sepa-cancel":
      return msg`a later SEPA file may have these orders, so create them again`;
    case "erasure":
    case "flats":
      return msg`enter the details again`;
    case "invoice":
      return msg`enter the invoice again with the right amount`;
    case "year-opened":
      return msg`close the year again`;
    case "withdrawal":
      return msg`import the file again`;
    case "reversal":
      return action.file === undefined ? null : msg`import the file again`;
    default:
      return null;
  }
}

async function undoEntry(accounting: Accounting, { number, action }: HistoryEntry): Promise<UndoPlan> {
  const why = whyFinal(action);
  if (why !== null) throw notUndone(why);

  // The kinds that are missing here are final, and were refused above.
  switch (action.kind) {
    case "recipients":
      return undoRecipients(accounting, action, number);
    case "settings":
      return local(await planFormerDetails(accounting, action, number));
    case "street-move":
      if (accounting.kind !== "street") throw notUndone(msg`the day of this move has changed since`);
      return local(await planFormerMove(accounting.street, action, number));
    case "adjustment":
      return local(await undoAdjustment(accounting, action.number, number));
    case "decision":
      return local(await planUndoneDecision(accounting, action.number, number));
    case "year-closed":
      return local(await planReopening(accounting, action.year, number));
    case "operator-files":
      return withdrawImports(accounting, action.imports, number);
    case "bank-file":
      return withdrawBankFile(accounting, action, number);
    case "payments":
    case "reversal":
      return undoPayments(accounting, action, number);
    default:
      throw new RangeError(action.kind);
  }
}

async function undoPayments(
  accounting: Accounting,
  action: Extract<Action, { kind: "payments" | "reversal" }>,
  number: number,
): Promise<UndoPlan> {
  const reversed = await inForce(accounting, action.bookings);
  const { reversed: again = [], assigned } = action.kind === "reversal" ? action : {};
  const isMissing = reversed.length < action.bookings.length || !(await areReversed(accounting, again));
  if (isMissing || (reversed.length + again.length === 0 && assigned === undefined))
    throw notUndone(msg`its payments are no longer recorded in this form`);

  const booked = again.map(({ microCoins, ...one }) => ({ ...one, amount: BigInt(microCoins) }));
  return reverse(accounting, {
    reversed,
    booked,
    undoes: number,
    assigned: assigned && (await formerRows(accounting, assigned)),
  });
}

/** Finds the rows that an assignment has stored, to put the earlier ones back in their place. */
async function formerRows(
  { dataDirectory }: Accounting,
  { before, after }: Readonly<Record<"before" | "after", readonly BankRow[]>>,
): Promise<Reversal["assigned"]> {
  const stored = await readBankRows(dataDirectory);
  // Both were read with the same schema, so equal rows have equal texts.
  const equal = new Map(
    groupsOf(stored, (row) => JSON.stringify(row)).map((same) => [JSON.stringify(same[0]), [...same]]),
  );
  const found = after.flatMap((row) => equal.get(JSON.stringify(row))?.shift() ?? []);
  if (found.length < after.length)
    throw notUndone(msg`its bank rows have changed since`, msg`assign them again`);
  return { stored, before: found, after: before };
}

async function undoRecipients(
  accounting: Accounting,
  { values, moved }: Extract<Action, { kind: "recipients" }>,
  number: number,
): Promise<UndoPlan> {
  if (moved === undefined || accounting.kind !== "site")
    return local(await planRestoredRecipients(accounting, values, number));
  const { preview, commit, steps } = await planWithdrawnMoves(accounting, moved, values, number);
  return { preview, commit, movesMoney: steps.length > 0 };
}

async function withdrawBankFile(
  accounting: Accounting,
  action: Extract<Action, { kind: "bank-file" }>,
  number: number,
): Promise<UndoPlan> {
  const { dataDirectory, settings } = accounting;
  const later = await entriesAfter(dataDirectory, number);
  const undone = new Set(later.map((entry) => entry.action.undoes));
  const overlapping = later.find(
    (entry) =>
      entry.action.kind === "bank-file" &&
      entry.action.overlaps.includes(number) &&
      !undone.has(entry.number),
  );
  if (overlapping !== undefined)
    throw notUndone(
      msg`the bank file of entry ${overlapping.number} has some of the same rows`,
      msg`undo the later change first`,
    );

  // The entry does not list the payments of later assignments, which would stay without their rows.
  const rows = (await readBankRows(dataDirectory)).filter((row) => row.entry === number);
  const assigned = rows.find(({ isAssigned, account }) => isAssigned && account !== null);
  if (assigned !== undefined)
    throw notUndone(
      msg`its row of ${assigned.date} was assigned to account ${assigned.account} since`,
      msg`undo the later change first`,
    );

  // A payment that was moved since is reversed on the account that has it now.
  const moved = action.bookings.map((one) => {
    const cents = centsOf(BigInt(one.microCoins), settings);
    const at = rows.findIndex(
      (row) =>
        row.formerAccounts?.includes(one.account) &&
        row.date === one.date &&
        row.cents + row.feeCents === cents,
    );
    return at < 0 ? one : { ...one, account: rows.splice(at, 1)[0]?.account ?? "" };
  });
  const withdrawn = { file: action.file ?? "", rows: action.rows, removed: action.removed ?? [] };
  return reverse(accounting, {
    reversed: await inForce(accounting, moved),
    booked: [],
    undoes: number,
    withdrawn,
  });
}

/** An undo whose transactions never reached the ledger does not count, so that it can be repeated. */
async function entryInForce(accounting: Accounting, number: number): Promise<HistoryEntry> {
  const { dataDirectory } = accounting;
  if (!(await entryNumbers(dataDirectory)).includes(number))
    throw notUndone(msg`the history has no entry ${number}`);
  for (const { number: later, action } of await entriesAfter(dataDirectory, number)) {
    if (action.undoes === number && (await hasTakenEffect(accounting, action)))
      throw notUndone(msg`entry ${later} has already undone entry ${number}`);
  }
  return readEntry(dataDirectory, number);
}

async function undoPayment(accounting: Accounting, id: string, to: string | undefined): Promise<UndoPlan> {
  const { movements } = await accounting.movements();
  const found = withoutReversed(movements).find(
    (one) => itemId(one) === id && isMoney(one) && !isOffLedger(one),
  );
  if (found === undefined) throw notUndone(msg`there is no payment ${id}, or it is already reversed`);
  return reverse(accounting, { reversed: [found], booked: movedTo(found, to) });
}

async function movePayment(
  accounting: Accounting,
  entry: HistoryEntry | null,
  to: string,
): Promise<UndoPlan> {
  const bookings = entry !== null && "bookings" in entry.action ? entry.action.bookings : [];
  const [found] = bookings.length === 1 ? await inForce(accounting, bookings) : [];
  if (found === undefined)
    throw notUndone(msg`only a single payment can be moved`, msg`choose it among the account's items`);
  return reverse(accounting, { reversed: [found], booked: movedTo(found, to) });
}

function movedTo(movement: Movement, account: string | undefined): Reversal["booked"] {
  if (account === movement.account)
    throw notUndone(msg`the payment is already recorded for account ${account}`);
  return account === undefined ? [] : [{ ...bookingOfMovement(movement), account }];
}

async function reverse(accounting: Accounting, reversal: Reversal): Promise<UndoPlan> {
  const { preview, commit } = await planReversal(accounting, reversal);
  return { preview, commit, movesMoney: reversal.reversed.length + reversal.booked.length > 0 };
}

async function cancelBill(accounting: Accounting, typed: string): Promise<UndoPlan> {
  const number = storedNumber(await issuedNumbering(accounting.issued), typed);
  if (number === null)
    throw notUndone(msg`no recipient has a bill ${typed}, or a correction has replaced it`);

  const { preview, commit, isSigned } = await planCancellation(accounting, number);
  return { preview, commit, movesMoney: isSigned };
}

async function withdrawImports(
  accounting: Accounting,
  imports: readonly number[],
  undoes?: number,
): Promise<UndoPlan> {
  if (accounting.kind !== "community") throw notUndone(msg`no such import is in force`);
  return local(
    await (await import("../../community/planWithdrawal.ts")).planWithdrawal(accounting, imports, undoes),
  );
}

/** The opposite adjustment keeps the day, and so the currency and the tax rate, of the first. */
async function undoAdjustment(
  accounting: Accounting,
  number: number,
  undoes: number,
): Promise<LocalPlan<readonly string[]>> {
  const found = (await readAdjustments(accounting.dataDirectory)).find((one) => one.number === number);
  if (found === undefined) throw notUndone(msg`adjustment ${number} is no longer stored`);
  const opposite: Adjustment = {
    ...found,
    afterBill: accounting.issued.entries.at(-1)?.number ?? 0,
    microCoins: `${-BigInt(found.microCoins)}`,
    text: `${billMessages(accounting.settings).reversal}: ${found.text}`,
  };
  return {
    preview: [adjustmentText(opposite, accounting.settings)],
    commit: () => commitAdjustment(accounting, opposite, undoes),
  };
}

function local({ preview, commit }: LocalPlan<readonly string[]>): UndoPlan {
  return { preview, movesMoney: false, commit: () => commit().then(() => []) };
}
