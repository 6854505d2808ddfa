/**
 * Finds the copies that the street holds. It trusts no holder: it asks all, verifies what they send, and takes the
 * highest order.
 *
 * @source docs/reference/protocol/copies.md, "Fetching a copy"
 */

import { type Hash, hashOf } from "../../core/hash.ts";
import type { MemberId } from "../../core/membership/address.ts";
import {
  type BackupIndex,
  type CopyHead,
  copyIdOf,
  ownerOf,
  readBackupIndex,
} from "../../core/records/backupCopy.ts";
import { askAboutCopy, type CopyModules, isHeadOf, responseIn } from "./copyRequests.ts";
import type { HeldCopies } from "./heldCopies.ts";
import { presentGateways } from "./peerRequests.ts";

/** A verified head, and the gateway that says that it has the whole copy. */
export type Offered = { readonly holder: MemberId; readonly head: CopyHead };

export type FoundCopy = {
  readonly index: BackupIndex;
  readonly holders: readonly MemberId[];
  readonly outdated: readonly MemberId[];
  readonly invalid: readonly MemberId[];
};

/** Asks this gateway's own store and the neighbours. */
export class CopySearch {
  readonly #modules: CopyModules;
  readonly #held: HeldCopies;
  /** The holders of the copy that was found last, which have the blocks that will be asked for. */
  #sources: readonly MemberId[] = [];

  constructor(modules: CopyModules, held: HeldCopies) {
    this.#modules = modules;
    this.#held = held;
  }

  /**
   * Returns the heads that the gateways hold, newest first.
   *
   * @param invalid gets each gateway that sends a changed or foreign head
   */
  async heads(
    owner: MemberId | null,
    invalid = new Set<MemberId>(),
    asked: readonly MemberId[] = this.#everyone(),
  ): Promise<readonly Offered[]> {
    const lists = asked.map(async (holder) => {
      const heads =
        holder === this.#modules.self
          ? await this.#held.heads(owner)
          : responseIn(await askAboutCopy(this.#modules, holder, { kind: "heads", owner }), "heads")?.heads;
      const valid = (heads ?? []).filter((one) => isHeadOf(this.#modules, owner ?? ownerOf(one.head), one));
      if (valid.length < (heads?.length ?? 0)) this.#blame(holder, invalid);
      return valid.map(({ head }) => ({ holder, head }));
    });
    return (await Promise.all(lists)).flat().sort((one, other) => other.head.order - one.head.order);
  }

  /** Returns the newest copy of which every block has arrived and matches. */
  async newest(owner: MemberId): Promise<FoundCopy | null> {
    const invalid = new Set<MemberId>();
    const offered = await this.heads(owner, invalid);
    for (const id of new Set(offered.map(({ head }) => copyIdOf(head)))) {
      const same = offered.filter(({ head }) => copyIdOf(head) === id);
      const { head } = same[0] as Offered;

      // A holder that was off may still have a copy whose code has ended.
      if (offered.some((one) => one.head.order > head.order && one.head.endedCodes.includes(head.code)))
        continue;

      const sources = same.map(({ holder }) => holder);
      const index = await this.index(owner, id, sources, invalid);
      if (index === null || !(await this.#isWhole(index, sources, invalid))) continue;

      const older = offered.filter((one) => one.head.order < head.order).map(({ holder }) => holder);
      this.#sources = sources.filter((holder) => !invalid.has(holder));
      return { index, holders: this.#sources, outdated: older, invalid: [...invalid] };
    }
    return null;
  }

  /** Returns the index of a copy from the first gateway that has it. */
  async index(
    owner: MemberId,
    id: Hash,
    sources: readonly MemberId[],
    invalid = new Set<MemberId>(),
  ): Promise<BackupIndex | null> {
    for (const holder of sources) {
      const encoded = await this.#read(holder, owner, null);
      const index = readBackupIndex(encoded, this.#modules.ledger.next.voters.verify);
      if (index !== null && copyIdOf(index.head) === id) return index;
      this.#blame(holder, invalid);
    }
    return null;
  }

  /** Returns a verified block from the first gateway that has it. */
  async block(
    owner: MemberId,
    digest: Hash,
    sources: readonly MemberId[] = [...new Set([...this.#sources, ...this.#everyone()])],
    invalid: Set<MemberId> | null = null,
  ): Promise<Uint8Array | null> {
    for (const holder of sources) {
      const block = await this.#read(holder, owner, digest);
      if (block !== null && hashOf(block) === digest) return block;
      if (block !== null || invalid !== null) this.#blame(holder, invalid ?? new Set());
    }
    return null;
  }

  async #isWhole(index: BackupIndex, sources: readonly MemberId[], invalid: Set<MemberId>): Promise<boolean> {
    for (const { digest } of index.body.blocks) {
      const trustedFirst = sources.toSorted((one, other) => +invalid.has(one) - +invalid.has(other));
      if ((await this.block(ownerOf(index.head), digest, trustedFirst, invalid)) === null) return false;
    }
    return true;
  }

  async #read(holder: MemberId, owner: MemberId, digest: Hash | null): Promise<Uint8Array | null> {
    const request = { kind: "read", owner, digest } as const;
    if (holder === this.#modules.self) return this.#held.read(request);
    const answer = await askAboutCopy(this.#modules, holder, request);
    return answer.kind === "block" ? answer.block : null;
  }

  #blame(holder: MemberId, invalid: Set<MemberId>): void {
    if (!invalid.has(holder)) this.#modules.refusals.note("BACKUP_COPY_INVALID", "records", holder);
    invalid.add(holder);
  }

  #everyone(): readonly MemberId[] {
    return [this.#modules.self, ...presentGateways(this.#modules)];
  }
}
