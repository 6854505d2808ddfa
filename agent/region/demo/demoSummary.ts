/** Sums up the demo from the service's own reports. */
import { laterDate } from "../../input/calendar.ts";
import { monthList } from "../exchange/statements.ts";
import type { Region, RegionSettings } from "../region.ts";
import { dayAt } from "../reports/days.ts";
import { regulatorReport } from "../reports/regulatorReport.ts";
import type { CoveredFigures, MeasuredError, ReportPeriod } from "../reports/reportsApi.ts";
import { supplierReport } from "../reports/supplierReport.ts";
import type { DeliveryFigures, Deployment } from "../steering/api.ts";
import { deliveryReport } from "../steering/delivery.ts";
import { listDeployments } from "../steering/deployments.ts";
import { countStreets } from "../streets/listStreets.ts";
import type { StreetCounts } from "../streets/streetsApi.ts";
import { demoLogin } from "./demoRegion.ts";
import { DEMO_AREAS } from "./demoStreets.ts";

/** More than the history signs. */
const PAGE = { offset: 0, limit: 100 } as const;

export type DemoSummary = ReportPeriod & {
  readonly region: RegionSettings;
  readonly streets: StreetCounts;
  readonly energy: CoveredFigures;
  /** The error of the forecast of the residual load, made on the same day. */
  readonly forecastError: MeasuredError | null;
  readonly priceChanges: readonly Deployment[];
  readonly feedInRequests: readonly (DeliveryFigures & Pick<Deployment, "id" | "areas">)[];
  readonly exchange: readonly ExchangeMonth[];
};

type ExchangeMonth = {
  readonly area: string;
  readonly month: string;
  readonly state: "provisional" | "closed";
  readonly exchangedWh: number;
  readonly streetsMicroCoins: string;
};

/** Reads the summary of the days from `from` up to and including today. */
export async function summaryOf(region: Region, from: string): Promise<DemoSummary> {
  const period = { from, to: laterDate(dayAt(region, region.now()), 1) };
  const regulator = demoLogin("regulator");
  const signed = async (kind: "prices" | "feed-in") =>
    (await listDeployments(region, regulator, { ...PAGE, kind })).deployments.toReversed();
  const requests = (await signed("feed-in")).map(async ({ id, areas }) => ({
    id,
    areas,
    ...(await deliveryReport(region, regulator, id)).sum,
  }));
  return {
    region: region.settings,
    ...period,
    streets: await countStreets(region),
    energy: (await regulatorReport(region, regulator, period)).total,
    forecastError: (await supplierReport(region, demoLogin("supplier"), {})).forecastError.sameDay
      .residualLoad,
    priceChanges: await signed("prices"),
    feedInRequests: await Promise.all(requests),
    exchange: (await Promise.all(DEMO_AREAS.map((area) => exchangeOf(region, area)))).flat(),
  };
}

export function summaryText(summary: DemoSummary): string {
  const { streets, energy, forecastError: error } = summary;
  const { generatedWh = 0, consumedWh = 0, tradedWh = 0, curtailedWh = 0 } = energy.figures ?? {};
  const exchangedWh = summary.exchange.reduce((sum, month) => sum + month.exchangedWh, 0);
  const lines = [
    `${summary.region.name} has ${streets.all} simulated streets, with history since ${summary.from}.`,
    "",
    `streets    ${streets.running} running, ${streets.stopped} stopped, ${streets.forked} forked, ${streets["never-uploaded"]} without an upload`,
    `energy     ${kwh(generatedWh)} generated, ${kwh(consumedWh)} consumed, ${kwh(curtailedWh)} curtailed`,
    `shared     ${kwh(tradedWh)} within streets, ${kwh(exchangedWh)} between streets`,
    ...summary.priceChanges.map(
      ({ proven }) => `prices     changed and proven in ${proven} streets; ${streets.lagging} lag behind`,
    ),
    ...summary.feedInRequests.map(({ areas, askedWh, provenWh, deliveredWh }) => {
      const result = provenWh === 0 ? "not yet due" : `${kwh(deliveredWh)} delivered`;
      return `feed-in    ${areas.join(", ")}: ${kwh(askedWh)} asked, ${result}`;
    }),
    ...(error === null
      ? []
      : [
          `forecast   mean error of ${kwh(error.meanAbsoluteErrorWh)} at a residual load of ${kwh(error.meanWh)} a quarter hour`,
        ]),
  ];
  return `${lines.join("\n")}\n`;
}

async function exchangeOf(region: Region, area: string): Promise<readonly ExchangeMonth[]> {
  const { months } = await monthList(region, area);
  return months.toReversed().map(({ month, state, lines, streetsMicroCoins }) => ({
    area,
    month,
    state,
    streetsMicroCoins,
    exchangedWh: lines.reduce((sum, { givenWh }) => sum + givenWh, 0),
  }));
}

function kwh(energyWh: number): string {
  return `${Math.round(energyWh / 1_000).toLocaleString("en")} kWh`;
}
