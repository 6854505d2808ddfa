/** Shows the owner who is signed in and what has happened, and ends sessions. */

import type { Context } from "hono";
import { type Audit, listAudit } from "../../app/access/audit.ts";
import { seriesOf } from "../../app/access/auditFiles.ts";
import type { AuditEntry } from "../../config/stored/auditEntry.ts";
import { readTenants } from "../../config/stored/tenantsFile.ts";
import type { SiteAccount } from "../../core/market/siteAccount.ts";
import { type HttpsView, httpsView } from "../https/httpsRoutes.ts";
import type { PageParts } from "../pageParts.ts";
import { sessionOf } from "./cookies.ts";
import type { Session, Sessions } from "./sessions.ts";

export type AccessView = {
  readonly https: HttpsView;
  /** Newest first. */
  readonly sessions: readonly (Omit<Session, "mark"> & { readonly isCurrent: boolean })[];
  /** The newest entries of each series of the audit log. */
  readonly entries: readonly AuditEntry[];
};

const MAX_ENTRIES_EACH = 50;

export async function accessView(context: Context, parts: PageParts): Promise<AccessView> {
  const { sessions, modules } = parts;
  const own = await sessionOf(context, sessions, "owner");
  const tenants = await readTenants(modules.dataDirectory);
  const isValid = (one: Session) =>
    one.role !== "tenant" || sessions.isFor(one, tenants[one.account as SiteAccount]?.code ?? "");
  const counts = new Map<string, number>();
  const isShown = (entry: AuditEntry) => {
    const count = (counts.get(seriesOf(entry)) ?? 0) + 1;
    counts.set(seriesOf(entry), count);
    return count <= MAX_ENTRIES_EACH;
  };
  return {
    https: await httpsView(context, parts),
    sessions: (await sessions.all())
      .filter(isValid)
      .map(({ mark: _, ...one }) => ({ ...one, isCurrent: one.id === own?.id }))
      .reverse(),
    entries: (await listAudit(modules.dataDirectory)).filter(isShown),
  };
}

export async function endSessions(sessions: Sessions, ids: readonly string[], audit: Audit): Promise<void> {
  const ended = (await sessions.all()).filter(({ id }) => ids.includes(id));
  await sessions.end(({ id }) => ids.includes(id));
  for (const { role, account } of ended) await audit({ action: "session-ended", role, subject: account });
}
