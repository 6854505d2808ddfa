/** Keeps the installer's key for the support tunnel. It has no passphrase, because it finds a gateway but opens no login. */
import { join } from "node:path";
import { INSTALLER_KEY, newSupportKey, supportIdOf } from "../../agent/app/support/supportKeys.ts";
import { createDurably } from "../../agent/files/durableFile.ts";
import { textIfAny } from "../bootPartition/smallFiles.ts";
import { DeployError } from "../deployError.ts";

/**
 * Returns the public key for the package, and creates the key if the folder has none. A new key needs no new support
 * IDs, so the next update replaces a lost one.
 *
 * @throws DeployError `INSTALLER_FOLDER`
 */
export async function publicSupportKey(folder: string): Promise<string> {
  const path = join(folder, INSTALLER_KEY);
  if (await createDurably(path, newSupportKey()))
    console.log(`Created ${path}, with which ssh reaches the gateways that have this package.`);

  const publicKey = supportIdOf(textIfAny(path) ?? "");
  if (publicKey !== null) return publicKey;
  throw new DeployError("INSTALLER_FOLDER", {
    what: `${path} cannot be read`,
    why: "it is not a support key",
    next: "restore the file from a backup, or delete it, so that the gateways get a new key with their next update",
  });
}
