/** Formats a statement as text and as CSV. */

import type { PeriodView, StatementLineView, StatementView } from "../../api/printed/statement.ts";
import { DIFFERENCE_TEXTS } from "../../app/statements/differenceText.ts";
import type { StreamedStatement } from "../../app/statements/view.ts";
import { type CsvCell, type CsvSeparator, csvText } from "../../core/ledger/reports/csv.ts";
import { lineKindText } from "../../core/ledger/reports/lineKindText.ts";
import { coinsText, unitName } from "../../core/market/coins.ts";
import { paymentText } from "../../core/market/payment.ts";
import type { LocalTime } from "../../input/localTime.ts";
import { sumText } from "../shared/terminal/money.ts";
import { figureTable, fits, signedCoins, wrapped } from "../shared/terminal/text.ts";
import { savingsLines } from "./savingsText.ts";
import { type Billed, settlementLines } from "./settlementText.ts";

/** The label of each energy total. An indented total is a part of the one above it. */
export const ENERGIES = [
  ["consumed", "consumed"],
  ["  from own generation", "ownUse"],
  ["  from neighbours", "fromNeighbours"],
  ["  from the supplier", "fromSupplier"],
  ["  without a seller", "fromImbalance"],
  ["  not covered", "uncovered"],
  ["generated", "generated"],
  ["  to neighbours", "toNeighbours"],
  ["  exported to the supplier", "toSupplier"],
  ["  not sold", "unsold"],
  ["reported late, consumed", "lateConsumed"],
  ["reported late, generated", "lateGenerated"],
] as const;
/** The columns that a CSV file has after the released ones if the street has a currency. */
export const CURRENCY_COLUMNS = ["currency", "own supplier (coins)", "saved (coins)"];
const REST = "remainder of source restriction";
/** Spreadsheets may filter on this value, so the CSV keeps the released wording. */
const CSV_REST = "rest of the condition";
const UNCOVERED = "  Not covered: used when no neighbour had any to sell. Nobody is paid for it.";

/**
 * Formats a statement as text, in pieces.
 *
 * @param columns the terminal's width. If the table is wider, each of its rows is printed as a few short
 *   lines.
 */
export function* statementText(
  view: StreamedStatement,
  billed: Billed,
  time: LocalTime,
  columns?: number,
): Generator<string, void> {
  const coins = (amount: string) => `${coinsText(amount)} ${unitName(view.currency)}`;
  const period =
    time.zone === "UTC"
      ? `${view.from} to ${view.to}`
      : `${time.textOf(Date.parse(view.from))} to ${time.textOf(Date.parse(view.to))}, ${time.zone}`;
  const text = (lines: readonly string[]) => wrapped(lines.map((line) => `${line}\n`).join(""), columns);
  yield text([
    `Statement for ${view.member}, ${period} (intervals ${view.fromInterval} to ${view.toInterval - 1})`,
    "",
    `  opening balance ${coins(view.openingMicroCoins)}`,
    "",
    ...energyLines(view),
    ...neighbourTable(view, columns),
  ]);
  for (const lines of lineTable(view, time, columns)) yield text(lines);
  yield text([
    "",
    `  closing balance ${coins(view.closingMicroCoins)}`,
    "",
    ...settlementLines(view, billed),
    ...savingsLines(view, view.currency ?? null),
    "Run `edso explain REFERENCE` to trace a line back to the raw Modbus frames.",
  ]);
}

/**
 * Formats a statement as CSV, in pieces. The columns in ledger units are signed by their effect on the
 * balance: amount + fee + carbon = change.
 */
export function* statementCsv(
  view: StreamedStatement,
  time: LocalTime,
  separator: CsvSeparator,
): Generator<string, void> {
  const header = [
    ["reference", "start (UTC)", "interval", "booked in interval", "kind", "counterparty", "area"],
    ["fuels (Wh)", "received (Wh)", "given (Wh)", "price (microcoins/kWh)", "amount (microcoins)"],
    ["fee (microcoins)", "carbon (microcoins)", "change (microcoins)", "balance (microcoins)"],
    [`local start (${time.zone})`, "price (coins/kWh)", "amount (coins)", "fee (coins)", "carbon (coins)"],
    ["change (coins)", "balance (coins)", "reason"],
    view.currency === undefined ? [] : CURRENCY_COLUMNS,
  ].flat();
  yield csvText([header], separator);
  for (const lines of view.batches())
    yield csvText(
      lines.map((line) => [...csvRow(line, time), ...currencyCells(line, view)]),
      separator,
    );
}

