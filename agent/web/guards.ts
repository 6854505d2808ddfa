/** Middleware for every request: host and origin checks, rate and size limits, and security headers. */

import type { Context, ErrorHandler, MiddlewareHandler } from "hono";
import { bodyLimit } from "hono/body-limit";
import type * as z from "zod";
import { LruCache } from "../base/lruCache.ts";
import { codeText } from "../codes/codes.ts";
import { type ErrorDetail, isAgentError } from "../core/errors.ts";
import type { Logger } from "../ports/logger.ts";
import { addressOf, type HttpsProxy, isFromOwnPage, remoteClient } from "./clients.ts";
import { isOwnHost } from "./hosts.ts";
import type { Refused } from "./lockout.ts";
import { codeOf } from "./pageError.ts";
import { searchDomains } from "./searchDomains.ts";

/**
 * The largest request holds an encrypted key of a few hundred bytes. A genesis is sent to `/street/v1/`,
 * which has its own limit.
 */
const MAX_BODY_BYTES = 32_768;
/** The rate limit for each IP address. Opening a page takes about 15 requests. */
export const MAX_REQUESTS = { burst: 600, perSecond: 60 } as const;
const MAX_COUNTED_ADDRESSES = 1_024;

export const CONTENT_SECURITY_POLICY =
  "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; manifest-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";
const DEFAULT_POLICIES = { "content-security-policy": CONTENT_SECURITY_POLICY, "cache-control": "no-store" };
const HEADERS = {
  "x-content-type-options": "nosniff",
  "x-frame-options": "DENY",
  "referrer-policy": "no-referrer",
  "cross-origin-resource-policy": "same-origin",
} as const;

export type RefusalStatus = 400 | 401 | 403 | 404 | 409 | 413 | 415 | 421 | 429 | 500 | 503;

/** Sends a JSON error response with a stable error code. */
export function refuse(
  context: Context,
  status: RefusalStatus,
  code: string,
  detail: Readonly<Record<string, unknown>> = {},
): Response {
  const text = codeText(code);
  return context.json({ code, message: text === null ? code : `${text.what}: ${text.next}`, detail }, status);
}

/** Refuses a request that exceeds a limit, and names that limit. */
export function refuseTooLong(context: Context, detail: { maxBytes: number; maxFiles?: number }): Response {
  const code = "PAGE_TOO_LONG";
  const files = detail.maxFiles === undefined ? "" : ` in at most ${detail.maxFiles} files`;
  const message = `${codeText(code)?.what}: send at most ${detail.maxBytes} bytes${files}`;
  return context.json({ code, message, detail }, 413);
}

/** Returns the handler that logs what a route has thrown, and sends its code. */
export function answerError(logger: Logger): ErrorHandler {
  return (error, context) => {
    if (isAgentError(error)) {
      logger.warn("page.request.refused", { path: context.req.path, code: error.code });
      return refuse(context, 409, error.code, jsonable(error.detail));
    }
    logger.error("page.request.failed", error, { path: context.req.path });
    return refuse(context, 500, codeOf(error));
  };
}

/**
 * Sends the response for a failed sign-in: 401 for incorrect credentials, or 429 during a lockout.
 *
 * @param wrong the error code for incorrect credentials
 */
export function rejectSignIn(context: Context, verdict: Refused, wrong: string, logger: Logger): Response {
  if (verdict.kind === "wrong") return refuse(context, 401, wrong, { triesLeft: verdict.triesLeft });
  const { seconds } = verdict;
  logger.warn("page.door.closed", { seconds });
  context.header("retry-after", String(seconds));
  return refuse(context, 429, "PAGE_DOOR_CLOSED", { seconds });
}

/**
 * Wraps a handler with validation of its JSON body. The error names the invalid fields but never their
 * values, which may include a passphrase.
 */
export function withValidBody<Asked>(
  schema: z.ZodType<Asked>,
  answer: (context: Context, asked: Asked) => Promise<Response>,
): (context: Context) => Promise<Response> {
  return async (context) => {
    const asked = schema.safeParse(await context.req.json().catch(() => undefined));
    if (asked.success) return answer(context, asked.data);
    return refuse(context, 400, "PAGE_BAD_REQUEST", {
      fields: asked.error.issues.map(({ path }) => path.join(".")),
    });
  };
}

