/**
 * Holds the copies of neighbours' backups. It stores the blocks of a new copy first and its index last, so it keeps the
 * previous copy until the next one is whole.
 *
 * @source docs/reference/protocol/copies.md, "Holders"
 */

import { Turns } from "../../base/turns.ts";
import { count, decode, encode } from "../../core/codec.ts";
import { type Hash, hashOf } from "../../core/hash.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { KEEP_DAYS } from "../../core/membership/keepDays.ts";
import {
  type BackupIndex,
  type CopyHead,
  copyIdOf,
  encodeBackupIndex,
  INDEX_NAME,
  readBackupIndex,
  type SignedHead,
} from "../../core/records/backupCopy.ts";
import { offerSignBytes, type Requested } from "../../core/records/backupMessage.ts";
import { type RecordsAnswer, refusedWith } from "../../core/records/message.ts";
import { DAY_MS } from "../../core/units.ts";
import { hasRoom, keepBlocks, missingBlocks, storedBlock } from "./copyFolder.ts";
import { type CopyModules, chainIdIn, isHeadOf, provingBytes } from "./copyRequests.ts";

const GIB = 1_073_741_824;
/** What a home's gateway holds for one owner, and for all of them. A home's archives grow by 40 to 70 MB a year. */
const HOME_LIMITS = { ownerBytes: GIB, totalBytes: 4 * GIB };
/** A witness has no meters. It exists to hold a site's copy, which has the whole ledger. */
const WITNESS_LIMITS = { ownerBytes: 8 * GIB, totalBytes: 16 * GIB };
/** Every street keeps a former member's readings for this long anyway. */
const FORMER_MS = KEEP_DAYS.least * DAY_MS;
/** The file in a former member's folder that has the time at which this gateway learned of the removal. */
const REMOVED_NAME = "removed";
const MAX_NOTE_BYTES = 16;

/** A copy that has been offered, and the sizes of the blocks that have not arrived. */
type Arriving = { readonly index: BackupIndex; readonly lacking: Map<Hash, number> };

/** Owns the folders of the held copies, and changes one at a time. */
export class HeldCopies {
  readonly #modules: CopyModules;
  readonly #turns = new Turns();
  readonly #arriving = new Map<MemberId, Arriving>();

  constructor(modules: CopyModules) {
    this.#modules = modules;
  }

  ended(): Promise<void> {
    return this.#turns.ended();
  }

  /** Returns the heads of the whole copies, of one owner or of all. */
  async heads(owner: MemberId | null): Promise<readonly SignedHead[]> {
    const { held } = this.#modules;
    const heads: SignedHead[] = [];
    for (const id of owner === null ? await held.owners() : [owner]) {
      const index = await this.#index(id);
      if (index !== null && (await missingBlocks(held.folderOf(id), index.body.blocks)).length === 0)
        heads.push({ head: index.head, signature: index.signature });
    }
    return heads;
  }

  read({ owner, digest }: Requested<"read">): Promise<Uint8Array | null> {
    const files = this.#modules.held.folderOf(owner);
    return this.#turns.take(() => (digest === null ? files.read(INDEX_NAME) : storedBlock(files, digest)));
  }

