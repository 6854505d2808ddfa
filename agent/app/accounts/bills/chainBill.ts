/**
 * Turns the ledger's figures for a period into a bill that opens with the closing balance of the previous one.
 *
 * @source docs/reference/bills.md, "The previous balance"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { totalOf } from "../../../base/totalOf.ts";
import { BILL_FILE_NAME } from "../../../config/policy/billFileName.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { conversionsOf, converted } from "../../../config/policy/datedSettings.ts";
import { printedNumber } from "../../../input/billNumbers.ts";
import { msg } from "../../../input/message.ts";
import { BillingError } from "../billingError.ts";
import { asPayment, dayOf, type Movement, type Valuation } from "../books/movement.ts";
import { isOffLedger } from "../books/reservedTexts.ts";
import { centsIn } from "../document/billDocument.ts";
import { billMessages } from "./billMessages.ts";
import { microCoinsPerCent, taxesOf, taxPercentOf } from "./figures.ts";
import { type LateChanges, ledgerClosing } from "./lateChanges.ts";
import { amountOf, type Line } from "./ownLines.ts";
import { roundingShareOf, withRoundingShare } from "./runRounding.ts";

export type Chaining = Valuation & {
  /** The settings of the bill's period. */
  readonly settings: BillSettings;
  /** All movements of the account. */
  readonly movements: readonly Movement[];
  /** The fee, the adjustments and the lines of a cancellation. */
  readonly ownLines: readonly Line[];
  /** Null for an account's first bill, which opens with the ledger's balance. */
  readonly before: (LateChanges & { readonly bill: Bill; readonly openingChange?: bigint }) | null;
};

type Opening = Pick<Bill, "converted"> & { readonly amount: bigint; readonly cents: number };

/** @throws BillingError `BILL_CURRENCY` if the previous balance is in another currency, and there is no exchange rate */
export function chainBill(draft: Bill, chaining: Chaining): Bill {
  const { figures, style } = draft;
  const { offLedgerMicroCoins: _, ...first } = draft;
  const { hasOpeningBalance: __, ...following } = first;
  const { before, movements, settings, round } = chaining;
  const within = movements.filter(({ atMs }) => atMs >= figures.fromMs && atMs < figures.toMs);
  const late = before?.movements ?? [];
  const paid = [...late, ...within.filter((one) => !isOffLedger(one)), ...openingTransfers(draft, chaining)];

  const opening = before ? openingAfter(before.bill, draft, chaining) : firstOpening(draft, within, chaining);
  const { amount, cents: openingCents, ...stated } = opening;
  const added = [...chaining.ownLines, ...lateLines(draft, chaining)];
  const lines = [...figures.lines, ...added];
  const day = dayOf(draft, chaining);
  const due =
    amount + amountOf(lines) + totalOf(paid, (one) => converted(settings, one.amount, one.date, day));

  // The total follows from the rounded balances, so that no fraction of a cent is lost.
  const rows = (listed: readonly Movement[]) => listed.map((one) => asPayment(one, draft, chaining));
  const payments = rows(paid);
  const dueCents = round(due, style);
  const totalCents = dueCents - openingCents - centsIn(payments);
  const chained = {
    ...figures,
    lines,
    totalCents,
    roundingCents: totalCents - centsIn(lines),
    taxes: added.length === 0 ? figures.taxes : taxesOf(lines, style),
    openingCents,
    payments,
    dueCents,
    dueMicroCoins: `${due}`,
  };

  return {
    ...(before === null ? first : following),
    figures:
      figures.balanceRoundingCents === undefined
        ? chained
        : withRoundingShare(chained, draft.cancels === undefined ? roundingShareOf(figures) : 0),
    paymentsSince: rows(movements.filter((one) => one.atMs >= figures.toMs && !isOffLedger(one))),
    ...(before && { follows: before.bill.number ?? 0 }),
    ...stated,
    ...settlementAfter(before?.bill, draft),
    ...(draft.ledger &&
      due !== ledgerClosing(draft) && { offLedgerMicroCoins: `${due - ledgerClosing(draft)}` }),
  };
}

