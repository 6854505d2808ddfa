/** The GridAdmin's keys of a street that was founded by codes: drawn in memory, and outside it only sealed. */
import { createKeys, drawKeys, loadKeys } from "../adapters/signer/keyFiles.ts";
import { openAdminKey, sealAdminKey } from "../cli/street/sealedAdminKey.ts";
import type { DrawnAdmin } from "../founding/foundingOptions.ts";
import type { Identity } from "../ports/signer.ts";
import { identityOf } from "./identity.ts";

/** @returns new keys, able to sign and to be sealed */
export function drawAdmin(): DrawnAdmin {
  const keys = drawKeys();
  return { identity: identityOf(keys), seal: (passphrase) => sealAdminKey(keys, passphrase) };
}

/** @param sealed file of a GridAdmin @param passphrase that opens it @returns who signs with it @throws CliError `ADMIN_KEY_…` */
export async function openAdmin(sealed: Uint8Array, passphrase: string): Promise<Identity> {
  return identityOf(await openAdminKey(sealed, passphrase));
}

/** @param directory of keys @param passphrase that is to open them @returns the file for {@link openAdmin} */
export async function sealAdminKeys(directory: string, passphrase: string): Promise<Uint8Array> {
  return sealAdminKey(await loadKeys(directory), passphrase);
}

/** @param sealed as for {@link openAdmin} @param passphrase that opens it @param directory of the keys, to be made */
export async function unsealAdminKeys(
  sealed: Uint8Array,
  passphrase: string,
  directory: string,
): Promise<void> {
  await createKeys(directory, await openAdminKey(sealed, passphrase));
}
