/** The cookie of a browser's session. Over HTTPS it has the prefix `__Host-`, so that no other host can set it. */
import { deleteCookie, getCookie, setCookie } from "hono/cookie";
import { SESSION_MS } from "../logins/sessions.ts";
import type { RequestContext } from "./requestContext.ts";

const NAME = "edso_region";
const OPTIONS = { httpOnly: true, sameSite: "Strict", path: "/" } as const;

export function sessionCookie(context: RequestContext): string | undefined {
  return getCookie(context, NAME, context.env.isHttps ? "host" : undefined);
}

export function setSessionCookie(context: RequestContext, secret: string): void {
  setCookie(context, NAME, secret, { ...optionsOf(context), maxAge: SESSION_MS / 1_000 });
}

export function deleteSessionCookie(context: RequestContext): void {
  deleteCookie(context, NAME, optionsOf(context));
}

function optionsOf(context: RequestContext) {
  return context.env.isHttps ? ({ ...OPTIONS, prefix: "host", secure: true } as const) : OPTIONS;
}
