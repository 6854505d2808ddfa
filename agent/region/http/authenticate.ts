/** Finds the login of a request, from its bearer token or its session cookie. */
import { loginOfToken } from "../logins/logins.ts";
import { loginOfSession } from "../logins/sessions.ts";
import type { Login } from "../region.ts";
import { RegionError } from "../regionError.ts";
import type { RequestContext } from "./requestContext.ts";
import { sessionCookie } from "./sessionCookie.ts";

/**
 * Returns the login of a request. A bearer token takes precedence over a cookie.
 *
 * @throws RegionError `REGION_LOGIN_NEEDED`, `REGION_LOGIN_LOCKED`, `REGION_FOREIGN_ORIGIN`
 */
export async function authenticate(context: RequestContext): Promise<Login> {
  const authorization = context.req.header("authorization");
  // Any other scheme belongs to a proxy in front of the service.
  const token = /^bearer +(.*)$/i.exec(authorization ?? "")?.[1];
  if (token !== undefined) return checkedToken(context, token);
  const secret = sessionCookie(context);
  if (secret === undefined) throw new RegionError("REGION_LOGIN_NEEDED", { why: "the request has no token" });
  requireOwnOrigin(context);
  const login = await loginOfSession(context.var.region, secret);
  if (login === null) throw new RegionError("REGION_LOGIN_NEEDED", { why: "the session has ended" });
  return login;
}

/**
 * Returns the login of a token, and counts an invalid one against the client.
 *
 * @throws RegionError `REGION_LOGIN_NEEDED`, `REGION_LOGIN_LOCKED`
 */
export async function checkedToken(context: RequestContext, token: string): Promise<Login> {
  const { region, attempts } = context.var;
  const { client } = context.env;
  const retryAfterSeconds = attempts.lockedSeconds(client, region.now());
  if (retryAfterSeconds > 0) throw new RegionError("REGION_LOGIN_LOCKED", { retryAfterSeconds });
  const login = await loginOfToken(region, token);
  if (login !== null) return login;
  attempts.count(client, region.now());
  region.log.warn("region.login.refused", { client });
  throw new RegionError("REGION_LOGIN_NEEDED", { why: "the token is not valid" });
}

/**
 * Prevents cross-site request forgery. A browser says where a request comes from in `Sec-Fetch-Site`, and an older one
 * in `Origin`. A request with neither header is not another site's.
 *
 * @throws RegionError `REGION_FOREIGN_ORIGIN`
 */
export function requireOwnOrigin(context: RequestContext): void {
  const site = context.req.header("sec-fetch-site");
  const origin = context.req.header("origin");
  const own = `${context.env.isHttps ? "https" : "http"}://${new URL(context.req.url).host}`;
  const isOwn = site === undefined ? (origin ?? own) === own : site === "same-origin" || site === "none";
  if (!isOwn) throw new RegionError("REGION_FOREIGN_ORIGIN", { why: "the request came from another site" });
}
