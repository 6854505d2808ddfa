/** Combines the routes into the HTTP application of an open region. */
import { Hono } from "hono";
import { isAgentError } from "../../core/errors.ts";
import { FailedAttempts } from "../logins/failedAttempts.ts";
import type { Region } from "../region.ts";
import { RegionError } from "../regionError.ts";
import type { RequestContext, RequestEnv } from "./requestContext.ts";
import { errorResponse, jsonResponse, statusOf } from "./responses.ts";
import type { Route } from "./route.ts";
import { ROUTES } from "./routes.ts";
import { securityHeaders } from "./securityHeaders.ts";

export type RegionApp = Hono<RequestEnv>;

/** A request that a route has answered. All of its texts come from fixed sets. */
export type Served = {
  /** The method and the path as declared, such as `GET /api/v1/streets/:id`. */
  readonly route: string;
  readonly status: number;
  readonly result: string | null;
  readonly seconds: number;
};

export type AppOptions = {
  readonly routes?: readonly Route[];
  readonly onServed?: (served: Served) => void;
};

/** Returns the application. Call it as `app.fetch(request, connection)`. */
export function regionApp(region: Region, options: AppOptions = {}): RegionApp {
  const { routes = ROUTES.flatMap((routesOf) => routesOf(region)), onServed } = options;
  const attempts = new FailedAttempts();
  const app = new Hono<RequestEnv>().use(securityHeaders);
  for (const { method, path, handle } of routes) {
    const route = `${method.toUpperCase()} ${path}`;
    app.on(method, path, async (context) => {
      const startMs = performance.now();
      context.set("region", region);
      context.set("attempts", attempts);
      const response = await answer(context, route, handle);
      const seconds = (performance.now() - startMs) / 1_000;
      onServed?.({ route, status: response.status, result: context.var.result ?? null, seconds });
      return response;
    });
  }
  return app.notFound((context) =>
    errorResponse(context, new RegionError("REGION_NOT_FOUND", { why: "no route has this path" }), false),
  );
}

async function answer(context: RequestContext, route: string, handle: Route["handle"]): Promise<Response> {
  try {
    const result = await handle(context);
    return result instanceof Response ? result : jsonResponse(context, result);
  } catch (error) {
    context.set("result", isAgentError(error) ? error.code : "UNEXPECTED");
    // The service logs an outage of the database once, and not for each request.
    if (statusOf(error) === 500) context.var.region.log.error("region.request.failed", error, { route });
    return errorResponse(context, error, context.var.login !== undefined);
  }
}