  check(asked: Requested<"check">): Promise<RecordsAnswer> {
    const files = this.#modules.held.folderOf(asked.owner);
    return this.#turns.take(async () => {
      const index = await this.#index(asked.owner);
      const isWhole =
        index !== null &&
        copyIdOf(index.head) === asked.copy &&
        (await missingBlocks(files, index.body.blocks)).length === 0;
      const proving = isWhole ? await provingBytes(files, index, asked) : null;
      const proof = proving && (await this.#modules.signer.sign(proving));
      return { kind: "backup", response: { kind: "checked", held: index, proof } };
    });
  }

  /** Accepts an offer that the owner has signed for this gateway, and for the very copy that it holds. */
  offer(offer: Requested<"offer">): Promise<RecordsAnswer> {
    const { self, ledger } = this.#modules;
    const { owner, replaces, signature } = offer;
    const { roster, voters } = ledger.next;
    const key = roster.byId.get(owner)?.publicKey;
    return this.#turns.take(async () => {
      const signed = offerSignBytes(chainIdIn(this.#modules), self, offer);
      if (!key || hasMovedOut(ledger.state, owner) || !voters.verify(key, signed, signature))
        return refusedWith("BACKUP_COPY_INVALID");

      const stored = await this.#index(owner);
      if (replaces !== (stored?.head.order ?? 0)) return refusedWith("BACKUP_COPY_INVALID");
      if (offer.index.length === 0) {
        await this.#remove(owner);
        return { kind: "done" };
      }

      const index = readBackupIndex(offer.index, voters.verify);
      if (index === null || !isHeadOf(this.#modules, owner, index) || index.head.order < replaces)
        return refusedWith("BACKUP_COPY_INVALID");
      return this.#expect(owner, index, stored);
    });
  }

  put({ owner, block }: Requested<"put">): Promise<RecordsAnswer> {
    const { held, disk } = this.#modules;
    return this.#turns.take(async () => {
      const arriving = this.#arriving.get(owner);
      const digest = hashOf(block);
      if (arriving?.lacking.get(digest) !== block.length) return refusedWith("BACKUP_COPY_INVALID");
      if (!(await hasRoom(disk))) return refusedWith("BACKUP_NO_ROOM");

      await held.folderOf(owner).write(digest, block);
      arriving.lacking.delete(digest);
      await this.#completeIfWhole(owner, arriving);
      return { kind: "done" };
    });
  }

  /** Deletes the owner's copy if this verified head says that its backup code has ended. */
  endIfReplaced(owner: MemberId, newer: CopyHead): Promise<void> {
    return this.#turns.take(async () => {
      if (endsCodeOf(newer, await this.#index(owner))) await this.#remove(owner);
    });
  }

  remove(owner: MemberId): Promise<void> {
    return this.#turns.take(() => this.#remove(owner));
  }

  /** Notes when it is first called for an owner, and deletes the copy once that is long enough ago. */
  removeLater(owner: MemberId): Promise<void> {
    const { held, clock } = this.#modules;
    const files = held.folderOf(owner);
    return this.#turns.take(async () => {
      const noted = decode((await files.read(REMOVED_NAME)) ?? new Uint8Array(), count(), MAX_NOTE_BYTES);
      if (noted.kind !== "accept") await files.write(REMOVED_NAME, encode(clock.nowMs()));
      else if (clock.nowMs() - noted.value >= FORMER_MS) await this.#remove(owner);
    });
  }

  async #expect(owner: MemberId, index: BackupIndex, stored: BackupIndex | null): Promise<RecordsAnswer> {
    const files = this.#modules.held.folderOf(owner);

    // The old code must open nothing from now on, even if the new copy never arrives.
    const kept = endsCodeOf(index.head, stored) ? null : stored;
    if (kept !== stored) await this.#remove(owner);
    if (!(await this.#fits(owner, index))) return refusedWith("BACKUP_NO_ROOM");

    // An earlier offer may have left blocks behind.
    await keepBlocks(files, [...(kept?.body.blocks ?? []), ...index.body.blocks]);
    const missing = await missingBlocks(files, index.body.blocks);
    const arriving = { index, lacking: new Map(missing.map(({ digest, bytes }) => [digest, bytes])) };
    this.#arriving.set(owner, arriving);
    await this.#completeIfWhole(owner, arriving);
    return { kind: "backup", response: { kind: "lacks", digests: missing.map(({ digest }) => digest) } };
  }

  async #completeIfWhole(owner: MemberId, { index, lacking }: Arriving): Promise<void> {
    if (lacking.size > 0) return;

    const files = this.#modules.held.folderOf(owner);
    this.#arriving.delete(owner);
    await files.write(INDEX_NAME, encodeBackupIndex(index));
    await keepBlocks(files, index.body.blocks);
  }

  /** A copy that is arriving counts together with the one that it will replace. */
  async #fits(owner: MemberId, offered: BackupIndex): Promise<boolean> {
    const { enrolled, held } = this.#modules;
    const { ownerBytes, totalBytes } = enrolled.meters.length === 0 ? WITNESS_LIMITS : HOME_LIMITS;
    let total = 0;
    for (const id of new Set([owner, ...(await held.owners()), ...this.#arriving.keys()])) {
      const arriving = id === owner ? offered : this.#arriving.get(id)?.index;
      const blocks = [await this.#index(id), arriving].flatMap((index) => index?.body.blocks ?? []);
      for (const bytes of new Map(blocks.map((one) => [one.digest, one.bytes])).values()) total += bytes;

      // A restart forgets the offers, and their blocks would not be counted.
      if (arriving === undefined) await keepBlocks(held.folderOf(id), blocks);
    }
    return offered.head.bytes <= ownerBytes && total <= totalBytes;
  }

  async #index(owner: MemberId): Promise<BackupIndex | null> {
    const { held, ledger } = this.#modules;
    return readBackupIndex(await held.folderOf(owner).read(INDEX_NAME), ledger.next.voters.verify);
  }

  async #remove(owner: MemberId): Promise<void> {
    this.#arriving.delete(owner);
    await this.#modules.held.remove(owner);
  }
}

function endsCodeOf(newer: CopyHead, stored: SignedHead | null): boolean {
  return stored !== null && newer.order > stored.head.order && newer.endedCodes.includes(stored.head.code);
}
