/** The supplier's view: residual load and feed-in by quarter hour, with the forecast and its measured error. */

import type { VNode } from "preact";
import type { MeasuredError, QuarterHourLoad, SupplierReport } from "../../../reports/reportsApi.ts";
import type { Column, Series } from "../charts/series.ts";
import { TimeChart } from "../charts/timeChart.tsx";
import { Head, type ScreenProps, Section, Tile } from "../components.tsx";
import { AreaFilter, chosenPeriod, type PeriodChoice, PeriodControls } from "../controls.tsx";
import { coveredShare } from "../coverage.tsx";
import { SEPARATOR } from "../download.tsx";
import { Loaded } from "../loaded.tsx";
import { count, ENERGY, POWER, share } from "../measures.ts";
import { t } from "../messages.ts";
import { daysLater } from "../periods.ts";
import { linkTo, parameter, withQuery } from "../route.ts";
import { countColumn, csvRowsOf, measureColumn, type TableColumn, textColumn, WideTable } from "../table.tsx";
import { localTime, time } from "../times.ts";
import { hasLoggedAreas, ReportNotes } from "./reportNotes.tsx";

const PERIODS: PeriodChoice = { units: ["twoDays", "week", "month"], usual: "twoDays" };
const QUARTER_HOUR_MS = 900_000;
const QUARTERS_PER_HOUR = 4;
const FLOWS = ["residualLoad", "feedIn"] as const;

type Flow = (typeof FLOWS)[number];
type PeakProps = {
  readonly name: string;
  readonly quarters: readonly QuarterHourLoad[];
  readonly kind: "estimatedWh" | "forecastWh";
};
type ErrorRow = { readonly name: string; readonly error: MeasuredError | null };

export function LoadScreen({ view }: ScreenProps): VNode {
  const { first: from, after: to } = chosenPeriod(PERIODS);
  const query = { area: parameter("area"), from, to };
  const download = withQuery("reports/supplier.csv", { ...query, separator: SEPARATOR });
  return (
    <>
      <Head title={t.load.title}>
        <a class="button" href={linkTo("requests")}>
          {t.requests.deficits}
        </a>
      </Head>
      <div class="toolbar">
        <AreaFilter areas={view.areas} />
        <PeriodControls {...PERIODS} />
      </div>
      <Loaded<SupplierReport> path={withQuery("reports/supplier", query)} isLogged={hasLoggedAreas}>
        {(report) => (
          <>
            <Summary {...report} />
            <LoadChart {...report} download={download} />
            <ForecastErrors {...report} />
            <ReportNotes {...report} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Summary(report: SupplierReport): VNode {
  const quarters = report.quarterHours;
  const known = quarters.filter(({ residualLoad }) => residualLoad.estimatedWh !== null);
  const total = (flow: Flow) =>
    known.length === 0 ? null : known.reduce((sum, one) => sum + (one[flow].estimatedWh ?? 0), 0);
  const ahead = quarters.filter(({ start }) => start > (known.at(-1)?.start ?? ""));
  const shares = columnsOf(report).flatMap(({ coverage }) => coverage ?? []);
  const covered = shares.reduce((sum, one) => sum + one, 0);
  const last = known.at(-1)?.coverage;
  const streets = last ? t.load.lastStreets(count(last.streets), count(last.expectedStreets)) : "";
  return (
    <dl class="tiles">
      {FLOWS.map((flow) => (
        <Tile
          name={t.load[flow]}
          value={ENERGY.text(total(flow))}
          note={t.load.inQuarters(count(known.length))}
        />
      ))}
      <Peak name={t.load.peak} quarters={known} kind="estimatedWh" />
      <Peak name={t.load.peakAhead} quarters={ahead} kind="forecastWh" />
      <Tile name={t.coverage} value={share(covered, shares.length)} note={streets} />
    </dl>
  );
}

function Peak({ name, quarters, kind }: PeakProps): VNode | null {
  const wh = ({ residualLoad }: QuarterHourLoad) => residualLoad[kind];
  const [highest] = quarters
    .filter((one) => wh(one) !== null)
    .sort((one, other) => (wh(other) ?? 0) - (wh(one) ?? 0));
  if (highest === undefined) return null;
  return <Tile name={name} value={POWER.text(watts(wh(highest)))} note={time("moment", highest.start)} />;
}

/** Returns a column for each quarter hour. One that has not ended has no coverage, because no data is missing yet. */
function columnsOf({ quarterHours, madeAt }: SupplierReport): readonly Column[] {
  return quarterHours.map(({ start, coverage }) => {
    const fromMs = Date.parse(start);
    const toMs = fromMs + QUARTER_HOUR_MS;
    return { fromMs, toMs, coverage: toMs > Date.parse(madeAt) ? null : coveredShare(coverage) };
  });
}

function LoadChart({ download, ...report }: SupplierReport & { readonly download: string }): VNode {
  const series = seriesOf(report.quarterHours);
  if (!series.some(hasValues)) return <p class="empty">{t.noTotals}</p>;
  const chart = { measure: POWER, columns: columnsOf(report), series, height: 280, download };
  return <TimeChart id="load" title={t.load.chartTitle} note={t.load.chartNote} {...chart} />;
}

/** The proven sums stand in for the quarter hours in which too many streets are missing for an estimate. */
function seriesOf(quarters: readonly QuarterHourLoad[]): readonly Series[] {
  const pair = (
    names: Record<Flow, string>,
    tint: string,
    wh: (load: QuarterHourLoad[Flow]) => number | null,
  ) =>
    FLOWS.map(
      (flow): Series => ({
        name: names[flow],
        shape: "bars",
        values: quarters.map((one) => watts(wh(one[flow]))),
        ...(flow === "feedIn" ? { colour: `solar${tint}`, isDown: true } : { colour: `grid${tint}` }),
      }),
    );
  const forecasts = pair(t.load.forecastOf, "-forecast", (load) => load.forecastWh);
  const proven = pair(t.load.provenOf, " pale", (load) => (load.estimatedWh === null ? load.provenWh : null));
  return [
    ...pair(t.load, "", (load) => load.estimatedWh),
    ...forecasts.map((one): Series => ({ ...one, shape: "line", isDashed: true })),
    ...proven.filter(hasValues),
  ];
}

function hasValues({ values }: Series): boolean {
  return values.some((value) => value !== null);
}

function ForecastErrors({ forecastError }: SupplierReport): VNode {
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
  const note = t.load.errorNote(day(forecastError.from), day(daysLater(forecastError.to, -1)));
  const title = t.load.errorTitle;
  const isKnown = rows.some(({ error }) => error !== null);
  return (
    <Section id="forecast-error" title={title} download={async () => csvRowsOf(columns, rows)}>
      {isKnown && <p class="quiet">{note}</p>}
      <WideTable title={title} columns={columns} rows={isKnown ? rows : []} emptyText={t.load.noError} />
    </Section>
  );
}

/** Converts the energy of a quarter hour into its mean power. */
function watts(wh: number | null): number | null {
  return wh === null ? null : wh * QUARTERS_PER_HOUR;
}
