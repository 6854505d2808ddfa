/** Declares the routes of the service. A route states its roles and its input, so none can forget a check. */
import * as z from "zod";
import type { Login, Region, Role } from "../region.ts";
import { RegionError } from "../regionError.ts";
import { authenticate } from "./authenticate.ts";
import { jsonBody, paramsOf, queryOf } from "./input.ts";
import type { RequestContext } from "./requestContext.ts";

export const API_BASE = "/api/v1";
/** Enough for any form. A route that takes files states its own bound. */
const DEFAULT_BODY_BYTES = 65_536;
const NOTHING = z.strictObject({});

export type Method = "get" | "post" | "put" | "patch" | "delete";

/** A `Response` is sent as it is, and any other object as JSON. */
export type Answer = Response | object;

export type Route = {
  readonly method: Method;
  /** The whole path, in Hono's notation. */
  readonly path: string;
  /** Null for a route that needs no login. */
  readonly roles: readonly Role[] | null;
  readonly handle: (context: RequestContext) => Promise<Answer>;
};

/** Who may call a route, and with what. A route without a schema for its query refuses any query. */
export type RouteTerms<Params, Query, Body> = {
  readonly method: Method;
  /** The path below `/api/v1`, such as `/streets/:id`. */
  readonly path: string;
  readonly roles: readonly Role[];
  readonly params?: z.ZodType<Params>;
  readonly query?: z.ZodType<Query>;
  readonly body?: z.ZodType<Body>;
  readonly maxBodyBytes?: number;
};

/** A request that has passed all checks. */
export type CheckedRequest<Params, Query, Body> = {
  readonly region: Region;
  readonly login: Login;
  readonly params: Params;
  readonly query: Query;
  readonly body: Body;
  readonly context: RequestContext;
};

/** Declares a route for some roles. The body is read only after the login has been checked. */
export function route<Params = unknown, Query = unknown, Body = undefined>(
  terms: RouteTerms<Params, Query, Body>,
  answer: (request: CheckedRequest<Params, Query, Body>) => Promise<Answer>,
): Route {
  const { method, roles, maxBodyBytes = DEFAULT_BODY_BYTES } = terms;
  const handle = async (context: RequestContext): Promise<Answer> => {
    const login = await authenticate(context);
    context.set("login", login);
    if (!roles.includes(login.role))
      throw new RegionError("REGION_ROLE_FORBIDDEN", {
        why: `${login.name} has the role ${login.role}, and this needs ${roles.join(" or ")}`,
      });
    const params = paramsOf<unknown>(context, terms.params ?? NOTHING) as Params;
    const query = queryOf<unknown>(context, terms.query ?? NOTHING) as Query;
    const body = (terms.body && (await jsonBody(context, terms.body, maxBodyBytes))) as Body;
    return answer({ region: context.var.region, login, params, query, body, context });
  };
  return { method, path: `${API_BASE}${terms.path}`, roles, handle };
}

/** Declares a route that needs no login. Its path is the whole path, and it must bound and check its own input. */
export function publicRoute(
  { method, path }: Pick<Route, "method" | "path">,
  answer: (request: { readonly region: Region; readonly context: RequestContext }) => Promise<Answer>,
): Route {
  return { method, path, roles: null, handle: (context) => answer({ region: context.var.region, context }) };
}
