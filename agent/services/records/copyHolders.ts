/**
 * Keeps this gateway's current copy at three neighbours. It replaces only the copies that this data directory
 * continues, and stops altogether when it meets another.
 *
 * @source docs/reference/protocol/copies.md, "Holders"
 */

import { type Hash, hashOf } from "../../core/hash.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import { type MemberId, memberIdBytes } from "../../core/membership/address.ts";
import { gatewaysOf } from "../../core/membership/roster.ts";
import { type BackupIndex, type CopyHead, copyIdOf } from "../../core/records/backupCopy.ts";
import { rankedFor } from "../../core/records/holders.ts";
import { DAY_MS } from "../../core/units.ts";
import { checkHolder, releaseHolder, sendCopy } from "./copyDelivery.ts";
import { HOLDERS } from "./copyFolder.ts";
import type { CopyModules } from "./copyRequests.ts";
import type { Offered } from "./copySearch.ts";
import { type Holder, HolderList } from "./holderList.ts";
import { presentGateways } from "./peerRequests.ts";
import { Rests } from "./rests.ts";

/** A holder is checked daily. One that is off keeps its place for another day, which saves sending a whole copy. */
export const TRUSTED_MS = 2 * DAY_MS;

/** Ranks the gateways for an owner, so that each owner has other holders. */
export function rankedHolders(owner: MemberId, gateways: readonly MemberId[]): readonly MemberId[] {
  return rankedFor(hashOf(memberIdBytes(owner)), gateways).filter((id) => id !== owner);
}

export class CopyHolders {
  readonly list: HolderList;
  readonly #modules: CopyModules;
  /** The gateways that say that they hold a copy. */
  readonly #reminders = new Set<MemberId>();
  readonly #rests = new Rests<MemberId>();
  #ranking: { readonly roster: unknown; readonly ids: readonly MemberId[] } | null = null;

  constructor(modules: CopyModules) {
    this.#modules = modules;
    this.list = new HolderList(modules.own.files);
  }

  remind(holder: MemberId): void {
    if (this.ranked().includes(holder)) this.#reminders.add(holder);
  }

  /** Returns the other gateways, best holder first. A gateway that is no member has none. */
  ranked(): readonly MemberId[] {
    const { self, ledger } = this.#modules;
    const { roster } = ledger.next;
    if (!roster.byId.has(self) || hasMovedOut(ledger.state, self)) return [];
    if (this.#ranking?.roster !== roster) {
      const gateways = gatewaysOf(roster).map(({ id }) => id);
      this.#ranking = { roster, ids: rankedHolders(self, gateways) };
    }
    return this.#ranking.ids;
  }

  /** Returns true if the holder has lately proved to have this copy. */
  has(holder: Holder | undefined, copy: Hash, withinMs = TRUSTED_MS): boolean {
    return holder?.copy === copy && this.#isVerified(holder, withinMs);
  }

  /** Returns true if a copy with this head may be replaced without a look at its contents. */
  mayReplace({ holder, head }: Offered): boolean {
    return this.list.get(holder)?.copy === copyIdOf(head) || this.#modules.own.continues(head);
  }

  /**
   * Brings the holders up to date. It sends nothing while they all are, until their daily check is due.
   *
   * @param isUrgent also checks the holders that are not due, and tries those that have failed lately
   * @returns a copy that has to be dealt with first, or null
   */
  async deliver(index: BackupIndex, isUrgent: boolean): Promise<Offered | null> {
    const copy = copyIdOf(index.head);
    const present = new Set(presentGateways(this.#modules));
    const ranked = this.ranked();
    this.#rests.nextRound();
    for (const { id } of this.list.all()) if (!ranked.includes(id)) this.list.forget(id);

    let places = 0;
    let current = 0;
    try {
      for (const id of ranked) {
        const known = this.list.get(id);
        const isNeeded = places < HOLDERS || current === 0;
        if (!isNeeded && known === undefined && !this.#reminders.has(id)) continue;

        // A spare holder stays up to date until three others are, because it may have names that were erased since.
        const isSpare = current >= HOLDERS;
        const isDue = isUrgent || isSpare || !this.has(known, copy, DAY_MS);
        const isResting = !isUrgent && this.#rests.isResting(id);
        const obstacle =
          isDue && present.has(id) && !isResting ? await this.#visit(id, index, isSpare) : null;
        if (obstacle !== null) return obstacle;

        const holder = this.list.get(id);
        if (this.has(holder, copy)) current += 1;
        if (holder !== undefined && this.#isVerified(holder, TRUSTED_MS)) places += 1;
      }
      return null;
    } finally {
      await this.list.save();
    }
  }

  async #visit(id: MemberId, index: BackupIndex, isSpare: boolean): Promise<Offered | null> {
    const { clock } = this.#modules;
    let holding = await checkHolder(this.#modules, id, index);
    const held = holding.kind === "other" ? holding.head : holding.kind === "current" ? index.head : null;
    if (held !== null && copyIdOf(held) !== copyIdOf(index.head)) {
      const offered = { holder: id, head: held };
      if (held.order >= index.head.order || !this.mayReplace(offered)) return offered;
    }

    if (holding.kind !== "silent") this.#reminders.delete(id);
    if (isSpare && holding.kind !== "silent") return this.#release(id, held);

    if (holding.kind === "other") {
      // It has lost the copy that it had proved, or serves an older one.
      const isLost = this.list.get(id) !== undefined && this.list.get(id)?.copy !== (held && copyIdOf(held));
      if (isLost || this.list.get(id)?.copy === copyIdOf(index.head)) this.#distrust(id);

      const refusal = await sendCopy(this.#modules, id, index, held);
      if (refusal !== null) return this.#fail(id, refusal);
      holding = await checkHolder(this.#modules, id, index);
    }

    if (holding.kind === "silent") return this.#fail(id, "RECORDS_UNREACHABLE");
    if (holding.kind !== "current") {
      this.#distrust(id);
      return this.#fail(id, "BACKUP_COPY_INVALID");
    }
    this.list.note(id, index.head, clock.nowMs());
    this.#rests.succeed(id);
    return null;
  }

  async #release(id: MemberId, held: CopyHead | null): Promise<null> {
    if (!(await releaseHolder(this.#modules, id, held))) return this.#fail(id, "RECORDS_UNREACHABLE");
    this.list.forget(id);
    return null;
  }

  #distrust(id: MemberId): void {
    this.#modules.refusals.note("BACKUP_COPY_INVALID", "records", id);
    this.list.forget(id);
  }

  #fail(holder: MemberId, code: string): null {
    if (this.#rests.fail(holder) === 1)
      this.#modules.logger.info("backup.copy.not-delivered", { holder, code });

    // A gateway without room gives its place to the next one.
    if (code === "BACKUP_NO_ROOM") this.list.forget(holder);
    return null;
  }

  /** A check that lies in the future shows a wrong clock, and is repeated. */
  #isVerified({ verifiedAtMs }: Holder, withinMs: number): boolean {
    return Math.abs(this.#modules.clock.nowMs() - verifiedAtMs) < withinMs;
  }
}
