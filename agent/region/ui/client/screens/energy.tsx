/** The Regulator's view of its areas: energy mix, prices, curtailment and CO₂. */

import type { ComponentChildren } from "preact";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { RegulatorReport } from "../../../reports/reportsApi.ts";
import { head, section } from "../components.tsx";
import { areaFilter, chosenPeriod, periodControls, toolbar } from "../controls.tsx";
import { coveredShare } from "../coverage.ts";
import { downloadButton, SEPARATOR } from "../download.tsx";
import { ENERGY, MASS, PRICE, share } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { linkTo, linkWith, parameter, withQuery } from "../route.ts";
import { countColumn, measureColumn, type TableColumn, table } from "../table.tsx";
import { energyFigures, priceOf } from "./energyFigures.tsx";
import { hasLoggedAreas, reportNotes } from "./reportNotes.ts";
import { ENERGY_PERIODS, streetChoiceScreen, streetReportScreen } from "./streetReport.tsx";

type AreaFigures = RegulatorReport["byArea"][number];

export function energyScreen(view: SessionView, item: string): ComponentChildren {
  if (item === "streets") return streetChoiceScreen(view);
  if (item !== "") return streetReportScreen(item);
  const { first: from, after: to } = chosenPeriod(ENERGY_PERIODS);
  const query = { area: parameter("area"), from, to };
  const csv = (by: string) => withQuery("reports/regulator.csv", { ...query, by, separator: SEPARATOR });
  const source = { part: "report", path: withQuery("reports/regulator", query), isLogged: hasLoggedAreas };
  return [
    head(
      t.screens.energy,
      downloadButton("days", t.energy.allFigures, csv("day")),
      <a class="button" href={linkTo("energy/streets")}>
        {t.inquiry.open}
      </a>,
    ),
    toolbar(areaFilter(view.areas), periodControls(ENERGY_PERIODS)),
    whenLoaded<RegulatorReport>(source, (report) => [
      energyFigures(report),
      report.byArea.length > 1 &&
        section("areas", t.byArea, csv("area"), table(t.byArea, areaColumns(), report.byArea)),
      reportNotes(report),
    ]),
  ];
}

function areaColumns(): readonly TableColumn<AreaFigures>[] {
  return [
    { heading: t.area, cell: ({ area }) => <a href={linkWith({ area })}>{area}</a> },
    countColumn(t.screens.streets, ({ coverage }) => coverage.expectedStreets),
    measureColumn(t.energy.consumed, ENERGY, ({ figures }) => figures?.consumedWh ?? null),
    measureColumn(t.energy.generated, ENERGY, ({ figures }) => figures?.generatedWh ?? null),
    measureColumn(t.energy.traded, ENERGY, ({ figures }) => figures?.tradedWh ?? null),
    measureColumn(t.energy.meanPrice, PRICE, ({ figures }) => priceOf(figures, "meanMicroPerKwh")),
    measureColumn(t.energy.curtailed, ENERGY, ({ figures }) => figures?.curtailedWh ?? null),
    measureColumn(t.energy.co2, MASS, ({ figures }) => figures?.co2.grams ?? null),
    { heading: t.coverage, cell: ({ coverage }) => share(coveredShare(coverage)) },
  ];
}
