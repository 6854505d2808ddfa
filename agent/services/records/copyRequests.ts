/** What the services for the copies of backups share: their modules, their requests and their checks of a head. */

import type { Hash } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { chainIdOf } from "../../core/membership/genesis.ts";
import {
  type BackupIndex,
  isSignedByOwner,
  ownerOf,
  type SignedHead,
} from "../../core/records/backupCopy.ts";
import {
  type BackupRequest,
  type BackupResponse,
  checkedBlocks,
  proofSignBytes,
  withCheckedBlock,
} from "../../core/records/backupMessage.ts";
import type { RecordsAnswer } from "../../core/records/message.ts";
import type { CopiesIo } from "../../ports/copies.ts";
import type { RecordFiles } from "../../ports/records.ts";
import { storedBlock } from "./copyFolder.ts";
import { askGateway, type PeerModules } from "./peerRequests.ts";
import type { RecordsContext } from "./recordsContext.ts";

export type CopyModules = PeerModules &
  CopiesIo &
  Pick<RecordsContext, "enrolled" | "clock" | "disk" | "signer" | "drawNonce" | "refusals" | "logger">;

export function askAboutCopy(
  modules: PeerModules,
  to: MemberId,
  request: BackupRequest,
): Promise<RecordsAnswer> {
  return askGateway(modules, to, { kind: "backup", request });
}

/** Returns the response if it is of the expected kind. */
export function responseIn<Kind extends BackupResponse["kind"]>(
  answer: RecordsAnswer,
  kind: Kind,
): Extract<BackupResponse, { kind: Kind }> | null {
  const isExpected = answer.kind === "backup" && answer.response.kind === kind;
  return isExpected ? (answer.response as Extract<BackupResponse, { kind: Kind }>) : null;
}

export function chainIdIn({ ledger }: Pick<PeerModules, "ledger">): Hash {
  return chainIdOf(ledger.next.genesis);
}

/** Returns true if this owner has signed the head for this street. */
export function isHeadOf(modules: Pick<PeerModules, "ledger">, owner: MemberId, signed: SignedHead): boolean {
  const isNamed = signed.head.chainId === chainIdIn(modules) && ownerOf(signed.head) === owner;
  return isNamed && isSignedByOwner(signed, modules.ledger.next.voters.verify);
}

/** Returns the bytes that prove a copy to a check, or null if the folder lacks one of the checked blocks. */
export async function provingBytes(
  files: RecordFiles,
  { head, body }: BackupIndex,
  { copy, nonce }: { readonly copy: Hash; readonly nonce: Hash },
): Promise<Uint8Array | null> {
  let digest = nonce;
  for (const checked of checkedBlocks(body.blocks, nonce)) {
    const block = await storedBlock(files, checked.digest);
    if (block === null) return null;
    digest = withCheckedBlock(digest, block);
  }
  return proofSignBytes(head.chainId, copy, digest);
}
