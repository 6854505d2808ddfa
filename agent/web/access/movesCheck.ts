/** Applies a site's moves to the device keys, before such a key is accepted. */

import { endFormerTenantsKeys } from "../../app/access/tenantKeys.ts";
import { headState } from "../../app/ledger/reader/states.ts";
import type { PageParts } from "../pageParts.ts";
import { clientAudit } from "./visitors.ts";

/** Every controller asks at least once a minute, and reading the ledger's state for each would be wasteful. */
const FRESH_MS = 60_000;

const checkedAtMs = new WeakMap<PageParts, number>();

/** Ends the keys of former tenants, unless that was done within the last minute. It rejects if the agent is silent. */
export async function checkMoves(parts: PageParts): Promise<void> {
  const { household, site, clock } = parts.modules;
  const nowMs = clock.nowMs();
  if (Math.abs(nowMs - (checkedAtMs.get(parts) ?? Number.NEGATIVE_INFINITY)) < FRESH_MS) return;

  if (await household.hasFlats()) {
    const context = await site.street();
    const state = await headState({ source: site.ledger, context });
    const access = { files: household.files, audit: clientAudit(parts.modules) };
    const tenancies = { state, genesis: context.genesis };
    await parts.owner.change(() => endFormerTenantsKeys(access, tenancies, nowMs));
  }
  checkedAtMs.set(parts, nowMs);
}
