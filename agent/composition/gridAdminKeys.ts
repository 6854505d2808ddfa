/**
 * The GridAdmin's keys of a street that was founded with setup codes. They are generated in memory, and are
 * only stored encrypted.
 */
import { createKeys, generateKeys, loadKeys } from "../adapters/signer/keyFiles.ts";
import { type AdminSecrets, openAdminKey, sealAdminKey } from "../app/admin/sealedAdminKey.ts";
import { SCRYPT_COST } from "../app/backup/scryptCost.ts";
import type { GeneratedAdminKeys } from "../app/founding/foundingOptions.ts";
import type { Identity } from "../ports/signer.ts";
import { identityOf } from "./identity.ts";

/**
 * Generates new keys, which can sign and can be encrypted with a passphrase.
 *
 * @param spare the spare key from which they take over. If the treasurer's gateway is lost as well, nobody encrypts the
 *   accounts' copy for the new key, so it keeps the spare key's secret in the place of its unused transport key.
 */
export function generateAdmin(spare?: AdminSecrets): GeneratedAdminKeys {
  const keys = { ...generateKeys(), ...(spare && { transport: spare.ledger }) };
  return { identity: identityOf(keys), seal: (passphrase) => sealAdminKey(keys, passphrase, SCRYPT_COST) };
}

/**
 * Decrypts a GridAdmin key file and returns its signing identity.
 *
 * @throws AppError `ADMIN_KEY_…`
 */
export async function openAdmin(sealed: Uint8Array, passphrase: string): Promise<Identity> {
  return identityOf(await openAdminKey(sealed, passphrase));
}

/** Returns the signing identity of the keys in a directory. */
export async function loadAdmin(directory: string): Promise<Identity> {
  return identityOf(await loadKeys(directory));
}

/**
 * Encrypts the keys in `directory` with a passphrase, and returns the file contents for {@link openAdmin}.
 */
export async function sealAdminKeys(directory: string, passphrase: string): Promise<Uint8Array> {
  return sealAdminKey(await loadKeys(directory), passphrase, SCRYPT_COST);
}

/** Decrypts a GridAdmin key file and stores its keys in a new key directory. */
export async function unsealAdminKeys(
  sealed: Uint8Array,
  passphrase: string,
  directory: string,
): Promise<void> {
  await createKeys(directory, await openAdminKey(sealed, passphrase));
}
