/**
 * Determines the direct debits or payouts that issued bills call for.
 *
 * @source docs/reference/bank-files.md, "SEPA files"
 */

import type { SepaBatch, SepaOrder, SkippedOrder } from "../../../api/printed/sepa.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import {
  type BankDetails,
  type BankDetailsByAccount,
  NO_BANK_DETAILS,
} from "../../../config/stored/bankDetailsFile.ts";
import { sepaAreaOf } from "../../../input/bankIdentifiers.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { dateAt } from "../../../input/calendar.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { msg, msgMoney } from "../../../input/message.ts";
import { billMessages } from "../bills/billMessages.ts";
import type { AccountItems } from "../books/openItems.ts";
import { type BillDocument, centsIn, isCreditNote } from "../document/billDocument.ts";
import type { BatchSummary } from "./batchFiles.ts";
import { businessDayFrom, collectionDay, periodWarnings } from "./executionDays.ts";
import { amendmentOf, hasLapsed, previousDebit } from "./mandateHistory.ts";
import { issuerOf, withAddress } from "./sepaIssuer.ts";
import { MAX, sepaText } from "./sepaText.ts";

/** An account's newest issued bill, and what is open. */
export type SepaClaim = Pick<AccountItems, "orders" | "billedCents" | "returnedCents"> & {
  readonly isComplete: boolean;
  readonly isBeingCorrected: boolean;
  readonly bill: BillDocument;
};

export type SepaRequest = {
  readonly kind: SepaBatch["kind"];
  readonly claims: readonly SepaClaim[];
  readonly settings: BillSettings;
  readonly bankDetails: BankDetailsByAccount;
  /** All earlier batches. */
  readonly batches: readonly BatchSummary[];
  readonly nowMs: number;
  /** The earliest day of execution. A direct debit is never collected before its bill is due. */
  readonly date?: string | undefined;
  /** Whether to repeat an order that was booked and then returned. */
  readonly retry?: boolean | undefined;
};

export type SepaPlan = {
  readonly batch: SepaBatch | null;
  /** The accounts that have an amount open but get no order. Show them to the user, and the warnings too. */
  readonly skipped: readonly SkippedOrder[];
  readonly warnings: readonly string[];
  /** True if a retry would order more. */
  readonly hasReturns: boolean;
};

type Planning = SepaRequest &
  Pick<SepaBatch, "issuer" | "creditorId"> & { readonly time: LocalTime; readonly today: string };
type Obstacle = Pick<SkippedOrder, "reason" | "why">;
type Outcome =
  { readonly order: SepaOrder; readonly warnings: readonly string[] } | { readonly skipped: SkippedOrder };

/**
 * Plans a batch without recording it.
 *
 * @throws BillingError `SEPA_NOT_SET_UP`
 */
export function planSepa(request: SepaRequest): SepaPlan {
  const { kind, claims, settings, batches, nowMs } = request;
  const own = { issuer: issuerOf(kind, settings), creditorId: settings.creditorId ?? null };
  const time = new LocalTime(settings.timeZone);
  const planning = { ...request, ...own, time, today: dateAt(time, nowMs) };
  const outcomes = claims.flatMap((claim) => outcomeOf(claim, planning) ?? []);
  const planned = outcomes.filter((outcome) => "order" in outcome);
  const orders = planned.map(({ order }) => order);
  const { issuer, warnings } = withAddress(own.issuer, orders, settings);
  const number = batches.length + 1;
  // Banks refuse a message id that they have seen, and several ledgers can share one bank account.
  const stamp = new Date(nowMs).toISOString().slice(0, 19).replace(/[-:]/g, "").replace("T", "-");
  const batch: SepaBatch = {
    number,
    id: `${kind.toUpperCase()}S-${number}-${stamp}`,
    kind,
    createdMs: nowMs,
    createdOn: planning.today,
    issuer,
    creditorId: own.creditorId,
    orders,
  };
  return {
    batch: planned.length === 0 ? null : batch,
    skipped: outcomes.flatMap((outcome) => ("skipped" in outcome ? outcome.skipped : [])),
    hasReturns: !request.retry && claims.some((claim) => heldBack(claim, kind) > 0),
    warnings: [...new Set([...planned.flatMap((one) => one.warnings), ...warnings])],
  };
}

function outcomeOf(claim: SepaClaim, planning: Planning): Outcome | null {
  const { kind, bankDetails } = planning;
  const { account, letter, number } = claim.bill;
  const open = (kind === "debit" ? 1 : -1) * claim.billedCents;
  if (open <= 0) return null;
  const earlier = claim.orders.filter(({ batch }) => batch.kind === kind);
  const waiting = earlier.filter(({ state }) => state === "waiting");
  const files = waiting.map(({ batch }) => batch.number).join(", ");
  const held = planning.retry ? 0 : heldBack(claim, kind);
  const cents = open - centsIn(waiting) - held;
  const details = bankDetails[account] ?? NO_BANK_DETAILS;
  const returned = msg`the bank has returned an order, or a payment was reversed, so ${msgMoney((held / 100).toFixed(2), "EUR")} is open again`;
  const obstacle: Obstacle | null =
    uncertaintyOf(claim) ??
    (open <= centsIn(waiting)
      ? {
          reason: "waiting",
          why: msg`SEPA file ${files} has this amount, and the payment is not imported yet`,
        }
      : cents <= 0
        ? { reason: "returned", why: returned }
        : obstacleOf(claim.bill, details, kind, cents));
  if (obstacle !== null) return { skipped: { account, name: letter.name, cents: open, ...obstacle } };
  // A file that was lost has no orders, and may have used one id of this bill.
  const lost = planning.batches.filter(({ isLost }) => isLost);
  const attempt = earlier.filter((order) => order.bill === number).length + lost.length + 1;
  const notes = [
    files !== "" && msg`the amount is reduced by SEPA file ${files}, whose payment is not imported yet`,
    held > 0 && msg`${returned}, which only a retry or the next bill includes`,
  ];
  return completed(orderOf(claim.bill, details, { cents, attempt }, planning), claim, notes, planning);
}

