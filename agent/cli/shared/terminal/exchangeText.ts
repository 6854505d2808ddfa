/** Formats the statements of the exchange between streets, for the commands of a gateway and of the region. */

import type {
  ExchangePrices,
  Figures,
  StatementHeading,
  StatementLine,
} from "../../../core/exchange/statement.ts";
import { shortCoins } from "../../../core/market/coins.ts";
import { PROVENANCES } from "../../../core/market/provenance.ts";
import { kwhText } from "../../../core/units.ts";
import { LocalTime } from "../../../input/localTime.ts";
import { sumText } from "./money.ts";
import { figureTable } from "./text.ts";

/** Formats the three prices of a month. */
export function pricesText(prices: ExchangePrices, currency: string): string {
  return [
    `${shortCoins(prices.exchangeMicroCoinsPerKwh)} ${currency}/kWh`,
    `supplier sells ${shortCoins(prices.supplierSellsMicroCoinsPerKwh)}`,
    `supplier buys ${shortCoins(prices.supplierBuysMicroCoinsPerKwh)}`,
  ].join(", ");
}

/** Says whether a statement is closed, and when it closes or closed. */
export function stateText({ closesAt, closedAt, timeZone }: StatementHeading): string {
  const day = new LocalTime(timeZone).textOf(Date.parse(closedAt ?? closesAt)).slice(0, 10);
  return closedAt === null ? `provisional until ${day}` : `closed on ${day}`;
}

/** Returns the title and the prices of a statement. */
export function headingLines(heading: StatementHeading, whose: string): readonly string[] {
  return [
    `Exchange statement of ${whose} for ${heading.month}, ${stateText(heading)}`,
    `prices  ${pricesText(heading.terms, heading.currency)}`,
  ];
}

/** Returns a table with one column for each line of a statement. */
export function linesTable(lines: readonly StatementLine[], currency: string): readonly string[] {
  const row = (label: string, cellOf: (line: Figures) => string) => [label, ...lines.map(cellOf)];
  const fuelRows = (side: "givenByFuelWh" | "takenByFuelWh") =>
    PROVENANCES.filter((fuel) => lines.some((line) => line[side][fuel] !== undefined)).map((fuel) =>
      row(`  ${fuel}`, (line) => kwhText(line[side][fuel] ?? 0)),
    );
  return figureTable(
    ["", ...lines.map(({ month, kind }) => (kind === "month" ? month : `correction of ${month}`))],
    [
      row("given to other streets, kWh", (line) => kwhText(line.givenWh)),
      ...fuelRows("givenByFuelWh"),
      row("taken from other streets, kWh", (line) => kwhText(line.takenWh)),
      ...fuelRows("takenByFuelWh"),
      row("left for the supplier, kWh", (line) => kwhText(line.fedInWh - line.givenWh)),
      row("left from the supplier, kWh", (line) => kwhText(line.drawnWh - line.takenWh)),
      row(`at the exchange price, ${currency}`, (line) => sumText(line.atExchangePriceMicroCoins, currency)),
      row(`at the supplier's prices, ${currency}`, (line) =>
        sumText(line.atSupplierPricesMicroCoins, currency),
      ),
      row(`amount, ${currency}`, (line) => sumText(line.amountMicroCoins, currency)),
    ],
  );
}

/** Says which quarter hours of the statement's own month took no part. */
export function coverageLines(lines: readonly StatementLine[]): readonly string[] {
  const { withheldQuarterHours: withheld = 0, missingQuarterHours: missing = 0 } =
    lines.find(({ kind }) => kind === "month") ?? {};
  return [
    ...(withheld > 0
      ? [`Withheld quarter hours, which take no part because they would reveal a household: ${withheld}`]
      : []),
    ...(missing > 0 ? [`Missing quarter hours, which are settled once they are uploaded: ${missing}`] : []),
  ];
}

/** Says who pays a street's amount. */
export function amountLine(amountMicroCoins: string, currency: string): string {
  const amount = BigInt(amountMicroCoins);
  return amount < 0n
    ? `The street pays ${sumText(-amount, currency)} ${currency} back to the supplier.`
    : `The supplier pays the street ${sumText(amount, currency)} ${currency}.`;
}
