/** Encrypts and decrypts a small file with a passphrase, in memory. */
import { createHash } from "node:crypto";
import { AppError } from "../failures/appError.ts";
import type { ScryptCost } from "./scryptCost.ts";
import {
  beginSealing,
  beginUnsealing,
  endUnsealing,
  FORMATS,
  formatOf,
  HASH_BYTES,
  HEADER_BYTES,
  keyOf,
  TAG_BYTES,
} from "./sealing.ts";

/** The maximum file size. It fits the largest genesis and a definition of 256 KiB for each of 32 meters. */
export const MAX_SEALED_BYTES = 33_554_432;

/** Encrypts `content` with a passphrase and returns the whole file. */
export async function seal(content: Uint8Array, passphrase: string, cost: ScryptCost): Promise<Uint8Array> {
  const { header, cipher } = await beginSealing(FORMATS.small, passphrase, cost);
  const sealed = Buffer.concat([header, cipher.update(content), cipher.final(), cipher.getAuthTag()]);
  return Buffer.concat([sealed, hashOf(sealed)]);
}

/**
 * Checks everything about a file from {@link seal} that can be checked without the passphrase. The file may
 * come from an earlier release. `path` is used only in error messages.
 *
 * @throws AppError `BACKUP_FOREIGN`, `BACKUP_DAMAGED`, `BACKUP_NEWER`
 */
export function checkSealed(file: Uint8Array, path: string): void {
  const matchesHash = hashOf(file.subarray(0, -HASH_BYTES)).equals(file.subarray(-HASH_BYTES));
  if (formatOf({ header: file, length: file.length, matchesHash }, path) !== FORMATS.small)
    throw new AppError("BACKUP_FOREIGN", { why: `${path} is the backup of a gateway` });
}

/**
 * Decrypts a file that has passed {@link checkSealed}. `path` is used only in error messages.
 *
 * @throws AppError `BACKUP_PASSPHRASE_WRONG`
 */
export async function unseal(file: Uint8Array, passphrase: string, path: string): Promise<Uint8Array> {
  const tagAt = file.length - HASH_BYTES - TAG_BYTES;
  const decipher = beginUnsealing(file, await keyOf(file, passphrase), file.subarray(tagAt, -HASH_BYTES));
  const content = decipher.update(file.subarray(HEADER_BYTES, tagAt));
  endUnsealing(decipher, path);
  return Uint8Array.from(content);
}

function hashOf(bytes: Uint8Array): Buffer {
  return createHash("sha256").update(bytes).digest();
}
