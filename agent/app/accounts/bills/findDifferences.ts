/**
 * Lists the issued bills that no longer match their inputs. It stores nothing, so an entry lasts exactly until the bill
 * is corrected, a later bill has settled the difference, or the change is undone.
 *
 * @source docs/reference/bills.md, "Late changes"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import { groupsOf } from "../../../base/groupsOf.ts";
import { pause } from "../../../base/pausable.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import {
  type BillChain,
  type BillInputs,
  chainOf,
  hasOtherSeller,
  lackingLines,
  linesFor,
  mayHaveOtherTerms,
  partsToCompare,
} from "./compareBill.ts";
import { taxesOf } from "./figures.ts";
import { RECENT_MS } from "./issuedSeries.ts";
import { amountOf } from "./ownLines.ts";
import { issuedPart, type Part } from "./runParts.ts";

export type Difference = {
  readonly bill: Bill;
  /**
   * - `charges`: its time has other charges or another tax today.
   * - `opening-balance`: it is a member's first bill, and the opening balance has changed.
   * - `cancelled`: its time has other charges today, but is not charged.
   * - `tax-status`: its amounts are right, but it states another status of the seller.
   * - `unknown`: its inputs have changed, but its time cannot be computed.
   */
  readonly kind: "charges" | "opening-balance" | "cancelled" | "tax-status" | "unknown";
  /** What the recipient owes in addition, including tax. */
  readonly cents: number;
  /** The VAT that the bills state too little, on purchases and on sales. */
  readonly taxCents: number;
  /** False if the account's next bill does not settle it. */
  readonly isCarried: boolean;
  /** Says why a difference is unknown. */
  readonly why?: string;
};

/** A run and a saved change compare only the bills that the next one can settle, so their cost does not grow. */
export type Reach = "recent" | "all";

export type ComparedSource = BillInputs & {
  /** Returns true if the energy or the holders of an older bill may have changed since its issue. */
  mayHaveChanged?(part: Part): boolean;
  /** Computes issued parts of one period again. A text says why one cannot be computed, and null that it is pruned. */
  redraft(parts: readonly [Part, ...Part[]]): Promise<readonly (Bill | string | null)[]>;
};

/** Returns the differences in the order of their periods. */
export async function findDifferences(
  source: ComparedSource,
  accounts: readonly SiteAccount[],
  reach: Reach,
): Promise<readonly Difference[]> {
  const parts: Part[] = [];
  const differences: Difference[] = [];
  for (const account of accounts) {
    await pause();
    parts.push(...(await partsToCompare(source, account, Number.POSITIVE_INFINITY)));
    if (reach === "all") parts.push(...(await olderParts(source, account)));
    differences.push(...(await openingDifferences(source, account)));
  }

  // The bills of one period are computed together, so that its energy is read once and can then be released.
  const compared = parts.filter(({ kept, hasInferredTerms }) => kept && !hasInferredTerms);
  for (const same of groupsOf(compared, ({ from, to }) => `${from} ${to}`)) {
    const redrafts = await source.redraft(same);
    for (const [at, part] of same.entries())
      differences.push(...(await differencesOf(source, part, redrafts[at] ?? null)));
  }

  return differences.sort(({ bill: one }, { bill: other }) => {
    return one.figures.fromMs - other.figures.fromMs || Number(one.account) - Number(other.account);
  });
}

async function olderParts(source: ComparedSource, account: string): Promise<readonly Part[]> {
  const older = source.issued
    .current(account)
    .filter((entry) => entry.from >= source.since && !isRecent(source, entry));
  const chain = older.length === 0 ? chainOf(source, []) : await billsFrom(source, account, 0);

  const parts: Part[] = [];
  for (const entry of older) {
    const part = await issuedPart(source, entry);
    if (source.mayHaveChanged?.(part) || mayHaveOtherTerms(source, part, chain)) parts.push(part);
  }
  return parts;
}

async function differencesOf(
  source: ComparedSource,
  part: Part,
  redraft: Bill | string | null,
): Promise<readonly Difference[]> {
  const { kept: bill, account } = part;
  if (bill === null || redraft === null) return [];
  const nothing = { bill, cents: 0, taxCents: 0, isCarried: false };
  if (typeof redraft === "string") return [{ ...nothing, kind: "unknown", why: redraft }];

  // A lost bill may have settled the difference.
  const chain = await billsFrom(source, account, part.from);
  if (chain.bills.length < source.issued.current(account).filter(({ from }) => from >= part.from).length)
    return [];

  const lines = lackingLines(source, part, redraft, chain);
  const isCarried = isRecent(source, part);
  const cents = source.round(amountOf(lines), bill.style);
  const taxes = taxesOf([...lines], bill.style);
  const taxCents = taxes.reduce((sum, { isSale, taxCents: own }) => sum + (isSale ? -own : own), 0);
  if (cents !== 0 || taxCents !== 0) return [{ bill, kind: "charges", cents, taxCents, isCarried }];

  // The lines of a cancelled bill add up to nothing, whatever its time would cost.
  if (bill.cancels !== undefined)
    return lines.some(({ adjustment }) => adjustment) ? [{ ...nothing, kind: "cancelled", isCarried }] : [];

  const hasLaterSales = chain.bills.some((later) =>
    linesFor(bill, later, chain).some(({ isSale }) => isSale),
  );
  const isMisstated = !hasLaterSales && hasOtherSeller(bill, source.bankDetails?.[account], part);
  return isMisstated ? [{ ...nothing, kind: "tax-status" }] : [];
}

async function openingDifferences(source: ComparedSource, account: string): Promise<readonly Difference[]> {
  const { issued, openingChange } = source;
  const first = issued.current(account)[0];
  const last = issued.current(account).at(-1);
  if (!openingChange || !first || !last) return [];

  const newest = await issued.load(last);
  const bill = await issued.load(first);
  const cents = bill && newest ? source.round(await openingChange(newest, bill), bill.style) : 0;
  return bill && cents !== 0 ? [{ bill, kind: "opening-balance", cents, taxCents: 0, isCarried: true }] : [];
}

/** Reads an account's bills from an interval on, without those that are lost. */
async function billsFrom(source: ComparedSource, account: string, first: number): Promise<BillChain> {
  const bills: Bill[] = [];
  for (const entry of source.issued.current(account).filter(({ from }) => from >= first)) {
    const bill = await source.issued.load(entry);
    if (bill !== null) bills.push(bill);
  }
  return chainOf(source, bills);
}

function isRecent(
  { issued, genesis }: ComparedSource,
  { account, to }: Pick<Part, "account" | "to">,
): boolean {
  return ((issued.current(account).at(-1)?.to ?? to) - to) * genesis.intervalMs < RECENT_MS;
}
