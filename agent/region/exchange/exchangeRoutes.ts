/**
 * The routes of the exchange between streets.
 *
 * @source docs/reference/region/exchange.md, "Routes"
 */

import * as z from "zod";
import { monthText, PRICE_FIELDS } from "../../config/stored/exchangeFiles.ts";
import type { AreaStatement, AreaTotals } from "../../core/exchange/statement.ts";
import { laterDate } from "../../input/calendar.ts";
import { csvResponse } from "../http/responses.ts";
import { type Route, route } from "../http/route.ts";
import { areaName, requireArea } from "../logins/areas.ts";
import { type Login, parseStreetId, type Region, ROLES, streetIdText } from "../region.ts";
import { logAccess, type Reading } from "../reports/accessLog.ts";
import { reasonText } from "../reports/reportRoutes.ts";
import { buildStatementFile } from "./buildStatementFile.ts";
import { previewTerms, stateTerms } from "./changeTerms.ts";
import type { AreaStatementPage, StreetLines } from "./exchangeApi.ts";
import { lockArea } from "./exchangeArea.ts";
import { areaCsv, streetCsv } from "./statementCsv.ts";
import { areaStatement, monthList, streetStatement } from "./statements.ts";
import { LAST_CLOSING_DAY, termsList } from "./terms.ts";

/** A month of 31 days in which the clocks go back has this many. */
const MAX_QUARTER_HOURS = 2_980;
const AREA = "/exchange/areas/:area";
const MONTH = `${AREA}/months/:month`;
const STREET = `${MONTH}/streets/:streetId`;
const SEPARATORS = { comma: ",", semicolon: ";", tab: "\t" } as const;
const MAX_SEARCH_LENGTH = 100;

const ofArea = z.strictObject({ area: areaName });
const ofMonth = ofArea.extend({ month: monthText });
const ofStreet = ofMonth.extend({
  streetId: z
    .string()
    .transform(parseStreetId)
    .pipe(z.number("must be a street's id of 13 hexadecimal digits")),
});
const count = z
  .string()
  .regex(/^\d{1,9}$/, "must be a whole number")
  .transform(Number);
const asCsv = z.strictObject({
  format: z.literal("csv"),
  separator: z.enum(["comma", "semicolon", "tab"]).default("comma"),
});
const asJson = z.strictObject({ format: z.literal("json").optional() });
const asPage = asJson.extend({
  search: z.string().max(MAX_SEARCH_LENGTH).default(""),
  name: z.string().max(MAX_SEARCH_LENGTH).optional(),
  offset: count.default(0),
  limit: count.optional(),
});
const termsBody = z.strictObject({
  fromMonth: monthText.optional(),
  ...PRICE_FIELDS,
  closingDay: z.int().min(1).max(LAST_CLOSING_DAY),
});
const fileBody = z.strictObject({ reason: reasonText });

export function exchangeRoutes(): readonly Route[] {
  return [...termsRoutes(), ...areaRoutes(), ...streetRoutes()];
}

function termsRoutes(): readonly Route[] {
  const path = `${AREA}/terms`;
  return [
    route(
      { method: "get", path, roles: ROLES, params: ofArea },
      async ({ region, login, params: { area } }) => {
        requireArea(login, area);
        return termsList(region.database, area);
      },
    ),
    route(
      { method: "post", path, roles: ["regulator"], params: ofArea, body: termsBody },
      ({ region, login, params, body }) => stateTerms(region, login, params.area, body),
    ),
    route(
      { method: "post", path: `${path}/preview`, roles: ["regulator"], params: ofArea, body: termsBody },
      async ({ region, login, params, body }) => {
        const preview = await previewTerms(region, login, params.area, body);
        for (const { month, streets } of preview.months) await logReading(region, login, month, streets);
        return preview;
      },
    ),
  ];
}

