/**
 * Has neighbours hold the encrypted copy of this gateway's backup, and holds theirs. It looks for changes after each
 * block, and every five minutes, because a street that stands still needs its copies most.
 *
 * @source docs/reference/protocol/copies.md
 */

import type { CopiedHomesView, CopiesApi, FoundCopyView, HeldBlock, OwnCopyView } from "../../api/copies.ts";
import { onTick } from "../../base/ticks.ts";
import { Turns } from "../../base/turns.ts";
import { toHex } from "../../core/bytes.ts";
import { hasMovedOut } from "../../core/ledger/state/movedOut.ts";
import { scheduledChanges } from "../../core/ledger/state/pendingChange.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { type CopyHead, encodeBackupIndex, ownerOf, type SignedHead } from "../../core/records/backupCopy.ts";
import type { BackupRequest } from "../../core/records/backupMessage.ts";
import { type RecordsAnswer, refusedWith } from "../../core/records/message.ts";
import { DAY_MS } from "../../core/units.ts";
import type { Cancel } from "../../ports/clock.ts";
import { HOLDERS } from "./copyFolder.ts";
import { rankedHolders } from "./copyHolders.ts";
import { askAboutCopy, type CopyModules, isHeadOf, responseIn } from "./copyRequests.ts";
import { CopySearch } from "./copySearch.ts";
import { HeldCopies } from "./heldCopies.ts";
import { OwnCopy } from "./ownCopy.ts";
import { presentGateways, serveMembers } from "./peerRequests.ts";

/** Several changes within this time make one copy. */
const LOOK_MS = 300_000;

export type BackupCopiesModules = Omit<CopyModules, "isStopping"> & {
  readonly isBehind: () => boolean;
  /** True if the ledger has the newest block that the clock expects. */
  readonly isCurrent: () => boolean;
};

export class BackupCopies implements CopiesApi {
  readonly #modules: CopyModules & BackupCopiesModules;
  readonly #held: HeldCopies;
  readonly #search: CopySearch;
  readonly #own: OwnCopy;
  readonly #turns = new Turns();
  /** When this gateway last learned whether an owner's backup code still holds. */
  readonly #askedAtMs = new Map<MemberId, number>();
  #stopListening: Cancel = () => {};
  #cancelLook: Cancel = () => {};
  #isDue = false;
  #isStopping = false;
  #hasFailed = false;

  constructor(modules: BackupCopiesModules) {
    this.#modules = { ...modules, isStopping: () => this.#isStopping };
    this.#held = new HeldCopies(this.#modules);
    this.#search = new CopySearch(this.#modules, this.#held);
    this.#own = new OwnCopy(this.#modules, this.#search);
  }

