/** Shows, reviews and signs the street's connection to a region. Loaded on demand. */

import type { RegionIdentity } from "../../api/regionIdentity.ts";
import type { Audited } from "../../app/access/audit.ts";
import { submitChanges } from "../../app/admin/submitChanges.ts";
import { ConnectError } from "../../app/region/connectError.ts";
import { type AskRegion, type LinkChange, type LinkPreview, planLink } from "../../app/region/planLink.ts";
import { connectionView, readLink } from "../../app/region/readLink.ts";
import { AgentError } from "../../core/errors.ts";
import { openGenesisFile } from "../../core/membership/genesisFile.ts";
import { publicGenesisFile } from "../../core/region/upload.ts";
import { AccountsError } from "../accounts/accountsError.ts";
import { Proofs, signerOn } from "../accounts/proofs.ts";
import type { Client } from "../clients.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { SignLinkRequest } from "./adminRequests.ts";
import type { RegionPageView } from "./adminViews.ts";

export async function regionPageView(modules: PageModules): Promise<RegionPageView> {
  const { admin, site } = modules;
  const view = await connectionView(admin.agent(), await site.street());
  return { ...view, signer: await signerOn(modules) };
}

/** Returns the file with which the region's GridAdmin adds the street, and a name for it. */
export async function publicGenesis({ site, gateway }: PageModules) {
  const file = openGenesisFile(await site.genesisFile(), gateway.verify);
  if (file.kind !== "accept") throw new AgentError(file.code);
  return { name: `${file.value.genesis.body.microgridId}.cbor`, bytes: publicGenesisFile(file.value) };
}

/** @throws as {@link planLink} does */
export async function reviewLink(modules: PageModules, change: LinkChange): Promise<LinkPreview> {
  return (await plan(modules, change)).preview;
}

/**
 * Signs what a review has shown, and returns the entry for the audit log. It asks the service again, and signs
 * nothing if its keys have changed.
 *
 * @throws AccountsError `PAGE_REVIEW_OUTDATED`; the errors of {@link Proofs} and {@link planLink}; ApiError
 */
export async function signLink(
  parts: PageParts,
  { change, hash, sealedKey, passphrase: secret }: SignLinkRequest,
  client: Client,
): Promise<Audited> {
  const { modules, installer } = parts;
  const proofs = new Proofs(parts);
  const admin = await proofs.adminOf(await proofs.proofFor(hash, { secret, sealedKey }, client));
  return installer.inTurn(async () => {
    const { preview, content, audited, ...signing } = await plan(modules, change);
    if (preview.hash !== hash) throw new AccountsError("PAGE_REVIEW_OUTDATED");
    const overtaken = () => new AccountsError("PAGE_REVIEW_OUTDATED");
    await submitChanges({ ...signing, admin, overtaken }, [await content(admin)]);
    return audited;
  });
}

async function plan({ admin, site, outbound }: PageModules, change: LinkChange) {
  const agent = admin.agent();
  const context = await site.street();
  const facts = await readLink(agent, context);
  const askRegion: AskRegion = async (address) => (await outbound("ask-region", address)) as RegionIdentity;
  const planned = await planLink({ genesis: context.genesis, facts, askRegion }, change);
  const { gridAdmin, regulator } = await agent.charter();
  if (planned.needsRegulator && regulator.key !== gridAdmin.key)
    throw new ConnectError("CONNECT_NEEDS_REGULATOR");
  return { ...planned, agent, context, sequence: facts.sequence };
}
