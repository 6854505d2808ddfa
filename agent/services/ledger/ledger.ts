/**
 * The committed chain of this gateway: its state in memory, its blocks in the store, and the listeners for
 * commits.
 */

import { encodeCommitCertificate } from "../../core/consensus/certificateCodec.ts";
import type { CommitCertificate } from "../../core/consensus/message.ts";
import type { Hash } from "../../core/hash.ts";
import {
  blockProtocolVersion,
  snapshotProtocolVersion,
} from "../../core/ledger/blocks/blockProtocolVersion.ts";
import type { ValidatedBlock } from "../../core/ledger/blocks/validateBlock.ts";
import { rosterHistoryEntry } from "../../core/ledger/chain/rosterHistoryEntry.ts";
import { canNeverBeSettled } from "../../core/ledger/settlement/validateForSettlement.ts";
import {
  contextAt,
  contextOfNext,
  genesisState,
  type LedgerContext,
  newestEpoch,
  opensEpoch,
} from "../../core/ledger/state/context.ts";
import { encodeState, type LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { Roster } from "../../core/membership/roster.ts";
import { meteringPointsOf } from "../../core/membership/roster.ts";
import { type Height, height as heightOf } from "../../core/units.ts";
import type { LedgerStore, StoredBlock, StoredChange } from "../../ports/ledgerStore.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { StartProgress } from "../../ports/startProgress.ts";
import { outboxReading } from "../base/outboxReading.ts";
import { ServiceError } from "../base/serviceError.ts";
import { skipForgotten } from "./forgottenReadings.ts";
import { ledgerDamaged, openChain, type Unaudited } from "./ledgerOpening.ts";
import { missingFields } from "./missingFields.ts";

/** The dependencies of the ledger service. */
export type LedgerModules = {
  readonly context: LedgerContext;
  readonly store: LedgerStore;
  readonly outbox: Outbox;
  readonly logger: Logger;
  readonly progress?: StartProgress;
  /** This gateway's member ID. Its readings leave the outbox when a block includes them. */
  readonly self: MemberId;
};

/** A committed block, as passed to listeners. */
export type CommittedBlock = ValidatedBlock & { readonly certificate: CommitCertificate };

/** The ledger of a running gateway. */
export class LedgerService {
  readonly #modules: LedgerModules;
  readonly #listeners = new Set<(block: CommittedBlock) => void>();
  readonly #heightListeners = new Set<(height: Height) => void>();
  #state: LedgerState;
  #headCertificate: Uint8Array | null = null;
  #unaudited: Unaudited | null = null;

  constructor(modules: LedgerModules) {
    this.#modules = modules;
    this.#state = genesisState(modules.context);
  }

  get state(): LedgerState {
    return this.#state;
  }

  /**
   * Returns the epoch's context with the roster of height `at`. Rosters are known for the head and the next
   * two heights.
   */
  contextAt(at: Height): LedgerContext {
    return contextAt(this.#modules.context, this.#state, at);
  }

  /** The context in which the next block is computed. */
  get next(): LedgerContext {
    return contextOfNext(this.#modules.context, this.#state);
  }

  /**
   * The roster of the next height with the chain ID and number of the newest epoch, as used in messages to
   * peers.
   */
  get wireRoster(): Roster {
    const { chainId, number: epoch } = newestEpoch(this.#modules.context);
    return { ...this.next.roster, chainId, epoch };
  }

  /**
   * The encoded commit certificate of the head, which the next block embeds. Null at the start of an epoch.
   */
  get headCertificate(): Uint8Array | null {
    return opensEpoch(this.#modules.context, heightOf(this.#state.height + 1)) ? null : this.#headCertificate;
  }

  /** The part of the chain that the audit still has to verify, or null if there is none. */
  get unaudited(): Unaudited | null {
    return this.#unaudited;
  }

  /** Takes the state that is left of a former member's pruned head, so that no view shows the whole one any longer. */
  reduceTo(state: LedgerState): void {
    this.#state = state;
  }

  /**
   * Opens and checks the stored chain, so that nothing is built on damaged data.
   *
   * @throws ServiceError `LEDGER_DAMAGED` with height and reason; StoreError
   */
  async start(): Promise<void> {
    const { logger, store } = this.#modules;
    const opened = await openChain(this.#modules);
    this.#state = opened.state;
    this.#headCertificate = opened.headCertificate;
    this.#unaudited = opened.unaudited;

    // The outbox is a file of its own, so a power cut can have left it behind or ahead of the chain.
    await this.#agreeWithOutbox();
    await this.#skipForgotten();

    const { height, head } = this.#state;
    const unaudited = opened.unaudited === null ? 0 : height - opened.unaudited.from;
    logger.info("ledger.opened", {
      height,
      head,
      base: store.base,
      verified: store.verified,
      // Kept for log readers that know this field from releases that recomputed blocks before metering.
      recomputed: 0,
      unaudited,
    });
  }

  /**
   * Makes a decided block the head. It is stored durably before it becomes visible.
   *
   * @param validated the block, recomputed on the current head
   * @throws StoreError if the block cannot be stored durably, in which case nothing has changed
   */
  async commit(validated: ValidatedBlock, certificate: CommitCertificate): Promise<void> {
    const { store, logger } = this.#modules;
    const { header, body } = validated.block;
    const { voters } = this.contextAt(header.height).voters;
    const encodedCertificate = encodeCommitCertificate(certificate, voters);

    this.#checkRelease(header.height, validated.blockHash);
    const block = validated.encoded;

    // The store's format is raised first, so that an older release refuses the ledger instead of misreading
    // the block.
    await store.requireProtocolVersion(blockProtocolVersion(validated.block));
    await store.commit(
      { height: header.height, blockHash: validated.blockHash, block, certificate: encodedCertificate },
      encodeState(validated.state),
      rosterHistoryEntry(block, encodedCertificate, validated.state),
    );

    this.#state = validated.state;
    this.#headCertificate = encodedCertificate;

    // Readings leave the outbox only after their block is on disk. A power cut in between leaves them in both
    // places, which the next start repairs.
    await this.#releaseOver();
    await this.#skipForgotten();

    logger.info("block.committed", {
      height: header.height,
      head: validated.blockHash,
      dso: header.dso,
      term: header.term,
      round: certificate.round,
      intervals: body.intervals.length,
      late: body.late.length,
      ...missingFields(validated.block, this.contextAt(header.height).roster),
    });

    // The listeners come last, because they read the new state and act on it, which no power cut may undo.
    for (const listener of this.#listeners) listener({ ...validated, certificate });
    for (const listener of this.#heightListeners) listener(header.height);
  }

  /**
   * Continues the chain from a snapshot, without the parent of its block.
   *
   * @param block a block above the head, with its certificate
   * @param state the verified state after that block
   * @param changes the verified roster changes between the head and that block
   * @throws StoreError as {@link commit} does; ServiceError `LEDGER_CONTRADICTS_OUTBOX`
   */
  async adopt(block: StoredBlock, state: LedgerState, changes: readonly StoredChange[]): Promise<void> {
    const { store, logger } = this.#modules;
    const { height, blockHash } = block;
    this.#checkRelease(height, blockHash);

    // The order of the writes is that of `commit`, for the same reasons.
    await store.requireProtocolVersion(snapshotProtocolVersion(block.block, state));
    await store.adopt(block, encodeState(state), changes);

    this.#state = state;
    this.#headCertificate = block.certificate;
    this.#unaudited = null;

    await this.#releaseOver();
    await this.#skipForgotten();
    await store.markVerified();

    logger.info("ledger.adopted", { height, head: blockHash });
    for (const listener of this.#heightListeners) listener(height);
  }

  /** Calls `listener` after each commit. Returns a function that unsubscribes it. */
  onCommit(listener: (block: CommittedBlock) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /**
   * Calls `listener` with the height of each new head, including an adopted snapshot. Returns a function that
   * unsubscribes it.
   */
  onHeight(listener: (height: Height) => void): () => void {
    this.#heightListeners.add(listener);
    return () => this.#heightListeners.delete(listener);
  }

  /**
   * Reconciles the ledger with the outbox. A stop between the two writes leaves readings in the outbox that
   * are already in the chain. If the block that took a reading has been replaced by another, the ledger is
   * damaged. If the chain ends below that block, it has lost blocks, which are fetched again.
   */
  async #agreeWithOutbox(): Promise<void> {
    const { outbox, store, logger } = this.#modules;
    const released = outbox.lastRelease();
    const { height } = this.#state;

    if (released !== null && released.height > height)
      logger.warn("ledger.behind", { height, released: released.height });
    if (height === 0) return;

    if (released !== null && released.height >= store.base && released.height <= height) {
      const stored = await store.block(released.height);
      if (stored === null) throw ledgerDamaged(released.height, "BLOCK_MISSING");
      if (released.blockHash !== stored.blockHash)
        throw ledgerDamaged(released.height, "OUTBOX_NAMES_ANOTHER");
    }

    await this.#releaseOver();
  }

  /**
   * Checks that a refetched ledger has the same block that this gateway saw committed at that height before.
   */
  #checkRelease(height: Height, blockHash: Hash): void {
    const released = this.#modules.outbox.lastRelease();
    if (released?.height === height && released.blockHash !== blockHash)
      throw new ServiceError("LEDGER_CONTRADICTS_OUTBOX", { height, blockHash, before: released.blockHash });
  }

  async #skipForgotten(): Promise<void> {
    const { self, outbox, logger } = this.#modules;
    for (const { id } of [{ id: self }, ...meteringPointsOf(this.next.roster, self)])
      await skipForgotten(id, outbox, this.#state, logger);
  }

  /**
   * Removes readings from the outbox once their intervals are settled, by any reading. The others stay until
   * they are settled.
   */
  async #releaseOver(): Promise<void> {
    const { context, outbox } = this.#modules;
    const { height, head: blockHash } = this.#state;
    for (const entry of outbox.pending()) {
      const signed = outboxReading(entry);
      const isDone = signed !== null && canNeverBeSettled(context, this.#state, signed);
      if (isDone) await outbox.release({ sequence: entry.sequence, height, blockHash });
    }
  }
}