/** Limits the request rate of each IP address with a leaky bucket. */
export function rateLimit(nowMs = () => performance.now()): MiddlewareHandler {
  const paidAtMs = new LruCache<string, number>(MAX_COUNTED_ADDRESSES);
  const costMs = 1_000 / MAX_REQUESTS.perSecond;
  return async (context, next) => {
    const address = addressOf(context);
    const debtMs = Math.max(0, (paidAtMs.get(address) ?? 0) - nowMs());
    if (Math.round(debtMs / costMs) >= MAX_REQUESTS.burst) {
      context.header("retry-after", "1");
      return refuse(context, 429, "PAGE_TOO_OFTEN");
    }
    paidAtMs.set(address, nowMs() + debtMs + costMs);
    return next();
  };
}

/** Adds the security headers, and disables caching. A handler may set its own policies for content and caching. */
export function safeHeaders(): MiddlewareHandler {
  return async (context, next) => {
    await next();
    for (const [name, value] of Object.entries(HEADERS)) context.header(name, value);
    for (const [name, value] of Object.entries(DEFAULT_POLICIES))
      if (!context.res.headers.has(name)) context.header(name, value);
  };
}

/**
 * Rejects requests for a host name that is neither local nor the proxy's, to prevent DNS rebinding. It also rejects
 * what a proxy other than the configured one forwards, because those visitors would pass as the local network.
 *
 * @param isCertified returns true for a name in the owner's certificate
 */
export function ownHostOnly(
  hostname: string,
  proxy: HttpsProxy | null,
  isCertified = (_name: string) => false,
): MiddlewareHandler {
  const proxyHost = proxy && new URL(proxy.origin).hostname;
  return async (context, next) => {
    const host = context.req.header("host")?.toLowerCase() ?? "";
    const name = host.replace(/:\d+$/, "");
    const isForProxy = name === proxyHost;
    const isForwarded = context.req.header("x-forwarded-for") !== undefined;
    const isMisrouted = proxy !== null && (isForProxy || isForwarded) && remoteClient(context) === null;
    if (!isMisrouted && (isForProxy || isOwnHost(host, hostname, searchDomains) || isCertified(name)))
      return next();
    const text = isMisrouted
      ? "This request did not come through the configured proxy. The proxy must send X-Forwarded-For, and connect from the address in page.proxy.\n"
      : `Open this gateway at http://${hostname}.local or by its IP address. Behind an HTTPS proxy, set page.origin in edso.yaml.\n`;
    return context.text(text, 421);
  };
}

/**
 * Prevents cross-site request forgery. Any request other than GET must come from our own origin and be JSON,
 * which a form on another site cannot send.
 */
export function ownPageOnly(): MiddlewareHandler {
  return async (context, next) => {
    if (context.req.method === "GET") return next();
    if (!isFromOwnPage(context)) return refuse(context, 403, "PAGE_FOREIGN_ORIGIN");
    const type = context.req.header("content-type")?.split(";", 1)[0]?.trim();
    return type === "application/json" ? next() : refuse(context, 415, "PAGE_NOT_JSON");
  };
}

/**
 * Rejects requests from browsers on the routes for other gateways. Gateways send no `Origin` header, whereas
 * browsers always send one when they post data. These routes are never served through the proxy.
 */
export function noBrowser(): MiddlewareHandler {
  return async (context, next) =>
    context.req.header("origin") === undefined && remoteClient(context) === null
      ? next()
      : refuse(context, 403, "PAGE_FOREIGN_ORIGIN");
}

export function limitBody(maxSize = MAX_BODY_BYTES): MiddlewareHandler {
  const limit = bodyLimit({ maxSize, onError: (context) => refuseTooLong(context, { maxBytes: maxSize }) });
  return (context, next) => {
    // The limit copies a request that states no length, and cannot copy the server's own kind of request.
    const { url, method, headers, body, signal } = context.req.raw;
    if (body !== null && !headers.has("content-length"))
      context.req.raw = new Request(url, { method, headers, body, signal, duplex: "half" } as RequestInit);
    return limit(context, next);
  };
}

function jsonable(detail: ErrorDetail): Readonly<Record<string, unknown>> {
  return Object.fromEntries(
    Object.entries(detail).map(([key, value]) => [key, typeof value === "bigint" ? String(value) : value]),
  );
}
