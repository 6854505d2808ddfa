/** Reads the streets of a selection a page at a time, with their queues. */
import type { Queries } from "../database/database.ts";
import { requireArea } from "../logins/areas.ts";
import { type Login, parseStreetId, streetIdText } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { MAX_BATCH, type Selection } from "./signingApi.ts";
import { POSITION_COLUMNS, type PositionRow } from "./storedQueue.ts";

/** A page ends with the street whose genesis exceeds this sum. One of 200 members has about 80 kB. */
const MAX_PAGE_GENESIS_BYTES = 4 * 2 ** 20;

export type SelectedStreet = PositionRow & {
  readonly street_id: number;
  readonly name: string;
  readonly area: string;
  readonly mode: string;
  readonly interval_ms: number;
  readonly genesis: Uint8Array;
  readonly protocol_version: number | null;
  readonly seen_at: Date | null;
  readonly forked_at_height: number | null;
};

export type StreetPage = { readonly streets: readonly SelectedStreet[]; readonly next: string | null };

/**
 * Returns the selected streets after an id, in the order of their ids.
 *
 * @param needsOpenEntry true to return only streets for which something is open
 * @throws RegionError `REGION_AREA_FORBIDDEN`, `DEPLOYMENT_SELECTION`
 */
export async function selectedStreets(
  queries: Queries,
  login: Login,
  { selection, after }: { readonly selection: Selection; readonly after: string | null },
  needsOpenEntry: boolean,
): Promise<StreetPage> {
  const ids = selection.streets.flatMap((text) => parseStreetId(text) ?? []);
  if (after === null) await checkSelection(queries, login, selection, ids);
  const isAll = selection.areas.length + selection.streets.length === 0;
  const found = await queries.query<{ street_id: number; bytes: number }>(
    `select street_id, octet_length(genesis) as bytes from street
     where street_id > $1 and ($2 or area = any($3::text[]) or name = any($4::text[]) or street_id = any($5::bigint[]))
       and ($6::text[] is null or area = any($6::text[]))
       and (not $7 or exists (
         select from deployment_street entry where entry.street_id = street.street_id and entry.is_open))
     order by street_id limit $8`,
    [
      parseStreetId(after ?? "") ?? -1,
      isAll,
      selection.areas,
      selection.streets,
      ids,
      login.areas,
      needsOpenEntry,
      MAX_BATCH,
    ],
  );
  const page: number[] = [];
  let bytes = 0;
  for (const row of found) {
    if (bytes <= MAX_PAGE_GENESIS_BYTES) page.push(row.street_id);
    bytes += row.bytes;
  }
  const last = page.length === found.length && found.length < MAX_BATCH ? undefined : page.at(-1);
  return {
    streets: await streetsWithIds(queries, page),
    next: last === undefined ? null : streetIdText(last),
  };
}

export function streetsWithIds(queries: Queries, ids: readonly number[]): Promise<readonly SelectedStreet[]> {
  return queries.query<SelectedStreet>(
    `select street_id, name, area, mode, interval_ms, genesis, protocol_version, seen_at, forked_at_height,
       ${POSITION_COLUMNS}
     from street where street_id = any($1::bigint[]) order by street_id`,
    [ids],
  );
}

/** Groups rows by their street, and keeps their order. */
export function byStreet<Row extends { readonly street_id: number }>(
  rows: readonly Row[],
): ReadonlyMap<number, readonly Row[]> {
  const groups = new Map<number, readonly Row[]>();
  for (const row of rows) groups.set(row.street_id, [...(groups.get(row.street_id) ?? []), row]);
  return groups;
}

/** Refuses a name that selects nothing or several streets, so that a typing error cannot go unnoticed. */
async function checkSelection(queries: Queries, login: Login, selection: Selection, ids: readonly number[]) {
  for (const area of selection.areas) requireArea(login, area);
  const areas = await queries.query<{ area: string }>(
    "select distinct area from street where area = any($1::text[])",
    [selection.areas],
  );
  const empty = selection.areas.find((name) => !areas.some(({ area }) => area === name));
  if (empty !== undefined)
    throw new RegionError("DEPLOYMENT_SELECTION", { why: `the area ${empty} has no streets` });
  const streets = await queries.query<{ street_id: number; name: string; area: string }>(
    "select street_id, name, area from street where name = any($1::text[]) or street_id = any($2::bigint[])",
    [selection.streets, ids],
  );
  for (const text of selection.streets) {
    const named = streets.filter(({ street_id, name }) => name === text || streetIdText(street_id) === text);
    const own = named.filter(({ area }) => login.areas?.includes(area) ?? true);
    if (named.length > 0 && own.length === 0)
      throw new RegionError("REGION_AREA_FORBIDDEN", { street: text });
    if (own.length === 0)
      throw new RegionError("DEPLOYMENT_SELECTION", { why: `no street is named ${text}` });
    if (own.length > 1)
      throw new RegionError("DEPLOYMENT_SELECTION", { why: `several streets are named ${text}; use an id` });
  }
}
