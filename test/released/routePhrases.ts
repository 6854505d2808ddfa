/** The routes of the local API and of the web UI's server, with the fields of their requests and responses. */

import { Hono } from "hono";
import { type ApiModules, createApi } from "../../agent/adapters/http/api.ts";
import { type NetworkApiModules, networkApi } from "../../agent/adapters/http/networkApi.ts";
import { commitEvent } from "../../agent/api/endpoints.ts";
import { openApi } from "../../agent/api/openApi.ts";
import {
  FounderRequestHandler,
  type FounderRequestOptions,
} from "../../agent/app/founding/founderRequestHandler.ts";
import type { AccountsHost } from "../../agent/web/accounts/accountsHost.ts";
import { accountsRoutes } from "../../agent/web/accounts/accountsRoutes.ts";
import type { PageParts } from "../../agent/web/pageParts.ts";
import { pageRoutes } from "../../agent/web/routes.ts";
import type { SiteQueries } from "../../agent/web/site/siteQueries.ts";
import { siteRoutes } from "../../agent/web/site/siteRoutes.ts";
import type { Schema } from "./jsonSchema.ts";
import { outputPhrases } from "./outputPhrases.ts";
import { inputSchema, rejectingSchema } from "./rejectingSchema.ts";
import { settingPhrases } from "./settingPhrases.ts";
import type { Surface } from "./surface.ts";

type Route = Hono["routes"][number];
type Body = { readonly content?: Readonly<Record<string, { readonly schema?: Schema }>> };

/** The part of an OpenAPI operation that clients depend on. */
type Operation = {
  readonly parameters?: readonly { name: string; in: string; required: boolean; schema: Schema }[];
  readonly requestBody?: Body;
  readonly responses: Readonly<Record<string, Body>>;
  readonly security?: readonly { readonly key: readonly string[] }[];
};

/** The web UI's server mounts the routes of a site and of the accounts screens here on first use. */
const SITE_PATH = "/page/v1/site";
const ACCOUNTS_PATH = "/page/v1/accounts";
/** The routes by which gateways found a street. A `switch` serves them, so they cannot be listed. */
const FOUNDING_PATHS = ["name", "hello", "code", "renew", "terms", "genesis"].map(
  (name) => `/street/v1/${name}`,
);
const NOT_FOUND = 404;

/** A stub for every module that a route uses. Each property and each call returns the stub itself. */
export const STUB: unknown = new Proxy(() => {}, {
  get: (_target, key) => (typeof key === "symbol" || key === "then" ? undefined : STUB),
  apply: () => STUB,
});

/** Returns the phrases of every route. No socket is opened. */
export async function routePhrases(): Promise<Surface> {
  const local = endpointsOf(createApi(STUB as ApiModules));
  return {
    ...Object.fromEntries(local.map((route) => [`endpoint ${nameOf(route)} of the local API`, ""])),
    ...outputPhrases(inputSchema(commitEvent), "an event of GET /api/v1/commits"),
    ...describedPhrases(),
    ...(await webPhrases()),
    ...(await handedOnPhrases()),
  };
}

function describedPhrases(): Surface {
  const { paths, components, security } = openApi("0.0.0");
  const operations = Object.entries(paths).flatMap(([path, methods]) =>
    Object.entries<Operation>(methods as Record<string, Operation>).map(([method, operation]) =>
      operationPhrases({ security, ...operation }, nameOf({ method, path })),
    ),
  );
  const refusal = responsePhrases(components.responses.refused as Body, "a refusal of the API");
  return Object.assign({}, ...operations, refusal);
}

function operationPhrases(
  { parameters = [], requestBody, responses, security }: Operation,
  name: string,
): Surface {
  const query = parameters.filter((parameter) => parameter.in === "query");
  const querySchema = {
    properties: Object.fromEntries(query.map((parameter) => [parameter.name, parameter.schema])),
    required: query.filter(({ required }) => required).map((parameter) => parameter.name),
  };
  const rights = security?.flatMap(({ key }) => key).join(", ");
  const requests = Object.entries(requestBody?.content ?? {}).map(([type, { schema = {} }]) => ({
    [`media type ${type} of the request of ${name}`]: "",
    ...settingPhrases(schema, `the request of ${name}`),
  }));
  return Object.assign(
    { [`endpoint ${name} of the OpenAPI document`]: `rights: ${rights || "none"}` },
    settingPhrases(querySchema, `the query of ${name}`),
    ...requests,
    ...Object.entries(responses).map(([status, body]) =>
      responsePhrases(body, `response ${status} of ${name}`),
    ),
  );
}

