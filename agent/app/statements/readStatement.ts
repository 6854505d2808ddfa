/**
 * Adds up a household's period while it is being read. Memory use grows with the number of days listed, not
 * with the number of lines.
 */

import type { NeighbourView } from "../../api/printed/statement.ts";
import {
  addNeighbourSum,
  addToNeighbours,
  type NeighbourSums,
} from "../../core/ledger/reports/neighbourSums.ts";
import type { Period } from "../../core/ledger/reports/statement.ts";
import {
  addInterval,
  addLine,
  addMetered,
  joinedSums,
  openSums,
  type RunningSums,
} from "../../core/ledger/reports/statementSums.ts";
import { isNamedAccount } from "../../core/market/accounts.ts";
import { isSiteAccount } from "../../core/market/siteAccount.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { gapsIn } from "../../history/totals/gaps.ts";
import type { TotalsFiles } from "../../history/totals/totalsFiles.ts";
import type { OpenLedger, Progress } from "../ledger/source.ts";
import { type FinalSinceMs, SINCE_THE_START } from "./finalSince.ts";
import {
  type HouseholdLedger,
  type HouseholdQuery,
  householdLedger,
  type OwnFacts,
  type Reader,
  type Run,
  type WantedPeriod,
} from "./householdLedger.ts";
import { LineSpool } from "./lineSpool.ts";
import { neighbourViews } from "./neighbourViews.ts";
import { appendPart, type DatedSums, type PartsOf, type SummedDays, summedDays } from "./summedDays.ts";

/** The result of reading a household's period. */
export type ReadStatement = HouseholdLedger & {
  /** The opening balance, in millionths of a ledger unit. */
  readonly opening: bigint;
  readonly sums: RunningSums;
  /** The sums of the settled days or months, oldest first. */
  readonly parts: readonly DatedSums[];
  readonly neighbours: readonly NeighbourView[];
  /** The buffered lines, oldest first. A summary has none. */
  readonly spools: readonly LineSpool[];
};

/** The household and the period to read, and how to add them up. */
export type StatementRequest = {
  readonly member: string;
  readonly period: WantedPeriod;
  /** Splits the period for a summary. If it is null, the lines are kept instead. */
  readonly partsOf: PartsOf | null;
  /** The daily totals from which a summary takes whole days. If it is null, all blocks are read. */
  readonly totals: TotalsFiles | null;
  readonly finalSinceMs?: FinalSinceMs;
};

/**
 * Reads and adds up a statement, and reports the progress in intervals. If the daily totals turn out to be
 * unusable, it reads again without them.
 *
 * @throws AppError as {@link householdLedger}
 */
export async function readStatement(
  ledger: OpenLedger,
  request: StatementRequest,
  progress: Progress = () => {},
): Promise<ReadStatement> {
  const reader = new StatementReader(ledger, request, progress);
  const read = reader.statement(await householdLedger(ledger, request.member, request.period, reader));
  return read ?? readStatement(ledger, { ...request, totals: null }, progress);
}

/** Combines the days from the daily totals with the runs of blocks around them. */
class StatementReader implements Reader {
  readonly finalSinceMs: FinalSinceMs;
  readonly #ledger: OpenLedger;
  readonly #request: StatementRequest;
  readonly #progress: Progress;
  readonly #neighbours: NeighbourSums = new Map();
  /** Partial sums in any order. A day or a month may have several. */
  readonly #pieces: DatedSums[] = [];
  readonly #spools: LineSpool[] = [];
  #summed: readonly SummedDays[] = [];
  #summedKeys = 0;
  #opening = 0n;
  #done = 0;

  constructor(ledger: OpenLedger, request: StatementRequest, progress: Progress) {
    this.finalSinceMs = request.finalSinceMs ?? SINCE_THE_START;
    this.#ledger = ledger;
    this.#request = request;
    this.#progress = progress;
  }