/** The newest bill must show whether a posting includes differences, even if its own period has none. */
function settlementAfter(
  previous: Bill | undefined,
  { finalSettlement, followsCommunity }: Bill,
): Pick<Bill, "finalSettlement"> {
  const mayHaveEarlier = previous?.finalSettlement?.hasDifferences || followsCommunity;
  return finalSettlement && mayHaveEarlier
    ? { finalSettlement: { ...finalSettlement, hasDifferences: true } }
    : {};
}

/** A changed opening balance is no charge and has no tax, so a bill lists it among the payments, on its last day. */
function openingTransfers(draft: Bill, chaining: Chaining): readonly Movement[] {
  const amount = chaining.before?.openingChange ?? 0n;
  if (amount === 0n) return [];

  const { account, figures, style } = draft;
  const text = billMessages(style).changedOpening;
  const date = dayOf(draft, chaining);
  return [{ kind: "transfer", id: "", account, amount, date, atMs: figures.toMs - 1, height: 0, text }];
}

/** A first bill opens with the ledger's balance. After a time as a community, only the payments in it count. */
function firstOpening(draft: Bill, within: readonly Movement[], { movements, round }: Chaining): Opening {
  const { lines, fromMs, openingCents, dueMicroCoins } = draft.figures;
  const sum = (listed: readonly Movement[]) => totalOf(listed, ({ amount }) => amount);
  if (!draft.followsCommunity)
    return { amount: BigInt(dueMicroCoins) - amountOf(lines) - sum(within), cents: openingCents };
  const amount = sum(movements.filter((one) => one.atMs < fromMs && !isOffLedger(one)));
  return { amount, cents: round(amount, draft.style) };
}

function openingAfter(previous: Bill, draft: Bill, valuation: Valuation): Opening {
  const { currency, digits } = previous.style;
  const { dueCents, dueMicroCoins } = previous.figures;
  const amount = BigInt(dueMicroCoins);
  if (currency === null || currency === draft.style.currency)
    return { amount, cents: digits === draft.style.digits ? dueCents : valuation.round(amount, draft.style) };
  const then = dayOf(previous, valuation);
  const now = dayOf(draft, valuation);
  const change = conversionsOf(valuation.settings).find(({ from }) => then < from && from <= now);
  if (change?.formerCurrency !== currency && dueCents !== 0)
    throw new BillingError("BILL_CURRENCY", {
      why: msg`bill ${printedNumber(previous.style, previous.number)} closed in ${currency}, and ${BILL_FILE_NAME} has no exchange rate to ${draft.style.currency}`,
    });
  const exact = converted(
    valuation.settings,
    BigInt(dueCents) * microCoinsPerCent(previous.style),
    then,
    now,
  );
  const cents = valuation.round(exact, draft.style);
  return {
    cents,
    amount: BigInt(cents) * microCoinsPerCent(draft.style),
    ...(change && { converted: { currency, digits, cents: dueCents, rate: change.rate } }),
  };
}

function lateLines(draft: Bill, chaining: Chaining): readonly Line[] {
  const { before, settings, round } = chaining;
  if (before === null) return [];
  const rest: Line = {
    kind: "other",
    wh: 0,
    cents: 0,
    microCoins: `${before.rest}`,
    taxPercent: taxPercentOf(settings, "other"),
    forBill: before.bill.number ?? 0,
  };
  const unexplained = before.rest === 0n ? [] : [{ line: rest, day: dayOf(before.bill, chaining) }];
  return [...before.lines, ...unexplained].map(({ line, day }) => {
    const amount = converted(settings, BigInt(line.microCoins), day, dayOf(draft, chaining));
    return { ...line, cents: round(amount, draft.style), microCoins: `${amount}` };
  });
}