export function energyLines({ energyWh, missingIntervals }: PeriodView): readonly string[] {
  const rows = ENERGIES.filter(([name, key]) => energyWh[key] !== 0 || name === key).map(([name, key]) => [
    `  ${name}`,
    `${energyWh[key]} Wh`,
  ]);
  return [
    ...figureTable(["", ""], rows).slice(1),
    ...(energyWh.uncovered === 0 ? [] : ["", UNCOVERED]),
    ...(missingIntervals === 0
      ? []
      : ["", `  intervals closed without a reading from this household: ${missingIntervals}`]),
    "",
  ];
}

/**
 * Formats the table of trades with each neighbour.
 *
 * @param columns the available width. If the table does not fit, the area and the fuels are left out.
 */
export function neighbourTable(
  { neighbours, currency }: Pick<StatementView, "neighbours" | "currency">,
  columns?: number,
): readonly string[] {
  if (neighbours.length === 0) return [];
  const headings = ["  neighbour", "area", "fuels", "bought Wh", "sold Wh", unitName(currency)];
  const rows = neighbours.map(({ name, area, fuels, receivedWh, givenWh, changeMicroCoins }) => [
    `  ${name}`,
    area,
    fuels.join(", "),
    String(receivedWh),
    String(givenWh),
    sumText(changeMicroCoins, currency ?? null),
  ]);
  const whole = figureTable(headings, rows, 3);
  const short = (row: readonly string[]) => row.toSpliced(1, 2);
  return [...(fits(whole, columns) ? whole : figureTable(short(headings), rows.map(short))), ""];
}

function csvRow(line: StatementLineView, time: LocalTime): readonly CsvCell[] {
  return [
    line.reference,
    line.start,
    line.interval,
    line.bookedInterval,
    line.kind,
    line.counterparty ?? "",
    line.area ?? "",
    fuelsText(line),
    line.receivedWh,
    line.givenWh,
    line.priceMicroCoinsPerKwh === null ? "" : BigInt(line.priceMicroCoinsPerKwh),
    BigInt(line.amountMicroCoins),
    BigInt(line.feeMicroCoins),
    BigInt(line.carbonMicroCoins),
    BigInt(line.changeMicroCoins),
    BigInt(line.balanceMicroCoins),
    time.textOf(Date.parse(line.start)),
    line.priceMicroCoinsPerKwh === null ? "" : { coins: line.priceMicroCoinsPerKwh },
    ...[...termsOf(line), line.changeMicroCoins, line.balanceMicroCoins].map((coins) => ({ coins })),
    line.payment?.reason ?? line.cause ?? (line.isRestOfCondition ? CSV_REST : ""),
  ];
}

function currencyCells(line: StatementLineView, { currency }: StreamedStatement): readonly CsvCell[] {
  const amounts = [line.directMicroCoins, line.savedMicroCoins];
  return currency === undefined
    ? []
    : [currency, ...amounts.map((coins) => (coins === undefined ? "" : { coins }))];
}

/** Returns the columns for the amounts outside the balance that occur in a statement. */
function offLedgerColumns({ offLedger = {} }: StreamedStatement) {
  const names = Object.keys(offLedger);
  return [
    ...(names.some((name) => name.startsWith("direct"))
      ? [["own supplier", "directMicroCoins"] as const]
      : []),
    ...(names.includes("saved") ? [["saved", "savedMicroCoins"] as const] : []),
  ];
}

/**
 * Yields the table of statement lines. It reads the lines twice, because the widest cell of a column may be
 * the last.
 */
