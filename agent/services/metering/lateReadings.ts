/**
 * Handles this gateway's unsettled energy in closed intervals. After each block, it tells the pool which
 * readings are now late, offers its own unsettled readings again, and signs catch-up readings for gaps that
 * no reading fills.
 *
 * @source docs/reference/protocol/late-energy.md
 */
import { isAgentError } from "../../core/errors.ts";
import { beginBlock, type LedgerContext } from "../../core/ledger/state/context.ts";
import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { meteringPointsOf, type RosterMember } from "../../core/membership/roster.ts";
import { gapAround } from "../../core/metering/coverage.ts";
import { openingReading } from "../../core/metering/openingReading.ts";
import { pendingCatchUps } from "../../core/metering/pendingCatchUps.ts";
import type { CountedBoundary } from "../../core/metering/periodicCounters.ts";
import type { Stated } from "../../core/metering/piece.ts";
import type { SignedReading } from "../../core/metering/reading.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { forgetEarly } from "../pools/forgetEarly.ts";
import { poolPending, settleableReadings } from "../pools/pendingReadings.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { OwnBaseline } from "./baselines.ts";
import { withoutMisdated } from "./misdated.ts";
import { catchUpTerms, counterFacts } from "./ownCounters.ts";
import type { OwnReadings } from "./ownReadings.ts";

/** The dependencies of {@link LateReadings}. */
export type LateReadingsModules = {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly ledger: LedgerService;
  readonly outbox: Pick<Outbox, "lastRelease">;
  readonly readingPool: ReadingPool;
  readonly readingsOf: (member: MemberId) => OwnReadings;
  /** Returns the newest registers of a member whose meter has no counters for some boundaries. */
  readonly countedBoundaryOf?: (member: MemberId) => CountedBoundary | null;
  readonly storedBaselineOf?: (member: RosterMember) => OwnBaseline | undefined;
  readonly clock: Clock;
  readonly logger: Logger;
  /** Receives each reading once it is stored durably. */
  readonly onReading: (signed: SignedReading) => void;
  readonly onFault: (error: unknown) => void;
};

/** Manages this gateway's late readings from block to block. */
export class LateReadings {
  readonly #modules: LateReadingsModules;
  #stopListening: () => void = () => {};
  #isStopped = false;
  #isSigningCatchUps = false;

  constructor(modules: LateReadingsModules) {
    this.#modules = modules;
  }

  /** Resumes where an earlier run ended, and then runs after each block. */
  start(): void {
    this.#stopListening = this.#modules.ledger.onHeight(() => this.#afterCommit());
    this.#afterCommit();
  }

  /** Stops offering readings and signing catch-up readings. */
  stop(): void {
    this.#isStopped = true;
    this.#stopListening();
  }

  #afterCommit(): void {
    const { context, ledger, outbox, readingPool, onFault, self } = this.#modules;
    const members = [self, ...meteringPointsOf(ledger.next.roster, self).map(({ id }) => id)];
    // The block may have closed the interval of a waiting reading, which must then be offered as a late one.
    poolPending(
      context,
      ledger.state,
      readingPool,
      members.flatMap((id) => this.#offered(id)),
    );
    forgetEarly(this.#modules);

    // A ledger that is being refetched shows gaps that later blocks have already closed.
    if (this.#isSigningCatchUps || ledger.state.height < (outbox.lastRelease()?.height ?? 0)) return;
    this.#isSigningCatchUps = true;
    this.#signCatchUpsOf(members)
      .catch((error: unknown) => {
        if (!this.#isStopped) onFault(error);
      })
      .finally(() => {
        this.#isSigningCatchUps = false;
      });
  }

  async #signCatchUpsOf(members: readonly MemberId[]): Promise<void> {
    for (const member of members) if (!this.#isStopped) await this.#signCatchUps(member);
  }

  #offered(id: MemberId): readonly SignedReading[] {
    const { ledger, readingsOf } = this.#modules;
    return withoutMisdated(readingsOf(id).pending(), ledger.state.members.get(id) ?? NEW_MEMBER);
  }

  /**
   * Signs catch-up readings for a member's gaps. The ledger has the registers at both ends of a gap, and the
   * signature attests that nothing was reset in between.
   */
  async #signCatchUps(id: MemberId): Promise<void> {
    const { context, ledger, readingPool, readingsOf, clock, logger, onReading } = this.#modules;
    // A reading states how far its time can be trusted, and an unset clock gives no such statement.
    const time = clock.trust();
    if (time === "unsynchronised") return;

    const { state } = beginBlock(context, ledger.state);
    const coverage = state.members.get(id)?.coverage;
    const member = ledger.next.roster.byId.get(id);
    if (coverage === undefined || member === undefined) return;

    // Readings that wait for a block close parts of a gap, and must not be stated a second time.
    const own = this.#offered(id);
    const readings = readingsOf(id);
    const waiting = settleableReadings(context, ledger.state, readingPool, own);
    const terms = catchUpTerms(context.genesis, state, member);
    const catchUps = pendingCatchUps(member, coverage, waiting, terms, this.#modules.countedBoundaryOf?.(id));

    for (const { interval, content } of [...catchUps, ...this.#opening(member, state)]) {
      const signed = await readings.sign({ interval, time, content }).catch((error: unknown) => {
        // A full outbox frees up as blocks settle its readings. The gap stays open until then.
        if (!isAgentError(error) || error.code !== "JOURNAL_FULL") throw error;
        return null;
      });
      if (signed === null || this.#isStopped) return;
      if (content.kind === "spanning") logger.info("reading.spanning", { from: content.from, interval });
      onReading(signed);
    }
  }

  /** Returns the reading that states a member's stored baseline, once it is due. Deletes a baseline that has no use. */
  #opening(member: RosterMember, state: LedgerState): readonly Stated[] {
    const { context, readingsOf, storedBaselineOf } = this.#modules;
    const stored = storedBaselineOf?.(member);
    const baseline = stored?.get();
    if (!stored || !baseline || baseline.boundary >= state.nextInterval) return [];
    const interval = baseline.boundary;
    const { pending } = readingsOf(member.id);
    const gap = gapAround((state.members.get(member.id) ?? NEW_MEMBER).coverage, interval, interval);
    if (gap?.before !== null || pending().some(({ reading }) => reading.interval === interval)) {
      void stored.set(null);
      return [];
    }
    const terms = counterFacts(context.genesis, () => state, member, pending).terms(interval);
    const content = gap.swaps.length === 0 ? openingReading(baseline, gap, member, terms) : null;
    return content === null ? [] : [{ interval, content }];
  }
}
