/**
 * Handles this gateway's unsettled energy in closed intervals. After each block, it tells the pool which
 * readings are now late, offers its own unsettled readings again in the order of time, and signs catch-up
 * readings for the intervals that no reading fills.
 *
 * @source docs/reference/protocol/late-energy.md
 */
import { isAgentError } from "../../core/errors.ts";
import { beginBlock, type LedgerContext } from "../../core/ledger/state/context.ts";
import { NEW_MEMBER } from "../../core/ledger/state/memberState.ts";
import type { LedgerState } from "../../core/ledger/state/state.ts";
import type { MemberId } from "../../core/membership/address.ts";
import { meteringPointsOf, type RosterMember } from "../../core/membership/roster.ts";
import { type Coverage, type Gap, gapAround, isSwapped } from "../../core/metering/coverage.ts";
import { intervalAt } from "../../core/metering/interval.ts";
import { firstToSplit, lateOrder } from "../../core/metering/lateOrder.ts";
import { catchUpAcrossReset, gapsBeforeResets } from "../../core/metering/lateSwap.ts";
import { openingReading, withCurrentEnd } from "../../core/metering/openingReading.ts";
import { pendingCatchUps, withoutBaselineJumps } from "../../core/metering/pendingCatchUps.ts";
import type { Stated } from "../../core/metering/piece.ts";
import type { Reading, SignedReading } from "../../core/metering/reading.ts";
import { intervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Outbox } from "../../ports/outbox.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import { forgetEarly } from "../pools/forgetEarly.ts";
import { poolPending, settleableReadings } from "../pools/pendingReadings.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { OwnBaseline } from "./baselines.ts";
import { waitingSwaps } from "./createMetering.ts";
import type { MeteringService } from "./metering.ts";
import { withoutMisdated } from "./misdated.ts";
import { catchUpTerms, termsAt } from "./ownCounters.ts";
import type { OwnReadings } from "./ownReadings.ts";

