/** The supplier's view: residual load and feed-in by quarter hour, with the forecast and its measured error. */

import type { ComponentChildren } from "preact";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { SessionView } from "../../../logins/sessionApi.ts";
import type { MeasuredError, QuarterHourLoad, SupplierReport } from "../../../reports/reportsApi.ts";
import type { Column, Series } from "../charts/series.ts";
import { timeChart } from "../charts/timeChart.tsx";
import { empty, head, section, type Tile, tiles } from "../components.tsx";
import { areaFilter, chosenPeriod, type PeriodChoice, periodControls, toolbar } from "../controls.tsx";
import { coveredShare } from "../coverage.ts";
import { SEPARATOR } from "../download.tsx";
import { count, ENERGY, POWER, share } from "../measures.ts";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { whenLoaded } from "../queries.tsx";
import { linkTo, parameter, withQuery } from "../route.ts";
import { countColumn, csvRowsOf, measureColumn, type TableColumn, table, textColumn } from "../table.tsx";
import { localTime, time } from "../times.ts";
import { hasLoggedAreas, reportNotes } from "./reportNotes.ts";

const PERIODS: PeriodChoice = { units: ["twoDays", "week", "month"], usual: "twoDays" };
const QUARTER_HOUR_MS = 900_000;
const QUARTERS_PER_HOUR = 4;
const FLOWS = ["residualLoad", "feedIn"] as const;

type Flow = (typeof FLOWS)[number];
type ErrorRow = { readonly name: string; readonly error: MeasuredError | null };

export function loadScreen({ areas }: SessionView): ComponentChildren {
  const { first: from, after: to } = chosenPeriod(PERIODS);
  const query = { area: parameter("area"), from, to };
  const download = withQuery("reports/supplier.csv", { ...query, separator: SEPARATOR });
  const source = { part: "report", path: withQuery("reports/supplier", query), isLogged: hasLoggedAreas };
  return [
    head(
      t.load.title,
      <a class="button" href={linkTo("requests")}>
        {t.requests.deficits}
      </a>,
    ),
    toolbar(areaFilter(areas), periodControls(PERIODS)),
    whenLoaded<SupplierReport>(source, (report) => [
      summary(report),
      chart(report, download),
      forecastErrors(report),
      reportNotes(report),
    ]),
  ];
}

function summary(report: SupplierReport): ComponentChildren {
  const quarters = report.quarterHours;
  const known = quarters.filter(({ residualLoad }) => residualLoad.estimatedWh !== null);
  const total = (flow: Flow): Tile => ({
    name: t.load[flow],
    value: ENERGY.text(
      known.length === 0 ? null : known.reduce((sum, one) => sum + (one[flow].estimatedWh ?? 0), 0),
    ),
    note: t.load.inQuarters(count(known.length)),
  });
  const ahead = quarters.filter(({ start }) => start > (known.at(-1)?.start ?? ""));
  const shares = columnsOf(report).flatMap(({ coverage }) => coverage ?? []);
  const last = known.at(-1)?.coverage;
  return tiles(
    total("residualLoad"),
    total("feedIn"),
    peak(t.load.peak, known, ({ residualLoad }) => residualLoad.estimatedWh),
    peak(t.load.peakAhead, ahead, ({ residualLoad }) => residualLoad.forecastWh),
    {
      name: t.coverage,
      value: share(
        shares.reduce((sum, one) => sum + one, 0),
        shares.length,
      ),
      note: last === undefined ? "" : t.load.lastStreets(count(last.streets), count(last.expectedStreets)),
    },
  );
}

function peak(
  name: string,
  quarters: readonly QuarterHourLoad[],
  wh: (quarter: QuarterHourLoad) => number | null,
): Tile | false {
  const [highest] = quarters
    .filter((one) => wh(one) !== null)
    .sort((one, other) => (wh(other) ?? 0) - (wh(one) ?? 0));
  return (
    highest !== undefined && {
      name,
      value: POWER.text(watts(wh(highest))),
      note: time("moment", highest.start),
    }
  );
}

