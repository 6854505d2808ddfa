/**
 * Filters a block down to one household's part. The result has everything needed for the household's
 * statement, and no neighbour's reading.
 *
 * @source docs/concepts/data-retention.md, "Statement archives"
 */

import type { Resolution } from "../../council/council.ts";
import { decisionLeaf } from "../../council/councilCodec.ts";
import { gridPartOf } from "../../grid/gridRecord.ts";
import type { MemberId } from "../../membership/address.ts";
import { isAbout } from "../../records/act.ts";
import type { Block } from "../blocks/block.ts";
import { lateLeaves, transactionLeaf } from "../blocks/bodyTree.ts";
import { sidesFor } from "../settlement/correction.ts";
import type { IntervalParts } from "../settlement/intervalParts.ts";
import type { SettledInterval } from "../settlement/settledInterval.ts";
import { intervalLeaves, intervalOf, partsOf } from "../settlement/settledInterval.ts";
import type { SettledTransaction } from "../settlement/settledTransaction.ts";
import type { EntryPlaces } from "../settlement/settlementCodec.ts";
import { settlementLeaves } from "../settlement/settlementCodec.ts";
import { bookedPostings, chargeSides } from "./coinLines.ts";
import type { LineRef } from "./lineRef.ts";
import { SECTIONS } from "./lineRef.ts";
import { type StatementLine, statementLines } from "./statementLine.ts";
import type { StreetHistory } from "./streetHistory.ts";
import { supplierFuelIn } from "./streetHistory.ts";

/** The positions that the facts of a filtered block have in the complete block. */
export type FilteredBlockPlaces = {
  readonly late: readonly number[];
  readonly intervals: readonly EntryPlaces[];
  readonly transactions: readonly number[];
};

/** A block's header with a subset of its facts. */
export type FilteredBlock = { readonly block: Block; readonly places: FilteredBlockPlaces };

type Keys = ReadonlySet<MemberId>;
type Part = { readonly settled: SettledInterval; readonly places: EntryPlaces };
/** All keys that a household has had, and the positions of its entries in one interval. */
type Household = { readonly keys: Keys; readonly places: EntryPlaces };

/** Selects a household's share of each part of an interval. A part whose share is undefined is left out. */
const SHARES: {
  readonly [Name in keyof Required<IntervalParts>]: (
    value: IntervalParts[Name],
    household: Household,
  ) => IntervalParts[Name];
} = {
  interval: (interval) => interval,
  readings: (readings, { keys }) => readings.filter(({ reading }) => keys.has(reading.member)),
  missing: ownEntries,
  trades: (trades, { places }) => picked(trades, places.trades),
  signal: (signal) => signal,
  stop: (stop) => stop,
  orders: ownEntries,
  residuals: (residuals, { places }) => picked(residuals, places.residuals),
  compliance: ownEntries,
  settlement: (settlement, { keys, places }) =>
    settlement && {
      ...settlement,
      ineligible: settlement.ineligible.filter((member) => keys.has(member)),
      trades: picked(settlement.trades, places.trades),
      residuals: picked(settlement.residuals, places.residuals),
    },
  totals: () => undefined,
  adjustments: (adjustments = [], { places }) =>
    places.adjustments && picked(adjustments, places.adjustments),
  main: (main, household) => main && { ...main, shares: ownEntries(main.shares, household) },
  charges: (charges = [], { keys }) => {
    const own = charges.filter((charge) =>
      chargeSides(charge).some(({ account }) => keys.has(account as MemberId)),
    );
    return own.length > 0 ? own : undefined;
  },
  grid: (grid, { keys }) => gridPartOf(grid, keys),
  cuts: () => undefined,
  disclosure: () => undefined,
};

/** Returns the household's part of a complete block. `keys` are all keys that the household has had. */
export function filteredBlockOf({ header, body }: Block, keys: Keys): FilteredBlock {
  const late = placesWhere(body.late, ({ correction }) => sidesFor(correction, keys).length > 0);
  const transactions = placesWhere(body.transactions, (settled) => concerns(settled, keys));
  const parts = body.intervals.map((settled) => partOf(settled, keys));
  const decisions = (body.decisions ?? []).filter(explainsLines);
  const own = {
    parentCertificate: null,
    mandateProof: null,
    late: picked(body.late, late),
    intervals: parts.map(({ settled }) => settled),
    transactions: picked(body.transactions, transactions),
    ...(decisions.length === 0 ? {} : { decisions }),
  };
  return {
    block: { header, body: own },
    places: { late, intervals: parts.map(({ places }) => places), transactions },
  };
}

