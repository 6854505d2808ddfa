/**
 * Selects what a proof shows of a household's part of a block: only the facts that the proof is about, and no
 * byte that their Merkle paths do not prove.
 *
 * @source docs/reference/protocol/proofs.md, "What a proof discloses"
 */

import { toHex } from "../../bytes.ts";
import type { MemberId } from "../../membership/address.ts";
import { laterInterval } from "../../metering/interval.ts";
import type { Reading, SignedReading } from "../../metering/reading.ts";
import { cidOf } from "../../records/entry.ts";
import type { AccountStep } from "../../site/accountSteps.ts";
import { type IntervalIndex, wh } from "../../units.ts";
import type { BlockBody, BlockHeader } from "../blocks/block.ts";
import { leafKind } from "../blocks/saltedLeaves.ts";
import { type FilteredBlock, filteredBlockLeaves, filteredBlockOf } from "../reports/filteredBlock.ts";
import type { InclusionProof } from "../reports/inclusionProof.ts";
import { type LineRef, SECTIONS } from "../reports/lineRef.ts";
import type { Period } from "../reports/statement.ts";
import { intervalLeaves, type SettledInterval } from "../settlement/settledInterval.ts";
import type { SettledTransaction } from "../settlement/settledTransaction.ts";
import type { EntryPlaces } from "../settlement/settlementCodec.ts";
import type { TransactionContent } from "../state/transaction.ts";

/** What a proof is about. */
export type Subject =
  | { readonly kind: "reading"; readonly interval: IntervalIndex }
  /** A trade with a neighbour, the supplier or the imbalance account. */
  | { readonly kind: "trade"; readonly ref: LineRef }
  | { readonly kind: "statement"; readonly period: Period }
  | { readonly kind: "record"; readonly cid: string };

type Keys = ReadonlySet<MemberId>;
type Part = { readonly settled: SettledInterval; readonly places: EntryPlaces };
type Facts = Partial<Pick<BlockBody, "late" | "transactions"> & { readonly parts: readonly Part[] }>;

/** Kinds of a household's own transactions that are archived but are not part of a statement. */
const NO_LINES: readonly TransactionContent["kind"][] = ["records", "meter-swap"];

const NO_PLACES: EntryPlaces = { trades: [], residuals: [] };

/**
 * Placeholders for the market signal. The real one is withheld, because in a street of two the totals minus
 * one household's figures reveal the other's.
 */
const WITHHELD = {
  signal: { excess: wh(0n), deficit: wh(0n), unmet: wh(0n), unsold: wh(0n) },
  stop: "balanced",
} as const;

/** Keeps only the facts that belong to the proof's subject. */
export function factsAbout(filtered: FilteredBlock, subject: Subject): FilteredBlock {
  return filteredBlockWith(filtered.block.header, chosen(filtered, subject));
}

/**
 * Reduces a filtered block to the household's own facts in canonical form. Applying it again changes nothing.
 */
export function ownFacts(filtered: FilteredBlock, keys: Keys): FilteredBlock {
  const own = filteredBlockOf(filtered.block, keys);
  const common = filteredBlockOf(filtered.block, new Set()).block.body.transactions;
  const parts = partsOf(own).map(({ settled, places }, index): Part => {
    const whole = filtered.places.intervals[index] ?? NO_PLACES;
    // Only the money leaf of an entry proves the entry's position.
    const proven = (list: "trades" | "residuals") =>
      places[list].slice(0, settled.settlement?.[list].length ?? 0).map((place) => whole[list][place] ?? 0);
    return {
      settled: { ...settled, outcome: { ...settled.outcome, ...WITHHELD } },
      places: { trades: proven("trades"), residuals: proven("residuals") },
    };
  });
  const { header, body } = own.block;
  return filteredBlockWith(header, {
    // The house is a party to each flat's late energy, but the reading belongs to the flat and stays private.
    late: body.late.filter(({ signed }) => keys.has(signed.reading.member)),
    parts: parts.filter(({ settled }) => intervalLeaves(settled).some(isShown)),
    transactions: body.transactions.filter(
      (settled) => !common.includes(settled) && !revealsOthers(settled, keys),
    ),
  });
}

/**
 * Turns `part`, a subset of the facts in `whole`, into an inclusion proof by copying the paths of the facts
 * that it shows.
 */
export function withPathsOf(part: FilteredBlock, whole: InclusionProof): InclusionProof {
  const known = new Map(filteredBlockLeaves(whole).map((leaf, place) => [toHex(leaf), whole.paths[place]]));
  const paths = filteredBlockLeaves(part).map((leaf) =>
    isShown(leaf) ? (known.get(toHex(leaf)) ?? []) : [],
  );
  return { ...part, paths };
}

/** Returns true if any fact in the filtered block concerns this key. */
export function isAbout(filtered: FilteredBlock, key: MemberId): boolean {
  const factsOf = (keys: readonly MemberId[]) =>
    filteredBlockLeaves(filteredBlockOf(filtered.block, new Set(keys))).length;
  return factsOf([key]) > factsOf([]);
}

