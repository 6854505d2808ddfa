/**
 * Records who has read the figures of a single street. An entry is stored before the figures leave the service, and
 * no route changes or deletes one.
 *
 * @source docs/reference/region/reports.md, "Access log"
 */
import { type Login, type Region, streetIdText } from "../region.ts";
import type { Access, AccessLog, ReportPeriod } from "./reportsApi.ts";

/** A page that is reloaded within this time adds no further entry, unless it states a reason. */
const REPEAT_MS = 3_600_000;

/** What a login is about to read. */
export type Reading = ReportPeriod &
  Pick<Access, "report" | "reason"> & { readonly streetIds: readonly number[] };

/** The entries that a request selects. Null means all. */
export type AccessFilter = {
  readonly areas: readonly string[] | null;
  readonly streetId: number | null;
  readonly before: number | null;
  readonly limit: number;
};

type Row = Pick<Access, "id" | "login" | "role" | "report" | "reason" | "from" | "to"> & {
  readonly at: Date;
  readonly street_id: number;
  readonly street_name: string;
  readonly area: string;
};

/** Adds an entry for each of the streets. */
export async function logAccess(
  { database, now }: Region,
  { name, role }: Login,
  { streetIds, report, from, to, reason }: Reading,
): Promise<void> {
  if (streetIds.length === 0) return;
  const streets = await database.query<{ street_id: number; name: string; area: string }>(
    "select street_id, name, area from street where street_id = any($1::bigint[])",
    [streetIds],
  );
  const columns = (["street_id", "name", "area"] as const).map((column) => streets.map((row) => row[column]));
  await database.query(
    `insert into access (at, login, role, report, from_day, to_day, reason, street_id, street_name, area)
     select $1::timestamptz, $2::text, $3::text, $4::text, $5::date, $6::date, $7::text, given.*
     from unnest($9::bigint[], $10::text[], $11::text[]) as given (street_id, name, area)
     where $7::text is not null or not exists (
       select from access where access.street_id = given.street_id and at > $8::timestamptz
       and login = $2::text and report = $4::text and from_day = $5::date and to_day = $6::date
     )`,
    [new Date(now()), name, role, report, from, to, reason, new Date(now() - REPEAT_MS), ...columns],
  );
}

/** Returns a page of the log, newest first. */
export async function accessLog(
  { database, settings }: Region,
  { areas, streetId, before, limit }: AccessFilter,
): Promise<AccessLog> {
  const rows = await database.query<Row>(
    `select access_id as id, at, login, role, report, from_day as "from", to_day as "to", reason,
       street_id, street_name, area
     from access
     where ($1::text[] is null or area = any($1)) and ($2::bigint is null or street_id = $2)
       and ($3::bigint is null or access_id < $3)
     order by access_id desc limit $4`,
    [areas, streetId, before, limit + 1],
  );
  const entries = rows.slice(0, limit).map(({ at, street_id, street_name, area, ...entry }) => ({
    ...entry,
    at: at.toISOString(),
    street: { id: streetIdText(street_id), name: street_name, area },
  }));
  return {
    timeZone: settings.timeZone,
    entries,
    next: rows.length > limit ? (entries.at(-1)?.id ?? null) : null,
  };
}
