/**
 * Reads the statements of an area and of its streets. Each read locks the area, so that it never sees half a
 * closing. Uploads do not wait for that lock.
 *
 * @source docs/reference/region/exchange.md, "Statements"
 */

import { monthAt } from "../../config/policy/months.ts";
import { partiesOf, sumOfFigures } from "../../core/exchange/figures.ts";
import type { AreaTotals, StatementHeading } from "../../core/exchange/statement.ts";
import { laterDate } from "../../input/calendar.ts";
import type { Queries } from "../database/database.ts";
import { type Region, streetIdText } from "../region.ts";
import { RegionError } from "../regionError.ts";
import type { AreaStatement, MonthList, StreetLines, StreetStatement } from "./exchangeApi.ts";
import { lockArea, timeOf } from "./exchangeArea.ts";
import { closedLines, completeLine, type LineRow, openLines, type Selection } from "./statementLines.ts";
import { closingMs, isoOf, statedTermsIn, storedTerms } from "./terms.ts";

/** A statement, or one street's part of it, before its lines are grouped. */
export type StatementRows = { readonly heading: StatementHeading; readonly rows: readonly LineRow[] };

type Summary = { readonly heading: StatementHeading; readonly totals: AreaTotals };

/** Lists the closed and the provisional statements of an area with their totals, newest first. */
export function monthList(region: Region, area: string): Promise<MonthList> {
  return region.database.transaction(async (queries) => {
    const openMonth = await lockArea(queries, area);
    const closed = await queries.query<{ summary: Summary }>(
      "select summary from exchange_statement where area = $1 order by month",
      [area],
    );
    const months = closed.map(({ summary }) => {
      const { heading, totals } = completeSummary(summary);
      return { ...heading, ...totals };
    });
    const running = monthAt(timeOf(region), region.now());
    for (let month = openMonth; month !== null && month <= running; month = laterDate(month, 1)) {
      const { heading, rows } = await statementRows(region, queries, { area, month, streetId: null });
      months.push({ ...heading, ...totalsOf(rows) });
    }
    return { area, months: months.reverse() };
  });
}

/**
 * Returns an area's statement with all its streets.
 *
 * @throws RegionError `EXCHANGE_NO_STATEMENT`
 */
export function areaStatement(region: Region, area: string, month: string): Promise<AreaStatement> {
  return region.database.transaction(async (queries) => {
    await lockArea(queries, area);
    const { heading, rows } = await statementRows(region, queries, { area, month, streetId: null });
    return { ...heading, ...totalsOf(rows), streets: streetsOf(rows) };
  });
}

/**
 * Returns one street's statement. The caller must have locked the area.
 *
 * @throws RegionError `EXCHANGE_NO_STATEMENT`
 */
export async function streetStatement(
  region: Region,
  queries: Queries,
  selection: Selection,
): Promise<StreetStatement> {
  const { heading, rows } = await statementRows(region, queries, selection);
  const [street] = streetsOf(rows);
  if (street !== undefined) return { ...heading, ...street };
  throw new RegionError("EXCHANGE_NO_STATEMENT", {
    why: `this street takes no part in the exchange of ${selection.area} in ${selection.month}`,
    fix: "check the street's id and area; an islanded street takes no part, and a new one appears within 15 minutes",
  });
}

/**
 * Reads a closed statement or computes a provisional one. The caller must have locked the area.
 *
 * @throws RegionError `EXCHANGE_NO_STATEMENT`
 */
export async function statementRows(
  region: Region,
  queries: Queries,
  selection: Selection,
): Promise<StatementRows> {
  const { area, month } = selection;
  const [closed] = await queries.query<{ summary: Summary }>(
    "select summary from exchange_statement where area = $1 and month = $2",
    [area, month],
  );
  if (closed !== undefined)
    return { heading: completeSummary(closed.summary).heading, rows: await closedLines(queries, selection) };
  const allTerms = await storedTerms(queries, area);
  const stated = statedTermsIn(allTerms, month);
  if (stated === null)
    throw new RegionError("EXCHANGE_NO_STATEMENT", { why: `${area} has no terms for ${month}` });
  if (month > monthAt(timeOf(region), region.now()))
    throw new RegionError("EXCHANGE_NO_STATEMENT", { why: `${month} has not begun` });
  const { currency, timeZone } = region.settings;
  const closesAt = isoOf(closingMs(region, month, stated.terms));
  return {
    heading: { area, month, currency, timeZone, state: "provisional", closesAt, closedAt: null, ...stated },
    rows: await openLines(region, queries, selection, allTerms),
  };
}

/** Adds up the lines of all streets. The supplier pays what the streets and the grid operator receive. */
export function totalsOf(rows: readonly LineRow[]): AreaTotals {
  const byMonth = groups(rows, ({ line }) => line.month);
  const lines = byMonth.map((same) => {
    const { month, kind } = same[0].line;
    return { month, kind, ...sumOfFigures(same.map(({ line }) => line)) };
  });
  const streetCount = new Set(rows.map(({ street_id }) => street_id)).size;
  return { streetCount, lines, ...partiesOf(sumOfFigures(lines)) };
}

/** What release 0.2.0 did not store in a summary, which is all zero. */
const ABSENT_TERMS = { networkChargeMicroCoinsPerKwh: "0" };
const ABSENT_TOTALS = { gridOperatorMicroCoins: "0" };

function completeSummary({ heading, totals }: Summary): Summary {
  const terms = { ...ABSENT_TERMS, ...heading.terms };
  return {
    heading: { ...heading, terms },
    totals: { ...ABSENT_TOTALS, ...totals, lines: totals.lines.map(completeLine) },
  };
}

function streetsOf(rows: readonly LineRow[]): readonly StreetLines[] {
  const streets = groups(rows, ({ street_id }) => street_id).map((own): StreetLines => {
    const { street_id, chain_id, name } = own[0];
    const lines = own.map(({ line }) => line);
    const { amountMicroCoins } = sumOfFigures(lines);
    return { streetId: streetIdText(street_id), chainId: chain_id, name, lines, amountMicroCoins };
  });
  const order = ({ name, streetId }: StreetLines) => `${name} ${streetId}`;
  return streets.sort((one, other) => (order(one) < order(other) ? -1 : 1));
}

function groups(
  rows: readonly LineRow[],
  keyOf: (row: LineRow) => unknown,
): readonly [LineRow, ...LineRow[]][] {
  const found = new Map<unknown, [LineRow, ...LineRow[]]>();
  for (const row of rows) {
    const group = found.get(keyOf(row));
    if (group === undefined) found.set(keyOf(row), [row]);
    else group.push(row);
  }
  return [...found.values()];
}
