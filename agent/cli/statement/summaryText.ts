/**
 * Formats a statement's summary as text, with the money first and within 80 columns, and as CSV with one row
 * per day or month.
 */

import type { SummaryView, Sums } from "../../api/printed/statement.ts";
import { type CsvCell, type CsvSeparator, csvText } from "../../core/ledger/reports/csv.ts";
import type { SumKind } from "../../core/ledger/reports/statementSums.ts";
import { unitName } from "../../core/market/coins.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { roundedAmount, signedSumText, sumText } from "../shared/terminal/money.ts";
import { figureTable, NARROW_COLUMNS, wrapped } from "../shared/terminal/text.ts";
import { directSum, savingsLines } from "./savingsText.ts";
import { type Billed, settlementLines } from "./settlementText.ts";
import { CURRENCY_COLUMNS, ENERGIES, energyLines, neighbourTable } from "./text.ts";

/** The label of each sum, in the order in which they are printed. */
const SUMS: Readonly<Record<Exclude<SumKind, "beyond-rating">, string>> = {
  sold: "sold to neighbours",
  "supplier-fed-in": "exported to the supplier",
  "call-reward": "feed-in request rewards",
  bought: "bought from neighbours",
  "supplier-bought": "bought from the supplier",
  imbalance: "imported without a seller",
  fee: "fees",
  carbon: "carbon",
  correction: "reported late",
  "passed-on": "passed on from metering point to account",
  standing: "standing charge",
  booked: "transferred between accounts",
  issued: "units issued",
  payment: "paid in or out",
};

/**
 * The sums that few streets have. Their CSV columns appear only if they occur, and come last so that the
 * other columns keep their positions.
 */
const RARE: readonly string[] = ["call-reward", "passed-on", "standing", "booked"];

/** Spreadsheets find columns by their headings, so these keep their released names where the text has new ones. */
const CSV_NAMES: Readonly<Record<string, string>> = {
  ownUse: "own generation",
  fromImbalance: "beyond the credit limit",
  uncovered: "not covered by anybody",
  toSupplier: "fed in to the supplier",
  lateConsumed: "stated late, consumed",
  lateGenerated: "stated late, generated",
  "supplier-fed-in": "fed in to the supplier",
  "call-reward": "rewards for calls to feed in",
  imbalance: "drawn beyond the credit limit",
  correction: "stated late",
  "passed-on": "passed on from point to account",
  booked: "booked between accounts",
  issued: "coins issued",
};

export function summaryText(view: SummaryView, billed: Billed, time: LocalTime): string {
  const local = (instant: string) => time.textOf(Date.parse(instant)).replace(/:00$/, "");
  const settledTo = view.parts.at(-1)?.to;
  const settled =
    settledTo === undefined
      ? ["Nothing in this period is settled yet; `edso status` shows how far the ledger is settled.", ""]
      : [
          ...(settledTo === view.to ? [] : [`settled up to ${local(settledTo)}`]),
          "",
          ...moneyTable(view),
          "",
          ...settlementLines(view, billed),
          ...savingsLines(view, view.currency ?? null),
          ...energyLines(view),
          ...partTable(view),
          ...neighbourTable(view, NARROW_COLUMNS),
          view.currency === undefined
            ? "Amounts are in ledger units. The street's members agree on what one is worth."
            : `Amounts are in ${view.currency}, each rounded separately. --csv has the exact amounts.`,
          "",
        ];
  const title = `${view.member}, ${local(view.from)} to ${local(view.to)} (${view.timeZone})`;
  return wrapped([title, ...settled].join("\n"), NARROW_COLUMNS);
}

export function summaryCsv({ by, timeZone, currency, parts }: SummaryView, separator: CsvSeparator): string {
  const usual = Object.entries(SUMS).filter(([kind]) => !RARE.includes(kind));
  const rare = Object.entries(SUMS).filter(
    ([kind]) => RARE.includes(kind) && parts.some(({ microCoins }) => kind in microCoins),
  );
  const hasDifferences = parts.some((part) => part.differencesMicroCoins !== undefined);
  const header = [
    `${by} (${timeZone})`,
    ...ENERGIES.map(([name, key]) => `${CSV_NAMES[key] ?? name.trim()} (Wh)`),
    "intervals without a reading",
    ...[
      "opening balance",
      ...usual.map(([kind, name]) => CSV_NAMES[kind] ?? name),
      "closing balance",
      ...rare.map(([kind, name]) => CSV_NAMES[kind] ?? name),
    ].map((name) => `${name} (coins)`),
    ...(currency === undefined ? [] : CURRENCY_COLUMNS),
    ...(hasDifferences ? ["final settlement, not in the balance (coins)"] : []),
  ];
  const rows = parts.map((part) => [
    part.date,
    ...ENERGIES.map(([, key]) => part.energyWh[key]),
    part.missingIntervals,
    { coins: part.openingMicroCoins },
    ...usual.map(([kind]) => ({ coins: part.microCoins[kind] ?? 0n })),
    { coins: part.closingMicroCoins },
    ...rare.map(([kind]) => ({ coins: part.microCoins[kind] ?? 0n })),
    ...(currency === undefined ? [] : [currency, { coins: directSum(part) }, savedCell(part)]),
    ...(hasDifferences ? [{ coins: part.differencesMicroCoins ?? 0n }] : []),
  ]);
  return csvText([header, ...rows], separator);
}

function savedCell({ offLedger }: Sums): CsvCell {
  return offLedger?.saved === undefined ? "" : { coins: offLedger.saved };
}

function moneyTable(view: SummaryView): readonly string[] {
  const { openingMicroCoins, microCoins, closingMicroCoins, differencesMicroCoins, currency = null } = view;
  const sums = Object.entries(SUMS).flatMap(([kind, name]) => {
    const sum = microCoins[kind];
    const isDirect = sum === "0" && kind.startsWith("supplier-") && view.offLedger !== undefined;
    return sum === undefined || isDirect
      ? []
      : [[`    ${name}`, signedSumText(roundedAmount(sum, currency), currency)]];
  });
  if (differencesMicroCoins !== undefined)
    sums.push(["    not on the ledger yet", signedSumText(-BigInt(differencesMicroCoins), currency)]);
  return figureTable(
    ["  opening balance", sumText(openingMicroCoins, currency), unitName(currency)],
    [...sums, ["  closing balance", sumText(closingMicroCoins, currency), unitName(currency)]],
  );
}

/**
 * Formats the table of days or months. It is left out for a single row, which would only repeat the totals.
 */
function partTable({ by, parts, offLedger, currency }: SummaryView): readonly string[] {
  if (parts.length < 2) return [];
  const unit = currency ?? null;
  const hasSaved = offLedger?.saved !== undefined;
  const rows = parts.map(({ date, energyWh, changeMicroCoins, closingMicroCoins, offLedger: own }) => [
    `  ${date}`,
    String(energyWh.consumed),
    String(energyWh.generated),
    signedSumText(roundedAmount(changeMicroCoins, unit), unit),
    sumText(closingMicroCoins, unit),
    ...(own?.saved === undefined ? [] : [sumText(roundedAmount(own.saved, unit), unit)]),
  ]);
  const headings = [`  ${by}`, "consumed Wh", "generated Wh", "change", "balance"];
  return [...figureTable(hasSaved ? [...headings, "saved"] : headings, rows), ""];
}