/** Returns each fact of a filtered block as the leaf that it has in the complete block's Merkle tree. */
export function filteredBlockLeaves({ block: { body }, places }: FilteredBlock): readonly Uint8Array[] {
  return [
    ...body.late.flatMap(lateLeaves),
    ...body.intervals.flatMap((settled, index) => [
      ...intervalLeaves({ ...settled, settlement: null }),
      ...settlementLeaves(settled.interval, settled.settlement, places.intervals[index]),
    ]),
    ...body.transactions.map(transactionLeaf),
    ...(body.decisions ?? []).map(decisionLeaf),
  ];
}

/** Returns the same lines and references as `statementLines` does for the complete block. */
export function filteredBlockLines(
  filtered: FilteredBlock,
  keys: Keys,
  history: StreetHistory,
): readonly StatementLine[] {
  return statementLines(filtered.block, keys, supplierFuelIn(history)).map((line) => {
    const place = sectionPlaces(filtered, line.ref)[line.ref.place] ?? line.ref.place;
    return { ...line, ref: { ...line.ref, place } };
  });
}

/**
 * Converts a reference in the complete block to one in the filtered block. Returns null if that fact was
 * filtered out.
 */
export function refWithin(filtered: FilteredBlock, ref: LineRef): LineRef | null {
  if (ref.section === SECTIONS.charge || ref.section === SECTIONS.difference) return ref;
  const place = sectionPlaces(filtered, ref).indexOf(ref.place);
  return place < 0 ? null : { ...ref, place };
}

function sectionPlaces({ block, places }: FilteredBlock, { section, interval }: LineRef): readonly number[] {
  if (section === SECTIONS.correction) return places.late;
  if (section === SECTIONS.transaction) return places.transactions;
  if (section === SECTIONS.charge) return [];
  const ofInterval = places.intervals[interval - block.header.from];
  if (section === SECTIONS.reward) return ofInterval?.rewards ?? [];
  if (section === SECTIONS.adjustment) return ofInterval?.adjustments ?? [];
  return (section === SECTIONS.trade ? ofInterval?.trades : ofInterval?.residuals) ?? [];
}

function partOf(whole: SettledInterval, keys: Keys): Part {
  const household = { keys, places: ownPlaces(whole, keys) };
  const parts = partsOf(whole);
  const shares = Object.entries(SHARES).flatMap(([name, shareOf]) => {
    const share = shareOf(parts[name as keyof IntervalParts] as never, household);
    return share === undefined ? [] : [[name, share]];
  });
  const settled = intervalOf(Object.fromEntries(shares), ownEntries(whole.outcome.positions, household));
  return { settled, places: household.places };
}

function ownPlaces({ outcome, adjustments: all = [], grid }: SettledInterval, keys: Keys): EntryPlaces {
  const adjustments = placesWhere(all, (entry) => sidesFor(entry, keys).length > 0);
  const rewards = placesWhere(grid?.rewards ?? [], ({ member }) => keys.has(member));
  return {
    trades: placesWhere(outcome.trades, ({ from, to }) => keys.has(from) || keys.has(to)),
    residuals: placesWhere(outcome.residuals, ({ member }) => keys.has(member)),
    ...(adjustments.length > 0 && { adjustments }),
    ...(rewards.length > 0 && { rewards }),
  };
}

function ownEntries<Entry extends { readonly member: MemberId }>(
  entries: readonly Entry[],
  { keys }: Household,
): readonly Entry[] {
  return entries.filter(({ member }) => keys.has(member));
}

/**
 * Returns true for the household's own money and records, and for transactions that provide the names and
 * fuels in its statement.
 */
function concerns({ signed, refusal, closed }: SettledTransaction, keys: Keys): boolean {
  const { content } = signed.transaction;
  if (refusal !== null) return false;
  if (closed !== undefined) return sidesFor(closed.correction, keys).length > 0;
  if (content.kind === "meter-swap") return keys.has(signed.transaction.signer as MemberId);
  if (content.kind === "records") return isAbout(content.act, signed.transaction.signer, keys);
  if (bookedPostings(content).some(({ account }) => keys.has(account as MemberId))) return true;
  if (content.kind === "roster" && content.change.kind === "points") return true;
  return content.kind === "policy" || (content.kind === "roster" && "enrolment" in content.change);
}

/** Returns true for decisions that provide the names and prices in a statement. */
function explainsLines({ outcome, motion, enacted }: Resolution): boolean {
  return enacted !== null || (outcome === "carried" && motion.kind === "roster");
}

function placesWhere<Item>(items: readonly Item[], isWanted: (item: Item) => boolean): readonly number[] {
  return items.flatMap((item, place) => (isWanted(item) ? [place] : []));
}

function picked<Item>(items: readonly Item[], places: readonly number[]): readonly Item[] {
  return items.filter((_, place) => places.includes(place));
}
