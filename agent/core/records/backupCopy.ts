/**
 * The index of the encrypted copy of a gateway's backup. The gateway signs its head, and the head has the hash of the
 * rest, so it does not matter who delivers an index or a block.
 *
 * @source docs/reference/protocol/copies.md, "A gateway's copy"
 */

import { joinBytes } from "../bytes.ts";
import { bytes, count, decode, encode, text } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import { type MemberId, memberIdOf } from "../membership/address.ts";
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES, signBytes, type Verify } from "../signature.ts";
import { COPY_BLOCK, type CopyBlock } from "./accountsCopy.ts";
import { MAX_RECORD_BYTES } from "./entry.ts";
import { DIGEST, fieldsOf, listOf, plain } from "./form.ts";

/** A site's copy has its ledger. One folder of a FAT32 stick takes about 10,000 names of blocks. */
export const MAX_BACKUP_BLOCKS = 8_192;
/** The number of earlier backup codes that a head names. */
export const MAX_ENDED_CODES = 16;
/** The name of the index in a folder. Each block is named by its hash. */
export const INDEX_NAME = "index";
export const BLOCK_NAME = /^[0-9a-f]{64}$/;
/** The first bytes of a backup file that consists of a copy. */
export const COPY_FILE_START = new TextEncoder().encode("edso-backup\n\x04");
export const FRAME_LENGTH_BYTES = 4;

/** Leaves room for 4,096 copies at one height, and for 2²⁸ heights in an epoch. */
const ORDERS_PER_HEIGHT = 2 ** 12;
const ORDERS_PER_EPOCH = 2 ** 40;

/** What anybody can read of a copy. */
export type CopyHead = {
  readonly chainId: Hash;
  /** The public ledger key of the gateway whose backup this is. */
  readonly ownerKey: Uint8Array;
  /** A later copy has a higher order. */
  readonly order: number;
  readonly madeAtMs: number;
  /** The newest block of the ledger in the copy, or 0 if it has no ledger. */
  readonly height: number;
  /** The first group of the backup code, which is not secret. */
  readonly code: string;
  /** The first groups of the codes that this one has replaced. */
  readonly endedCodes: readonly string[];
  /** The size of all blocks. */
  readonly bytes: number;
  readonly bodyHash: Hash;
};

export type SignedHead = { readonly head: CopyHead; readonly signature: Uint8Array };

export type CopyBody = {
  readonly blocks: readonly CopyBlock[];
  /** The blocks' content keys and the gateway's name, encrypted with a key from the backup code. */
  readonly sealed: Uint8Array;
};

export type BackupIndex = SignedHead & { readonly body: CopyBody };

const CODE_GROUP = plain(text(4, /^[0-9A-Z]{4}$/));
const SIGNATURE = plain(bytes(SIGNATURE_BYTES));
const HEAD = fieldsOf<CopyHead>({
  chainId: DIGEST,
  ownerKey: plain(bytes(PUBLIC_KEY_BYTES)),
  order: plain(count()),
  // The last instant that a date can show.
  madeAtMs: plain(count(8.64e15)),
  height: plain(count()),
  code: CODE_GROUP,
  endedCodes: listOf(CODE_GROUP, MAX_ENDED_CODES),
  bytes: plain(count()),
  bodyHash: DIGEST,
});
const BODY = fieldsOf<CopyBody>({
  blocks: listOf(COPY_BLOCK, MAX_BACKUP_BLOCKS),
  sealed: plain(bytes(0, MAX_RECORD_BYTES)),
});
const INDEX = fieldsOf<BackupIndex>({ head: HEAD, signature: SIGNATURE, body: BODY });

export const SIGNED_HEAD = fieldsOf<SignedHead>({ head: HEAD, signature: SIGNATURE });

/** Completes a head with the size and the hash of its body. */
export function headFor(fields: Omit<CopyHead, "bytes" | "bodyHash">, body: CopyBody): CopyHead {
  return {
    ...fields,
    bytes: body.blocks.reduce((sum, block) => sum + block.bytes, 0),
    bodyHash: hashOf(encode(BODY.write(body))),
  };
}

/** Returns the hash that identifies a copy. */
export function copyIdOf(head: CopyHead): Hash {
  return hashOf(encode(HEAD.write(head)));
}

export function ownerOf({ ownerKey }: CopyHead): MemberId {
  return memberIdOf(ownerKey);
}

export function headSignBytes(head: CopyHead): Uint8Array {
  const domain = { type: "backup-copy", chainId: head.chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, copyIdOf(head));
}

/** Returns true if the gateway that the head names has signed it. The caller checks that it is the expected one. */
export function isSignedByOwner({ head, signature }: SignedHead, verify: Verify): boolean {
  return verify(head.ownerKey, headSignBytes(head), signature);
}

export function encodeBackupIndex(index: BackupIndex): Uint8Array {
  return encode(INDEX.write(index));
}

/** Decodes an untrusted index. Returns null if it is missing, malformed or changed. */
export function readBackupIndex(encoded: Uint8Array | null, verify: Verify): BackupIndex | null {
  const read = encoded && decode(encoded, INDEX.read, MAX_RECORD_BYTES);
  if (read?.kind !== "accept") return null;

  const { head, body } = read.value;
  const isWhole = copyIdOf(headFor(head, body)) === copyIdOf(head);
  return isWhole && isSignedByOwner(read.value, verify) ? read.value : null;
}

/**
 * Returns the order of the next copy. The ledger's position makes it rise after a restore from an older copy, and the
 * known order makes it rise after a rewind of the ledger. No clock has a part in it.
 */
export function nextOrder(
  known: number,
  ledger: { readonly epoch: number; readonly height: number },
): number {
  return Math.max(known + 1, ledger.epoch * ORDERS_PER_EPOCH + ledger.height * ORDERS_PER_HEIGHT);
}

/** Returns the bytes that precede an index or a block of this length in a backup file. */
export function frameStart(length: number): Uint8Array {
  const start = new Uint8Array(FRAME_LENGTH_BYTES);
  new DataView(start.buffer).setUint32(0, length);
  return start;
}

export function framed(content: Uint8Array): Uint8Array {
  return joinBytes(frameStart(content.length), content);
}
