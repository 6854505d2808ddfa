/** Connects a browser with its sessions through cookies. */

import type { Context } from "hono";
import { deleteCookie, getCookie, setCookie } from "hono/cookie";
import type { SessionRole } from "../../config/stored/auditEntry.ts";
import { addressOf, isEncrypted, isPrivate } from "../clients.ts";
import { SESSION_MS, type Session, type Sessions } from "./sessions.ts";

const OPTIONS = { httpOnly: true, sameSite: "Strict", path: "/" } as const;
/** The first match counts, because each browser also names those from which it descends. */
const BROWSERS = {
  Edg: "Edge",
  SamsungBrowser: "Samsung Internet",
  "Firefox|FxiOS": "Firefox",
  "Chrome|CriOS": "Chrome",
  Safari: "Safari",
};
const SYSTEMS = {
  iPhone: "iPhone",
  iPad: "iPad",
  Android: "Android",
  Windows: "Windows",
  Macintosh: "Mac",
  Linux: "Linux",
};

type Holder = Pick<Session, "role" | "account">;

/** Returns the browser's session of one kind, or null. Plain HTTP has none. The caller checks its credential. */
export async function sessionOf(
  context: Context,
  sessions: Sessions,
  role: SessionRole,
): Promise<Session | null> {
  if (!isPrivate(context)) return null;
  return sessions.find(getCookie(context, sessionCookieName(context, role), prefixOf(context)), role);
}

/** Starts a session in the browser that sent the request, in place of its previous one. */
export async function startSession(
  context: Context,
  sessions: Sessions,
  holder: Holder,
  credential = "",
): Promise<Session | null> {
  const previous = await sessionOf(context, sessions, holder.role);
  const address = addressOf(context);
  const token = await sessions.start({ ...holder, address, device: deviceOf(context) }, credential, previous);
  setCookie(context, sessionCookieName(context, holder.role), token, {
    ...optionsOf(context),
    maxAge: SESSION_MS[holder.role] / 1_000,
  });
  return sessions.find(token, holder.role);
}

/** Ends the browser's session, and returns it. */
export async function endSession(
  context: Context,
  sessions: Sessions,
  role: SessionRole,
): Promise<Session | null> {
  const session = await sessionOf(context, sessions, role);
  deleteCookie(context, sessionCookieName(context, role), optionsOf(context));
  if (session !== null) await sessions.end(({ id }) => id === session.id);
  return session;
}

/** Browsers share cookies between the ports of a host, and several gateways may run on one computer. */
function sessionCookieName(context: Context, role: SessionRole): string {
  return role === "setup" ? "edso_session" : `edso_${role}${new URL(context.req.url).port}`;
}

/** Over HTTPS a cookie is `Secure`, and has the prefix `__Host-` so that no other host can set it. */
function optionsOf(context: Context) {
  const prefix = prefixOf(context);
  return prefix === undefined ? OPTIONS : { ...OPTIONS, prefix, secure: true };
}

function prefixOf(context: Context): "host" | undefined {
  return isEncrypted(context) ? "host" : undefined;
}

/** Returns a text such as `Safari, iPhone`, by which the owner can tell sessions apart. */
function deviceOf(context: Context): string {
  const agent = context.req.header("user-agent") ?? "";
  return [BROWSERS, SYSTEMS]
    .flatMap((names) => Object.entries(names).find(([pattern]) => new RegExp(pattern).test(agent))?.[1] ?? [])
    .join(", ");
}
