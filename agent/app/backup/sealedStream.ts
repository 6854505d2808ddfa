/** Encrypts and decrypts a file of any length with a passphrase, as a stream. */
import { createHash } from "node:crypto";
import { COPY_FILE_START } from "../../core/records/backupCopy.ts";
import { streamInputFile } from "../../files/inputFile.ts";
import type { ReadableCopy } from "../../ports/copies.ts";
import { checkCopyFile } from "./copyFile.ts";
import type { ScryptCost } from "./scryptCost.ts";
import {
  beginSealing,
  beginUnsealing,
  checkMagic,
  endUnsealing,
  FORMATS,
  formatOf,
  HASH_BYTES,
  HEADER_BYTES,
  keyOf,
  TAG_BYTES,
} from "./sealing.ts";

/** A file whose checksum matches, or a copy whose index and blocks do. */
export type CheckedFile = SealedFile | { readonly path: string; readonly copy: ReadableCopy };

export type SealedFile = {
  readonly path: string;
  readonly format: number;
  readonly length: number;
  readonly header: Uint8Array;
  readonly tag: Uint8Array;
};

/** Encrypts `content` with a passphrase and yields the bytes of the file. */
export async function* sealStream(
  content: AsyncIterable<Uint8Array>,
  passphrase: string,
  cost: ScryptCost,
  format: number = FORMATS.full,
): AsyncGenerator<Uint8Array, void> {
  const { header, cipher } = await beginSealing(format, passphrase, cost);
  const hash = createHash("sha256");
  const hashed = (piece: Uint8Array): Uint8Array => {
    hash.update(piece);
    return piece;
  };
  yield hashed(header);
  for await (const piece of content) yield hashed(cipher.update(piece));
  yield hashed(Buffer.concat([cipher.final(), cipher.getAuthTag()]));
  yield hash.digest();
}

/**
 * Reads an encrypted file of any format once and verifies its checksum. This needs no passphrase.
 *
 * @throws AppError `BACKUP_FOREIGN`, `BACKUP_DAMAGED`, `BACKUP_NEWER`; FileError
 */
export async function checkFile(path: string): Promise<CheckedFile> {
  const hash = createHash("sha256");
  let header = Buffer.alloc(0);
  let end = Buffer.alloc(0);
  let length = 0;
  for await (const piece of streamInputFile(path)) {
    if (length < HEADER_BYTES) header = Buffer.concat([header, piece]).subarray(0, HEADER_BYTES);
    checkMagic(header, path);
    if (header.subarray(0, COPY_FILE_START.length).equals(COPY_FILE_START))
      return { path, copy: await checkCopyFile(path) };
    length += piece.length;
    const unhashed = Buffer.concat([end, piece]);
    end = unhashed.subarray(-(TAG_BYTES + HASH_BYTES));
    hash.update(unhashed.subarray(0, unhashed.length - end.length));
  }
  const tag = end.subarray(0, -HASH_BYTES);
  const matchesHash = hash.update(tag).digest().equals(end.subarray(-HASH_BYTES));
  return { path, length, header, tag, format: formatOf({ header, length, matchesHash }, path) };
}

/**
 * Returns a function that reads the decrypted content of a file. It decrypts the whole file once beforehand, so that
 * no caller acts on content that has not been authenticated.
 *
 * @throws AppError `BACKUP_PASSPHRASE_WRONG`; FileError
 */
export async function unsealStream(
  file: SealedFile,
  passphrase: string,
): Promise<() => AsyncGenerator<Uint8Array, void>> {
  const key = await keyOf(file.header, passphrase);
  const trial = deciphered(file, key);
  while ((await trial.next()).done !== true);
  return () => deciphered(file, key);
}

async function* deciphered(
  { path, length, header, tag }: SealedFile,
  key: Uint8Array,
): AsyncGenerator<Uint8Array, void> {
  const decipher = beginUnsealing(header, key, tag);
  const tagAt = length - HASH_BYTES - TAG_BYTES;
  let at = 0;
  for await (const piece of streamInputFile(path)) {
    yield decipher.update(piece.subarray(Math.max(0, HEADER_BYTES - at), Math.max(0, tagAt - at)));
    at += piece.length;
  }
  endUnsealing(decipher, path);
}
