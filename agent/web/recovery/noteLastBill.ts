/** Passes the number of a restored site's last bill to its accounts. */

import { planLastBill } from "../../app/accounts/bills/planLastBill.ts";
import { AccountingTurns } from "../accounts/accountingTurns.ts";
import type { PageParts } from "../pageParts.ts";
import { SiteQueries } from "../site/siteQueries.ts";

/** @throws EntryError `ENTRY_INVALID` */
export function noteLastBill({ modules }: PageParts, typed: string): Promise<void> {
  const turns = new AccountingTurns(modules, new SiteQueries(modules.site, modules.dataDirectory));
  return turns.take(
    () => {},
    async (accounting) => (await planLastBill(accounting, typed)).commit(),
  );
}
