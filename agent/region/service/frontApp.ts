/** Answers the health checks, and all requests while the region is not open. It passes the others on. */
import { Hono } from "hono";
import { codeText } from "../../codes/codes.ts";
import { encodeUploadAnswer } from "../../core/region/uploadAnswer.ts";
import type { RegionApp } from "../http/app.ts";
import type { RequestContext, RequestEnv } from "../http/requestContext.ts";
import { errorResponse } from "../http/responses.ts";
import { securityHeaders } from "../http/securityHeaders.ts";
import { type RegionMetrics, UPLOAD_ROUTE } from "./metrics.ts";
import { codeOf, type RegionSupervisor, type Running } from "./regionSupervisor.ts";

export type RunningRegion = Running & { readonly app: RegionApp };

export function frontApp(supervisor: RegionSupervisor<RunningRegion>, metrics: RegionMetrics): RegionApp {
  return new Hono<RequestEnv>()
    .use(securityHeaders)
    .get("/health/live", (context) => context.json({ status: "live" }))
    .get("/health/ready", async (context) => {
      const code = codeOf(await supervisor.failure());
      if (code === null) return context.json({ status: "ready" });
      return context.json({ status: "unavailable", code, message: codeText(code)?.what }, 503);
    })
    .all("*", (context) => supervisor.current().started.app.fetch(context.req.raw, context.env))
    .onError((failure, context) => unavailable(context, failure, metrics));
}

/** A gateway gets the cause in the format of an upload's answer, so that its status can name it. */
function unavailable(context: RequestContext, failure: unknown, metrics: RegionMetrics): Response {
  if (`${context.req.method} ${context.req.path}` !== UPLOAD_ROUTE)
    return errorResponse(context, failure, false);
  const code = codeOf(failure) ?? "";
  metrics.served({ route: UPLOAD_ROUTE, status: 503, result: code, seconds: 0 });
  const answer = encodeUploadAnswer({ refusal: { code, detail: "" }, wanted: null, transactions: [] });
  return context.body(new Uint8Array(answer), 503, { "content-type": "application/cbor" });
}
