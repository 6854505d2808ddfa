/** Lists and counts the streets of a login's areas, with their conditions. */
import { coveredAreas, requireArea } from "../logins/areas.ts";
import { type Login, type Region, streetIdText } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { LAGS_BEHIND_POLICY } from "../steering/streetHooks.ts";
import { FILTERS, type Filter, type Street, type StreetCounts, type StreetList } from "./streetsApi.ts";

/** Which streets to list. `search` is a part of the name in any case, or the start of the id. */
export type StreetQuery = {
  readonly area?: string | undefined;
  readonly search?: string | undefined;
  readonly filter?: Filter | undefined;
  readonly offset?: number | undefined;
  /** Without it, all streets are listed. */
  readonly limit?: number | undefined;
};

/** A street that has settled ahead of the clock has stopped if it no longer uploads. */
const CONDITION = `case
  when forked_at_height is not null then 'forked'
  when gap_until_height is not null then 'gap'
  when height = 0 then 'never-uploaded'
  when least(settled_until, seen_at) + 3 * interval_ms * interval '1 millisecond' < $1 then 'stopped'
  else 'running' end`;

/** The values are the time, the region's currency, the areas, the search and a street's id. */
const SELECTED = `(
  select street_id, name, area, encode(chain_id, 'hex') as "chainId", mode, interval_ms as "intervalMs", epoch,
    added_at, ${CONDITION} as condition, ${LAGS_BEHIND_POLICY} as "isLagging",
    nullif(currency, $2) as "otherCurrency",
    coalesce(settled_until > $1::timestamptz + interval '1 hour', false) as "isClockAhead",
    height, settled_until, seen_at, protocol_version as "protocolVersion", policy_version as "policyVersion",
    forked_at_height as "forkedAtHeight", gap_until_height, is_gap_allowed as "isGapAllowed",
    skipped_blocks as "skippedBlocks"
  from street
  where ($3::text[] is null or area = any($3)) and ($5::bigint is null or street_id = $5)
    and ($4::text = '' or strpos(lower(name), lower($4)) > 0 or starts_with(lpad(to_hex(street_id), 13, '0'), $4))
) as selected`;

const ATTENTION = `condition <> 'running' or "isLagging" or "otherCurrency" is not null or "isClockAhead"`;

const PAGE = `select * from ${SELECTED}
  where case $6::text when 'all' then true when 'lagging' then "isLagging" when 'clock-ahead' then "isClockAhead"
    when 'other-currency' then "otherCurrency" is not null when 'attention' then ${ATTENTION} else condition = $6 end
  order by name, street_id offset $7 limit $8`;

const GROUPS = `select condition, "isLagging" as lagging, "otherCurrency" is not null as "other-currency",
    "isClockAhead" as "clock-ahead", count(*) as streets
  from ${SELECTED} group by 1, 2, 3, 4`;

type Row = Omit<Street, "id" | "addedAt" | "settledUntil" | "seenAt" | "gap"> & {
  readonly street_id: number;
  readonly added_at: Date;
  readonly settled_until: Date | null;
  readonly seen_at: Date | null;
  readonly gap_until_height: number | null;
};

type Group = Pick<Street, "condition"> &
  Readonly<Record<"lagging" | "other-currency" | "clock-ahead", boolean>> & { readonly streets: number };

/**
 * Returns a page of streets, sorted by name.
 *
 * @throws RegionError `REGION_AREA_FORBIDDEN`
 */
export async function listStreets(
  region: Region,
  login: Login,
  query: StreetQuery = {},
): Promise<StreetList> {
  const { filter = "all", offset = 0, limit = Number.MAX_SAFE_INTEGER, search = "" } = query;
  const selection = selectionOf(region, coveredAreas(login, query.area), search);
  const rows = await region.database.query<Row>(PAGE, [...selection, filter, offset, limit]);
  const counts = countsOf(await region.database.query<Group>(GROUPS, selection));
  return { streets: rows.map(streetOf), total: counts[filter], counts };
}

/** Counts all streets of the region. */
export async function countStreets(region: Region): Promise<StreetCounts> {
  return countsOf(await region.database.query<Group>(GROUPS, selectionOf(region, null, "")));
}

/**
 * Returns one street of the login's areas, with its condition.
 *
 * @throws RegionError `REGION_STREET_UNKNOWN`, `REGION_AREA_FORBIDDEN`
 */
export async function showStreet(region: Region, login: Login, streetId: number): Promise<Street> {
  const [row] = await region.database.query<Row>(
    `select * from ${SELECTED}`,
    selectionOf(region, null, "", streetId),
  );
  return streetOf(permitted(login, streetId, row ?? null));
}

/**
 * Returns a street that was looked up, if it exists and belongs to the login.
 *
 * @throws RegionError `REGION_STREET_UNKNOWN`, `REGION_AREA_FORBIDDEN`
 */
export function permitted<Found extends { readonly area: string }>(
  login: Login,
  streetId: number,
  found: Found | null,
): Found {
  if (found === null) throw new RegionError("REGION_STREET_UNKNOWN", { street: streetIdText(streetId) });
  requireArea(login, found.area);
  return found;
}

function selectionOf({ now, settings }: Region, areas: Login["areas"], search: string, streetId?: number) {
  return [new Date(now()), settings.currency, areas, search, streetId ?? null];
}

function countsOf(groups: readonly Group[]): StreetCounts {
  const filtersOf = ({ condition, streets: _, ...flags }: Group): readonly string[] => {
    const raised = Object.entries(flags).flatMap(([flag, isRaised]) => (isRaised ? [flag] : []));
    return [
      "all",
      condition,
      ...raised,
      ...(condition !== "running" || raised.length > 0 ? ["attention"] : []),
    ];
  };
  const count = (filter: string) =>
    groups.reduce((sum, group) => sum + (filtersOf(group).includes(filter) ? group.streets : 0), 0);
  return Object.fromEntries(["all", ...FILTERS].map((filter) => [filter, count(filter)])) as StreetCounts;
}

function streetOf({ street_id, added_at, settled_until, seen_at, gap_until_height, ...same }: Row): Street {
  return {
    id: streetIdText(street_id),
    ...same,
    addedAt: added_at.toISOString(),
    settledUntil: settled_until?.toISOString() ?? null,
    seenAt: seen_at?.toISOString() ?? null,
    gap: gap_until_height === null ? null : { fromHeight: same.height + 1, toHeight: gap_until_height - 1 },
  };
}
