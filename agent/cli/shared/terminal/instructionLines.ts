/** Formats a grid instruction so that the person who signs or submits it can check it. */
import type { TableClock } from "../../../config/policy/instructionTable.ts";
import type { Instruction } from "../../../core/grid/instruction.ts";
import { instructionText } from "../../../core/ledger/reports/gridText.ts";
import { type Currency, shortCoins, unitName } from "../../../core/market/coins.ts";
import { figureTable } from "./text.ts";

/** Later times are not formatted as dates, because their year may have five digits. */
const LATEST_MS = Date.UTC(9999, 0);

export function instructionLines(
  instruction: Instruction,
  clock: TableClock,
  currency: Currency,
): readonly string[] {
  const title = `instruction ${instruction.number}: ${instructionText(instruction)}`;
  switch (instruction.kind) {
    case "supplier":
      return [title];
    case "supply":
      return [
        title,
        ...periodTable(instruction.spans, clock, ["deficit Wh", "sells", "buys"], (period) => [
          `${period.deficit}`,
          ...tariffCells(period),
        ]),
      ];
    case "call":
      return [
        title,
        ...periodTable(
          instruction.spans,
          clock,
          ["Wh/interval", `${unitName(currency)}/kWh`],
          ({ wh, price }) => [`${wh}`, shortCoins(price)],
        ),
      ];
    default:
      return instruction satisfies never;
  }
}

/**
 * Returns a table with a row for each period: its local start and end, then the cells that `cellsOf` gives.
 */
export function periodTable<Period extends { readonly from: number; readonly to: number }>(
  periods: readonly Period[],
  clock: TableClock,
  headings: readonly string[],
  cellsOf: (period: Period) => readonly string[],
): readonly string[] {
  const rows = periods.map((period) => [
    beginText(period.from, clock),
    beginText(period.to, clock),
    ...cellsOf(period),
  ]);
  return figureTable([`from (${clock.time.zone})`, "to", ...headings], rows, 2);
}

export function tariffCells({
  sells,
  buys,
}: Readonly<Record<"sells" | "buys", string | bigint | null>>): readonly string[] {
  return [sells, buys].map((price) => (price === null ? "policy" : shortCoins(price)));
}

/**
 * Formats the start of an interval. A signed instruction may name an interval that is too far ahead to have a
 * date.
 */
export function beginText(interval: number, { time, intervalMs }: TableClock): string {
  return interval * intervalMs > LATEST_MS
    ? `interval ${interval}`
    : time.textOf(interval * intervalMs).replace(/:00$/, "");
}
