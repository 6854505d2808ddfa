/** Tells routes who has sent a request, and records that client's actions. */

import type { Context, MiddlewareHandler } from "hono";
import { type Audit, auditIn } from "../../app/access/audit.ts";
import { addressOf, remoteClient } from "../clients.ts";
import { refuse } from "../guards.ts";
import type { Visitor } from "../owner/owner.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import { sessionOf } from "./cookies.ts";
import type { Session } from "./sessions.ts";

/**
 * Identifies the client by its API key or its session. Viewing without a password is for the home network, so it
 * does not apply behind the proxy.
 *
 * @param session replaces that of the request, if the response starts or ends one
 */
export async function visitorOf(
  context: Context,
  { owner, sessions }: PageParts,
  { key, session }: { readonly key?: string | undefined; readonly session?: Session | null | undefined } = {},
): Promise<Visitor | null> {
  const own = session === undefined ? await sessionOf(context, sessions, "owner") : session;
  const visitor = await owner.visitor(own, key);
  return visitor?.as === "anybody" && remoteClient(context) !== null ? null : visitor;
}

export async function isOwner(context: Context, parts: PageParts): Promise<boolean> {
  return (await visitorOf(context, parts))?.as === "owner";
}

export async function isInstaller(context: Context, { sessions }: PageParts): Promise<boolean> {
  return (await sessionOf(context, sessions, "setup")) !== null;
}

/** The installer decides for the household only until it has a password. */
export async function actsForHousehold(context: Context, parts: PageParts): Promise<boolean> {
  const { password } = await parts.modules.household.files.choices();
  return password === null ? isInstaller(context, parts) : isOwner(context, parts);
}

export function ownerOrInstaller(parts: PageParts): MiddlewareHandler {
  return async (context, next) =>
    (await isInstaller(context, parts)) || (await isOwner(context, parts))
      ? next()
      : refuse(context, 401, "PAGE_NO_SESSION");
}

/** Each entry also goes to the system's log, where the web UI's user cannot change it. */
export function clientAudit({ dataDirectory, clock, logger }: PageModules, address?: string): Audit {
  return auditIn(dataDirectory, { address }, clock.nowMs, ({ atMs: _, ...entry }, error) => {
    logger.info("page.audit", JSON.parse(JSON.stringify(entry)));
    if (error !== null) logger.error("page.audit.unwritten", error);
  });
}

export function auditOf(context: Context, { modules }: PageParts): Audit {
  return clientAudit(modules, addressOf(context));
}
