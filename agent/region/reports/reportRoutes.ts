/** The routes below `/reports`. Each report is JSON, or CSV if its path ends in `.csv`. */
import * as z from "zod";
import type { CsvSeparator } from "../../core/ledger/reports/csv.ts";
import { isDate } from "../../input/calendar.ts";
import { csvResponse } from "../http/responses.ts";
import { type Route, route } from "../http/route.ts";
import { areaName, coveredAreas } from "../logins/areas.ts";
import { type Login, parseStreetId, type Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { listStreets } from "../streets/listStreets.ts";
import { FILTERS } from "../streets/streetsApi.ts";
import { accessLog } from "./accessLog.ts";
import { localText } from "./days.ts";
import { oneStreetReport } from "./oneStreetReport.ts";
import { regulatorReport } from "./regulatorReport.ts";
import { accessCsv, regulatorCsv, streetCsv, streetsCsv, supplierCsv } from "./reportCsv.ts";
import type { AccessLog, ReportPeriod } from "./reportsApi.ts";
import { supplierReport } from "./supplierReport.ts";

/** A reason is a sentence or a file reference, and not a single letter that gets past the form. */
export const reasonText = z.string().trim().min(10).max(500);
const MAX_AREAS = 200;
const ACCESS_PAGE = { usual: 50, most: 100_000 } as const;
const SEPARATORS = { comma: ",", semicolon: ";", tab: "\t" } as const;

const day = z
  .string()
  .refine(
    (text) => isDate(text) && text >= "1971" && text < "9000",
    "must be a day such as 2027-03-28, or a month",
  )
  .transform((text) => `${text}-01`.slice(0, "2027-03-28".length));
const whole = (most: number) => z.string().regex(/^\d+$/).transform(Number).pipe(z.int().min(1).max(most));
const streetId = z
  .string()
  .transform(parseStreetId)
  .pipe(z.number("must be the 13 hexadecimal digits of a street's id"));

const period = { from: day.optional(), to: day.optional() };
const areas = z
  .string()
  .transform((text) => text.split(","))
  .pipe(z.array(areaName).max(MAX_AREAS));
const ofAreas = z.strictObject({ ...period, area: areas.optional() });
const ofStreet = z.strictObject({
  ...period,
  street: streetId,
  reason: reasonText,
  by: z.enum(["day", "interval"]).default("day"),
});
const ofLog = z.strictObject({
  area: areaName.optional(),
  street: streetId.optional(),
  entry: whole(Number.MAX_SAFE_INTEGER).optional(),
  before: whole(Number.MAX_SAFE_INTEGER).optional(),
  limit: whole(ACCESS_PAGE.most).optional(),
});
const asCsv = {
  separator: z
    .enum(["comma", "semicolon", "tab"])
    .default("comma")
    .transform((name): CsvSeparator => SEPARATORS[name]),
};

export function reportRoutes(): readonly Route[] {
  return [...regulatorRoutes(), ...supplierRoutes(), ...gridAdminRoutes()];
}

function regulatorRoutes(): readonly Route[] {
  const roles = ["regulator"] as const;
  const csvQuery = ofAreas.extend({ ...asCsv, by: z.enum(["day", "area"]).default("day") });
  return [
    route({ method: "get", path: "/reports/regulator", roles, query: ofAreas }, ({ region, login, query }) =>
      regulatorReport(region, login, query),
    ),
    route(
      { method: "get", path: "/reports/regulator.csv", roles, query: csvQuery },
      async ({ region, login, query }) => {
        const report = await regulatorReport(region, login, query);
        return csvResponse(
          downloadName(`regulator-by-${query.by}`, report),
          regulatorCsv(report, query.by, query.separator),
        );
      },
    ),
    // The request is a POST because it adds to the access log, and because a reason does not belong in a URL.
    route({ method: "post", path: "/reports/street", roles, body: ofStreet }, ({ region, login, body }) =>
      oneStreetReport(region, login, body),
    ),
    route(
      { method: "post", path: "/reports/street.csv", roles, query: z.strictObject(asCsv), body: ofStreet },
      async ({ region, login, query, body }) => {
        const report = await oneStreetReport(region, login, body);
        return csvResponse(
          downloadName(`street-${report.street.id}`, report),
          streetCsv(report, query.separator),
        );
      },
    ),
  ];
}

function supplierRoutes(): readonly Route[] {
  const roles = ["supplier"] as const;
  return [
    route({ method: "get", path: "/reports/supplier", roles, query: ofAreas }, ({ region, login, query }) =>
      supplierReport(region, login, query),
    ),
    route(
      { method: "get", path: "/reports/supplier.csv", roles, query: ofAreas.extend(asCsv) },
      async ({ region, login, query }) => {
        const report = await supplierReport(region, login, query);
        const localOf = (time: string) => localText(report.timeZone, time);
        return csvResponse(downloadName("supplier", report), supplierCsv(report, localOf, query.separator));
      },
    ),
  ];
}

function gridAdminRoutes(): readonly Route[] {
  const roles = ["grid-admin", "regulator"] as const;
  const ofStreets = z.strictObject({
    ...asCsv,
    area: areaName.optional(),
    search: z.string().max(100).optional(),
    filter: z.enum(FILTERS).optional(),
  });
  return [
    route(
      { method: "get", path: "/reports/streets.csv", roles: ["grid-admin"], query: ofStreets },
      async ({ region, login, query }) =>
        csvResponse(
          "streets",
          streetsCsv((await listStreets(region, login, query)).streets, query.separator),
        ),
    ),
    route({ method: "get", path: "/reports/access", roles, query: ofLog }, ({ region, login, query }) =>
      pageOfLog(region, login, { ...query, limit: query.limit ?? ACCESS_PAGE.usual }),
    ),
    route(
      { method: "get", path: "/reports/access.csv", roles, query: ofLog.extend(asCsv) },
      async ({ region, login, query }) => {
        const { entries, next } = await pageOfLog(region, login, query);
        if (next !== null && query.limit === undefined)
          throw new RegionError("REGION_BAD_REQUEST", {
            why: `the log has more than ${ACCESS_PAGE.most} entries`,
            fix: "name an area or a street, or read it in parts with limit and before",
          });
        return csvResponse("access-log", accessCsv(entries, query.separator));
      },
    ),
  ];
}

function pageOfLog(region: Region, login: Login, query: z.output<typeof ofLog>): Promise<AccessLog> {
  const { area, street = null, entry = null, before = null, limit = ACCESS_PAGE.most } = query;
  return accessLog(region, { areas: coveredAreas(login, area), streetId: street, entry, before, limit });
}

function downloadName(report: string, { from, to }: ReportPeriod): string {
  return `${report}-${from}-${to}`;
}
