/**
 * Connects the draft of a part with the account's earlier bills: their balance, their differences and the time between.
 *
 * @source docs/reference/bills.md, "The previous balance" and "Late changes"
 */

import type { Bill } from "../../../api/printed/bills.ts";
import type { Period } from "../../../core/ledger/reports/statement.ts";
import type { SiteAccount } from "../../../core/market/siteAccount.ts";
import { intervalIndex } from "../../../core/units.ts";
import type { TaxedAdjustment } from "../books/adjustmentTax.ts";
import { dayOf, type Movement } from "../books/movement.ts";
import { decisionLines } from "../doubts/statedDoubts.ts";
import { withTextsOf } from "./billChanges.ts";
import { nullIfLost } from "./billFiles.ts";
import { chainBill } from "./chainBill.ts";
import { adjustmentsToday, type BillInputs, chainOf, lackingLines, linesFor } from "./compareBill.ts";
import { dividedFee } from "./dividedDraft.ts";
import { type Earlier, type LateChanges, lateChanges } from "./lateChanges.ts";
import { adjustmentLine, cancellingLines, type Line } from "./ownLines.ts";
import { type Calendar, dividedAtBills, isFollowed, issuedPart, type Part, without } from "./runParts.ts";

export type ChainSource = BillInputs &
  Pick<Calendar, "currencies"> & {
    /** Returns the times before an interval that are billed from another source, or not at all. */
    excludedBefore?(interval: number): readonly Period[];
    /** Returns the times for which an account has held a flat, or a home in which a move has a day. */
    staysOf?(account: string): readonly Period[];
  };

export type ChainDrafts = {
  /** Returns at least those movements of an account that a bill of its parts can list. */
  movementsOf(account: string): readonly Movement[];
  /** Computes an earlier part again. Returns null if that is not possible. */
  redraft?(part: Part): Bill | null;
};

/** The state of one pass over the parts of a run. */
export type ChainPass = {
  readonly source: ChainSource;
  readonly drafted: ChainDrafts;
  /** The earlier bills that may no longer match their inputs, as they would be today, by their numbers. */
  readonly redrafts: ReadonlyMap<number, Bill | null>;
  /** The new bills of each account, by the start of their period. */
  readonly planned: Map<string, Map<number, Bill>>;
  readonly unbilled: Set<TaxedAdjustment>;
  /** The periods that must be billed or corrected with these. */
  readonly furtherPeriods: (Period & { readonly account: SiteAccount })[];
};

/** Continues the account's previous bill, and asks for bills for the time between the two. */
export async function continuePreviousBill(part: Part, unchained: Bill, pass: ChainPass): Promise<Bill> {
  const { source } = pass;
  const { account, kept, settings } = part;
  const { intervalMs } = source.genesis;
  const valuation = { settings, round: source.round };
  const movements = pass.drafted.movementsOf(account);
  const previous = await previousBill(part, pass);

  const gap = { from: intervalIndex((previous?.figures.toMs ?? 0) / intervalMs), to: part.from };
  const excluded = source.excludedBefore?.(part.from).filter(({ to }) => to > gap.from) ?? [];
  const followsCommunity = unchained.ledger && (excluded.length > 0 || kept?.followsCommunity);
  const draft: Bill = followsCommunity ? { ...unchained, followsCommunity: true } : unchained;

  const before = previous && {
    ...(await lateChanges(draft, previous, movements, earlierBills(part, pass), valuation)),
    bill: previous,
    openingChange: (await source.openingChange?.(previous, draft)) ?? 0n,
  };
  const fee = dividedFee(draft, part, intervalMs);
  const ofPeriod = [...fee, ...decisionLines(part, draft)];
  const ownLines = [
    ...ofPeriod,
    ...cancellingLines([...draft.figures.lines, ...ofPeriod], draft),
    ...adjustmentLines(part, draft, pass),
  ];

  // Without a ledger, no balance shows whether the time has charges.
  // Nor does the ledger's balance show the charges that a move has given to the account.
  const mayHaveMoved = draft.moves && source.staysOf?.(account).some(({ to }) => to > gap.from);
  const mayHaveCharges = before && (!draft.ledger || before.rest !== 0n || fee.length > 0 || mayHaveMoved);
  // Before an account's first bill, only the time since the last excluded one is added.
  const leftOut = without(gap, excluded).filter(
    ({ from, to }) => from >= source.since && (previous || to === gap.to),
  );
  if (part.issued === null && (mayHaveCharges || (draft.ledger && excluded.length > 0)))
    pass.furtherPeriods.push(
      ...leftOut.flatMap((one) => dividedAtBills(source.issued, one)).map((time) => ({ account, ...time })),
    );

  return chainBill(draft, { ...valuation, movements, ownLines, before });
}