function* lineTable(view: StreamedStatement, time: LocalTime, columns?: number) {
  const { batches } = view;
  const unit = unitName(view.currency);
  const more = offLedgerColumns(view);
  const rowOf = (line: StatementLineView) => [
    ...tableRow(line, time),
    ...more.map(([, key]) => (line[key] === undefined ? "" : coinsText(line[key]))),
  ];
  const textHeadings = ["  reference", `start (${time.zone})`, "description", "fuel"];
  const headings = [...textHeadings, "in Wh", "out Wh", `${unit}/kWh`, "amount", "fee", "carbon", "balance"];
  headings.push(...more.map(([heading]) => heading));
  const widest: string[] = [];
  for (const lines of batches())
    for (const line of lines)
      for (const [column, cell] of rowOf(line).entries())
        if (cell.length >= (widest[column]?.length ?? 0)) widest[column] = cell;
  // The row of widest cells gives every batch the same column widths, and is not printed.
  const table = (lines: readonly StatementLineView[]) =>
    figureTable(headings, [widest, ...lines.map(rowOf)], textHeadings.length);
  const top =
    widest.length === 0 ? ["  no energy or money was posted in this period"] : table([]).slice(0, 1);
  const isWideEnough = fits(top, columns);
  if (isWideEnough) yield top;
  for (const lines of batches())
    yield isWideEnough ? table(lines).slice(2) : lines.flatMap((line) => shortLines(line, time, unit));
}

function tableRow(line: StatementLineView, time: LocalTime): readonly string[] {
  return [
    `  ${line.reference}`,
    time.textOf(Date.parse(line.start)).replace(" ", "T"),
    whatText(line),
    fuelsText(line),
    line.receivedWh === 0 ? "" : String(line.receivedWh),
    line.givenWh === 0 ? "" : String(line.givenWh),
    line.priceMicroCoinsPerKwh === null ? "" : coinsText(line.priceMicroCoinsPerKwh),
    ...termsOf(line).map(coinsText),
    coinsText(line.balanceMicroCoins),
  ];
}

function shortLines(line: StatementLineView, time: LocalTime, unit: string): readonly string[] {
  const [amount, fee, carbon] = termsOf(line);
  const energy = [
    line.receivedWh === 0 ? "" : `${line.receivedWh} Wh in`,
    line.givenWh === 0 ? "" : `${line.givenWh} Wh out`,
    fuelsText(line),
    line.priceMicroCoinsPerKwh === null ? "" : `${coinsText(line.priceMicroCoinsPerKwh)} ${unit}/kWh`,
  ];
  const money = [
    signedCoins(amount),
    fee === 0n ? "" : `fee ${signedCoins(fee)}`,
    carbon === 0n ? "" : `carbon ${signedCoins(carbon)}`,
    `balance ${coinsText(line.balanceMicroCoins)}`,
  ];
  const offLedger = [
    line.directMicroCoins === undefined ? "" : `own supplier ${signedCoins(line.directMicroCoins)}`,
    (line.savedMicroCoins ?? "0") === "0" ? "" : `saved ${coinsText(line.savedMicroCoins ?? "0")}`,
  ];
  const details = [energy, money, offLedger].map((parts) => parts.filter(Boolean).join(", ")).filter(Boolean);
  return [
    `  ${time.textOf(Date.parse(line.start))}  ${line.reference}  ${whatText(line)}`,
    ...details.map((text) => `    ${text}`),
  ];
}

function termsOf(line: StatementLineView): readonly [amount: bigint, fee: bigint, carbon: bigint] {
  return [BigInt(line.amountMicroCoins), -BigInt(line.feeMicroCoins), -BigInt(line.carbonMicroCoins)];
}

function whatText(line: StatementLineView): string {
  if (line.payment !== undefined) return paymentText(line.payment, BigInt(line.amountMicroCoins));
  const note = line.cause ? DIFFERENCE_TEXTS[line.cause].label : line.isRestOfCondition && REST;
  return [lineKindText(line.kind), line.counterparty ?? "", note ? `(${note})` : ""].join(" ").trim();
}

function fuelsText({ fuels, receivedWh, givenWh }: StatementLineView): string {
  const [only, ...others] = fuels;
  if (only === undefined) return "";
  if (others.length === 0 && only.wh === receivedWh + givenWh) return only.fuel;
  return fuels.map(({ fuel, wh }) => `${fuel} ${wh}`).join("; ");
}
