/** The headers that every response has. */
import type { MiddlewareHandler } from "hono";
import type { RequestEnv } from "./requestContext.ts";

const HEADERS = {
  "content-security-policy":
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
  "x-content-type-options": "nosniff",
  "x-frame-options": "DENY",
  "referrer-policy": "no-referrer",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
} as const;
/** One year. It leaves out subdomains, which may belong to other services. */
const HTTPS_ONLY = "max-age=31536000";

/** Adds the security headers, and disables caching unless the route has set its own policy. */
export const securityHeaders: MiddlewareHandler<RequestEnv> = async (context, next) => {
  await next();
  const { headers } = context.res;
  for (const [name, value] of Object.entries(HEADERS)) headers.set(name, value);
  if (context.env.isHttps) headers.set("strict-transport-security", HTTPS_ONLY);
  if (!headers.has("cache-control")) headers.set("cache-control", "no-store");
};