/** Returns a column for each quarter hour. One that has not ended has no coverage, because no data is missing yet. */
function columnsOf({ quarterHours, madeAt }: SupplierReport): readonly Column[] {
  return quarterHours.map(({ start, coverage }) => {
    const fromMs = Date.parse(start);
    const toMs = fromMs + QUARTER_HOUR_MS;
    return { fromMs, toMs, coverage: toMs > Date.parse(madeAt) ? null : coveredShare(coverage) };
  });
}

function chart(report: SupplierReport, download: string): ComponentChildren {
  const [quarters, columns] = [report.quarterHours, columnsOf(report)];
  const values = (flow: Flow, kind: "estimatedWh" | "forecastWh") =>
    quarters.map((one) => watts(one[flow][kind]));
  const forecast = { shape: "line", isDashed: true } as const;
  const series: readonly Series[] = [
    {
      name: t.load.residualLoad,
      colour: "grid",
      shape: "bars",
      values: values("residualLoad", "estimatedWh"),
    },
    {
      name: t.load.feedIn,
      colour: "solar",
      shape: "bars",
      isDown: true,
      values: values("feedIn", "estimatedWh"),
    },
    {
      name: t.load.forecastOf.residualLoad,
      colour: "grid-forecast",
      ...forecast,
      values: values("residualLoad", "forecastWh"),
    },
    {
      name: t.load.forecastOf.feedIn,
      colour: "solar-forecast",
      ...forecast,
      isDown: true,
      values: values("feedIn", "forecastWh"),
    },
  ];
  const drawn = [...series, ...provenParts(quarters)];
  if (drawn.every((one) => one.values.every((value) => value === null))) return empty(t.noTotals);
  const title = t.load.chartTitle;
  return timeChart(
    { id: "load", title, measure: POWER, columns, series: drawn, height: 280, download },
    quiet(t.load.chartNote),
  );
}

/** Returns the proven sums of the quarter hours in which too many streets are missing for an estimate. */
function provenParts(quarters: readonly QuarterHourLoad[]): readonly Series[] {
  const values = (flow: Flow) =>
    quarters.map((one) => (one[flow].estimatedWh === null ? watts(one[flow].provenWh) : null));
  const series: readonly Series[] = [
    {
      name: t.load.provenOf.residualLoad,
      colour: "grid pale",
      shape: "bars",
      values: values("residualLoad"),
    },
    {
      name: t.load.provenOf.feedIn,
      colour: "solar pale",
      shape: "bars",
      isDown: true,
      values: values("feedIn"),
    },
  ];
  return series.filter((one) => one.values.some((value) => value !== null));
}

function forecastErrors({ forecastError }: SupplierReport): ComponentChildren {
  const rows = FLOWS.flatMap((flow) =>
    (["sameDay", "nextDay"] as const).map((ahead) => ({
      name: `${t.load[flow]}, ${t.load[ahead]}`,
      error: forecastError[ahead][flow],
    })),
  );
  const columns: readonly TableColumn<ErrorRow>[] = [
    textColumn(t.load.forecast, ({ name }) => name),
    measureColumn(t.load.mean, POWER, ({ error }) => watts(error?.meanWh ?? null)),
    measureColumn(t.load.error, POWER, ({ error }) => watts(error?.meanAbsoluteErrorWh ?? null)),
    {
      heading: t.load.relativeError,
      cell: ({ error }) => share(error?.meanAbsoluteErrorWh ?? null, error?.meanWh),
    },
    measureColumn(t.load.naiveError, POWER, ({ error }) => watts(error?.naiveMeanAbsoluteErrorWh ?? null)),
    countColumn(t.load.compared, ({ error }) => error?.quarterHours ?? 0),
  ];
  const day = (date: string) => time("date", localTime.instantOf(date));
  const note = quiet(t.load.errorNote(day(forecastError.from), day(daysLater(forecastError.to, -1))));
  const title = t.load.errorTitle;
  const content = rows.some(({ error }) => error !== null)
    ? [note, table(title, columns, rows)]
    : empty(t.load.noError);
  return section("forecast-error", title, async () => csvRowsOf(columns, rows), content);
}

/** Converts the energy of a quarter hour into its mean power. */
function watts(wh: number | null): number | null {
  return wh === null ? null : wh * QUARTERS_PER_HOUR;
}
