/** Remembers what the blocks have shown about each member and the state does not keep. */
import { decodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import { type Block, readBlock } from "../../core/ledger/blocks/block.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { unreadGenerators } from "../../core/metering/energy.ts";
import { height, type IntervalIndex } from "../../core/units.ts";
import type { Cancel } from "../../ports/clock.ts";
import type { LedgerStore } from "../../ports/ledgerStore.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { type ComparedInterval, withComparedIntervals } from "./meteringDifference.ts";

/** The dependencies of {@link BlockWatch}. */
export type BlockWatchModules = {
  readonly ledger: Pick<LedgerService, "state" | "contextAt" | "onCommit">;
  readonly store: Pick<LedgerStore, "block">;
};

/** What has been seen of one member since the agent started. An absent field is unknown. */
export type Seen = {
  /** Why the newest interval has no energy from it. */
  missing?: string | undefined;
  /** The first interval of the run in which a generation meter was not read, or null if all were read. */
  generatorUnreadFrom?: IntervalIndex | null;
  /** The number of certificates in a row that lack its vote. It counts from the state's number at the start. */
  absences?: number;
  /** The height of the newest block whose certificate has its vote. */
  votedAt?: number;
};

/** Follows the committed blocks. The roster bounds its size. */
export class BlockWatch {
  readonly #modules: BlockWatchModules;
  #seen = new Map<MemberId, Seen>();
  /** The newest block that was seen, and the voters whose certificate the next one embeds. */
  #last: { readonly height: number; readonly voters: LedgerContext["voters"]["voters"] } | null = null;
  #compared: readonly ComparedInterval[] = [];
  #cancel: Cancel = () => {};

  constructor(modules: BlockWatchModules) {
    this.#modules = modules;
  }

  /**
   * Reads the newest block, and follows the next ones.
   *
   * @throws StoreError
   */
  async start(): Promise<void> {
    const { ledger, store } = this.#modules;
    this.#cancel = ledger.onCommit(({ block }) => this.#note(block));
    const head = ledger.state.height;
    const stored = head === 0 ? null : await store.block(head);
    const read = stored && readBlock(stored.block);
    if (read?.kind === "accept" && ledger.state.height === head) this.#note(read.value);
  }

  stop(): void {
    this.#cancel();
  }

  /** Returns nothing while the head is a snapshot, because the blocks before it were not seen. */
  of(member: MemberId): Readonly<Seen> {
    return (this.#last?.height === this.#modules.ledger.state.height && this.#seen.get(member)) || {};
  }

  /** Returns the intervals of the last day in which a site's meters were compared, as far as this run has seen them. */
  compared(): readonly ComparedInterval[] {
    return this.#compared;
  }

  #note(block: Block): void {
    const { header, body } = block;
    const { roster, voters, genesis } = this.#modules.ledger.contextAt(header.height);
    this.#compared = withComparedIntervals(this.#compared, block, genesis.intervalMs);
    const parent = this.#last?.height === header.height - 1 ? this.#last : null;
    this.#seen = new Map(roster.members.map(({ id }) => [id, { ...(parent && this.#seen.get(id)) }]));
    this.#last = { height: header.height, voters: voters.voters };
    for (const { interval, readings } of body.intervals)
      for (const { reading } of readings) {
        const member = roster.byId.get(reading.member);
        const seen = this.#seen.get(reading.member);
        if (member === undefined || seen === undefined || reading.content.kind !== "measured") continue;
        const isUnread = unreadGenerators(member, reading.content).length > 0;
        seen.generatorUnreadFrom = isUnread ? (seen.generatorUnreadFrom ?? interval) : null;
      }
    const reasons = new Map(body.intervals.at(-1)?.outcome.missing.map((one) => [one.member, one.reason]));
    const certificate =
      parent &&
      body.parentCertificate &&
      decodeCommitCertificate(body.parentCertificate, height(parent.height), parent.voters);
    const signers = certificate?.kind === "accept" ? certificate.value.signers : [];
    const signed = new Set<string>(signers.map(({ voter }) => voter));
    const asked = new Set<string>(signers.length > 0 ? parent?.voters.map(({ id }) => id) : []);
    for (const [id, seen] of this.#seen) {
      seen.missing = reasons.get(id);
      // The state's number alone would not do, because a gateway that cannot vote resets it by reporting its presence.
      const counted = (seen.absences ?? 0) + Number(asked.has(id));
      seen.absences = signed.has(id)
        ? 0
        : Math.max(counted, this.#modules.ledger.state.absences.get(id) ?? 0);
      if (signed.has(id)) seen.votedAt = header.height - 1;
    }
  }
}
