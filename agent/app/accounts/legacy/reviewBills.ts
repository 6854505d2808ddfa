/**
 * Finds the legacy bills that charge or tax a wrong amount.
 *
 * @source docs/reference/accounts.md, "Findings of the review"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { totalOf } from "../../../base/totalOf.ts";
import type { BillSettings } from "../../../config/policy/billSettings.ts";
import { formerCurrencyOn } from "../../../config/policy/datedSettings.ts";
import type { Adjustment } from "../../../config/stored/adjustmentsFile.ts";
import type { BankDetails } from "../../../config/stored/bankDetailsFile.ts";
import { microCoinsOf, shortCoins } from "../../../core/market/coins.ts";
import { dateAt } from "../../../input/calendar.ts";
import { msg } from "../../../input/message.ts";
import { centsOf, SALE_KINDS, taxPercentOf } from "../bills/figures.ts";
import { isLedgerLine } from "../bills/lineOrigin.ts";
import type { Line } from "../bills/ownLines.ts";
import { type Currencies, periodSettings } from "../bills/runParts.ts";
import { taxDetailsOf } from "../bills/taxDetails.ts";
import { dayOf, timeOf, type Valuation } from "../books/movement.ts";
import { type AccountHistory, openingGaps } from "../books/readHistory.ts";
import { amountText, correctCommand, type Fault, typedAmount } from "../books/reviewAdvice.ts";
import { isLegacyBill } from "./billTerms.ts";

export type BillFacts = Valuation & {
  readonly settings: BillSettings;
  readonly recipient: BankDetails | undefined;
  readonly adjustments: readonly Adjustment[];
  /** The bills of all accounts that have charges and correct no other, by the start of their period. */
  readonly originals: readonly Bill[];
  /** The currencies of the ledger's prices, and the length of its intervals. */
  readonly currencies: Currencies;
  readonly intervalMs: number;
  /** The gateway no longer has the figures from before this time, so it cannot correct their bills. */
  readonly heldFromMs: number;
};

/** The kinds of line in which a legacy bill combines purchases and sales. */
const MIXED_KINDS: readonly string[] = ["late", "energy"];

export function reviewBills(history: AccountHistory, facts: BillFacts): readonly Fault[] {
  const faults = history.series.flatMap((bill) => {
    const versions = history.issued.filter(({ figures }) => figures.fromMs === bill?.figures.fromMs);
    const [original, correction] = versions;
    if (bill === null || original === undefined || !isLegacyBill(original)) return [];
    const isRerated = correction !== undefined && isLegacyBill(correction);
    const found = [
      wrongCurrency(bill, facts),
      isRerated && wrongRate(bill, original, facts),
      isRerated && wrongPrice(bill, original, facts),
      isLegacyBill(bill) && sellerTax(bill, facts),
    ];
    return found.flatMap((fault) =>
      fault ? { bill: bill.number, currency: bill.style.currency, ...fault } : [],
    );
  });
  return [...faults, ...unbilledAmounts(history, facts)];
}

type BillFault = Omit<Fault, "bill"> | null;

function unbilledAmounts(history: AccountHistory, facts: BillFacts): readonly Fault[] {
  return openingGaps(history, facts).flatMap(({ bill, previous, cents }): Fault[] => {
    if (previous === null || bill.follows !== undefined || !isHeld(previous, facts)) return [];
    const what = msg`Bill ${bill.number} opens with ${amountText(cents, bill.style)} ${cents > 0 ? "more" : "less"} than bill ${previous.number} closed with. No bill shows or taxes this amount.`;
    const commands = [correctCommand(previous, bill)];
    return [
      { kind: "unbilled-amount", bill: bill.number, cents, currency: bill.style.currency, what, commands },
    ];
  });
}

function wrongCurrency(bill: Bill, facts: BillFacts): BillFault {
  const { number, figures, style } = bill;
  const { currencies, intervalMs } = facts;
  const at = currencies.findLastIndex(({ from }) => from * intervalMs < figures.toMs);
  const dated = formerCurrencyOn(facts.settings, dayOf(bill, facts));
  const currency = currencies[at]?.currency ?? dated;
  if (currency === null || style.currency === null || currency === style.currency) return null;
  const next = dated === null && currencies.slice(at).find((one) => one.currency !== currency);
  const day = next && dateAt(timeOf(bill), next.from * intervalMs);
  return {
    kind: "wrong-currency",
    cents: figures.totalCents,
    what: msg`Bill ${number} states ${amountText(figures.totalCents, { ...style, currency: null })} ${style.currency}, but the prices of its period were in ${currency}.`,
    changes: day ? [`{ from: ${day}, formerCurrency: ${currency}, exchangeRate: RATE }`] : [],
    commands: [correctCommand(bill)],
  };
}

/**
 * A dated setting says what is right. Without one, the period's first bill does, and its setting lasted until the
 * first bill with another one.
 */
function rightSettings(
  bill: Bill,
  original: Bill,
  key: "taxPercent" | "price",
  { settings, originals }: BillFacts,
) {
  const dayAt = (atMs: number) => dateAt(timeOf(bill), atMs);
  const from = dayAt(bill.figures.fromMs);
  const isDated = settings.changes.some((one) => one.from <= from && one[key] !== undefined);
  const right = periodSettings(settings, isDated ? bill : original);
  const entries = (textOf: (of: BillSettings) => string) => {
    const next = originals.find(
      (one) =>
        one.figures.fromMs >= bill.figures.toMs && textOf(periodSettings(settings, one)) !== textOf(right),
    );
    const endMs =
      next?.figures.fromMs ?? originals.reduce((last, { figures }) => Math.max(last, figures.toMs), 0);
    const later = next ? periodSettings(settings, next) : settings;
    return isDated
      ? []
      : [`{ from: ${from}, ${textOf(right)} }`, `{ from: ${dayAt(endMs)}, ${textOf(later)} }`];
  };
  return { right, entries };
}

