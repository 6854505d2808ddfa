/** Shows an area's monthly statement of the exchange between its streets. */

import type { ComponentChildren } from "preact";
import { amount } from "../../../../ui/shared/format.ts";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { AreaStatementPage, MonthList, StreetLines } from "../../../exchange/exchangeApi.ts";
import type { SessionView } from "../../../logins/sessionApi.ts";
import { commandsFor } from "../commands.tsx";
import { empty, head, section, tiles, userText } from "../components.tsx";
import { filter, toolbar } from "../controls.tsx";
import { SEPARATOR } from "../download.tsx";
import { pageQuery, pager, searchField } from "../lists.tsx";
import { count, ENERGY } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { linkTo, parameter, withQuery } from "../route.ts";
import { measureColumn, moneyColumn, type TableColumn, table } from "../table.tsx";
import { monthText } from "../times.ts";
import { coverageOf, linesSection, ownLine, statementFacts, streetStatementScreen } from "./statement.tsx";

export function exchangeScreen(view: SessionView, item: string): ComponentChildren {
  const area = parameter("area") || view.areas[0];
  if (area === undefined) return [head(t.exchange.title), empty(t.streets.none)];
  const months = `exchange/areas/${encodeURIComponent(area)}/months`;
  if (item !== "")
    return streetStatementScreen(
      `${months}/${encodeURIComponent(parameter("month"))}/streets/${item}`,
      view.login.role,
    );
  return [
    head(
      t.exchange.title,
      filter(
        "area",
        t.area,
        view.areas.map((one) => [one, one]),
        area,
      ),
    ),
    // Each area has its own part. The previous area's months would otherwise choose a statement, which is logged.
    whenLoaded<MonthList>({ part: `months-${area}`, path: months }, (list) => {
      const [newest] = list.months;
      if (newest === undefined) return empty(t.exchange.none);
      const month = parameter("month") || newest.month;
      const options = list.months.map(
        (one) => [one.month, `${monthText(one.month)} (${t.exchange.states[one.state]})`] as const,
      );
      return [
        toolbar(filter("month", t.periods.month, options, month), searchField()),
        statement(`${months}/${encodeURIComponent(month)}`, view.login.role !== "grid-admin"),
      ];
    }),
    view.login.role === "regulator" && commandsFor(view, ["setTerms"]),
  ];
}

function statement(base: string, isLogged: boolean): ComponentChildren {
  const path = withQuery(base, { search: parameter("search"), ...pageQuery() });
  return whenLoaded<AreaStatementPage>({ part: "statement", path, isLogged: () => isLogged }, (page) => {
    const line = ownLine(page);
    return [
      tiles(
        {
          name: t.exchange.exchanged,
          value: ENERGY.text(line?.givenWh ?? null),
          note: t.exchange.between(count(page.streetCount)),
        },
        {
          name: t.exchange.toSupplier,
          value: ENERGY.text(line === undefined ? null : line.fedInWh - line.givenWh),
        },
        {
          name: t.exchange.fromSupplier,
          value: ENERGY.text(line === undefined ? null : line.drawnWh - line.takenWh),
        },
        {
          name: t.exchange.streetsGet,
          value: amount(page.streetsMicroCoins),
          note: t.exchange.paidBySupplier,
        },
        line !== undefined && coverageOf(line),
      ),
      section(
        "statement",
        t.byStreet,
        `${base}?format=csv&separator=${SEPARATOR}`,
        isLogged && quiet(t.exchange.logged),
        page.matching === 0 ? empty(t.list.noMatch) : table(t.byStreet, columnsOf(page), page.streets),
        pager(t.byStreet, page.matching),
      ),
      page.lines.length > 1 && linesSection(page.lines, null),
      statementFacts(page),
    ];
  });
}

function columnsOf({ area, month }: AreaStatementPage): readonly TableColumn<StreetLines>[] {
  const correction = ({ lines }: StreetLines) =>
    String(
      lines.reduce(
        (sum, line) => (line.kind === "correction" ? sum + BigInt(line.amountMicroCoins) : sum),
        0n,
      ),
    );
  const link = ({ streetId, name }: StreetLines) => (
    <a href={linkTo(`exchange/${streetId}`, { area, month })}>{userText(name)}</a>
  );
  return [
    { heading: t.street, cell: link },
    measureColumn(t.exchange.given, ENERGY, (row) => ownLine(row)?.givenWh ?? null),
    measureColumn(t.exchange.taken, ENERGY, (row) => ownLine(row)?.takenWh ?? null),
    moneyColumn(t.exchange.corrections, correction),
    moneyColumn(t.exchange.amount, ({ amountMicroCoins }) => amountMicroCoins),
    { heading: t.coverage, cell: (row) => coverageOf(ownLine(row)).value },
  ];
}
