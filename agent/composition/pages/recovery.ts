/** Assembles the dependencies of the routes for backups, restores and the spare admin key. */

import manifest from "../../../package.json" with { type: "json" };
import { agentClient } from "../../adapters/http/client.ts";
import { loadKeys } from "../../adapters/signer/keyFiles.ts";
import { nodeVerifier } from "../../adapters/signer/nodeVerifier.ts";
import { SCRYPT_COST } from "../../app/backup/scryptCost.ts";
import { loadGatewayPaths } from "../../config/settings/partialLoad.ts";
import type { RecoveryModules } from "../../web/recovery/recoveryModules.ts";
import { configIn, socketOf } from "../founding.ts";
import type { PagePlace } from "./pagePlace.ts";

const disk = () => import("../disk.ts");
const gridAdminKeys = () => import("../gridAdminKeys.ts");

export function recoveryModules({ dataDirectory, configFile }: PagePlace): RecoveryModules {
  return {
    version: manifest.version,
    scryptCost: SCRYPT_COST,
    configFile: () => configFile ?? configIn(dataDirectory),
    agent: () =>
      agentClient(
        configFile === null ? socketOf(dataDirectory) : loadGatewayPaths(configFile, process.env).api.socket,
      ),
    verify: nodeVerifier().verify,
    loadIdentity: async (directory) => (await import("../identity.ts")).identityOf(await loadKeys(directory)),
    createVoteJournal: async (directory, key) => {
      const { createVoteJournal } = await import("../../adapters/journal/voteJournalAtStart.ts");
      return createVoteJournal((await disk()).voteJournalIn(directory), key);
    },
    openStore: async (directory) => (await disk()).storeIn(directory),
    packing: async () => (await import("../../adapters/records/packing.ts")).PACKING,
    generateAdmin: async (spare) => (await gridAdminKeys()).generateAdmin(spare),
    identityOf: async (secrets) => (await import("../identity.ts")).identityOf(secrets),
    openKeyFile: async (sealed, passphrase) => (await gridAdminKeys()).openAdmin(sealed, passphrase),
  };
}