function wrongRate(bill: Bill, original: Bill, facts: BillFacts): BillFault {
  const { right, entries } = rightSettings(bill, original, "taxPercent", facts);
  const wrong = bill.figures.lines.filter(
    (line) => isLedgerLine(line) && !isSale(line) && line.taxPercent !== taxPercentOf(right, line.kind),
  );
  const [first] = wrong;
  if (first === undefined || isAdjusted(bill, false, facts)) return null;
  const tax = totalOf(
    wrong,
    (line) => taxIn(line) - taxIn({ ...line, taxPercent: taxPercentOf(right, line.kind) }),
  );
  const cents = centsOf(tax, bill.style);
  const kinds = new Set(wrong.map(({ kind }) => (kind in right.taxPercent ? kind : "usual")));
  const rates = (of: BillSettings) =>
    `taxPercent: { ${[...kinds].map((kind) => `${kind}: ${taxPercentOf(of, kind)}`).join(", ")} }`;
  const gross = centsOf(
    totalOf(wrong, ({ microCoins }) => BigInt(microCoins)),
    bill.style,
  );
  return {
    kind: "wrong-rate",
    cents,
    what: msg`Bill ${bill.number} is a correction at ${first.taxPercent} % VAT, but its period had ${taxPercentOf(right, first.kind)} %. It states ${amountText(cents, bill.style)} too ${cents > 0 ? "much" : "little"} VAT.`,
    changes: isHeld(bill, facts) ? entries(rates) : [],
    commands: isHeld(bill, facts)
      ? [correctCommand(bill)]
      : [adjustCommand(bill, gross, original), adjustCommand(bill, -gross, bill)],
  };
}

function wrongPrice(bill: Bill, original: Bill, facts: BillFacts): BillFault {
  const { right, entries } = rightSettings(bill, original, "price", facts);
  const energy = bill.figures.lines.filter((line) => isLedgerLine(line) && line.kind === "energy");
  if (right.price === undefined || isAdjusted(bill, false, facts)) return null;
  const price = microCoinsOf(right.price);
  const excess = totalOf(energy, ({ microCoins, wh }) => BigInt(microCoins) - (BigInt(wh) * price) / 1_000n);
  const cents = centsOf(excess, bill.style);
  if (cents === 0) return null;
  const prices = (of: BillSettings) =>
    of.price === undefined
      ? "basis: intervals"
      : `basis: registers, price: ${shortCoins(microCoinsOf(of.price))}`;
  return {
    kind: "wrong-price",
    cents,
    what: msg`Bill ${bill.number} is a correction at another price than the ${shortCoins(price)} of its period. It charges ${amountText(cents, bill.style)} too ${cents > 0 ? "much" : "little"}.`,
    changes: isHeld(bill, facts) ? entries(prices) : [],
    commands: [isHeld(bill, facts) ? correctCommand(bill) : adjustCommand(bill, -cents, bill)],
  };
}

/** A legacy bill deducts the VAT of sales from that of purchases, whether or not the seller is taxable. */
function sellerTax(bill: Bill, facts: BillFacts): BillFault {
  const { lines } = bill.figures;
  const parts = (bill.prices ?? lines).map((part) => {
    return { ...part, taxPercent: lines.find(({ kind }) => kind === part.kind)?.taxPercent ?? 0 };
  });
  const sales = parts.filter((part) => part.taxPercent > 0 && isSale(part));
  const isNetted = parts.some(
    (part) => !isSale(part) && sales.some((one) => one.taxPercent === part.taxPercent),
  );
  const isTaxable = taxDetailsOf(facts.settings, facts.recipient, bill.figures).status === "taxable";
  const cents = centsOf(totalOf(sales, taxIn), bill.style);
  if (cents === 0 || (isTaxable && !isNetted) || isAdjusted(bill, true, facts)) return null;
  const gross = centsOf(
    totalOf(sales, ({ microCoins }) => BigInt(microCoins)),
    bill.style,
  );
  const effect = isNetted
    ? msg`and deducts it from the VAT of the purchases`
    : msg`although the seller is not taxable`;
  return {
    kind: "seller-tax",
    cents,
    what: msg`Bill ${bill.number} puts VAT of ${amountText(cents, bill.style)} on sales, ${effect}.`,
    commands: isHeld(bill, facts)
      ? [correctCommand(bill)]
      : [adjustCommand(bill, -gross, bill), `${adjustCommand(bill, gross, bill)} --sale`],
  };
}

function isSale({ kind, wh }: Pick<Line, "kind" | "wh">): boolean {
  return SALE_KINDS.includes(kind) || (MIXED_KINDS.includes(kind) && wh < 0);
}

function taxIn({ microCoins, taxPercent }: Pick<Line, "microCoins" | "taxPercent">): bigint {
  return BigInt(Math.round((Number(microCoins) * taxPercent) / (100 + taxPercent)));
}

function isHeld({ figures }: Bill, { heldFromMs }: BillFacts): boolean {
  return figures.fromMs >= heldFromMs;
}

/** An adjustment takes the place of a correction that the gateway can no longer issue. */
function isAdjusted(bill: Bill, isSale: boolean, facts: BillFacts): boolean {
  return (
    !isHeld(bill, facts) &&
    facts.adjustments.some((one) => one.forBill === bill.number && one.isSale === isSale)
  );
}

function adjustCommand({ account, style }: Bill, cents: number, { number }: Bill): string {
  return `edso books adjust ${account} --${cents > 0 ? "charge" : "credit"} ${typedAmount(cents, style)} --bill ${number} --text Correction`;
}
