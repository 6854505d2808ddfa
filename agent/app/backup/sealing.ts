/**
 * The layout of a passphrase-encrypted file. Every later release must be able to open it.
 *
 *     "edso-backup\n"  format  log2 N  r  p  salt  nonce  ciphertext    tag  SHA-256 of the preceding bytes
 *      12              1       1       1  1  16    12     any           16   32
 *
 * The key is derived with scrypt from the passphrase (UTF-8, Unicode form NFC) and the salt. The cipher is AES-256-GCM,
 * and the whole header, including the nonce, is authenticated as additional data. The hash at the end
 * lets a reader distinguish damage from a wrong passphrase, and both from a newer format.
 *
 * @source RFC 7914 (scrypt); NIST SP 800-38D (GCM)
 */
import {
  type CipherGCM,
  createCipheriv,
  createDecipheriv,
  type DecipherGCM,
  randomBytes,
  type ScryptOptions,
  scrypt,
} from "node:crypto";
import { AppError } from "../failures/appError.ts";
import type { ScryptCost } from "./scryptCost.ts";

/**
 * Format 1 holds one CBOR item and is read into memory. The others hold records, and are streamed: format 2 is a full
 * backup, and format 3 a small backup with bills or other records of the accounts. Format 4 is a copy, which has the
 * layout of copyFile.ts.
 */
export const FORMATS = { small: 1, full: 2, withAccounts: 3, copy: 4 } as const;

const MAGIC = Buffer.from("edso-backup\n", "latin1");
const CIPHER = "aes-256-gcm";
const KEY_BYTES = 32;
const SALT_BYTES = 16;
const NONCE_BYTES = 12;
const COST_AT = MAGIC.length + 1;
const SALT_AT = COST_AT + 3;
const NONCE_AT = SALT_AT + SALT_BYTES;
export const HEADER_BYTES = NONCE_AT + NONCE_BYTES;
export const TAG_BYTES = 16;
export const HASH_BYTES = 32;

/** The highest scrypt cost that a file may demand: 256 MiB of memory, and four passes. */
const MAX_MEMORY_BYTES = 2 * 128 * 8 * 2 ** 17;
const MAX_PASSES = 4;

/** What can be read from a file without its passphrase. */
export type SealedOutline = {
  /** The first bytes of the file, at most one header. */
  readonly header: Uint8Array;
  readonly length: number;
  readonly matchesHash: boolean;
};

/** Returns the header of a new file, and the cipher for its content. */
export async function beginSealing(
  format: number,
  passphrase: string,
  cost: ScryptCost,
): Promise<{ readonly header: Buffer; readonly cipher: CipherGCM }> {
  const salt = randomBytes(SALT_BYTES);
  const nonce = randomBytes(NONCE_BYTES);
  const header = Buffer.concat([MAGIC, Buffer.of(format, cost.log2N, cost.r, cost.p), salt, nonce]);
  const cipher = createCipheriv(CIPHER, await keyOf(header, passphrase), nonce).setAAD(header);
  return { header, cipher };
}

/** Derives the key of the file that begins with this header. */
export function keyOf(header: Uint8Array, passphrase: string): Promise<Buffer> {
  return deriveKey(passphrase, header.subarray(SALT_AT, NONCE_AT), costOf(header));
}

export function deriveKey(passphrase: string, salt: Uint8Array, cost: ScryptCost): Promise<Buffer> {
  // `maxmem` also counts some buffers besides the scrypt table, so allow extra memory.
  const options: ScryptOptions = { N: 2 ** cost.log2N, r: cost.r, p: cost.p, maxmem: 2 * memoryOf(cost) };
  return new Promise((resolve, reject) => {
    scrypt(passphrase.normalize("NFC"), salt, KEY_BYTES, options, (error, key) =>
      error === null ? resolve(key) : reject(error),
    );
  });
}

/** Returns the decipher for the content between this header and this tag. */
export function beginUnsealing(header: Uint8Array, key: Uint8Array, tag: Uint8Array): DecipherGCM {
  return createDecipheriv(CIPHER, key, header.subarray(NONCE_AT, HEADER_BYTES), { authTagLength: TAG_BYTES })
    .setAAD(header.subarray(0, HEADER_BYTES))
    .setAuthTag(tag);
}

/**
 * Checks the authentication tag after all content has been decrypted.
 *
 * @throws AppError `BACKUP_PASSPHRASE_WRONG`
 */
export function endUnsealing(decipher: DecipherGCM, path: string): void {
  try {
    decipher.final();
  } catch {
    throw new AppError("BACKUP_PASSPHRASE_WRONG", {
      why: `${path} is intact, but was encrypted with a different passphrase`,
    });
  }
}

/**
 * Checks that the first bytes are those of an encrypted edso file.
 *
 * @throws AppError `BACKUP_FOREIGN`
 */
export function checkMagic(header: Uint8Array, path: string): void {
  if (!MAGIC.subarray(0, header.length).equals(header.subarray(0, MAGIC.length)))
    throw new AppError("BACKUP_FOREIGN", { why: `${path} does not start with a backup header` });
}

/**
 * Validates the header and checksum, and returns the file's format.
 *
 * @throws AppError `BACKUP_FOREIGN`, `BACKUP_DAMAGED`, `BACKUP_NEWER`
 */
export function formatOf({ header, length, matchesHash }: SealedOutline, path: string): number {
  checkMagic(header, path);
  if (length - HASH_BYTES <= MAGIC.length || !matchesHash)
    throw damaged(path, `the checksum does not match its ${length} bytes`);
  const format = header[MAGIC.length] ?? 0;
  if (format > FORMATS.copy)
    throw new AppError("BACKUP_NEWER", {
      why: `${path} has format ${format}, but this release only supports formats up to ${FORMATS.copy}`,
    });
  if (format === 0 || length < HEADER_BYTES + TAG_BYTES + HASH_BYTES || !isAcceptableCost(costOf(header)))
    throw damaged(path, "its header is invalid");
  return format;
}

/** Creates the error for a damaged backup. */
export function damaged(path: string, why: string): AppError {
  return new AppError("BACKUP_DAMAGED", { why: `${path}: ${why}` });
}

function costOf(header: Uint8Array): ScryptCost {
  const [log2N = 0, r = 0, p = 0] = header.subarray(COST_AT, SALT_AT);
  return { log2N, r, p };
}

function isAcceptableCost({ log2N, r, p }: ScryptCost): boolean {
  return log2N > 0 && r > 0 && p > 0 && p <= MAX_PASSES && memoryOf({ log2N, r }) <= MAX_MEMORY_BYTES;
}

function memoryOf({ log2N, r }: Pick<ScryptCost, "log2N" | "r">): number {
  return 128 * r * 2 ** log2N;
}
