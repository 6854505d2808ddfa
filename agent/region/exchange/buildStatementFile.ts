/**
 * Builds the file with which a street recomputes its statement.
 *
 * @source docs/reference/region/exchange.md, "The statement file"
 */
import { quarterHoursOfDay } from "../../config/policy/months.ts";
import { NO_FIGURES, sumOfFigures } from "../../core/exchange/figures.ts";
import { firstQuarterHourOf, type MonthTerms, termsAt } from "../../core/exchange/prices.ts";
import {
  type FileMonth,
  type FileQuarterHour,
  STATEMENT_FILE_SCHEMAS,
  type StatementFile,
  withDisclosedSums,
} from "../../core/exchange/statementFile.ts";
import type { Queries } from "../database/database.ts";
import type { Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { lockArea, type Member, timeOf } from "./exchangeArea.ts";
import { oldestKeptMonth } from "./settleExchange.ts";
import { daysOfMonth, type Selection, settledBefore } from "./statementLines.ts";
import { streetStatement } from "./statements.ts";
import { storedMatches, storedQuarterHours } from "./storedDays.ts";
import { monthTermsIn, pricesOf, statedTermsIn, storedTerms } from "./terms.ts";

type StreetSelection = Selection & { readonly streetId: number };

/**
 * Returns the file of one street's statement.
 *
 * @throws RegionError `EXCHANGE_NO_STATEMENT`, `EXCHANGE_FILE_EXPIRED`
 */
export function buildStatementFile(region: Region, selection: StreetSelection): Promise<StatementFile> {
  return region.database.transaction(async (queries) => {
    const oldest = oldestKeptMonth((await lockArea(queries, selection.area)) ?? selection.month);
    const statement = await streetStatement(region, queries, selection);
    const allTerms = await storedTerms(queries, selection.area);
    const months: FileMonth[] = [];
    for (const line of statement.lines) {
      const { month } = line;
      const stated = statedTermsIn(allTerms, month);
      if (stated === null || month < oldest)
        throw new RegionError("EXCHANGE_FILE_EXPIRED", {
          why: `the quarter hours of ${month} were deleted`,
          month,
        });
      const settled = (await settledBefore(queries, selection, month)).get(selection.streetId) ?? NO_FIGURES;
      const total = sumOfFigures([settled, line]);
      const passed = total.includedQuarterHours + total.withheldQuarterHours + total.missingQuarterHours;
      const all = await quarterHoursOf(region, queries, selection, month, monthTermsIn(allTerms, month));
      const early = all.filter(({ kind }) => kind === "before-start").length;
      // A gateway whose clock is ahead may have uploaded a quarter hour that has not passed here.
      const count = Math.max(early + passed, all.findLastIndex(({ kind }) => kind !== "missing") + 1);
      const { terms, ...rules } = stated;
      months.push({ month, prices: pricesOf(terms), ...rules, settled, quarterHours: all.slice(0, count) });
    }
    return {
      schema: STATEMENT_FILE_SCHEMAS[statement.termsOfMonth === undefined ? 0 : 1],
      statement,
      months,
    };
  });
}

async function quarterHoursOf(
  region: Region,
  queries: Queries,
  selection: StreetSelection,
  month: string,
  terms: MonthTerms,
): Promise<readonly FileQuarterHour[]> {
  const period = daysOfMonth(region, selection.area, month);
  const own = await storedQuarterHours(queries, selection.streetId, period, selection.month);
  const matches = await storedMatches(queries, period, selection.month);
  const [street] = await queries.query<Pick<Member, "started_ms">>(
    "select started_ms from exchange_street where street_id = $1",
    [selection.streetId],
  );
  const start = terms.usesSignedPrices && street !== undefined ? firstQuarterHourOf(street.started_ms) : 0;
  return period.days.flatMap((day) => {
    const { first, count } = quarterHoursOfDay(timeOf(region), day);
    return Array.from({ length: count }, (_, place): FileQuarterHour => {
      const settled = own.get(day)?.[place];
      const match = matches.get(day)?.[place];
      if (first + place < start) return { kind: "before-start" };
      return settled === undefined || match === undefined
        ? { kind: "missing" }
        : withDisclosedSums(settled, match, termsAt(terms, first + place));
    });
  });
}
