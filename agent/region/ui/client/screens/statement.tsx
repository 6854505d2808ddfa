/** Shows one street's exchange statement, and the parts that it shares with the statement of its area. */

import type { ComponentChildren } from "preact";
import type { StatementHeading } from "../../../../core/exchange/statement.ts";
import { PROVENANCES, type Provenance } from "../../../../core/market/provenance.ts";
import { amount } from "../../../../ui/shared/format.ts";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { StatementLine, StreetStatement } from "../../../exchange/exchangeApi.ts";
import type { Role } from "../../../region.ts";
import { backLink, facts, head, section, type Tile, tiles, userText } from "../components.tsx";
import { downloadButton, SEPARATOR } from "../download.tsx";
import { count, ENERGY, PRICE, share, UNKNOWN } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { parameter } from "../route.ts";
import { csvRowsOf, measureColumn, moneyColumn, type TableColumn, table, textColumn } from "../table.tsx";
import { monthText, time } from "../times.ts";

export function streetStatementScreen(path: string, role: Role): ComponentChildren {
  return [
    backLink("exchange", { month: parameter("month") }),
    head(t.exchange.statement),
    whenLoaded<StreetStatement>({ part: "street", path, isLogged: () => true }, (statement) => {
      const line = ownLine(statement);
      return [
        <p class="lead">
          {userText(statement.name)}
          {` · ${monthText(statement.month)}`}
        </p>,
        tiles(
          { name: t.exchange.given, value: ENERGY.text(line?.givenWh ?? null) },
          { name: t.exchange.taken, value: ENERGY.text(line?.takenWh ?? null) },
          {
            name: t.exchange.amount,
            value: amount(statement.amountMicroCoins),
            note: t.exchange.paidBySupplier,
          },
          line !== undefined && coverageOf(line),
        ),
        linesSection(statement.lines, `${path}?format=csv&separator=${SEPARATOR}`),
        line !== undefined && fuelsSection(line),
        statementFacts(statement),
        role !== "supplier" &&
          section(
            "recompute",
            t.exchange.recompute,
            null,
            quiet(t.exchange.recomputeLead),
            <code>{"edso street check-exchange FILE"}</code>,
            downloadButton("file", t.exchange.file, `${path}/file`),
          ),
      ];
    }),
  ];
}

/** Returns the line of the statement's own month. A street that has left the area has none. */
export function ownLine({ lines }: { readonly lines: readonly StatementLine[] }): StatementLine | undefined {
  return lines.find(({ kind }) => kind === "month");
}

export function coverageOf(line: StatementLine | undefined): Tile {
  if (line === undefined) return { name: t.coverage, value: UNKNOWN };
  const {
    includedQuarterHours: included,
    withheldQuarterHours: withheld,
    missingQuarterHours: missing,
  } = line;
  const note = withheld + missing === 0 ? "" : t.exchange.leftOut(count(missing), count(withheld));
  return { name: t.coverage, value: share(included, included + withheld + missing), note };
}

/** Renders the month and the corrections of earlier months. Without a path, the browser writes the CSV file. */
export function linesSection(lines: readonly StatementLine[], path: string | null): ComponentChildren {
  const name = ({ kind, month }: StatementLine) =>
    kind === "month" ? monthText(month) : t.exchange.correctionOf(monthText(month));
  const columns: readonly TableColumn<StatementLine>[] = [
    textColumn(t.periods.month, name),
    measureColumn(t.exchange.given, ENERGY, ({ givenWh }) => givenWh),
    measureColumn(t.exchange.taken, ENERGY, ({ takenWh }) => takenWh),
    moneyColumn(t.exchange.atExchangePrice, (line) => line.atExchangePriceMicroCoins),
    moneyColumn(t.exchange.atSupplierPrices, (line) => line.atSupplierPricesMicroCoins),
    moneyColumn(t.exchange.amount, (line) => line.amountMicroCoins),
  ];
  const title = t.exchange.lines;
  return section(
    "lines",
    title,
    path ?? (async () => csvRowsOf(columns, lines)),
    table(title, columns, lines),
  );
}

export function statementFacts({ terms, closesAt, closedAt }: StatementHeading): ComponentChildren {
  const price = (micro: string) => `${PRICE.text(Number(micro))} ${t.energy.perKwh}`;
  const entries = facts(
    [t.exchange.price, price(terms.exchangeMicroCoinsPerKwh)],
    [t.exchange.supplierSells, price(terms.supplierSellsMicroCoinsPerKwh)],
    [t.exchange.supplierBuys, price(terms.supplierBuysMicroCoinsPerKwh)],
    [closedAt === null ? t.exchange.closes : t.exchange.closed, time("fullMoment", closedAt ?? closesAt)],
  );
  return section("terms", t.deployments.terms, null, entries);
}

function fuelsSection({ givenByFuelWh, takenByFuelWh }: StatementLine): ComponentChildren {
  const fuels = PROVENANCES.filter((fuel) => fuel in givenByFuelWh || fuel in takenByFuelWh);
  const columns: readonly TableColumn<Provenance>[] = [
    textColumn(
      t.energy.fuel,
      (fuel) => t.fuels[fuel],
      (fuel) => <span class={`key ${fuel}`}>{t.fuels[fuel]}</span>,
    ),
    measureColumn(t.exchange.given, ENERGY, (fuel) => givenByFuelWh[fuel] ?? 0),
    measureColumn(t.exchange.taken, ENERGY, (fuel) => takenByFuelWh[fuel] ?? 0),
  ];
  const title = t.exchange.byFuel;
  return (
    fuels.length > 0 &&
    section("fuels", title, async () => csvRowsOf(columns, fuels), table(title, columns, fuels))
  );
}
