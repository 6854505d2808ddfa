/**
 * Tracks this gateway's own readings that come back from peers but are unknown to the outbox, because they
 * were signed before the disk was lost. Signing those intervals again would be evidence against the member,
 * and that is more likely the further the clock was set back.
 *
 * A gateway whose outbox has never held a reading also asks its peers before it signs anything.
 */

import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { Reading, SignedReading } from "../../core/metering/reading.ts";
import { isCatchUp } from "../../core/metering/validate.ts";
import type { IntervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { Transport } from "../../ports/transport.ts";
import type { VoteJournal } from "../../ports/voteJournal.ts";
import { MAX_FORGOTTEN } from "../ledger/forgottenReadings.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { firstUnsigned } from "./firstUnsigned.ts";

/** The dependencies of {@link LostReadings}. */
export type LostReadingsModules = {
  readonly outbox: Pick<Outbox, "pending" | "nextSequence" | "lastRelease">;
  /** Returns the ledger state, which covers every reading that has left the outbox. */
  readonly state: () => Pick<LedgerState, "nextInterval">;
  /** Returns true while there is a peer to ask. */
  readonly hasOthers: () => boolean;
  /** Returns true while the gateway has `AMNESIA`. Its key may then have signed readings that only peers hold. */
  readonly isAmnesiac: () => boolean;
  readonly clock: Pick<Clock, "monotonicMs">;
  readonly logger: Logger;
};

/**
 * The longest wait for connected peers that do not respond. After it, the first gateways of a new street
 * carry on.
 */
const MAX_ASKING_MS = 60_000;

/** Tracks the readings that this gateway signed and has since lost. */
export class LostReadings {
  readonly #modules: LostReadingsModules;
  readonly #askingSinceMs: number;
  #isAsking: boolean;
  #isLogged = false;
  #lastInterval: IntervalIndex | null = null;
  #firstFree = 1;

  constructor(modules: LostReadingsModules) {
    this.#modules = modules;
    this.#askingSinceMs = modules.clock.monotonicMs();
    this.#isAsking = modules.outbox.pending().length === 0 && modules.outbox.lastRelease() === null;
  }

  /** The newest interval for which peers hold a lost reading, or null if they hold none. */
  get lastInterval(): IntervalIndex | null {
    return this.#lastInterval;
  }

  /** The lowest sequence number that no lost reading can have, based on the readings received so far. */
  get firstFree(): number {
    return this.#firstFree;
  }

  /**
   * Handles a reading from a peer that claims to be signed with this gateway's key.
   *
   * @param isAuthentic verifies the reading on its own, in this epoch; called only for a reading that the
   *   outbox does not know
   */
  hear(signed: SignedReading, isAuthentic: () => boolean): void {
    const { interval, sequence } = signed.reading;
    const isNewInterval = !isCatchUp(signed) && interval >= this.#firstUnsigned();
    const isNewSequence = sequence >= Math.max(this.#firstFree, this.#modules.outbox.nextSequence());
    if (!(isNewInterval || isNewSequence) || !isAuthentic()) return;
    if (isNewInterval) this.#lastInterval = interval;
    if (isNewSequence) this.#firstFree = sequence + MAX_FORGOTTEN + 1;
    this.#modules.logger.warn("outbox.own-reading-from-others", { interval, sequence });
  }

  /**
   * Records that a peer which is not ahead has delivered all its readings, so there is no need to wait any
   * longer.
   */
  noteLevel(): void {
    this.#isAsking = false;
  }

  /**
   * Returns true if a reading must not be signed, because this gateway may have signed its interval before.
   */
  withholds({ interval, content }: Pick<Reading, "interval" | "content">): boolean {
    const { logger } = this.#modules;
    if (this.#mustAsk()) {
      if (!this.#isLogged) logger.warn("reading.waits-for-others", { interval });
      this.#isLogged = true;
      return true;
    }
    const heard = this.#lastInterval;
    const isStated = content.kind !== "spanning" && heard !== null && interval <= heard;
    if (isStated) logger.warn("reading.stated-before", { interval });
    return isStated;
  }

  #mustAsk(): boolean {
    const { clock, hasOthers, isAmnesiac } = this.#modules;
    if (!this.#isAsking) return false;
    if (isAmnesiac()) return true;
    const isOver = clock.monotonicMs() - this.#askingSinceMs >= MAX_ASKING_MS;
    if (isOver || !hasOthers()) this.#isAsking = false;
    return this.#isAsking;
  }

  #firstUnsigned(): IntervalIndex {
    const { outbox, state } = this.#modules;
    return firstUnsigned(outbox, state(), this.#lastInterval);
  }
}

/** Creates the {@link LostReadings} of a running agent. */
export function lostReadingsOf(
  modules: Omit<LostReadingsModules, "state" | "hasOthers" | "isAmnesiac"> & {
    readonly transport: Pick<Transport, "peers">;
    readonly voteJournal: Pick<VoteJournal, "abstention">;
  },
  ledger: Pick<LedgerService, "state">,
): LostReadings {
  return new LostReadings({
    ...modules,
    state: () => ledger.state,
    isAmnesiac: () => modules.voteJournal.abstention()?.code === "AMNESIA",
    hasOthers: () => modules.transport.peers().some(({ connected }) => connected),
  });
}
