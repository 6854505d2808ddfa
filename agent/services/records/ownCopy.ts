/**
 * Packs this gateway's backup when its files have changed, and has it delivered.
 *
 * @source docs/reference/protocol/copies.md, "Which copy may be replaced"
 */

import type { OwnCopyView } from "../../api/copies.ts";
import {
  type BackupIndex,
  type CopyHead,
  copyIdOf,
  INDEX_NAME,
  readBackupIndex,
} from "../../core/records/backupCopy.ts";
import { RecordsError } from "../../core/records/recordsError.ts";
import { DAY_MS } from "../../core/units.ts";
import type { RecordFiles } from "../../ports/records.ts";
import { OwnBlockLost } from "./copyDelivery.ts";
import { hasRoom } from "./copyFolder.ts";
import { CopyHolders } from "./copyHolders.ts";
import type { CopyModules } from "./copyRequests.ts";
import type { CopySearch, Offered } from "./copySearch.ts";
import { presentGateways } from "./peerRequests.ts";
import { Rests } from "./rests.ts";

/** Each attempt but the last removes one obstacle, such as a damaged block or a copy from before a restore. */
const MAX_ATTEMPTS = 4;

export class OwnCopy {
  readonly holders: CopyHolders;
  readonly #modules: CopyModules;
  readonly #search: CopySearch;
  readonly #rests = new Rests<"copy">();
  #index: BackupIndex | null = null;
  #hasCode = false;
  /** The version of the files at the last packing, and its time. */
  #packed: { readonly version: string; readonly atMs: number } | null = null;
  #problem: "too-large" | "failed" | null = null;
  /** A copy that this gateway must not replace, and the own backup code at the time when it was found. */
  #newer: (Offered & { readonly ownCode: string; readonly atMs: number }) | null = null;
  /** The gateways that were online when the street was last searched for copies from another card. */
  #searched = "";

  constructor(modules: CopyModules, search: CopySearch) {
    this.#modules = modules;
    this.#search = search;
    this.holders = new CopyHolders(modules);
  }

  get index(): BackupIndex | null {
    return this.#index;
  }

  async load(): Promise<void> {
    const { own, ledger } = this.#modules;
    this.#hasCode = own.hasCode();
    this.#index = readBackupIndex(await own.files.read(INDEX_NAME), ledger.next.voters.verify);
    await this.holders.list.load();
  }

  view(): OwnCopyView {
    const { roster } = this.#modules.ledger.next;
    const head = this.#index?.head;
    const holders = this.holders.list.all().map((holder) => {
      const { id, verifiedAtMs, madeAtMs, height } = holder;
      const isCurrent = head !== undefined && this.holders.has(holder, copyIdOf(head));
      return { id, name: roster.byId.get(id)?.name ?? id, isCurrent, verifiedAtMs, madeAtMs, height };
    });
    return {
      schema: "edso.own-copy/1",
      state: this.#state(holders.some(({ isCurrent }) => isCurrent)),
      copy: head
        ? { madeAtMs: head.madeAtMs, height: head.height, bytes: head.bytes, code: head.code }
        : null,
      holders,
    };
  }

