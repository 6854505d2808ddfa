/**
 * Derives the key of a gateway's copy from its backup code, and encrypts the secret part of an index with it.
 *
 * @source docs/reference/protocol/copies.md, "A gateway's copy"
 */

import { randomBytes } from "node:crypto";
import { bytes, count, decode, encode, text } from "../../core/codec.ts";
import { hashBytes, hashOf } from "../../core/hash.ts";
import type { KeyedBlock } from "../../core/records/accountsCopy.ts";
import { type BackupIndex, type CopyHead, MAX_BACKUP_BLOCKS } from "../../core/records/backupCopy.ts";
import { MAX_RECORD_BYTES } from "../../core/records/entry.ts";
import { fieldsOf, listOf, orNull, plain } from "../../core/records/form.ts";
import { SEALING_KEY_BYTES, seal, unseal } from "../../core/sealing.ts";
import type { ScryptCost } from "./scryptCost.ts";
import { deriveKey } from "./sealing.ts";

/** The associated data of every encryption in a gateway's copy. */
export const BACKUP_PURPOSE = encode("edso backup copy/1");

/**
 * A code has 80 secret random bits, unlike a chosen passphrase. Each of the 2⁸⁰ guesses takes 8 MiB and two passes,
 * which the agent of a small board can afford once after each start. The cost is part of the format.
 */
const COST: ScryptCost = { log2N: 13, r: 8, p: 2 };

/** What a backup says about its gateway, besides the files. */
export type CopyLabel = {
  readonly name: string;
  readonly version: string;
  readonly neighboursAt: number | null;
};

type Secret = CopyLabel & { readonly keys: readonly Uint8Array[] };

const SECRET = fieldsOf<Secret>({
  name: plain(text(64)),
  version: plain(text(64)),
  neighboursAt: orNull(plain(count())),
  keys: listOf(plain(bytes(SEALING_KEY_BYTES)), MAX_BACKUP_BLOCKS),
});

/** The salt is the street and the gateway, so a guess tests only one household's code. */
export function copyKeyOf(
  code: string,
  { chainId, ownerKey }: Pick<CopyHead, "chainId" | "ownerKey">,
): Promise<Uint8Array> {
  return deriveKey(code, hashBytes(hashOf(encode([BACKUP_PURPOSE, chainId, ownerKey]))), COST);
}

export function sealWith(key: Uint8Array, content: Uint8Array): Uint8Array {
  return seal(content, key, BACKUP_PURPOSE, randomBytes(SEALING_KEY_BYTES));
}

export function sealSecret(key: Uint8Array, label: CopyLabel, blocks: readonly KeyedBlock[]): Uint8Array {
  return sealWith(key, encode(SECRET.write({ ...label, keys: blocks.map((block) => block.key) })));
}

/** Returns the label and the blocks with their content keys, or null if the copy was made with another code. */
export function openSecret(
  key: Uint8Array,
  { body }: BackupIndex,
): { readonly label: CopyLabel; readonly blocks: readonly KeyedBlock[] } | null {
  const opened = unseal(body.sealed, key, BACKUP_PURPOSE);
  const read = opened && decode(opened, SECRET.read, MAX_RECORD_BYTES);
  if (read?.kind !== "accept" || read.value.keys.length !== body.blocks.length) return null;

  const { keys, ...label } = read.value;
  return { label, blocks: body.blocks.map((block, at) => ({ ...block, key: keys[at] as Uint8Array })) };
}
