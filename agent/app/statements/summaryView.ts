/**
 * Builds the JSON view of a statement's summary, with sums for the whole period and for each settled local
 * day or month.
 */
import type { SummaryView, Sums } from "../../api/printed/statement.ts";
import { balanceChange } from "../../core/ledger/reports/statementSums.ts";
import type { CalendarUnit } from "../../input/calendar.ts";
import type { LocalTime } from "../../input/localTime.ts";
import type { ReadStatement } from "./readStatement.ts";
import { type Addressee, periodView, type SummedPeriod } from "./view.ts";

type Calendar = { readonly by: CalendarUnit; readonly time: LocalTime; readonly intervalMs: number };

export function summaryView(
  read: ReadStatement,
  household: Addressee,
  { by, time, intervalMs }: Calendar,
): SummaryView {
  let balance = read.opening;
  return {
    schema: "edso.statement-summary/1",
    ...household,
    timeZone: time.zone,
    by,
    ...sumsOf(read, intervalMs),
    neighbours: read.neighbours,
    parts: read.parts.map(({ date, sums, ...period }) => {
      const opening = balance;
      balance += balanceChange(sums) - sums.differences;
      return { date, ...sumsOf({ period, opening, sums }, intervalMs) };
    }),
  };
}

function sumsOf(summed: SummedPeriod, intervalMs: number): Sums {
  return {
    ...periodView(summed, intervalMs),
    microCoins: Object.fromEntries([...summed.sums.money].map(([kind, amount]) => [kind, String(amount)])),
    changeMicroCoins: String(balanceChange(summed.sums)),
  };
}
