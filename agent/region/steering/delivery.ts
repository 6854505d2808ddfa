/**
 * Reports what the streets delivered for a feed-in request, from their proven totals.
 *
 * @source docs/reference/region/steering.md, "Delivery"
 */
import { type CsvSeparator, csvText } from "../../core/ledger/reports/csv.ts";
import type { Login, Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { logDeploymentAccess } from "../reports/accessLog.ts";
import { SHOWN_RESPONSE } from "../reports/olderTotals.ts";
import {
  areRewardsHidden,
  type DeliveryFigures,
  type DeliveryPoint,
  type DeliveryReport,
  type StreetDelivery,
} from "./api.ts";
import {
  deploymentOf,
  type Paging,
  STATE_NOW,
  STREET_COLUMNS,
  type StreetRow,
  streetView,
  VISIBLE_ENTRIES,
} from "./deployments.ts";
import { idsOf } from "./loggedShares.ts";

/** The number of an entry's intervals, and the place of one of them. */
const COUNT = "((extract(epoch from entry.ends_at - entry.starts_at) * 1000)::bigint / street.interval_ms)";
const PLACE = "((extract(epoch from proven.at - entry.starts_at) * 1000)::bigint / street.interval_ms)";
/**
 * The uploaded intervals of the streets that have fetched the request, each with its part of the share as `spread`
 * divides it. `$4` and `$5` are the period, which limits the partitions, and `$6` is the price.
 */
const INTERVALS = `(
  select *, asked = part and request_price = $6 as is_own from (
    select entry.street_id, proven.at, proven.fed_in, proven.asked, proven.delivered,
      ${SHOWN_RESPONSE}, proven.request_price,
      entry.share_wh / ${COUNT} + (${PLACE} < entry.share_wh % ${COUNT})::integer as part
    from ${VISIBLE_ENTRIES} join street_interval proven on proven.street_id = entry.street_id
    where ${STATE_NOW} in ('fetched', 'taken') and proven.at >= $4 and proven.at < $5
      and proven.at >= entry.starts_at and proven.at < entry.ends_at) parts) intervals`;
const PROVEN_SUMS = `coalesce(sum(part) filter (where is_own), 0)::bigint as "provenWh",
  coalesce(sum(promised) filter (where is_own), 0)::bigint as "promisedWh",
  coalesce(sum(delivered) filter (where is_own), 0)::bigint as "deliveredWh"`;

const ENERGIES = [
  "askedWh",
  "provenWh",
  "promisedWh",
  "deliveredWh",
  "unknownWh",
  "withheldWh",
  "replacedWh",
] as const;
const HIDDEN_PARTS = ["rewardsHiddenWh", "promiseUnknownWh"] as const;

type Sums = Omit<DeliveryFigures, "askedWh" | "unknownWh">;

const NOTHING: Sums = {
  provenWh: 0,
  promisedWh: 0,
  deliveredWh: 0,
  rewardsMicro: "0",
  rewardsHiddenWh: 0,
  promiseUnknownWh: 0,
  withheldWh: 0,
  replacedWh: 0,
};

/** The sums of each quarter hour, with the street's id if only one street is in them. */
const QUARTERS = `select extract(epoch from at)::bigint / 900 * 900 as quarter, ${PROVEN_SUMS},
    case when min(street_id) = max(street_id) then min(street_id) end as only_street
  from ${INTERVALS} where is_own group by 1 order by 1`;

type QuarterRow = Omit<DeliveryPoint, "at"> & { quarter: number; only_street: number | null };

/**
 * Returns the report with one page of its streets, or with all of them. The sums always cover all. It first logs
 * the streets of the page, and those whose figures are the whole of a sum.
 *
 * @throws RegionError `DEPLOYMENT_UNKNOWN`, `REGION_AREA_FORBIDDEN`
 */
export async function deliveryReport(
  region: Region,
  login: Login,
  id: number,
  page?: Paging,
): Promise<DeliveryReport> {
  const deployment = await deploymentOf(region, login, id);
  const { terms } = deployment;
  const { database } = region;
  if (terms.kind !== "feed-in")
    throw new RegionError("DEPLOYMENT_UNKNOWN", { why: `deployment ${id} is not a feed-in request` });
  const visible = [new Date(region.now()), [id], login.areas];
  const values = [...visible, new Date(terms.from), new Date(terms.to), terms.priceMicroPerKwh];
  const rows = await database.query<StreetRow & { is_open: boolean }>(
    `select ${STREET_COLUMNS}, entry.is_open from ${VISIBLE_ENTRIES} where entry.share_wh is not null
     order by street.name, entry.street_id`,
    visible,
  );
  const sums = await database.query<Sums & { street_id: number }>(
    `select street_id, ${PROVEN_SUMS}, coalesce(sum(rewards) filter (where is_own), 0)::text as "rewardsMicro",
       coalesce(sum(delivered) filter (where is_own and rewards is null), 0)::bigint as "rewardsHiddenWh",
       coalesce(sum(part) filter (where is_own and promised is null), 0)::bigint as "promiseUnknownWh",
       coalesce(sum(part) filter (where fed_in is null), 0)::bigint as "withheldWh",
       coalesce(sum(part) filter (where fed_in is not null and is_own is not true), 0)::bigint as "replacedWh"
     from ${INTERVALS} group by street_id`,
    values,
  );
  const series = await database.query<QuarterRow>(QUARTERS, values);
  const sumsOf = new Map(sums.map(({ street_id, ...own }) => [street_id, own]));
  const streets = rows.map((row) => streetDelivery(row, sumsOf.get(row.street_id) ?? NOTHING));
  const areas = [...new Set(streets.map(({ area }) => area))]
    .toSorted()
    .map((area) => [area, streets.filter((one) => one.area === area)] as const);
  const shown = page === undefined ? streets : streets.slice(page.offset, page.offset + page.limit);
  await logDeploymentAccess(region, login, "delivery", terms, [
    ...idsOf([...shown, ...areas.flatMap(([, own]) => aloneIn(own))]),
    ...series.flatMap(({ only_street }) => only_street ?? []),
  ]);
  return {
    deployment,
    currency: region.settings.currency,
    sum: sumOf(streets),
    total: streets.length,
    areas: areas.map(([area, own]) => ({ area, ...sumOf(own) })),
    series: series.map(({ quarter, only_street: _, ...point }) => ({
      at: new Date(quarter * 1_000).toISOString(),
      ...point,
    })),
    streets: shown,
  };
}

/** Writes a row for each street, and one without a street for the sum of each area. */
export function deliveryCsv(
  { streets, areas, currency }: DeliveryReport,
  separator: CsvSeparator = ",",
): string {
  const figures = (one: DeliveryFigures) => [
    ...ENERGIES.map((name) => one[name]),
    areRewardsHidden(one) ? "" : { coins: one.rewardsMicro },
    ...HIDDEN_PARTS.map((name) => one[name]),
  ];
  const headings = [
    ...ENERGIES.map((name) => name.replace("Wh", " Wh")),
    `rewards ${currency}`,
    "rewards hidden Wh",
    "promise unknown Wh",
  ];
  return csvText(
    [
      ["area", "street", "id", "state", "code", "share Wh", ...headings],
      ...streets.map((one) => [
        one.area,
        one.name,
        one.street,
        one.state,
        one.code ?? "",
        one.shareWh ?? 0,
        ...figures(one),
      ]),
      ...areas.map((one) => [one.area, "", "", "sum", "", "", ...figures(one)]),
    ],
    separator,
  );
}

function streetDelivery({ is_open, ...row }: StreetRow & { is_open: boolean }, sums: Sums): StreetDelivery {
  const askedWh = row.state === "taken" || (is_open && row.state !== "expired") ? (row.shareWh ?? 0) : 0;
  return {
    ...streetView(row),
    askedWh,
    ...sums,
    unknownWh: askedWh - sums.provenWh - sums.withheldWh - sums.replacedWh,
  };
}

/** Returns the streets of an area that are the only one with a share, or the only one with a result. */
function aloneIn(streets: readonly StreetDelivery[]): readonly StreetDelivery[] {
  return (["askedWh", "provenWh"] as const).flatMap((name) => {
    const having = streets.filter((one) => one[name] > 0);
    return having.length === 1 ? having : [];
  });
}

function sumOf(streets: readonly DeliveryFigures[]): DeliveryFigures {
  const energies = [...ENERGIES, ...HIDDEN_PARTS].map((name) => [
    name,
    streets.reduce((sum, one) => sum + one[name], 0),
  ]);
  const rewards = streets.reduce((sum, { rewardsMicro }) => sum + BigInt(rewardsMicro), 0n);
  return { ...Object.fromEntries(energies), rewardsMicro: rewards.toString() };
}