/** A bill that an earlier release issued opens with the ledger's balance, and is compared on that basis. */
async function previousBill(part: Part, { source, planned }: ChainPass): Promise<Bill | null> {
  const entry = source.issued.current(part.account).findLast(({ from }) => from < part.from);
  const [from = -1, added] = [...(planned.get(part.account) ?? [])].at(-1) ?? [];
  const bill = entry === undefined || from >= entry.from ? (added ?? null) : await source.issued.load(entry);
  const isUnchained =
    part.kept?.ledger !== undefined && part.kept.follows === undefined && !part.kept.followsCommunity;
  return isUnchained && bill?.offLedgerMicroCoins === undefined ? null : bill;
}

function earlierBills(part: Part, pass: ChainPass): Earlier {
  const { issued, findsAllChanges } = pass.source;
  const added = pass.planned.get(part.account) ?? new Map<number, Bill>();
  const kept = issued.current(part.account).filter(({ from }) => from < part.from && !added.has(from));
  const toCompare = new Set(kept.map(({ number }) => number).filter((number) => pass.redrafts.has(number)));
  const needsOnlyLast = findsAllChanges && toCompare.size === 0 && added.size === 0;
  return {
    toCompare,
    bills: async () => {
      const stored = await issued.recent(needsOnlyLast ? kept.slice(-1) : kept).catch(nullIfLost);
      return [...(stored ?? []), ...added.values()].sort(
        (one, other) => one.figures.fromMs - other.figures.fromMs,
      );
    },
    lacking: async (bill, bills) => {
      const entry = kept.find(({ number }) => number === bill.number);
      if (entry === undefined || (findsAllChanges && !toCompare.has(entry.number))) return [];
      return linesToSettle(part, await issuedPart(pass.source, entry), bills, pass);
    },
  };
}

/** Returns the lines with which a part's bill settles the difference of an earlier one. */
function linesToSettle(
  { kept }: Part,
  earlier: Part,
  bills: readonly Bill[],
  { source, drafted, redrafts }: ChainPass,
): LateChanges["lines"] {
  const { kept: bill } = earlier;
  if (bill === null) return [];
  const chain = chainOf(source, bills);
  const redraft = redrafts.get(bill.number ?? 0) ?? drafted.redraft?.(earlier);
  if (redraft)
    return lackingLines(source, earlier, redraft, chain).map((line) => ({ line, day: dayOf(bill, source) }));

  // An issued bill keeps what it has settled for a time that can no longer be computed. The ledger shows the rest again.
  const settled = kept === null ? [] : linesFor(bill, kept, chain).filter(({ kind }) => kind !== "other");
  const charges = settled.filter(({ kind }) => kind !== "adjustment");
  const reversed = cancellingLines(charges, bill).map((line) => ({ ...line, forBill: bill.number ?? 0 }));
  return [...settled, ...reversed].map((line) => ({ line, day: dayOf(kept ?? bill, source) }));
}

/** A bill keeps its adjustments. Those that no bill shows go on the account's next one. */
function adjustmentLines(part: Part, draft: Bill, { source, unbilled }: ChainPass): readonly Line[] {
  const { account, issued, kept } = part;
  if (kept !== null) return withTextsOf(source.adjustments, adjustmentsToday(kept, source));
  if (issued === null && isFollowed(part, source)) return [];

  const own = [...unbilled].filter((adjustment) => adjustment.account === account);
  for (const adjustment of own) unbilled.delete(adjustment);
  return own.map((adjustment) => adjustmentLine(adjustment, draft, source));
}