/** Returns what is ordered again only on request, because the reason for its return may still hold. */
function heldBack({ bill, orders, billedCents, returnedCents }: SepaClaim, kind: SepaBatch["kind"]): number {
  const sign = kind === "debit" ? 1 : -1;
  const own = orders.filter(({ batch }) => batch.kind === kind);
  const open = sign * billedCents - centsIn(own.filter(({ state }) => state === "waiting"));
  const isRepeat = own.some((one) => one.bill === bill.number && one.state === "returned");
  return Math.max(0, isRepeat ? open : Math.min(open, sign * returnedCents));
}

/** Adds an order's amendment and warnings. */
function completed(
  order: SepaOrder,
  claim: SepaClaim,
  notes: readonly (string | false)[],
  planning: Planning,
): Outcome {
  const { kind, bankDetails, time, today } = planning;
  const { account, letter, number, style } = claim.bill;
  const previous = previousDebit(order, claim.orders);
  const amendment = previous && amendmentOf(order, planning, previous);
  const warnings = [
    previous &&
      hasLapsed(order, previous) &&
      msg`the mandate was last used on ${previous.date}, so it has lapsed`,
    ...notes,
    !sepaText(bankDetails[account]?.holder || letter.name, MAX.name).isWhole &&
      msg`the bank receives the name as "${order.party.name}"`,
    kind === "debit" &&
      !claim.bill.terms?.directDebit &&
      msg`bill ${printedNumber(style, number)} asked for a transfer, so announce the direct debit first`,
  ];
  return {
    order: amendment ? { ...order, amendment } : order,
    warnings: [
      ...warnings.flatMap((text) => (text ? msg`account ${account}: ${text}` : [])),
      ...(kind === "debit" ? periodWarnings(today, dateAt(time, claim.bill.issuedMs), order.date) : []),
    ],
  };
}

/** Returns why the open amount may not be the true one. */
function uncertaintyOf({ isComplete, isBeingCorrected, bill }: SepaClaim): Obstacle | null {
  if (isBeingCorrected)
    return {
      reason: "waiting",
      why: msg`a correction of its bills is waiting for a block or its second copy`,
    };
  const why = msg`the payments since bill ${printedNumber(bill.style, bill.number)} are no longer known, so issue the next bill first`;
  return isComplete ? null : { reason: "unsupported", why };
}

function obstacleOf(
  bill: BillDocument,
  details: BankDetails,
  kind: SepaBatch["kind"],
  cents: number,
): Obstacle | null {
  const area = sepaAreaOf(details.iban);
  const name = sepaText(details.holder || bill.letter.name, MAX.name).text;
  const obstacles: readonly (readonly [applies: boolean, Obstacle["reason"], why: string])[] = [
    [kind === "debit" && details.mandateId === "", "no-mandate", msg`there is no mandate`],
    [details.iban === "", "no-iban", msg`there is no IBAN`],
    [
      !/[a-z]/i.test(name),
      "no-name",
      msg`the account holder's name is missing or cannot be spelt in Latin letters`,
    ],
    [
      bill.style.currency !== "EUR",
      "unsupported",
      msg`bill ${printedNumber(bill.style, bill.number)} is not in euros`,
    ],
    [area === null, "unsupported", msg`the IBAN is not in a SEPA country`],
    [kind === "debit" && area !== "eea", "unsupported", msg`the IBAN is outside the European Economic Area`],
    [
      area !== "eea" && details.bic === "",
      "unsupported",
      msg`an IBAN outside the European Economic Area needs a BIC`,
    ],
    [cents > MAX.cents, "unsupported", msg`the amount is too large for SEPA`],
  ];
  const [, reason, why] = obstacles.find(([applies]) => applies) ?? [];
  return reason && why ? { reason, why } : null;
}

function orderOf(
  bill: BillDocument,
  { holder, iban, bic, mandateId, mandateDate }: BankDetails,
  { cents, attempt }: { readonly cents: number; readonly attempt: number },
  { kind, today, date = today }: Planning,
): SepaOrder {
  const w = billMessages(bill.style);
  const isDebit = kind === "debit";
  const title = `${isCreditNote(bill) ? w.creditTitle : w.title} ${w.numbered(bill.number ?? "")}`;
  const due = bill.terms?.dueDate ?? today;
  return {
    endToEndId: `${bill.reference}-${isDebit ? "D" : "P"}${bill.number}-${attempt}`,
    account: bill.account,
    bill: `${bill.number}`,
    cents,
    date: isDebit ? collectionDay(today, due > date ? due : date) : businessDayFrom(date),
    party: { name: sepaText(holder || bill.letter.name, MAX.name).text, iban, bic: bic || null },
    mandate: isDebit ? { id: mandateId, date: mandateDate } : null,
    text: sepaText(`${bill.reference}${isDebit ? "" : " PAYOUT"} ${title}, ${bill.origin}`, MAX.text).text,
    isCancelled: false,
  };
}
