/**
 * Computes and stores the lines of statements. A line is the month's present result less all that closed statements
 * have settled for it, so the lines of a month always add up to its result and nothing is lost or paid twice.
 *
 * @source docs/reference/region/exchange.md, "Closing and corrections"
 */

import { daysBetween, monthStartMs, quarterHoursOfMonth } from "../../config/policy/months.ts";
import {
  differenceOf,
  differingFigures,
  figuresOf,
  NO_FIGURES,
  NO_TALLY,
  sumOfFigures,
} from "../../core/exchange/figures.ts";
import { firstQuarterHourOf } from "../../core/exchange/prices.ts";
import { QUARTER_HOUR_MS } from "../../core/region/quarterHours.ts";
import { laterDate } from "../../input/calendar.ts";
import { minorDigits } from "../../input/writtenAmount.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import type { Figures, StatementLine } from "./exchangeApi.ts";
import { timeOf } from "./exchangeArea.ts";
import { membersOf } from "./members.ts";
import { deficitsOf } from "./signedPrices.ts";
import { type AreaDays, changedMonths, storedSums } from "./storedDays.ts";
import { type AreaTerms, monthTermsIn } from "./terms.ts";

/** A statement of an area, or one street's part of it. */
export type Selection = { readonly area: string; readonly month: string; readonly streetId: number | null };

/** A line with its street. */
export type LineRow = {
  readonly street_id: number;
  readonly chain_id: string;
  readonly name: string;
  readonly line: StatementLine;
};

/** Computes the lines of a statement that is not closed, in the order of their months. */
export async function openLines(
  region: Region,
  queries: Queries,
  selection: Selection,
  allTerms: AreaTerms,
): Promise<readonly LineRow[]> {
  const rows: (readonly LineRow[])[] = [];
  for (const month of [...(await changedMonths(queries, selection.area, selection.month)), selection.month])
    rows.push(await linesOfMonth(region, queries, selection, month, allTerms));
  return rows.flat();
}

/** Returns the lines of a closed statement, in the order of their months. */
export async function closedLines(
  queries: Queries,
  { area, month, streetId }: Selection,
): Promise<readonly LineRow[]> {
  const rows = await queries.query<LineRow>(
    `select street_id, chain_id, name, line from exchange_line
     where area = $1 and statement_month = $2 and ($3::bigint is null or street_id = $3) order by month`,
    [area, month, streetId],
  );
  return rows.map((row) => ({ ...row, line: completeLine(row.line) }));
}

/** Adds to a stored line the figures that release 0.2.0 did not have. */
export function completeLine({ month, kind, ...figures }: StatementLine): StatementLine {
  return { month, kind, ...NO_FIGURES, ...figures };
}

/** Stores the lines of a statement that closes. */
export async function storeLines(
  queries: Queries,
  { area, month }: Selection,
  rows: readonly LineRow[],
): Promise<void> {
  await queries.query(
    `insert into exchange_line (street_id, area, statement_month, month, chain_id, name, line)
     select street_id, $1::text, $2::text, line ->> 'month', chain_id, name, line
     from json_to_recordset($3::text::json) as given (street_id bigint, chain_id text, name text, line json)`,
    [area, month, JSON.stringify(rows)],
  );
}

/** Returns what the statements before the selected one have settled for a month, by street. */
export async function settledBefore(
  queries: Queries,
  selection: Selection,
  month: string,
): Promise<ReadonlyMap<number, Figures>> {
  const rows = await queries.query<Pick<LineRow, "street_id" | "line">>(
    `select street_id, line from exchange_line
     where area = $1 and month = $2 and statement_month < $3 and ($4::bigint is null or street_id = $4)`,
    [selection.area, month, selection.month, selection.streetId],
  );
  const sums = new Map<number, Figures>();
  for (const { street_id, line } of rows)
    sums.set(street_id, sumOfFigures([sums.get(street_id) ?? NO_FIGURES, completeLine(line)]));
  return sums;
}

/** Returns the days of a month. */
export function daysOfMonth(
  region: Region,
  area: string,
  month: string,
): AreaDays & { readonly days: readonly string[] } {
  const time = timeOf(region);
  const days = daysBetween(time, monthStartMs(time, month), monthStartMs(time, laterDate(month, 1)));
  return { area, from: `${month}-01`, to: days.at(-1) ?? `${month}-01`, days };
}

async function linesOfMonth(
  region: Region,
  queries: Queries,
  selection: Selection,
  month: string,
  allTerms: AreaTerms,
): Promise<readonly LineRow[]> {
  const { area, streetId } = selection;
  const { usesSignedPrices, terms } = monthTermsIn(allTerms, month);
  const prices = terms.at(-1);
  if (prices === undefined) return [];
  const { first, count } = quarterHoursOfMonth(timeOf(region), month);
  const passedUntil = Math.min(first + count, Math.floor(region.now() / QUARTER_HOUR_MS));
  const period = { fromMs: first * QUARTER_HOUR_MS, toMs: (first + count) * QUARTER_HOUR_MS };
  const sums = await storedSums(queries, streetId, daysOfMonth(region, area, month), selection.month, prices);
  const settled = await settledBefore(queries, selection, month);
  const digits = minorDigits(region.settings.currency);
  const kind = month === selection.month ? "month" : "correction";
  const members = (await membersOf(queries, area, month)).filter(
    (one) => one.street_id === (streetId ?? one.street_id),
  );
  const deficits = await deficitsOf(queries, usesSignedPrices ? members : [], period);
  return members.flatMap(({ street_id, chain_id, name, added_ms, started_ms }) => {
    const own = sums.get(street_id) ?? { ...NO_TALLY, paidBy: null };
    const uploaded = own.energy.includedQuarterHours + own.energy.withheldQuarterHours;
    // A street that was added after the month and has no figures for it probably did not exist yet.
    if (uploaded === 0 && !settled.has(street_id) && added_ms >= period.toMs) return [];
    const passed = passedUntil - (usesSignedPrices ? Math.max(first, firstQuarterHourOf(started_ms)) : first);
    const total = { ...figuresOf(own, digits), missingQuarterHours: Math.max(0, passed - uploaded) };
    const figures = differenceOf(total, settled.get(street_id) ?? NO_FIGURES);
    if (kind === "correction" && differingFigures(figures, NO_FIGURES).length === 0) return [];
    const line: StatementLine = {
      month,
      kind,
      ...figures,
      ...(own.paidBy !== null && { supplierPaidBy: own.paidBy }),
      ...(deficits.has(street_id) && { deficits: deficits.get(street_id) }),
    };
    return [{ street_id, chain_id, name, line }];
  });
}
