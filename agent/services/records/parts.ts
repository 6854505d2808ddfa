/** The components of the records service. */

import { AccessRequests } from "./accessRequests.ts";
import { Audit } from "./audit.ts";
import { Decisions } from "./decisions.ts";
import { ExternalCopy } from "./externalCopy.ts";
import { Holdings } from "./holdings.ts";
import { Inquiries } from "./inquiries.ts";
import { Receipts } from "./receipts.ts";
import type { RecordsModules } from "./recordsContext.ts";
import { Repair } from "./repair.ts";
import { RequestInbox } from "./requestInbox.ts";
import { Sealer } from "./sealer.ts";

export type RecordsParts = Awaited<ReturnType<typeof openParts>>;

/**
 * Creates the components of the records service and loads their stored state.
 *
 * @throws RecordsError `RECORDS_DISK`
 */
export async function openParts(modules: RecordsModules) {
  const holdings = new Holdings(modules);
  const copies = modules.outside.map((store) => new ExternalCopy(modules, store));
  const noted = {
    decisions: new Decisions(modules),
    requestInbox: new RequestInbox(modules),
    inquiries: new Inquiries(modules, holdings),
    audit: new Audit(modules),
    receipts: new Receipts(modules, holdings),
  };
  for (const part of [holdings.recordStore, ...copies, ...Object.values(noted)]) await part.open();
  const parts = { ...noted, holdings, copies, sealer: new Sealer(modules, holdings) };
  return { ...parts, repair: new Repair(modules, holdings), desk: new AccessRequests(modules, parts) };
}
