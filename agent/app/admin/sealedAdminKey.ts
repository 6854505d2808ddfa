/** Stores the GridAdmin's secret keys in one file, encrypted in the same way as a backup. */

import { bytes, type Decoder, decode, encode, oneOf, tuple } from "../../core/codec.ts";
import { weaknessOf } from "../backup/passphraseText.ts";
import type { ScryptCost } from "../backup/scryptCost.ts";
import { checkSealed, seal, unseal } from "../backup/sealedFile.ts";
import { AppError, type AppErrorCode } from "../failures/appError.ts";

/** The secret keys, 32 bytes each, as stored in a key directory. */
export type AdminSecrets = Readonly<Record<"ledger" | "transport" | "records", Uint8Array>>;

/** The first item of the encrypted content, which distinguishes this file from a gateway's backup. */
const KIND = "edso grid-admin 1";
const SECRET_BYTES = 32;
const MAX_BYTES = 256;
const FILE = "the file";
const CODES: Partial<Record<AppErrorCode, AppErrorCode>> = {
  BACKUP_FOREIGN: "ADMIN_KEY_FOREIGN",
  BACKUP_DAMAGED: "ADMIN_KEY_DAMAGED",
  BACKUP_NEWER: "ADMIN_KEY_NEWER",
  BACKUP_PASSPHRASE_WRONG: "ADMIN_KEY_PASSPHRASE",
};

/**
 * Encrypts the secret keys with a passphrase and returns the file.
 *
 * @throws AppError `BACKUP_PASSPHRASE_WEAK`
 */
export async function sealAdminKey(
  secrets: AdminSecrets,
  passphrase: string,
  cost: ScryptCost,
): Promise<Uint8Array> {
  const why = weaknessOf(passphrase, "");
  if (why !== null) throw new AppError("BACKUP_PASSPHRASE_WEAK", { why });
  return seal(encode([KIND, secrets.ledger, secrets.transport, secrets.records]), passphrase, cost);
}

/**
 * Decrypts a file from {@link sealAdminKey}.
 *
 * @throws AppError `ADMIN_KEY_…`
 */
export async function openAdminKey(sealed: Uint8Array, passphrase: string): Promise<AdminSecrets> {
  const opened = decode(await contentOf(sealed, passphrase), secretsDecoder, MAX_BYTES);
  if (opened.kind === "accept") return opened.value;
  throw new AppError("ADMIN_KEY_FOREIGN", {
    why: "the file was decrypted, but does not contain a GridAdmin key",
  });
}

/** Decrypts the file, and maps the `BACKUP_…` error codes to their `ADMIN_KEY_…` equivalents. */
async function contentOf(sealed: Uint8Array, passphrase: string): Promise<Uint8Array> {
  try {
    checkSealed(sealed, FILE);
    return await unseal(sealed, passphrase, FILE);
  } catch (error) {
    const code = error instanceof AppError ? CODES[error.code] : undefined;
    if (!(error instanceof AppError) || code === undefined) throw error;
    throw new AppError(code, error.detail, error);
  }
}

const secretsDecoder: Decoder<AdminSecrets> = (value) => {
  const secret = bytes(SECRET_BYTES);
  const [, ledger, transport, records] = tuple(oneOf([KIND]), secret, secret, secret)(value);
  return { ledger, transport, records };
};