  /** @param isUrgent compares all files, and checks all holders */
  async update(isUrgent: boolean): Promise<void> {
    this.#hasCode = this.#modules.own.hasCode();
    if (this.holders.ranked().length === 0 || !this.#hasCode) return;

    // A packing that fails may have written much, so it is not repeated in every round.
    this.#rests.nextRound();
    if (!isUrgent && this.#rests.isResting("copy")) return;
    try {
      for (let attempt = 0; attempt < MAX_ATTEMPTS; attempt += 1) {
        if (await this.#attempt(isUrgent)) break;
        this.#packed = null;
      }
      this.#rests.succeed("copy");
    } catch (error) {
      const { isStopping, logger } = this.#modules;
      if (this.#rests.fail("copy") === 1 && !isStopping()) logger.error("backup.copy.failed", error);
      this.#problem = "failed";
      this.#packed = null;
    }
  }

  #state(isHeld: boolean): OwnCopyView["state"] {
    if (this.holders.ranked().length === 0) return "alone";
    if (!this.#hasCode) return "no-code";
    if (this.#newer !== null) return "newer";
    return this.#problem ?? (isHeld ? "held" : "waiting");
  }

  /** Returns false if the copy has to be packed again. */
  async #attempt(isUrgent: boolean): Promise<boolean> {
    const index = await this.#pack(isUrgent);
    if (index === null) return true;
    if (this.#newer !== null) {
      const { ownCode, atMs, head } = this.#newer;

      // A new backup code is the household's decision that this gateway's files count.
      if (ownCode !== index.head.code) return this.#supersede(head);
      if (!isUrgent && this.#isWithinDay(atMs)) return true;
      this.#newer = null;
      this.#searched = "";
    }

    try {
      const obstacle = (await this.#otherCard(index)) ?? (await this.holders.deliver(index, isUrgent));
      return obstacle === null || (await this.#settle(obstacle, index));
    } catch (error) {
      if (error instanceof OwnBlockLost) return false;
      throw error;
    }
  }

  async #pack(isUrgent: boolean): Promise<BackupIndex | null> {
    const { own, clock } = this.#modules;
    const version = own.version();
    if (isUrgent || this.#packed?.version !== version || !this.#isWithinDay(this.#packed.atMs)) {
      let outcome = await own.pack(this.#guardedFolder());
      if (outcome.kind === "foreign" || outcome.kind === "newer") {
        // The folder is from other keys, or the note of its origin is lost. The holders have what counts.
        await own.files.remove(INDEX_NAME);
        outcome = await own.pack(this.#guardedFolder());
      }
      this.#packed = { version, atMs: clock.nowMs() };
      this.#problem = outcome.kind === "too-large" ? "too-large" : null;
      if ("index" in outcome) this.#index = outcome.index;
    }
    return this.#problem === null ? this.#index : null;
  }

  /** A large packing must neither fill the disk nor delay the agent's stop. */
  #guardedFolder(): RecordFiles {
    const { own, disk, isStopping } = this.#modules;
    return {
      ...own.files,
      write: async (name, content) => {
        if (isStopping() || !(await hasRoom(disk)))
          throw new RecordsError("BACKUP_NO_ROOM", {
            why: "the disk has no room for the copy of the backup",
          });
        await own.files.write(name, content);
      },
    };
  }

  /** Any gateway may hold a copy from another card. It asks all after a start, and until there is a first holder. */
  async #otherCard({ head }: BackupIndex): Promise<Offered | null> {
    const present = presentGateways(this.#modules).join();
    if (present === this.#searched || (this.#searched !== "" && this.holders.list.all().length > 0))
      return null;

    const found = (await this.#search.heads(this.#modules.self)).find(
      (one) =>
        copyIdOf(one.head) !== copyIdOf(head) &&
        (one.head.order >= head.order || !this.holders.mayReplace(one)),
    );
    if (found === undefined) this.#searched = present;
    return found ?? null;
  }

  /** Decides about a copy from another card. Returns false if this gateway may replace it with a later one. */
  async #settle(other: Offered, { head: ownHead }: BackupIndex): Promise<boolean> {
    const { clock, logger } = this.#modules;
    const { head } = other;
    if (this.holders.mayReplace(other) || ownHead.endedCodes.includes(head.code))
      return this.#supersede(head);

    // If a later copy has replaced the ones of this card, the gateway has been restored on another card.
    const isReplaced = this.holders.list.all().length > 0 && head.order > ownHead.order;
    if (!isReplaced && (await this.#hasAllOf(other, ownHead))) return this.#supersede(head);

    logger.warn("backup.copy.newer", { holder: other.holder, madeAtMs: head.madeAtMs });
    this.#newer = { ...other, ownCode: ownHead.code, atMs: clock.nowMs() };
    return true;
  }

  async #hasAllOf({ holder, head }: Offered, ownHead: CopyHead): Promise<boolean> {
    const { self, own } = this.#modules;
    if (head.height > ownHead.height) return false;

    const index = await this.#search.index(self, copyIdOf(head), [holder]);
    if (index === null) throw new RecordsError("RECORDS_UNREACHABLE", { why: `${holder} has sent no index` });
    return own.takeFrom({ index, block: (digest) => this.#search.block(self, digest) });
  }

  async #supersede(head: CopyHead): Promise<false> {
    await this.#modules.own.supersede(head);
    this.#newer = null;
    return false;
  }

  #isWithinDay(atMs: number): boolean {
    return Math.abs(this.#modules.clock.nowMs() - atMs) < DAY_MS;
  }
}
