/** `edso admin` in the regional service's program. It has only the key commands, which need no street. */
import { Command } from "commander";
import { openSigner } from "../../adapters/signer/fileSigner.ts";
import { createKeys, loadKeys } from "../../adapters/signer/keyFiles.ts";
import { openAdminKey, sealAdminKey } from "../../app/admin/sealedAdminKey.ts";
import { SCRYPT_COST } from "../../app/backup/scryptCost.ts";
import type { KeyDependencies } from "../../cli/shared/keys/keyDependencies.ts";
import { publicKeyCommands } from "../../cli/shared/keys/publicKeyCommands.ts";
import { sealCommand } from "../../cli/shared/keys/seal.ts";
import { unsealCommand } from "../../cli/shared/keys/unseal.ts";
import type { RegionDependencies } from "./dependencies.ts";

export function adminCommand({ terminal }: RegionDependencies): Command {
  const keys: KeyDependencies = {
    terminal,
    createKeys,
    loadIdentity: async (directory) => openSigner((await loadKeys(directory)).ledger),
    sealAdminKeys: async (directory, passphrase) =>
      sealAdminKey(await loadKeys(directory), passphrase, SCRYPT_COST),
    unsealAdminKeys: async (sealed, passphrase, directory) => {
      await createKeys(directory, await openAdminKey(sealed, passphrase));
    },
  };
  const admin = new Command("admin")
    .helpCommand(false)
    .description("create and encrypt keys; the other commands are in the gateway's package");
  for (const command of [...publicKeyCommands(keys), sealCommand(keys), unsealCommand(keys)])
    admin.addCommand(command);
  return admin;
}
