/** The routes that need the billing code: a site's pages for tenants, and the accounts screens. */
import type { Hono } from "hono";
import { accountsRoutes } from "./accounts/accountsRoutes.ts";
import type { PageParts } from "./pageParts.ts";
import { SiteQueries } from "./site/siteQueries.ts";
import { siteRoutes } from "./site/siteRoutes.ts";

/** Both groups share one reader of the accounts, so that the daily summaries are held and written once. */
export function billingRoutes(parts: PageParts, base: string): Readonly<Record<"site" | "accounts", Hono>> {
  const queries = new SiteQueries(parts.modules.site, parts.modules.dataDirectory);
  return {
    site: siteRoutes(parts, queries, `${base}/site`),
    accounts: accountsRoutes(parts, queries, `${base}/accounts`),
  };
}
