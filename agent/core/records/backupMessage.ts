/**
 * The requests and responses about the copies of gateways' backups. A neighbour may pass any of them on, so whatever
 * changes or proves a copy is signed.
 *
 * @source docs/reference/protocol/copies.md, "Holders"
 */

import { bytes, count, encode } from "../codec.ts";
import { type Hash, hashOf } from "../hash.ts";
import type { MemberId } from "../membership/address.ts";
import { SIGNATURE_BYTES, signBytes } from "../signature.ts";
import type { CopyBlock } from "./accountsCopy.ts";
import { MAX_BACKUP_BLOCKS, SIGNED_HEAD, type SignedHead } from "./backupCopy.ts";
import { MAX_RECORD_BYTES } from "./entry.ts";
import { DIGEST, kindsOf, listOf, MEMBER, orNull, plain } from "./form.ts";

/** More than a street has gateways. */
const MAX_HEADS = 1_024;
/** The number of blocks that one check covers. */
const CHECKED_BLOCKS = 8;

export type BackupRequest =
  /** Asks for the heads of the whole copies that the gateway holds, of one owner or of all. */
  | { readonly kind: "heads"; readonly owner: MemberId | null }
  /** Asks for a block, or for the index if `digest` is null. */
  | { readonly kind: "read"; readonly owner: MemberId; readonly digest: Hash | null }
  /** Replaces the copy with the order `replaces`, which is 0 for none. An empty index deletes the copy. */
  | {
      readonly kind: "offer";
      readonly owner: MemberId;
      readonly index: Uint8Array;
      readonly replaces: number;
      readonly signature: Uint8Array;
    }
  | { readonly kind: "put"; readonly owner: MemberId; readonly block: Uint8Array }
  | { readonly kind: "check"; readonly owner: MemberId; readonly copy: Hash; readonly nonce: Hash }
  /** Tells an owner that a gateway holds a copy which the owner has not checked lately. */
  | { readonly kind: "remind"; readonly holder: MemberId };

export type BackupResponse =
  | { readonly kind: "heads"; readonly heads: readonly SignedHead[] }
  | { readonly kind: "lacks"; readonly digests: readonly Hash[] }
  /** `proof` is the holder's signature, and is null unless it has all of the copy that was asked for. */
  | { readonly kind: "checked"; readonly held: SignedHead | null; readonly proof: Uint8Array | null };

export type Requested<Kind> = Extract<BackupRequest, { kind: Kind }>;

const SIGNATURE = plain(bytes(SIGNATURE_BYTES));
const CARRIED = plain(bytes(0, MAX_RECORD_BYTES));

export const BACKUP_REQUEST = kindsOf<BackupRequest>({
  heads: { owner: orNull(MEMBER) },
  read: { owner: MEMBER, digest: orNull(DIGEST) },
  offer: { owner: MEMBER, index: CARRIED, replaces: plain(count()), signature: SIGNATURE },
  put: { owner: MEMBER, block: CARRIED },
  check: { owner: MEMBER, copy: DIGEST, nonce: DIGEST },
  remind: { holder: MEMBER },
});

export const BACKUP_RESPONSE = kindsOf<BackupResponse>({
  heads: { heads: listOf(SIGNED_HEAD, MAX_HEADS) },
  lacks: { digests: listOf(DIGEST, MAX_BACKUP_BLOCKS) },
  checked: { held: orNull(SIGNED_HEAD), proof: orNull(SIGNATURE) },
});

/** Returns what an owner signs to replace one particular copy at one holder. */
export function offerSignBytes(
  chainId: Hash,
  holder: MemberId,
  { index, replaces }: Pick<Requested<"offer">, "index" | "replaces">,
): Uint8Array {
  const domain = { type: "backup-offer", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode([holder, hashOf(index), replaces])));
}

/** Returns the blocks that a check with this nonce covers. They follow each other from a random one. */
export function checkedBlocks(blocks: readonly CopyBlock[], nonce: Hash): readonly CopyBlock[] {
  const first = Number.parseInt(nonce.slice(0, 8), 16) % Math.max(1, blocks.length);
  return [...blocks.slice(first), ...blocks.slice(0, first)].slice(0, CHECKED_BLOCKS);
}

/** Adds a block to the digest of a check, which begins as its nonce. Nobody can compute it without the block. */
export function withCheckedBlock(digest: Hash, block: Uint8Array): Hash {
  return hashOf(encode([digest, block]));
}

export function proofSignBytes(chainId: Hash, copy: Hash, digest: Hash): Uint8Array {
  const domain = { type: "backup-proof", chainId, epoch: 0, height: 0, round: 0 } as const;
  return signBytes(domain, hashOf(encode([copy, digest])));
}
