/**
 * The owner's side of the exchange with one holder.
 *
 * @source docs/reference/protocol/copies.md, "Holders"
 */

import { hashOf } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import {
  type BackupIndex,
  type CopyHead,
  copyIdOf,
  encodeBackupIndex,
} from "../../core/records/backupCopy.ts";
import { offerSignBytes } from "../../core/records/backupMessage.ts";
import type { RecordsAnswer } from "../../core/records/message.ts";
import { storedBlock } from "./copyFolder.ts";
import {
  askAboutCopy,
  type CopyModules,
  chainIdIn,
  isHeadOf,
  provingBytes,
  responseIn,
} from "./copyRequests.ts";

/** What a gateway has of this gateway's copies. */
export type Holding =
  | { readonly kind: "current" }
  /** It has another copy, only a part of this one, or none. */
  | { readonly kind: "other"; readonly head: CopyHead | null }
  | { readonly kind: "invalid" | "silent" };

/** Thrown if a block of the own copy is damaged. It has been deleted, and the next packing replaces it. */
export class OwnBlockLost extends Error {}

/** Has a gateway prove that it holds the copy, by signing a digest of a fresh nonce and some blocks. */
export async function checkHolder(
  modules: CopyModules,
  holder: MemberId,
  index: BackupIndex,
): Promise<Holding> {
  const { self, own, ledger, drawNonce } = modules;
  const asked = {
    kind: "check",
    owner: self,
    copy: copyIdOf(index.head),
    nonce: hashOf(drawNonce()),
  } as const;
  const checked = responseIn(await askAboutCopy(modules, holder, asked), "checked");
  if (checked === null) return { kind: "silent" };

  const { held, proof } = checked;
  if (held !== null && !isHeadOf(modules, self, held)) return { kind: "invalid" };
  if (proof === null) return { kind: "other", head: held?.head ?? null };

  const proving = await provingBytes(own.files, index, asked);
  if (proving === null) throw new OwnBlockLost();
  const key = ledger.next.roster.byId.get(holder)?.publicKey;
  return { kind: key && ledger.next.voters.verify(key, proving, proof) ? "current" : "invalid" };
}

/**
 * Sends a holder the index, and the blocks that it lacks.
 *
 * @param replaces the copy that the holder has
 * @returns the code of the holder's refusal, or null
 */
export async function sendCopy(
  modules: CopyModules,
  holder: MemberId,
  index: BackupIndex,
  replaces: CopyHead | null,
): Promise<string | null> {
  const offered = await offer(modules, holder, encodeBackupIndex(index), replaces);
  const lacks = responseIn(offered, "lacks");
  if (lacks === null) return refusalIn(offered);

  const lacking = new Set(lacks.digests);
  for (const { digest } of index.body.blocks.filter((block) => lacking.has(block.digest))) {
    const block = await storedBlock(modules.own.files, digest);
    if (block === null) throw new OwnBlockLost();
    const answer = await askAboutCopy(modules, holder, { kind: "put", owner: modules.self, block });
    if (answer.kind !== "done") return refusalIn(answer);
  }
  return null;
}

/** Has a holder delete this copy, and any part of another. Returns true if it says that it has. */
export async function releaseHolder(
  modules: CopyModules,
  holder: MemberId,
  held: CopyHead | null,
): Promise<boolean> {
  return (await offer(modules, holder, new Uint8Array(), held)).kind === "done";
}

async function offer(
  modules: CopyModules,
  holder: MemberId,
  index: Uint8Array,
  held: CopyHead | null,
): Promise<RecordsAnswer> {
  const replaces = held?.order ?? 0;
  const signature = await modules.signer.sign(
    offerSignBytes(chainIdIn(modules), holder, { index, replaces }),
  );
  return askAboutCopy(modules, holder, { kind: "offer", owner: modules.self, index, replaces, signature });
}

function refusalIn(answer: RecordsAnswer): string {
  return answer.kind === "refused" ? answer.code : "BAD_SHAPE";
}