/** Returns false for a placeholder leaf that replaces a withheld fact. */
export function isShown(leaf: Uint8Array): boolean {
  return leafKind(leaf) !== "signal";
}

/** Returns all readings of a complete or filtered block body, late ones first. */
export function readingsIn({ late, intervals }: BlockBody): readonly SignedReading[] {
  return [...late.map(({ signed }) => signed), ...intervals.flatMap(({ readings }) => readings)];
}

/** Returns the intervals that a reading covers. */
export function periodOfReading({ interval, content }: Reading): Period {
  return { from: content.kind === "spanning" ? content.from : interval, to: laterInterval(interval, 1) };
}

/**
 * Returns the encrypted load profile that a transaction registers, if any. The transaction must have taken
 * effect.
 */
export function recordsIn({ signed }: SettledTransaction) {
  const { content } = signed.transaction;
  if (content.kind !== "records" || content.act.kind !== "record") return [];
  const { span, digest, bytes } = content.act.entry;
  return [{ fromMs: span.from * 1000, toMs: span.to * 1000, cid: `${cidOf(digest)}`, bytes }];
}

function chosen(filtered: FilteredBlock, subject: Subject): Facts {
  const { header, body } = filtered.block;
  switch (subject.kind) {
    case "reading":
      return {
        late: body.late.filter(({ signed }) => isWithin(periodOfReading(signed.reading), subject.interval)),
        parts: body.intervals
          .filter(({ interval }) => interval === subject.interval)
          .map(({ interval, readings }) => ({ settled: { ...bare(interval), readings }, places: NO_PLACES })),
      };
    case "trade":
      return {
        parts: partsOf(filtered)
          .filter(
            ({ settled }) =>
              header.height === subject.ref.height && settled.interval === subject.ref.interval,
          )
          .map((part) => tradeIn(part, subject.ref)),
      };
    case "statement":
      return {
        late: isWithin(subject.period, header.from) ? body.late : [],
        parts: partsOf(filtered).filter(({ settled }) => isWithin(subject.period, settled.interval)),
        transactions: isWithin(subject.period, header.to)
          ? body.transactions.filter(({ signed }) => !NO_LINES.includes(signed.transaction.content.kind))
          : [],
      };
    case "record":
      return {
        transactions: body.transactions.filter((one) =>
          recordsIn(one).some(({ cid }) => cid === subject.cid),
        ),
      };
    default:
      return subject satisfies never;
  }
}

/**
 * Returns true if a transaction would reveal another household's data. All steps that a manager signs
 * together form one leaf, so they cannot be shown separately.
 */
function revealsOthers({ signed }: SettledTransaction, keys: Keys): boolean {
  const { content } = signed.transaction;
  const isOwn = (step: AccountStep) =>
    step.kind === "book" && [step.from, step.to].some((party) => keys.has(party as MemberId));
  if (content.kind === "closing") return !keys.has(content.member);
  return content.kind === "accounts" && !content.steps.every(isOwn);
}

function tradeIn({ settled, places }: Part, { section, place }: LineRef): Part {
  const trade = section === SECTIONS.trade ? places.trades.indexOf(place) : -1;
  const residual = section === SECTIONS.residual ? places.residuals.indexOf(place) : -1;
  const only = <T, R>(all: { readonly trades: readonly T[]; readonly residuals: readonly R[] }) => ({
    trades: all.trades.filter((_, index) => index === trade),
    residuals: all.residuals.filter((_, index) => index === residual),
  });
  const empty = bare(settled.interval);
  const { outcome, settlement } = settled;
  return {
    settled: {
      ...empty,
      outcome: { ...empty.outcome, ...only(outcome) },
      settlement: settlement && { ...settlement, ineligible: [], ...only(settlement) },
    },
    places: only(places),
  };
}

function bare(interval: IntervalIndex): SettledInterval {
  const outcome = {
    interval,
    positions: [],
    missing: [],
    trades: [],
    orders: [],
    residuals: [],
    ...WITHHELD,
  };
  return { interval, readings: [], outcome, compliance: [], settlement: null };
}

function partsOf({ block, places }: FilteredBlock): readonly Part[] {
  return block.body.intervals.map((settled, index) => ({
    settled,
    places: places.intervals[index] ?? NO_PLACES,
  }));
}

function filteredBlockWith(
  header: BlockHeader,
  { late = [], parts = [], transactions = [] }: Facts,
): FilteredBlock {
  const intervals = parts.map(({ settled }) => settled);
  return {
    block: { header, body: { parentCertificate: null, mandateProof: null, late, intervals, transactions } },
    places: { late: [], intervals: parts.map(({ places }) => places), transactions: [] },
  };
}

function isWithin({ from, to }: Period, interval: IntervalIndex): boolean {
  return from <= interval && interval < to;
}
