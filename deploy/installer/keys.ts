/** Creates and opens the installer's update key and reserve key. */
import { createPrivateKey, createPublicKey, generateKeyPairSync, type KeyObject } from "node:crypto";
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { createDurably, makeDirectoryDurably } from "../../agent/files/durableFile.ts";
import { DeployError } from "../deployError.ts";
import { pemOf, publicKey, refusedKey } from "../release/releaseKey.ts";
import { encryptKey } from "./encryptKey.ts";
import { newPassphrase, type PassphraseSource, passphraseOf } from "./passphrase.ts";

/** The files of one key. */
export type KeyFiles = { readonly name: string; readonly pem: string; readonly pub: string };

/** Returns the paths of both keys. */
export function keyFiles(folder: string): readonly [update: KeyFiles, reserve: KeyFiles] {
  const files = (kind: string): KeyFiles => ({
    name: `${kind} key`,
    pem: join(folder, `${kind}-key.pem`),
    pub: join(folder, `${kind}-key.pub`),
  });
  return [files("update"), files("reserve")];
}

/** Returns the keys of which the folder has neither file. A `.pub` file alone means that its key is elsewhere. */
export function absentKeys(folder: string): readonly KeyFiles[] {
  return keyFiles(folder).filter(({ pem, pub }) => !existsSync(pem) && !existsSync(pub));
}

/**
 * Returns the public keys that the folder has.
 *
 * @throws DeployError `RELEASE_KEY`
 */
export function publicKeys(folder: string): readonly KeyObject[] {
  return keyFiles(folder).flatMap(({ pub }) => (existsSync(pub) ? [publicKey(pub)] : []));
}

/**
 * Creates the absent keys and every missing `.pub` file. It replaces no file.
 *
 * The private keys are written first. After an interruption, one of them therefore lacks its `.pub` file, and the
 * next run continues with that key's passphrase.
 *
 * @throws DeployError `INSTALLER_PASSPHRASE`, `RELEASE_KEY`
 */
export async function completeKeys(folder: string, source: PassphraseSource): Promise<void> {
  const unfinished = keyFiles(folder).filter(({ pub }) => !existsSync(pub));
  if (unfinished.length === 0) return;
  const absent = absentKeys(folder);
  const names = absent.map(({ name }) => `a new ${name}`).join(" and ");
  if (names !== "") source.output.write(`Creating ${names} in ${folder}.\n`);
  const begun = unfinished.find(({ pem }) => existsSync(pem));
  const passphrase = await (begun === undefined ? newPassphrase(source) : passphraseOf(begun.pem, source));
  if (begun !== undefined) await openKey(begun.pem, passphrase);
  await makeDirectoryDurably(folder);
  for (const { pem } of absent)
    await createDurably(pem, encryptKey(generateKeyPairSync("ed25519").privateKey, passphrase));
  for (const { pem, pub } of unfinished)
    await createDurably(pub, pemOf(createPublicKey(await openKey(pem, passphrase))));
}

/**
 * Decrypts a private key. Its file mode is not checked, because a USB stick has none.
 *
 * @throws DeployError `INSTALLER_PASSPHRASE`, `RELEASE_KEY`
 */
export async function openKey(path: string, passphrase: string): Promise<KeyObject> {
  const next = "use update-key.pem or reserve-key.pem";
  const key = await readFile(path).catch((error: Error) => {
    throw refusedKey(path, error.message, next, error);
  });
  if (!key.includes("PRIVATE KEY-----")) throw refusedKey(path, "it is not a private key", next);
  try {
    return createPrivateKey({ key, passphrase });
  } catch (error) {
    const explanation = {
      what: `${path} cannot be decrypted`,
      why: "the passphrase is wrong, or the file is damaged",
      next: "run the command again with the passphrase of this key",
    };
    throw new DeployError("INSTALLER_PASSPHRASE", explanation, error);
  }
}
