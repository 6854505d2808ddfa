/** Serves the local API on the web UI's port, with access control, and the stream of live events. */

import type { ServerResponse } from "node:http";
import type { Context, Hono, MiddlewareHandler } from "hono";
import { streamSSE } from "hono/streaming";
import { CHANGE_ENDPOINTS } from "../api/changes.ts";
import { HOUSEHOLD_ENDPOINTS, HOUSEHOLD_EVENTS, OPEN_API_PATH } from "../api/household/endpoints.ts";
import type { NowView } from "../api/household/now.ts";
import { RECORD_ENDPOINTS } from "../api/recordEndpoints.ts";
import { onTick } from "../base/ticks.ts";
import { after, monotonicMs } from "../base/timers.ts";
import { MAX_TRANSACTION_BYTES } from "../core/ledger/state/transaction.ts";
import { visitorOf } from "./access/visitors.ts";
import { addressOf, isFromOwnPage } from "./clients.ts";
import { answerDevice } from "./deviceKeyRoutes.ts";
import { limitBody, refuse } from "./guards.ts";
import type { Visitor } from "./owner/owner.ts";
import { codeOf } from "./pageError.ts";
import type { PageParts } from "./pageParts.ts";

const EVENT_EVERY_MS = 1_000;

const FOR_LIGHT_NODES = /^\/api\/v1\/(headers|trail|pointers)\/\d+$/;
/**
 * The only routes that a site opens without a password. They describe the prices and this gateway's own meters,
 * whereas blocks, trades, balances and the status describe flats.
 */
const WITHOUT_FLATS: readonly string[] = [
  HOUSEHOLD_EVENTS,
  HOUSEHOLD_ENDPOINTS.now,
  HOUSEHOLD_ENDPOINTS.prices,
  HOUSEHOLD_ENDPOINTS.sums,
].map(({ path }) => path);
/** The access log has the Regulator's reasons for reading records, and the changes have payments and votes. */
const NEVER_ANONYMOUS: readonly string[] = [RECORD_ENDPOINTS.access.path, CHANGE_ENDPOINTS.changes.path];
/** The maximum number of event streams in total and per device, so that one device cannot use them all. */
export const MAX_EVENT_STREAMS = { all: 200, each: 128 } as const;

/**
 * Registers the API, metrics and health routes. Only the health checks and the OpenAPI document are public.
 */
export function serveApi(app: Hono, parts: PageParts): void {
  const answer = (context: Context) => parts.modules.household.api(context.req.raw);
  app.on("GET", ["/healthz", "/readyz", OPEN_API_PATH], answer);
  app.get("/metrics", allowed(parts), answer);
  app.use("/api/*", allowed(parts), limitBody(MAX_TRANSACTION_BYTES));
  app.get(HOUSEHOLD_EVENTS.path, (context) => events(context, parts));
  app.all("/api/*", answer);
}

function allowed(parts: PageParts): MiddlewareHandler {
  return async (context, next) => {
    const { req } = context;
    const visitor = await notedVisitor(context, parts);
    if (visitor === null) return notSignedIn(context);
    if (visitor.device !== undefined) return answerDevice(context, visitor.device, parts.modules.household);
    const isLook = req.method === "GET" || req.method === "HEAD";
    if (isLook && visitor.as !== "anybody") return next();
    if (isLook && req.path === HOUSEHOLD_ENDPOINTS.now.path)
      return context.json(await nowFor(visitor, parts));
    if (isLook && !NEVER_ANONYMOUS.includes(req.path)) return (await refusalOnSite(context, parts)) ?? next();
    if (visitor.right !== "change") return refuse(context, 403, "PAGE_LOOK_ONLY");
    // Browsers send cookies automatically, so a request without an API key must come from our own origin.
    const isMeant = visitor.as === "key" || isFromOwnPage(context);
    return isMeant ? next() : refuse(context, 403, "PAGE_FOREIGN_ORIGIN");
  };
}

/** Refuses an anonymous request that could show a flat, and any such request while that is not known. */
async function refusalOnSite(context: Context, { modules }: PageParts): Promise<Response | null> {
  if (WITHOUT_FLATS.includes(context.req.path)) return null;
  return modules.household.hasFlats().then(
    (hasFlats) => (hasFlats ? notSignedIn(context) : null),
    (error) => refuse(context, 503, codeOf(error)),
  );
}

/** Returns the present state. On a site, the devices belong to flats, so an anonymous visitor does not see them. */
async function nowFor(visitor: Visitor, { modules: { household } }: PageParts): Promise<NowView> {
  const now = await household.now();
  if (now.home === null || visitor.as !== "anybody" || !(await household.hasFlats().catch(() => true)))
    return now;
  const { surplus: _surplus, boostRelay: _boostRelay, uploads: _uploads, ...home } = now.home;
  // This note would tell that a flat is empty.
  const health = now.health.map((one) => ({
    ...one,
    causes: one.causes.filter(({ code }) => code !== "METER_UNCHANGED"),
  }));
  return { ...now, home, health };
}

function notSignedIn(context: Context): Response {
  context.header("www-authenticate", "Bearer");
  return refuse(context, 401, "PAGE_NOT_SIGNED_IN");
}

async function notedVisitor(context: Context, parts: PageParts): Promise<Visitor | null> {
  const { owner, accessLog } = parts;
  const key = context.req.header("authorization")?.replace(/^bearer +/i, "");
  const light =
    key !== undefined && FOR_LIGHT_NODES.test(context.req.path) ? await owner.lightNode(key) : null;
  const limited = light ?? (key === undefined ? null : await owner.controller(key));
  const visitor = limited ?? (await visitorOf(context, parts, { key }));
  if (visitor !== null) accessLog.note(visitor, addressOf(context));
  return visitor;
}

/**
 * Streams live events until the client disconnects or loses its access. Each event is built only after the
 * previous one was sent, so events do not queue up for a slow client.
 */
function events(context: Context, parts: PageParts): Response {
  const { eventClients } = parts;
  const { outgoing } = context.env;
  const address = addressOf(context);
  if (context.req.method === "HEAD" || outgoing.destroyed) return context.body(null);
  const own = eventClients.filter((one) => one === address).length;
  if (eventClients.length >= MAX_EVENT_STREAMS.all || own >= MAX_EVENT_STREAMS.each)
    return refuse(context, 503, "PAGE_BUSY");
  eventClients.push(address);
  outgoing.once("close", () => eventClients.splice(eventClients.indexOf(address), 1));
  // Without this header, nginx holds events back until its buffer is full.
  context.header("x-accel-buffering", "no");
  return streamSSE(context, async (stream) => {
    while (!outgoing.destroyed) {
      const visitor = await notedVisitor(context, parts);
      if (visitor === null) return;
      await stream.writeSSE({ data: JSON.stringify(await nowFor(visitor, parts)) });
      await nextEvent(outgoing);
    }
  });
}

/**
 * Waits for the next tick. All clients share the same tick, so that one request to the agent serves them all.
 */
function nextEvent(outgoing: ServerResponse): Promise<void> {
  if (outgoing.destroyed) return Promise.resolve();
  return new Promise((resolve) => {
    const end = () => {
      cancel();
      outgoing.off("close", end);
      resolve();
    };
    const cancel = onTick({ after, monotonicMs }, EVENT_EVERY_MS, end);
    outgoing.once("close", end);
  });
}