function areaRoutes(): readonly Route[] {
  const list = { method: "get", path: `${AREA}/months`, roles: ROLES, params: ofArea } as const;
  const one = {
    ...list,
    path: MONTH,
    params: ofMonth,
    query: z.discriminatedUnion("format", [asCsv, asPage]),
  };
  return [
    route(list, async ({ region, login, params: { area } }) => {
      requireArea(login, area);
      const list = await monthList(region, area);
      for (const { month } of list.months.filter(mayBeOfOneStreet))
        await logReading(region, login, month, soleStreetOf(await areaStatement(region, area, month)));
      return list;
    }),
    route(one, async ({ region, login, params: { area, month }, query }) => {
      requireArea(login, area);
      const statement = await areaStatement(region, area, month);
      if (query.format === "csv") {
        await logReading(region, login, month, statement.streets);
        return csvResponse(`exchange-${area}-${month}`, areaCsv(statement, SEPARATORS[query.separator]));
      }
      const search = query.search.toLowerCase();
      const found = statement.streets
        .filter(({ name }) => name === (query.name ?? name))
        .filter(({ name, streetId }) => streetId === search || name.toLowerCase().includes(search));
      const streets = found.slice(query.offset).slice(0, query.limit);
      await logReading(region, login, month, [...new Set([...streets, ...soleStreetOf(statement)])]);
      return { ...statement, streets, matching: found.length } satisfies AreaStatementPage;
    }),
  ];
}

/** Spares the list the statements of large areas. */
function mayBeOfOneStreet({ lines }: AreaTotals): boolean {
  return lines.every(({ includedQuarterHours }) => includedQuarterHours <= MAX_QUARTER_HOURS);
}

/** If only one street has figures, the area's totals are those figures. */
function soleStreetOf({ streets }: AreaStatement): AreaStatement["streets"] {
  const counted = streets.filter(({ lines }) =>
    lines.some(({ includedQuarterHours }) => includedQuarterHours !== 0),
  );
  return [streets, counted].find(({ length }) => length === 1) ?? [];
}

function streetRoutes(): readonly Route[] {
  const query = z.discriminatedUnion("format", [asCsv, asJson]);
  const one = { method: "get", path: STREET, roles: ROLES, params: ofStreet, query } as const;
  const file = {
    method: "get",
    path: `${STREET}/file`,
    roles: ["grid-admin", "regulator"],
    params: ofStreet,
  } as const;
  return [
    route(one, async ({ region, login, params, query }) => {
      requireArea(login, params.area);
      const statement = await region.database.transaction(async (queries) => {
        await lockArea(queries, params.area);
        return streetStatement(region, queries, params);
      });
      await logReading(region, login, params.month, [statement]);
      if (query.format !== "csv") return statement;
      return csvResponse(downloadName(params), streetCsv(statement, SEPARATORS[query.separator]));
    }),
    route(file, ({ region, login, params }) => fileResponse(region, login, params, null)),
    // A reason does not belong in a URL.
    route({ ...file, method: "post", body: fileBody }, ({ region, login, params, body }) =>
      fileResponse(region, login, params, body.reason),
    ),
  ];
}

async function fileResponse(
  region: Region,
  login: Login,
  params: z.infer<typeof ofStreet>,
  reason: string | null,
): Promise<Response> {
  requireArea(login, params.area);
  const built = await buildStatementFile(region, params);
  for (const { month } of built.months)
    await logReading(region, login, month, [built.statement], { report: "exchange-file", reason });
  return download(`${downloadName(params)}.json`, `${JSON.stringify(built)}\n`);
}

function downloadName({ streetId, month }: z.infer<typeof ofStreet>): string {
  return `exchange-${streetIdText(streetId)}-${month}`;
}

async function logReading(
  region: Region,
  login: Login,
  month: string,
  streets: readonly Pick<StreetLines, "streetId">[],
  what: Pick<Reading, "report" | "reason"> = { report: "exchange", reason: null },
): Promise<void> {
  const streetIds = streets.flatMap(({ streetId }) => parseStreetId(streetId) ?? []);
  const period = { from: `${month}-01`, to: `${laterDate(month, 1)}-01` };
  await logAccess(region, login, { ...what, streetIds, ...period });
}

function download(name: string, text: string): Response {
  return new Response(text, {
    headers: { "content-type": "application/json", "content-disposition": `attachment; filename="${name}"` },
  });
}
