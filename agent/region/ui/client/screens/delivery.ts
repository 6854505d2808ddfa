/** Shows the asked, promised and delivered energy of one feed-in request, by quarter hour, by area and by street. */

import type { ComponentChildren } from "preact";
import { amount } from "../../../../ui/shared/format.ts";
import { quiet } from "../../../../ui/shared/formControls.tsx";
import type { DeliveryFigures, DeliveryPoint, DeliveryReport } from "../../../steering/api.ts";
import type { Series } from "../charts/series.ts";
import { timeChart } from "../charts/timeChart.tsx";
import { backLink, empty, head, section, tiles } from "../components.tsx";
import { SEPARATOR } from "../download.tsx";
import { pageQuery, pager } from "../lists.tsx";
import { count, ENERGY, share, UNKNOWN } from "../measures.ts";
import { t } from "../messages.ts";
import { whenLoaded } from "../queries.tsx";
import { withQuery } from "../route.ts";
import { csvRowsOf, measureColumn, moneyColumn, type TableColumn, table, textColumn } from "../table.tsx";
import { sumOf } from "./deliveries.ts";
import { addressed, deploymentFacts, streetColumns } from "./deploymentParts.tsx";

const QUARTER_HOUR_MS = 900_000;

export function deliveryScreen(id: string): ComponentChildren {
  const path = withQuery(`deployments/${id}/delivery`, pageQuery());
  const areaColumns = [textColumn(t.area, ({ area }: { readonly area: string }) => area), ...figureColumns()];
  return [
    backLink("requests"),
    head(t.requests.numbered(id)),
    whenLoaded<DeliveryReport>({ part: "delivery", path }, (report) => [
      deploymentFacts(report.deployment),
      summary(report),
      chart(report),
      report.areas.length > 1 &&
        section(
          "delivery-by-area",
          t.byArea,
          async () => csvRowsOf<DeliveryReport["areas"][number]>(areaColumns, report.areas),
          table<DeliveryReport["areas"][number]>(t.byArea, areaColumns, report.areas),
        ),
      section(
        "delivery-by-street",
        t.byStreet,
        `deployments/${id}/delivery.csv?separator=${SEPARATOR}`,
        table<DeliveryReport["streets"][number]>(
          t.byStreet,
          [...streetColumns(), ...figureColumns()],
          report.streets,
        ),
        pager(t.byStreet, report.total),
      ),
    ]),
  ];
}

function summary({ sum, deployment }: DeliveryReport): ComponentChildren {
  const result = (name: string, wh: number | null) => ({
    name,
    value: ENERGY.text(wh),
    note: wh === null ? "" : t.requests.ofProven(share(wh, sum.provenWh)),
  });
  const open = (["unknownWh", "withheldWh", "replacedWh"] as const).filter((name) => sum[name] > 0);
  return tiles(
    {
      name: t.requests.asked,
      value: ENERGY.text(sum.askedWh),
      note: t.requests.takenBy(count(deployment.streets.taken), count(addressed(deployment))),
    },
    result(t.requests.promised, sumOf([sum], "promisedWh")),
    result(t.requests.delivered, sumOf([sum], "deliveredWh")),
    { name: t.requests.rewards, value: rewardsText(sum) },
    {
      name: t.coverage,
      value: share(sum.provenWh, sum.askedWh),
      note: open.map((name) => t.requests[name](ENERGY.text(sum[name]))).join(", "),
    },
  );
}

function chart({ series: points, deployment: { terms } }: DeliveryReport): ComponentChildren {
  if (points.length === 0 || !("from" in terms)) return empty(t.requests.nothingProven);
  const byTime = new Map(points.map((point) => [Date.parse(point.at), point]));
  const firstMs = Date.parse(terms.from) - (Date.parse(terms.from) % QUARTER_HOUR_MS);
  const columns = Array.from(
    { length: Math.ceil((Date.parse(terms.to) - firstMs) / QUARTER_HOUR_MS) },
    (_, at) => ({
      fromMs: firstMs + at * QUARTER_HOUR_MS,
      toMs: firstMs + (at + 1) * QUARTER_HOUR_MS,
      coverage: null,
    }),
  );
  const values = (name: Exclude<keyof DeliveryPoint, "at">) =>
    columns.map(({ fromMs }) => byTime.get(fromMs)?.[name] ?? null);
  const series: readonly Series[] = [
    { name: t.requests.delivered, colour: "neighbours", shape: "bars", values: values("deliveredWh") },
    { name: t.requests.promised, colour: "grid", shape: "steps", values: values("promisedWh") },
    { name: t.requests.asked, colour: "ink", shape: "steps", isDashed: true, values: values("provenWh") },
  ];
  const title = t.requests.byQuarterHour;
  return timeChart(
    { id: "delivery", title, measure: ENERGY, columns, series, height: 160 },
    quiet(t.requests.onlyProven),
  );
}

function rewardsText({ provenWh, rewardsMicro }: DeliveryFigures): string {
  return provenWh === 0 ? UNKNOWN : amount(rewardsMicro);
}

function figureColumns(): readonly TableColumn<DeliveryFigures>[] {
  return [
    measureColumn(t.requests.asked, ENERGY, ({ askedWh }) => askedWh),
    measureColumn(t.requests.promised, ENERGY, (row) => sumOf([row], "promisedWh")),
    measureColumn(t.requests.delivered, ENERGY, (row) => sumOf([row], "deliveredWh")),
    { ...moneyColumn<DeliveryFigures>(t.requests.rewards, (row) => row.rewardsMicro), cell: rewardsText },
    { heading: t.coverage, cell: ({ provenWh, askedWh }) => share(provenWh, askedWh) },
  ];
}
