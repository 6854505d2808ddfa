/** The routes that need the billing code: a site's pages for tenants, and the accounts screens. */

import { join } from "node:path";
import type { Hono } from "hono";
import { MAX_UPLOAD_BYTES } from "../app/accounts/accountingViews.ts";
import { COMMUNITY_DIRECTORY } from "../config/stored/communityFile.ts";
import { isOwner } from "./access/visitors.ts";
import { AccountingTurns } from "./accounts/accountingTurns.ts";
import type { AccountsHost } from "./accounts/accountsHost.ts";
import { accountsRoutes } from "./accounts/accountsRoutes.ts";
import { communityVersion } from "./accounts/communityVersion.ts";
import { Proofs } from "./accounts/proofs.ts";
import type { PageParts } from "./pageParts.ts";
import { SiteQueries } from "./site/siteQueries.ts";
import { siteRoutes } from "./site/siteRoutes.ts";

/** Each group has its own reader of the accounts, so that no tenant waits for a job of the manager. */
export function billingRoutes(parts: PageParts, base: string): Readonly<Record<"site" | "accounts", Hono>> {
  const newReader = () => new SiteQueries(parts.modules.site, parts.modules.dataDirectory);
  const turns = new AccountingTurns(parts.modules, newReader());
  const host: AccountsHost = {
    outbound: parts.modules.outbound,
    logger: parts.modules.logger,
    work: parts.work,
    maxUploadBytes: MAX_UPLOAD_BYTES,
    proofs: new Proofs(parts),
    isOwner: (context) => isOwner(context, parts),
    version: () =>
      communityVersion(join(parts.modules.dataDirectory, COMMUNITY_DIRECTORY), parts.modules.clock.nowMs()),
    take: (report, act) => turns.take(report, act),
  };
  return {
    site: siteRoutes(parts, newReader(), `${base}/site`),
    accounts: accountsRoutes(host, `${base}/accounts`),
  };
}
