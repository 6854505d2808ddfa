/** Serves the local API on the web UI's port, with access control. */

import type { Context, Hono, MiddlewareHandler } from "hono";
import type { StreetView } from "../api/household/accounts.ts";
import { HOUSEHOLD_ENDPOINTS, HOUSEHOLD_EVENTS, OPEN_API_PATH } from "../api/household/endpoints.ts";
import type { NowView } from "../api/household/now.ts";
import { MAX_TRANSACTION_BYTES } from "../core/ledger/state/transaction.ts";
import { checkMoves } from "./access/movesCheck.ts";
import { visitorOf } from "./access/visitors.ts";
import { type Audience, audienceOf } from "./apiAudiences.ts";
import { addressOf, bearerKey, isFromOwnPage } from "./clients.ts";
import { answerDevice } from "./deviceKeyRoutes.ts";
import { streamEvents } from "./eventStream.ts";
import { limitBody, refuse } from "./guards.ts";
import { nowForGuests } from "./live/nowForGuests.ts";
import type { Visitor } from "./owner/owner.ts";
import { codeOf } from "./pageError.ts";
import type { PageParts } from "./pageParts.ts";

const FOR_LIGHT_NODES = /^\/api\/v1\/(headers|trail|pointers)\/\d+$/;

/**
 * Registers the API, metrics and health routes. Only the health checks and the OpenAPI document are public.
 */
export function serveApi(app: Hono, parts: PageParts): void {
  const answer = (context: Context) => parts.modules.household.api(context.req.raw);
  app.on("GET", ["/healthz", "/readyz", OPEN_API_PATH], answer);
  app.get("/metrics", allowed(parts), answer);
  app.use("/api/*", allowed(parts), limitBody(MAX_TRANSACTION_BYTES));
  app.get(HOUSEHOLD_EVENTS.path, (context) =>
    streamEvents(context, parts, () => streamedNow(context, parts)),
  );
  app.all("/api/*", answer);
}

/** Decides every request to the API, by the visitor's rights and the route's audience. */
function allowed(parts: PageParts): MiddlewareHandler {
  return async (context, next) => {
    const { method, path } = context.req;
    const visitor = await notedVisitor(context, parts);
    if (visitor === null) return notSignedIn(context);
    if (visitor.device !== undefined) return answerController(context, visitor.device, parts);

    const audience = audienceOf(method, path);
    if (audience === null) return refuse(context, 404, "API_NO_SUCH_ROUTE");

    const isLook = method === "GET" || method === "HEAD";
    if (!isLook && visitor.right !== "change") return refuse(context, 403, "PAGE_LOOK_ONLY");
    // Browsers send cookies automatically, so a change without an API key must come from our own origin.
    if (!isLook && visitor.as !== "key" && !isFromOwnPage(context))
      return refuse(context, 403, "PAGE_FOREIGN_ORIGIN");

    const refusal = await refusalOutside(audience, visitor, context, parts);
    if (refusal !== null) return refusal;
    if (isLook && path === HOUSEHOLD_ENDPOINTS.now.path) return context.json(await nowFor(visitor, parts));
    if (path === HOUSEHOLD_ENDPOINTS.street.path && visitor.scope !== "street")
      return ownTrades(context, parts);
    return next();
  };
}

/** Answers a device key, unless a move in its flat has ended it. */
async function answerController(context: Context, device: string, parts: PageParts): Promise<Response> {
  const fault = await checkMoves(parts).then(() => null, codeOf);
  if (fault !== null) return refuse(context, 503, fault);

  const hasEnded = (await notedVisitor(context, parts)) === null;
  return hasEnded ? notSignedIn(context) : answerDevice(context, device, parts.modules.household);
}

/** Refuses a visitor who does not belong to the audience. */
async function refusalOutside(
  audience: Audience,
  visitor: Visitor,
  context: Context,
  { modules }: PageParts,
): Promise<Response | null> {
  // A light node's key is recognised only on its own routes.
  if (visitor.scope === "street" || visitor.scope === "light" || audience === "site-guests") return null;
  if (audience === "street-keys") return refuse(context, 403, "PAGE_HOME_ONLY");
  if (visitor.as === "owner") return null;
  if (audience === "household" && visitor.as === "anybody") return refuse(context, 403, "PAGE_LOOK_ONLY");

  // A site's own trades and status describe its flats. They stay closed while it is not known whether there are any.
  const refusal = () =>
    visitor.as === "key" ? refuse(context, 403, "PAGE_HOME_ONLY") : notSignedIn(context);
  return modules.household.hasFlats().then(
    (hasFlats) => (hasFlats ? refusal() : null),
    (error) => refuse(context, 503, codeOf(error)),
  );
}

/** Answers the query for the street's trades with the totals, and with the energy of this home alone. */
async function ownTrades(context: Context, { modules: { household } }: PageParts): Promise<Response> {
  const response = await household.api(new Request(context.req.url));
  if (!response.ok) return response;

  const { homes, pairs, ...totals } = (await response.json()) as StreetView;
  const own = (await household.now()).home?.name;
  return context.json({
    ...totals,
    homes: homes.filter(({ name }) => name === own),
    pairs: pairs.filter(({ from, to }) => from === own || to === own),
  } satisfies StreetView);
}

async function nowFor(visitor: Visitor, { modules: { household } }: PageParts): Promise<NowView> {
  const now = limitedFor(visitor, await household.now());
  if (now.home === null || seesFlats(visitor)) return now;
  return (await household.hasFlats().catch(() => true)) ? withoutFlats(now) : now;
}

function limitedFor(visitor: Visitor, now: NowView): NowView {
  return visitor.as === "anybody" ? nowForGuests(now) : now;
}

function seesFlats(visitor: Visitor): boolean {
  return visitor.as === "owner" || visitor.scope === "street";
}

/** Removes what tells about the flats of a site, such as their devices. */
function withoutFlats(now: NowView): NowView {
  if (now.home === null) return now;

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
  const key = bearerKey(context);
  const light =
    key !== undefined && FOR_LIGHT_NODES.test(context.req.path) ? await owner.lightNode(key) : null;
  const limited = light ?? (key === undefined ? null : await owner.controller(key));
  const visitor = limited ?? (await visitorOf(context, parts, { key }));
  if (visitor !== null) accessLog.note(visitor, addressOf(context));
  return visitor;
}

/** Returns what the client of an event stream may see now, or null if it has lost its access. */
async function streamedNow(context: Context, parts: PageParts): Promise<NowView | null> {
  const { now, hasFlats } = await parts.modules.household.live.latest();
  const visitor = await notedVisitor(context, parts);
  if (visitor === null) return null;
  return limitedFor(visitor, hasFlats && !seesFlats(visitor) ? withoutFlats(now) : now);
}