  async start(): Promise<void> {
    const { ledger, logger } = this.#modules;
    await this.#own.load().catch((error: unknown) => logger.error("backup.copy.failed", error));
    serveMembers(this.#modules, ["backup"], ({ request }) => this.#answer(request));
    this.#stopListening = ledger.onHeight(() => this.#wake());
    this.#lookLater();
  }

  async stop(): Promise<void> {
    this.#isStopping = true;
    this.#stopListening();
    this.#cancelLook();
    this.#modules.line.serve(null);
    await this.#turns.ended();
    await this.#held.ended();
  }

  own(): OwnCopyView {
    return this.#own.view();
  }

  async copyNow(): Promise<OwnCopyView> {
    await this.#turns.take(() => this.#own.update(true));
    return this.own();
  }

  async homes(): Promise<CopiedHomesView> {
    const newest = new Map<MemberId, CopyHead>();
    for (const { head } of (await this.#search.heads(null)).toReversed()) newest.set(ownerOf(head), head);
    const homes = [...newest].flatMap(([id, head]) => (this.#isKnown(id) ? [this.#describe(id, head)] : []));
    return {
      schema: "edso.copied-homes/1",
      homes: homes.sort((one, other) => (one.name < other.name ? -1 : 1)),
    };
  }

  async find(member: MemberId): Promise<FoundCopyView | null> {
    const found = this.#isKnown(member) && (await this.#search.newest(member));
    if (!found) return null;

    const namesOf = (ids: readonly MemberId[]) => ids.map((id) => this.#nameOf(id)).sort();
    return {
      schema: "edso.found-copy/1",
      ...this.#describe(member, found.index.head),
      index: toHex(encodeBackupIndex(found.index)),
      holders: namesOf(found.holders),
      outdated: namesOf(found.outdated),
      invalid: namesOf(found.invalid),
    };
  }

  block({ member, hash }: HeldBlock): Promise<Uint8Array | null> {
    return this.#search.block(member, hash);
  }

  #lookLater(): void {
    this.#cancelLook = onTick(this.#modules.clock, LOOK_MS, () => {
      this.#wake();
      this.#lookLater();
    });
  }

  #wake(): void {
    // An old ledger has an old roster, and would give the copy a low order.
    if (this.#isDue || this.#modules.isBehind()) return;
    this.#isDue = true;
    void this.#turns.take(async () => {
      this.#isDue = false;
      if (this.#isStopping) return;
      try {
        await this.#own.update(false);
        await this.#tidy();
        this.#hasFailed = false;
      } catch (error) {
        if (!this.#hasFailed) this.#modules.logger.error("backup.copy.failed", error);
        this.#hasFailed = true;
      }
    });
  }

  /** Deletes the copies of former members, and those whose backup code has ended. */
  async #tidy(): Promise<void> {
    const { self, ledger, held, clock, isCurrent } = this.#modules;
    for (const owner of await held.owners()) {
      const isFormer =
        hasMovedOut(ledger.state, owner) || (isCurrent() && !ledger.next.roster.byId.has(owner));

      // A household that moves out while its gateway is online has its files. If the gateway has failed, or is
      // replaced by one with new keys, this may be the only copy of its statement archives.
      const isMovingOut = scheduledChanges(ledger.state.pendingChange).some(
        ({ change }) => change.kind === "revoke" && change.member === owner,
      );
      if (hasMovedOut(ledger.state, self) || (isMovingOut && presentGateways(this.#modules).includes(owner)))
        await this.#held.remove(owner);
      else if (isFormer) await this.#held.removeLater(owner);
    }

    for (const owner of await held.owners()) {
      const askedAtMs = this.#askedAtMs.get(owner);
      if (askedAtMs !== undefined && Math.abs(clock.nowMs() - askedAtMs) < DAY_MS) continue;
      for (const head of await this.#newestHeads(owner)) await this.#held.endIfReplaced(owner, head);
    }
  }

  /** Asks the owner, or its likeliest holders while it is off. The owner thereby learns of this holder too. */
  async #newestHeads(owner: MemberId): Promise<readonly CopyHead[]> {
    const { self, clock } = this.#modules;
    const present = presentGateways(this.#modules);
    if (present.length > 0) this.#askedAtMs.set(owner, clock.nowMs());

    if (!present.includes(owner)) {
      const asked = rankedHolders(owner, present).slice(0, HOLDERS);
      return (await this.#search.heads(owner, new Set(), asked)).map(({ head }) => head);
    }
    const answer = await askAboutCopy(this.#modules, owner, { kind: "remind", holder: self });
    const heads = responseIn(answer, "heads")?.heads ?? [];
    return heads.filter((one) => isHeadOf(this.#modules, owner, one)).map(({ head }) => head);
  }

  async #answer(request: BackupRequest): Promise<RecordsAnswer> {
    const headsOf = (heads: readonly SignedHead[]): RecordsAnswer => ({
      kind: "backup",
      response: { kind: "heads", heads },
    });
    switch (request.kind) {
      case "heads":
        return headsOf(await this.#held.heads(request.owner));
      case "read": {
        const block = await this.#held.read(request);
        return block === null ? refusedWith("BACKUP_NO_COPY") : { kind: "block", block };
      }
      case "offer":
        return this.#held.offer(request);
      case "put":
        return this.#held.put(request);
      case "check":
        return this.#held.check(request);
      case "remind":
        this.#own.holders.remind(request.holder);
        return headsOf(this.#own.index === null ? [] : [this.#own.index]);
      default:
        return request satisfies never;
    }
  }

  #describe(id: MemberId, { madeAtMs, height, bytes, code }: CopyHead): CopiedHomesView["homes"][number] {
    return { id, name: this.#nameOf(id), madeAtMs, height, bytes, code };
  }

  #isKnown(id: MemberId): boolean {
    const { next, state } = this.#modules.ledger;
    return next.roster.byId.has(id) || hasMovedOut(state, id);
  }

  /** The state has no name for a removed key, and a gateway with new keys may have the former one. */
  #nameOf(id: MemberId): string {
    return this.#modules.ledger.next.roster.byId.get(id)?.name ?? `former-${id.slice(-8)}`;
  }
}
