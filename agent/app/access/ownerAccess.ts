/**
 * Gives and takes access to a household's web UI and API.
 *
 * @source docs/reference/access.md
 */

import { CLAIM_CODE_FILE_NAME } from "../../config/stored/claimCodeFile.ts";
import { type KeyRight, OwnerError, type OwnerFiles, SESSIONS_FILE } from "../../config/stored/ownerFiles.ts";
import type { Audit, Audited } from "./audit.ts";

export type OwnerAccess = { readonly files: OwnerFiles; readonly audit: Audit };

/** Returns the new key. It replaces any key with the same name, which the caller must tell its user. */
export async function createKey(
  { files, audit }: OwnerAccess,
  name: string,
  right: KeyRight,
): Promise<string> {
  const replaces = await hasKey(files, name);
  const key = await files.newKey(name, right);
  if (replaces) await audit({ action: "key-removed", subject: name });
  await audit({ action: "key-created", subject: name });
  return key;
}

/** Like {@link createKey}, but ends no key. @throws OwnerError `OWNER_KEY_NAME_TAKEN` */
export async function addKey(access: OwnerAccess, name: string, right: KeyRight): Promise<string> {
  if (await hasKey(access.files, name)) throw new OwnerError("OWNER_KEY_NAME_TAKEN");
  return createKey(access, name, right);
}

export async function hasKey(files: OwnerFiles, name: string): Promise<boolean> {
  return (await files.choices()).keys.some((key) => key.name === name);
}

export async function removeKey({ files, audit }: OwnerAccess, name: string): Promise<void> {
  const { keys } = await files.choices();
  await files.choose({ keys: keys.filter((key) => key.name !== name) });
  if (keys.some((key) => key.name === name)) await audit({ action: "key-removed", subject: name });
}

/** Returns a new one-time code for setting the password. */
export async function createOwnerCode({ files, audit }: OwnerAccess): Promise<string> {
  const code = await files.newCode();
  await audit({ action: "owner-code-created" });
  return code;
}

/** Allows or forbids viewing without a password. */
export async function allowViewing({ files, audit }: OwnerAccess, isOpen: boolean): Promise<void> {
  if ((await files.choices()).isOpen === isOpen) return;
  await files.choose({ isOpen });
  await audit(viewingEntry(isOpen));
}

/** Returns the audit log's entry for a change of that choice. */
export function viewingEntry(isOpen: boolean): Audited {
  return { action: isOpen ? "viewing-allowed" : "viewing-withdrawn" };
}

/** Allows or forbids plain HTTP for one API key, whose device may have no TLS. */
export async function allowHttp(
  { files, audit }: OwnerAccess,
  name: string,
  allowsHttp: boolean,
): Promise<void> {
  const { keys } = await files.choices();
  await files.choose({ keys: keys.map((key) => (key.name === name ? { ...key, allowsHttp } : key)) });
  if (keys.some((key) => key.name === name))
    await audit({ action: allowsHttp ? "https-optional" : "https-required", subject: name });
}

/** Takes back all access that the old password has given, and returns a new owner code. */
export async function resetOwner({ files, audit }: OwnerAccess): Promise<string> {
  // A setup session sees the owner code once there is no password, so those sessions end before that too.
  const endSetup = () => files.renewSetupCode().then(() => files.write(SESSIONS_FILE, []));
  await endSetup();
  // A power cut can have left the file of a spent owner code, which the gateway would show after an interrupted reset.
  await files.remove(CLAIM_CODE_FILE_NAME);
  await files.choose({ password: null, recoveryHash: null, keys: [], isOpen: false });
  await endSetup();
  await audit({ action: "reset" });
  return files.newCode();
}
