/** The server side of the page at `#/backup/keys`. The gateway never stores a spare key, and never sees new words. */

import { type AdminSecrets, openAdminKey } from "../../app/admin/sealedAdminKey.ts";
import {
  checkSpareKey,
  type ReplacingStreet,
  replaceAdminKey,
  secretsOfWords,
} from "../../app/admin/spareKey.ts";
import { isRegulatorPending, nameSpareKey, spareKeyState } from "../../app/admin/succession.ts";
import { fromHex, toHex } from "../../core/bytes.ts";
import type { PageModules } from "../pageModules.ts";
import type { PageParts } from "../pageParts.ts";
import type { KeysView, NewAdminKey } from "./recoveryViews.ts";

/** An encrypted admin key file in base64, and the public key that is to become its spare. */
type Naming = { readonly sealedKey: string; readonly spareKey: string };
/** `spare` has the words, or the passphrase of `spareFile`. */
type GivenSpare = { readonly spare: string; readonly spareFile?: string | undefined };

export async function keysView({ modules }: PageParts): Promise<KeysView> {
  const info = await modules.recovery.agent().charter();
  return {
    street: (await modules.prices.street()).genesis.microgridId,
    adminKey: info.gridAdmin.key,
    spareKey: info.gridAdmin.successor,
    spare: spareKeyState(info),
    isRegulatorPending: isRegulatorPending(info),
  };
}

export function nameKey(
  { modules, installer, memory }: PageParts,
  { sealedKey, spareKey }: Naming,
  passphrase: string,
): Promise<void> {
  return installer.inTurn(async () => {
    const admin = await modules.prices.openAdmin(Buffer.from(sealedKey, "base64"), passphrase);
    await nameSpareKey(await streetOf(modules), admin, fromHex(spareKey));
    await memory.noteKeyFile("spare");
  });
}

/** Generates the key that replaces a lost one. Nothing is signed until the user has saved its file. */
export function createAdminKey(
  { modules, installer }: PageParts,
  given: GivenSpare,
  passphrase: string,
): Promise<NewAdminKey> {
  return installer.inTurn(async () => {
    const spare = await secretsOf(given);
    await checkSpareKey(await streetOf(modules), await modules.recovery.identityOf(spare));

    const { identity, seal } = await modules.recovery.generateAdmin(spare);
    return {
      file: Buffer.from(await seal(passphrase)).toString("base64"),
      publicKey: toHex(identity.publicKey),
    };
  });
}

export function replaceKey(
  { modules, installer, memory }: PageParts,
  { sealedKey, spareKey, ...given }: Naming & GivenSpare,
  passphrase: string,
): Promise<void> {
  return installer.inTurn(async () => {
    await replaceAdminKey(await streetOf(modules), {
      spare: await modules.recovery.identityOf(await secretsOf(given)),
      admin: await modules.recovery.openKeyFile(Buffer.from(sealedKey, "base64"), passphrase),
      nextSpare: fromHex(spareKey),
    });
    await memory.noteKeyFile("admin");
  });
}

async function secretsOf({ spare, spareFile }: GivenSpare): Promise<AdminSecrets> {
  return spareFile === undefined
    ? secretsOfWords(spare)
    : openAdminKey(Buffer.from(spareFile, "base64"), spare);
}

async function streetOf({ recovery, prices, dataDirectory }: PageModules): Promise<ReplacingStreet> {
  return { agent: recovery.agent(), context: await prices.street(), dataDirectory };
}