/** The dependencies of {@link LateReadings}. */
export type LateReadingsModules = {
  readonly context: LedgerContext;
  readonly self: MemberId;
  readonly ledger: LedgerService;
  readonly outbox: Pick<Outbox, "lastRelease">;
  readonly readingPool: ReadingPool;
  readonly readingsOf: (member: MemberId) => OwnReadings;
  /** Holds the swaps that are not yet in a block. */
  readonly transactionOutbox?: Pick<Outbox, "pending">;
  /** Returns the service that knows a member's registers at boundaries that no reading states. */
  readonly meteringOf?: (
    member: MemberId,
  ) => Pick<MeteringService, "countedBoundaries" | "counterHistory" | "hasUndatedSamples"> | undefined;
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
    const { ledger, outbox, onFault } = this.#modules;
    const due = this.#offer();

    // A ledger that is being refetched shows gaps that later blocks have already closed.
    if (this.#isSigningCatchUps || ledger.state.height < (outbox.lastRelease()?.height ?? 0)) return;
    this.#isSigningCatchUps = true;
    this.#signFor(due)
      .catch((error: unknown) => {
        if (!this.#isStopped) onFault(error);
      })
      .finally(() => {
        this.#isSigningCatchUps = false;
      });
  }

  /** Gives the pool the readings that may be sent now, and returns the members on the ledger. */
  #offer(): readonly MemberId[] {
    const { context, ledger, readingPool, self } = this.#modules;
    const members = [self, ...meteringPointsOf(ledger.next.roster, self).map(({ id }) => id)];

    // The block may have closed the interval of a waiting reading, which must then be offered as a late one.
    poolPending(
      context,
      ledger.state,
      readingPool,
      members.flatMap((id) => this.#offered(id)),
    );
    forgetEarly(this.#modules);

    // The pool has seen every reading first, because only it knows which of them are contradicted.
    const plans = members.flatMap((id) => this.#plan(id) ?? []);
    readingPool.withdraw(plans.flatMap(({ order }) => order.withheld));
    return plans.map(({ member }) => member.id);
  }

  /** Returns a member's gaps and the order of its late readings, or null if it is not on the ledger. */
  #plan(id: MemberId) {
    const { context, ledger, readingPool, clock } = this.#modules;
    const { intervalMs } = context.genesis;
    const { state } = beginBlock(context, ledger.state);
    const coverage = state.members.get(id)?.coverage;
    const member = ledger.next.roster.byId.get(id);
    if (coverage === undefined || member === undefined) return null;

    // While this gateway fetches blocks, only its clock tells how old the gaps are on the neighbours' ledgers.
    const running = intervalIndex(Math.max(state.nextInterval, intervalAt(clock.nowMs(), intervalMs)));
    const isAgeKnown = clock.trust() !== "unsynchronised";
    const terms = {
      splitsFrom: isAgeKnown ? firstToSplit(running, intervalMs) : Number.POSITIVE_INFINITY,
      awaitingSwap: this.#awaitingSwap(member, coverage),
      catchUp: catchUpTerms(context.genesis, state, member),
    };
    const own = coverage.gaps.length === 0 ? [] : this.#offered(id);
    const waiting = settleableReadings(context, ledger.state, readingPool, own);
    return { member, state, coverage, waiting, terms, order: lateOrder(member, coverage, waiting, terms) };
  }

  /** A catch-up reading for such a gap would count the difference between two meters as energy. */
  #awaitingSwap(member: RosterMember, { gaps }: Coverage): readonly Gap[] {
    const swaps = gaps.length === 0 ? [] : waitingSwaps(this.#modules, member);
    return gaps.filter((gap) =>
      swaps.some(
        ({ swap: { interval, meter } }) =>
          gap.from <= interval &&
          interval <= gap.to &&
          !gap.swaps.some((noted) => noted.interval === interval && noted.meter === meter),
      ),
    );
  }

  async #signFor(members: readonly MemberId[]): Promise<void> {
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
    const { readingsOf, meteringOf, clock, logger, onReading } = this.#modules;
    // Such samples are about to fill a gap, whose intervals must not be signed here as well.
    if (meteringOf?.(id)?.hasUndatedSamples) return;

    // A reading states how far its time can be trusted, and an unset clock gives no such statement.
    const time = clock.trust();
    const plan = time === "unsynchronised" ? null : this.#plan(id);
    if (time === "unsynchronised" || plan === null) return;

    // Readings that wait for a block close parts of a gap, and must not be stated a second time.
    const { member, state, waiting, terms, order } = plan;
    const coverage = {
      ...plan.coverage,
      gaps: plan.coverage.gaps.filter((gap) => !terms.awaitingSwap.includes(gap)),
    };
    const metering = meteringOf?.(id);
    const catchUps = [
      ...order.catchUps,
      ...pendingCatchUps(member, coverage, waiting, terms.catchUp, metering?.countedBoundaries()),
    ];
    const stated = [
      ...catchUps.map((one) => withoutBaselineJumps(one, member, metering?.counterHistory().baselines)),
      ...this.#acrossResets(member, state, coverage, waiting),
      ...this.#opening(member, state, terms.awaitingSwap),
    ];

    const readings = readingsOf(id);
    for (const { interval, content } of stated) {
      const signed = await readings.sign({ interval, time, content }).catch((error: unknown) => {
        // A full outbox frees up as blocks settle its readings. The gap stays open until then.
        if (!isAgentError(error) || error.code !== "JOURNAL_FULL") throw error;
        return null;
      });
      if (signed === null || this.#isStopped) return;
      if (content.kind === "spanning") logger.info("reading.spanning", { from: content.from, interval });
      onReading(signed);
    }

    // The readings that waited for these catch-up readings can be settled in the same block.
    if (order.catchUps.length > 0) this.#offer();
  }

  /** Returns the catch-up readings for the resets that reported swaps have explained. */
  #acrossResets(
    member: RosterMember,
    state: LedgerState,
    coverage: Coverage,
    waiting: readonly Reading[],
  ): readonly Stated[] {
    const { context, meteringOf } = this.#modules;
    const resets = () => meteringOf?.(member.id)?.counterHistory().resets ?? [];
    return gapsBeforeResets(coverage, state.nextInterval)
      .filter(({ from, to }) => !waiting.some(({ interval }) => from <= interval && interval <= to))
      .flatMap((gap) =>
        catchUpAcrossReset(gap, resets(), member, termsAt(gap.to, context.genesis, state, member)),
      );
  }

  /** Returns the reading that states a member's stored baseline, once it is due. Deletes a baseline that has no use. */
  #opening(member: RosterMember, state: LedgerState, awaitingSwap: readonly Gap[]): readonly Stated[] {
    const { context, readingsOf, storedBaselineOf, meteringOf } = this.#modules;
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
    if (awaitingSwap.includes(gap) || isSwapped(gap, interval)) return [];

    // A waiting reading gives the gap its real end, and a reset gives it none.
    const isLasting =
      gap.to === state.nextInterval - 1 &&
      !pending().some(({ reading }) => reading.interval > interval && reading.interval <= gap.to);
    const counters = meteringOf?.(member.id)?.counterHistory().counters ?? [];
    const ended = isLasting ? withCurrentEnd(gap, baseline, counters) : gap;
    const content = openingReading(
      baseline,
      ended,
      member,
      termsAt(interval, context.genesis, state, member),
    );
    return content === null ? [] : [{ interval, content }];
  }
}