function responsePhrases({ content = {} }: Body, name: string): Surface {
  const found = Object.entries(content).map(([type, { schema = {} }]) => ({
    [`media type ${type} of ${name}`]: "",
    ...outputPhrases(schema, name),
  }));
  return Object.assign({}, ...found);
}

async function webPhrases(): Promise<Surface> {
  const modules = new Proxy({}, { get: (_, key) => (key === "proxy" ? null : STUB) });
  const stubs = { modules, memory: STUB, installer: STUB, visits: STUB, sessions: STUB };
  const owner = { visitor: async () => ({ as: "owner" }) };
  const parts = { ...stubs, owner, assets: [], eventClients: [] } as unknown as PageParts;
  const found: Surface[] = [];
  const queries = STUB as SiteQueries;
  const apps = [
    pageRoutes(parts),
    siteRoutes(parts, queries, SITE_PATH),
    accountsRoutes(
      { isOwner: async () => true, maxUploadBytes: 1 } as unknown as AccountsHost,
      ACCOUNTS_PATH,
    ),
  ];
  for (const route of apps.flatMap(endpointsOf)) {
    found.push({ [`endpoint ${nameOf(route)} of the web UI`]: "" });
    if (route.path.startsWith("/page/")) found.push(await requestPhrases(route));
  }
  return Object.assign({}, ...found);
}

/** Calls the route's handler with a body that its schema rejects, and with a query that records which keys are read. */
async function requestPhrases(route: Route): Promise<Surface> {
  const { method, path, handler } = route;
  const keys: string[] = [];
  const query = new Proxy({}, { get: (_target, key) => void keys.push(String(key)) });
  const app = new Hono().onError((_error, context) => context.body(null, 500));
  app.on(method, path, (context, next) => {
    Object.assign(context.req, { json: async () => 0, query: () => query });
    return handler(context, next);
  });
  const schema = await rejectingSchema(() => app.request(path, { method }, { incoming: {} }));
  return {
    ...(schema === null ? {} : settingPhrases(schema, `the request of ${nameOf(route)}`)),
    ...Object.fromEntries(keys.map((key) => [`setting ${key} of the query of ${nameOf(route)}`, ""])),
  };
}

/**
 * The web UI's server forwards these routes to functions that have no route list. A route exists unless they answer
 * 404.
 */
async function handedOnPhrases(): Promise<Surface> {
  const socketPath = () => {
    throw new Error("no agent runs");
  };
  const api = networkApi({ version: "0.0.0", household: STUB, socketPath } as NetworkApiModules);
  const founder = new FounderRequestHandler(STUB as FounderRequestOptions);
  const names: string[] = [];
  const note = async (name: string, answer: Promise<{ readonly status: number }>) => {
    if ((await answer.catch(() => null))?.status !== NOT_FOUND) names.push(name);
  };
  for (const [path, methods] of Object.entries(openApi("0.0.0").paths))
    for (const method of Object.keys(methods))
      await note(nameOf({ method, path }), api(new Request(`http://localhost${path}`, { method })));
  for (const path of FOUNDING_PATHS)
    await note(`POST ${path}`, founder.handle("POST", path, new Uint8Array(), "127.0.0.1"));
  return Object.fromEntries(names.map((name) => [`endpoint ${name} of the web UI`, ""]));
}

/** Middleware and wildcards are implementation details, and are omitted. */
export function endpointsOf({ routes }: Pick<Hono, "routes">): readonly Route[] {
  return routes.filter(({ method }) => method !== "ALL");
}

/** A client does not see the name of a path parameter, so the phrase leaves it out. */
export function nameOf({ method, path }: Pick<Route, "method" | "path">): string {
  return `${method.toUpperCase()} ${path.replace(/:\w+|\{\w+\}/g, "{}")}`;
}
