/** Serves the invited visitors of a running agent. */
import { readFile } from "node:fs/promises";
import type { Config } from "../config/settings/schema.ts";
import { type InvitationModules, InvitationService } from "../founding/invitations/invitationService.ts";
import type { StartedAgent } from "../services/startAgent.ts";
import { addressesIn } from "./reachability.ts";

/** Starts serving visitors, and returns a function that stops it. */
export async function startInvitationService(
  { dataDirectory, genesisFile, relays }: Config,
  { ledger, changes }: StartedAgent,
  modules: Pick<InvitationModules, "reception" | "clock" | "logger">,
): Promise<() => Promise<void>> {
  const service = new InvitationService({
    ...modules,
    dataDirectory,
    ledger,
    changes,
    papers: async () => ({
      genesis: Uint8Array.from(await readFile(genesisFile)),
      addresses: Uint8Array.from((await addressesIn(dataDirectory).load()) ?? []),
      relays,
    }),
  });
  await service.start();
  return () => service.stop();
}
