/** The routes with which the GridAdmin manages the streets, and with which the Regulator finds one. */
import { setImmediate } from "node:timers/promises";
import * as z from "zod";
import { codeText } from "../../codes/codes.ts";
import { isAgentError } from "../../core/errors.ts";
import { isDisplayName, MAX_DISPLAY_NAME } from "../../core/membership/displayName.ts";
import { statusOf } from "../http/responses.ts";
import { type Route, route } from "../http/route.ts";
import { forksOf } from "../ingest/forkEvidence.ts";
import { areaName, requireArea } from "../logins/areas.ts";
import { type Login, parseStreetId, type Region } from "../region.ts";
import { addStreet } from "./addStreet.ts";
import { changeStreet, keepBranch, removeStreet } from "./changeStreet.ts";
import { listStreets, showStreet } from "./listStreets.ts";
import {
  type AddedStreet,
  type AddStreetsRequest,
  type AddStreetsResult,
  BRANCHES,
  FILTERS,
  type ForkEvidence,
  MAX_ADDED,
  MAX_PAGE,
  type RefusedStreet,
  type StreetNameList,
} from "./streetsApi.ts";

const roles = ["grid-admin"] as const;
const DEFAULT_PAGE = 50;

const streetName = z
  .string()
  .refine(
    (text) => text !== "" && isDisplayName(text),
    `must be 1 to ${MAX_DISPLAY_NAME} printable characters with a letter or digit, and without extra spaces`,
  );
const params = z.strictObject({
  id: z
    .string()
    .transform(parseStreetId)
    .pipe(z.number("must be the 13 hexadecimal digits of a street's id")),
});
const whole = (min: number, max: number) =>
  z.string().regex(/^\d+$/).transform(Number).pipe(z.int().min(min).max(max));
const page = z.strictObject({
  area: areaName.optional(),
  search: z.string().max(100).optional(),
  offset: whole(0, Number.MAX_SAFE_INTEGER).optional(),
  limit: whole(1, MAX_PAGE).default(DEFAULT_PAGE),
});
const added = z.strictObject({
  area: areaName,
  streets: z
    .array(z.strictObject({ genesis: z.base64(), name: streetName.optional() }))
    .min(1)
    .max(MAX_ADDED.streets),
});
const change = z
  .strictObject({ name: streetName, area: areaName, isGapAllowed: z.boolean() })
  .partial()
  .refine((given) => Object.keys(given).length > 0, "there is nothing to change");

export function streetRoutes(): readonly Route[] {
  return [...listRoutes(), ...changeRoutes()];
}

function listRoutes(): readonly Route[] {
  return [
    route(
      { method: "get", path: "/streets", roles, query: page.extend({ filter: z.enum(FILTERS).optional() }) },
      ({ region, login, query }) => listStreets(region, login, query),
    ),
    route(
      { method: "get", path: "/street-names", roles: ["grid-admin", "regulator"], query: page },
      async ({ region, login, query }): Promise<StreetNameList> => {
        const { streets, total } = await listStreets(region, login, query);
        return { streets: streets.map(({ id, name, area }) => ({ id, name, area })), total };
      },
    ),
    route({ method: "get", path: "/streets/:id", roles, params }, ({ region, login, params: { id } }) =>
      showStreet(region, login, id),
    ),
    route(
      { method: "get", path: "/streets/:id/fork", roles, params },
      async ({ region, login, params: { id } }): Promise<ForkEvidence> => ({
        street: await showStreet(region, login, id),
        forks: await forksOf(region.database, id),
      }),
    ),
  ];
}

function changeRoutes(): readonly Route[] {
  const branch = z.strictObject({ keep: z.enum(BRANCHES) });
  return [
    route(
      { method: "post", path: "/streets", roles, body: added, maxBodyBytes: 2 * MAX_ADDED.bytes },
      ({ region, login, body }) => addStreets(region, login, body),
    ),
    route(
      { method: "patch", path: "/streets/:id", roles, params, body: change },
      async ({ region, login, params: { id }, body }) => {
        await changeStreet(region, login, id, body);
        return showStreet(region, login, id);
      },
    ),
    route(
      { method: "delete", path: "/streets/:id", roles, params },
      async ({ region, login, params: { id } }) => {
        const { name, area, id: text } = await showStreet(region, login, id);
        await removeStreet(region, login, id);
        return { id: text, name, area };
      },
    ),
    route(
      { method: "post", path: "/streets/:id/fork", roles, params, body: branch },
      async ({ region, login, params: { id }, body }) => {
        await keepBranch(region, login, id, body.keep);
        return showStreet(region, login, id);
      },
    ),
  ];
}

async function addStreets(
  region: Region,
  login: Login,
  { area, streets }: AddStreetsRequest,
): Promise<AddStreetsResult> {
  requireArea(login, area);
  const results: (AddedStreet | RefusedStreet)[] = [];
  for (const { genesis, name } of streets) {
    const given = { genesis: new Uint8Array(Buffer.from(genesis, "base64")), area, name };
    results.push(await addStreet(region, given, login).catch(refusalOf));
    // PGlite never waits for I/O, so uploads would otherwise wait for the whole request.
    await setImmediate();
  }
  return { streets: results };
}

/** A failure of the service itself ends the request. */
function refusalOf(error: unknown): RefusedStreet {
  if (!isAgentError(error) || (error.code.startsWith("REGION_") && statusOf(error) >= 500)) throw error;
  const message = [codeText(error.code)?.what, error.detail.why].filter(Boolean).join(": ");
  return { result: "refused", code: error.code, message };
}
