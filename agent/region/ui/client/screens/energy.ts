/** The Regulator's view of its areas: energy mix, prices, curtailment and CO₂. */
import { type Child, h } from "../../../../ui/shared/dom.ts";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { RegulatorReport } from "../../../reports/reportsApi.ts";
import { head, section } from "../components.ts";
import { areaFilter, chosenPeriod, periodControls, toolbar } from "../controls.ts";
import { coveredShare } from "../coverage.ts";
import { downloadButton, SEPARATOR } from "../download.ts";
import { ENERGY, MASS, PRICE, share } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.ts";
import { linkTo, linkWith, parameter, withQuery } from "../route.ts";
import { countColumn, measureColumn, type TableColumn, table } from "../table.ts";
import { energyFigures, priceOf } from "./energyFigures.ts";
import { hasLoggedAreas, reportNotes } from "./reportNotes.ts";
import { ENERGY_PERIODS, streetChoiceScreen, streetReportScreen } from "./streetReport.ts";

type AreaFigures = RegulatorReport["byArea"][number];

export function energyScreen(view: SessionView, item: string): Child {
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
      h("a", { class: "button", href: linkTo("energy/streets") }, t.inquiry.open),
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
    { heading: t.area, cell: ({ area }) => h("a", { href: linkWith({ area }) }, area) },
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
