/**
 * Finds the energy that flowed without prices, without its day-ahead prices, or without an answer about sharing. The
 * policies give the times, so only the blocks of those times are read.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

import { type Difference, finalLines } from "../../../core/ledger/reports/difference.ts";
import { changeOf, type LineKind, type StatementLine } from "../../../core/ledger/reports/statementLine.ts";
import { isMemberSigner } from "../../../core/ledger/state/transaction.ts";
import { type PublishedSeries, seriesEnd } from "../../../core/market/priceSeries.ts";
import { policiesOver } from "../../../core/market/runOn.ts";
import { isCommunity, type SharingChoice } from "../../../core/membership/sharing.ts";
import type { PriceName } from "../../../core/membership/tariff.ts";
import { oldestOpen } from "../../../core/metering/coverage.ts";
import { DAY_MS } from "../../../core/units.ts";
import { readBlocks } from "../../ledger/reader/blocks.ts";
import { stateBefore } from "../../ledger/reader/states.ts";
import type { SharingPeriod } from "../../prices/sharingPeriods.ts";
import { without } from "../bills/runParts.ts";
import { addFinding, type Finding, isWithin, overlapsOf, type Span } from "./findings.ts";
import {
  asPeriod,
  blocksIn,
  chargeFor,
  homesPaySupplier,
  isPaidToOwnSupplier,
  type LedgerSearch,
  nextAnswer,
  type Prices,
  partAt,
  pricesIn,
} from "./ledgerSearch.ts";

type Line = StatementLine & Partial<Pick<Difference, "cause">>;
type Figures = Pick<Finding, "cause" | "stake" | "proposed">;

/** Energy that is booked later than this after its time is a doubt of its own, `long-gap`. */
const LATE_MS = 35 * DAY_MS;

const PRICE_OF_LINE: Partial<Record<LineKind, PriceName>> = {
  bought: "trade",
  sold: "trade",
  "supplier-bought": "supplierSells",
  imbalance: "supplierSells",
  "supplier-fed-in": "supplierBuys",
};

export async function findMissingPrices(search: LedgerSearch): Promise<void> {
  const { held, policies, ledger } = search;
  const deployed = policies.map((policy) => ({ policy }));
  for (const span of held.map(asPeriod)) {
    const inForce = policiesOver(
      deployed,
      span.from,
      asPeriod({ ...span, to: span.to - 1 }).to,
      ledger.context.genesis.intervalMs,
    );
    const known = new Map<number, Prices | null>();
    await findInLines(search, without(span, inForce), (line) => {
      if (!lacksPrice(line)) return null;
      if (!known.has(line.interval)) known.set(line.interval, pricesIn(search, line.interval));
      return unpriced(search, line, known.get(line.interval) ?? null);
    });
  }
}

export async function findMissingMarketPrices(search: LedgerSearch): Promise<void> {
  const { held, policies } = search;
  let series: readonly PublishedSeries[] | undefined;
  for (const [at, { from, tariff, afterEnd, to }] of policies.entries()) {
    const terms = tariff?.dated;
    const end = Math.min(
      afterEnd === "free" ? to : Infinity,
      ...policies.slice(at + 1).map((one) => one.from),
    );
    const times = overlapsOf([{ from, to: end }], held);
    if (!terms || times.length === 0) continue;

    series ??= await seriesSince(search, held[0]?.from ?? 0);
    const published = series
      .filter(({ publisher }) => publisher === terms.publisher)
      .map((one) => ({ from: one.from, to: seriesEnd(one) }));
    const missing = times.flatMap((time) => without(asPeriod(time), published));

    // The true prices are not known, so the whole value of the energy is at stake.
    await findInLines(search, missing, (line) => {
      const name = PRICE_OF_LINE[line.kind];
      if (!name || !terms[name] || line.direct !== undefined) return null;
      return { cause: "no-market-prices", stake: changeOf(line), proposed: 0n };
    });
  }
}