  async alreadySummed(query: HouseholdQuery): Promise<readonly SummedDays[]> {
    const { partsOf, totals } = this.#request;
    if (partsOf === null || totals === null) return [];
    this.#summedKeys = query.keys.size;
    this.#summed = await summedDays(this.#ledger, totals, query, partsOf);
    for (const { from, to } of this.#summed) this.#done += to - from;
    return this.#summed;
  }

  async onRun(run: Run): Promise<void> {
    const { partsOf } = this.#request;
    const dated = periodsAround(this.#summed, run.period)
      .flatMap((period) => partsOf?.(period) ?? [{ ...period, date: "" }])
      .map((part) => ({ ...part, sums: openSums() }));
    const spool = partsOf === null ? new LineSpool() : null;
    const addToParts = adderOf(dated, run);
    this.#opening = await run.read((facts) => {
      addToParts(facts);
      addToNeighbours(this.#neighbours, facts.lines);
      spool?.add(facts.lines);
      this.#done += facts.intervals.length;
      this.#progress(this.#done, run.availableIntervals);
    });
    this.#pieces.push(...dated);
    spool?.pack();
    if (spool !== null) this.#spools.unshift(spool);
  }

  /**
   * Returns the statement, or null if the archives have shown that the daily totals would give a different
   * result than the blocks.
   */
  statement(household: HouseholdLedger): ReadStatement | null {
    const summed = this.#summed.filter(({ to }) => to > household.period.from);
    if (!summed.every((days) => fits(days, household, this.#summedKeys))) return null;
    for (const days of summed)
      for (const [account, sum] of days.neighbours) addNeighbourSum(this.#neighbours, account, sum);
    const pieces = [...this.#pieces, ...summed.flatMap((days) => days.parts)];
    const parts: DatedSums[] = [];
    for (const piece of pieces.sort((one, other) => one.from - other.from)) appendPart(parts, piece);
    return {
      ...household,
      opening: this.#opening,
      sums: joinedSums(parts.map((part) => part.sums)),
      parts,
      spools: this.#spools,
      neighbours: neighbourViews(this.#neighbours, household.book),
    };
  }
}

/**
 * Checks whether summed days can be used. They cannot if a neighbour's archive cuts the period short within
 * them. Nor can they if the membership history lacks a former key of the household or a neighbour's name,
 * which then only the archives have.
 *
 * @param summedKeys how many of the household's keys were known when the days were chosen
 */
function fits(days: SummedDays, { period, keys, book }: HouseholdLedger, summedKeys: number): boolean {
  const isKnown = (account: string) =>
    isNamedAccount(account) || isSiteAccount(account) || book.households.has(account as MemberId);
  return days.from >= period.from && keys.size === summedKeys && [...days.neighbours.keys()].every(isKnown);
}

/** Returns the parts of a period that the summed days do not cover. */
function periodsAround(summed: readonly SummedDays[], period: Period): readonly Period[] {
  const inclusive = ({ from, to }: Pick<SummedDays, "from" | "to">) => ({ first: from, last: to - 1 });
  return gapsIn(inclusive(period), summed.map(inclusive)).map(
    ({ first, last }) => ({ from: first, to: last + 1 }) as Period,
  );
}

/**
 * Returns a function that adds each fact to the sums of its day or month.
 *
 * @param parts must cover every interval that the run reads, oldest first
 */
function adderOf(parts: readonly DatedSums[], { keys }: Run): (facts: OwnFacts) => void {
  let last = parts[0];
  const sumsAt = (interval: number): RunningSums => {
    if (last === undefined || interval < last.from || interval >= last.to)
      last = parts.find(({ to }) => interval < to);
    if (last === undefined) throw new RangeError(`interval ${interval} is after the end of its run`);
    return last.sums;
  };
  return ({ lines, intervals, placed }) => {
    for (const line of lines) addLine(sumsAt(line.booked), line);
    for (const settled of intervals) addInterval(sumsAt(settled.interval), settled, keys);
    for (const energy of placed) addMetered(sumsAt(energy.booked), [energy], keys);
  };
}
