/** Serves the invited visitors of a running agent, and follows its own admission. */
import { readFile } from "node:fs/promises";
import type { AdmissionWatch } from "../app/founding/invitations/admissionWatch.ts";
import { readInvitations } from "../app/founding/invitations/invitationFiles.ts";
import { type InvitationModules, InvitationService } from "../app/founding/invitations/invitationService.ts";
import { readOwnAdmission } from "../app/founding/invitations/ownAdmissionFiles.ts";
import type { Config } from "../config/settings/schema.ts";
import type { SignedTransaction } from "../core/ledger/state/transaction.ts";
import { enrolledMember } from "../core/membership/enrolment.ts";
import type { AgentModules } from "../services/agentModules.ts";
import type { Closers } from "../services/base/closers.ts";
import type { StartedAgent } from "../services/startAgent.ts";
import { addressesIn } from "./reachability.ts";

type Shared = Pick<AgentModules, "context" | "self" | "clock" | "logger" | "onRenew">;
type Watched = { readonly admission?: AdmissionWatch };

/** Adds the watch over this gateway's admission. A gateway that has been a member does not load it. */
export async function withAdmission<Modules extends Shared>(
  { dataDirectory }: Config,
  modules: Modules,
): Promise<Modules & Watched> {
  const self = modules.self.id;
  const isFounder = modules.context.genesis.members.some(({ body }) => enrolledMember(body) === self);
  if (isFounder || (await readOwnAdmission(dataDirectory))?.state === "active") return modules;
  const { openAdmissionWatch } = await import("./invitations.ts");
  return { ...modules, admission: await openAdmissionWatch(dataDirectory, { ...modules, self }) };
}

/** Returns the signed admissions that the stored invitations contain. */
export async function storedAdmissions({ dataDirectory }: Config): Promise<readonly SignedTransaction[]> {
  return (await readInvitations(dataDirectory)).flatMap(({ admission }) => admission?.signed ?? []);
}

/** Starts serving visitors and following this gateway's admission. Returns the function that lists joining homes. */
export async function startInvitationService(
  { dataDirectory, genesisFile, relays }: Config,
  { ledger, changes, view }: StartedAgent,
  modules: Shared & Watched & { readonly visitorAccess: InvitationModules["reception"] },
  closers: Closers,
): Promise<InvitationService["joining"]> {
  const service = new InvitationService({
    ...modules,
    reception: modules.visitorAccess,
    dataDirectory,
    ledger,
    changes,
    listChanges: () => view.changes.settledList(),
    papers: async () => ({
      genesis: Uint8Array.from(await readFile(genesisFile)),
      addresses: Uint8Array.from((await addressesIn(dataDirectory).load()) ?? []),
      relays,
    }),
  });
  await service.start();
  modules.admission?.start(ledger);
  closers.push(
    () => service.stop(),
    async () => modules.admission?.stop(),
  );
  return () => service.joining();
}