/** The street's first answer after such a time covers it. */
export async function findMissingAnswers(
  search: LedgerSearch,
  answers: readonly SharingPeriod[],
): Promise<void> {
  const lateIntervals = Math.ceil(LATE_MS / search.ledger.context.genesis.intervalMs);

  for (const period of answers.filter(({ sharing }) => sharing === null)) {
    const answer = nextAnswer(search, period.to);
    const booked = overlapsOf([{ from: period.from, to: period.to + lateIntervals }], search.held);
    const figuresOf = (line: Line) => (isWithin(period, line.interval) ? unanswered(line, answer) : null);
    await findInLines(search, booked, figuresOf, "booked");
  }
}

/** The ledger has charged the trades, but not the supplier's energy. A joint street owes both, and a community neither. */
function unanswered(line: Line, answer: SharingChoice | null): Figures | null {
  const { kind, price, direct } = line;
  const cause = "no-answer";
  if (direct !== undefined)
    return isCommunity(answer) ? null : { cause, stake: direct, proposed: answer === "joint" ? -direct : 0n };

  if (PRICE_OF_LINE[kind] !== "trade" || price === null) return null;
  return { cause, stake: changeOf(line), proposed: answer === "joint" ? 0n : changeOf(line) };
}

/**
 * Adds a finding for each line with energy in some times, unless `figuresOf` returns null.
 *
 * @param by whether the energy has flowed in those times, or was booked in them
 */
async function findInLines(
  search: LedgerSearch,
  times: readonly Span[],
  figuresOf: (line: Line) => Figures | null,
  by: "interval" | "booked" = "interval",
): Promise<void> {
  for (const time of times)
    for await (const block of blocksIn(search, time))
      for (const owner of search.owners)
        for (const line of finalLines(block, owner.keys)) {
          const wh = line.received - line.given;
          const figures = wh !== 0n && isWithin(time, line[by]) ? figuresOf(line) : null;
          if (figures === null) continue;

          const { interval: from, booked } = line;
          const finding = { ...figures, from, to: from + 1, wh, isSale: isSale(line) };
          addFinding(search.findings, partAt(search, owner, from, booked), finding);
        }
}

/** Returns what the bills charge for a line, including what is proposed for a missing answer or missing prices. */
export function chargedFor(search: LedgerSearch, line: Line): bigint {
  if (line.direct !== undefined) return isPaidToOwnSupplier(search, line.interval) ? 0n : -line.direct;
  if (!lacksPrice(line)) return -changeOf(line);
  return unpriced(search, line, pricesIn(search, line.interval))?.proposed ?? 0n;
}

function lacksPrice({ price, amount, direct }: Line): boolean {
  return price === null && amount === 0n && direct === undefined;
}

export function isSale({ kind, received, given, cause }: Line): boolean {
  if (kind !== "correction") return kind === "sold" || kind === "supplier-fed-in";
  return given > received !== (cause === "reversal");
}

/** Returns what a line would have cost at the next prices, or null if it would have been on no bill. */
function unpriced(search: LedgerSearch, line: Line, prices: Prices | null): Figures | null {
  if (prices === null) return { cause: "no-prices", stake: null, proposed: null };

  const sold = isSale(line);
  const name = PRICE_OF_LINE[line.kind] ?? (sold ? "supplierBuys" : "supplierSells");
  if (name !== "trade" && homesPaySupplier(search, prices.policy)) return null;

  const price = prices[name] + (line.kind === "bought" ? prices.policy.fee : 0n);
  const stake = chargeFor(sold ? line.given - line.received : line.received - line.given, price, sold);
  return { cause: "no-prices", stake, proposed: stake };
}

/** The newest state has dropped the series that ended 35 days before it, so those come from the blocks. */
async function seriesSince({ ledger }: LedgerSearch, from: number): Promise<readonly PublishedSeries[]> {
  const { source, head, base, context } = ledger;
  const series = [...(head.series ?? [])];
  const oldest = oldestOpen(head.nextInterval, context.genesis.intervalMs);
  if (from >= oldest) return series;

  const first = await stateBefore(ledger, from, base, head.height);
  series.push(...(first.series ?? []));
  for await (const { block } of readBlocks(source, first.height + 1, head.height)) {
    if (block.header.from > oldest) break;
    for (const { signed, refusal } of block.body.transactions) {
      const { signer, content } = signed.transaction;
      if (refusal === null && content.kind === "prices" && isMemberSigner(signer))
        series.push({ ...content.series, publisher: signer });
    }
  }
  return series;
}
