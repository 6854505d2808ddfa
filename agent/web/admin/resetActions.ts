/** Previews and requests the reset of this gateway. Loaded on demand. */

import { headState } from "../../app/ledger/reader/states.ts";
import { previewReset, type ResetFacts, type ResetPreview, resetGateway } from "../../app/reset/planReset.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { showShortCode } from "../../core/membership/shortCode.ts";
import type { PageParts } from "../pageParts.ts";
import type { ResetRequest } from "./adminRequests.ts";

export async function resetView(parts: PageParts): Promise<ResetPreview> {
  return previewReset(await factsOf(parts));
}

/** Requests the reset, and returns the setup code for the next household. The old one is on the handover sheet. */
export async function reset(parts: PageParts, asked: ResetRequest): Promise<string> {
  const { household, claimCode } = parts.modules;
  return resetGateway(await factsOf(parts), asked, async () => {
    await household.files.renewSetupCode();
    return showShortCode(await claimCode());
  });
}

async function factsOf({ modules, installer }: PageParts): Promise<ResetFacts> {
  const { admin, site, dataDirectory } = modules;
  const [status, { self }] = await Promise.all([admin.agent().status(), admin.agent().treasurer()]);
  const context = await site.street();
  const state = await headState({ source: site.ledger, context });
  return {
    dataDirectory,
    status,
    state,
    next: contextOfNext(context, state),
    self: self as MemberId,
    ownsSettings: admin.ownsSettings(),
    hasUnsavedKey: (await installer.sealedKey()) !== null,
  };
}
