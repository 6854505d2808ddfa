/**
 * A synchronous replacement for the production metering and late-reading services. The production core creates the
 * readings, and they are durable in the outbox before they are published.
 */

import { canNeverBeSettled } from "../../../agent/core/ledger/settlement/validateForSettlement.ts";
import { beginBlock, type LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import type { RosterMember } from "../../../agent/core/membership/roster.ts";
import { plausibleWh } from "../../../agent/core/metering/energy.ts";
import {
  intervalAt,
  intervalEndMs,
  intervalStartMs,
  laterInterval,
} from "../../../agent/core/metering/interval.ts";
import { type BoundarySample, intervalContent } from "../../../agent/core/metering/intervalContent.ts";
import { pendingCatchUps } from "../../../agent/core/metering/pendingCatchUps.ts";
import {
  encodeReading,
  type Reading,
  readingSignBytes,
  type SignedReading,
} from "../../../agent/core/metering/reading.ts";
import { type IntervalIndex, intervalIndex, type UnixMs, unixMs, wh } from "../../../agent/core/units.ts";
import { MAX_FORGOTTEN } from "../../../agent/services/ledger/forgottenReadings.ts";
import type { Releases } from "../../../agent/services/ledger/releases.ts";
import type { LostReadings } from "../../../agent/services/metering/lostReadings.ts";
import {
  catchUpTerms,
  counterFacts,
  OwnCounters,
  stateWithRegisters,
} from "../../../agent/services/metering/ownCounters.ts";
import { type IsSignable, signableIntervals } from "../../../agent/services/metering/signableIntervals.ts";
import { settleableReadings } from "../../../agent/services/pools/pendingReadings.ts";
import type { ReadingPool } from "../../../agent/services/pools/readingPool.ts";
import type { Household } from "./household.ts";
import { SILENT, type SimOutbox } from "./simOutbox.ts";
import type { SimMember } from "./street.ts";

/** The dependencies of the metering. The callbacks of `after` stop when the gateway does. */
export type SimMeteringModules = {
  /** The context of the current epoch. */
  readonly context: LedgerContext;
  readonly member: SimMember;
  readonly household: Household;
  readonly outbox: SimOutbox;
  readonly readingPool: ReadingPool;
  readonly releases: Pick<Releases, "own">;
  readonly boot: number;
  readonly ledger: { readonly state: LedgerState };
  readonly heard: Pick<LostReadings, "withholds" | "firstFree" | "lastInterval">;
  readonly fsyncMs: number;
  readonly nowMs: () => UnixMs;
  readonly trueMs: () => number;
  readonly after: (delayMs: number, run: () => void) => void;
  readonly onDurable: (signed: SignedReading) => void;
  readonly onReading: (signed: SignedReading) => void;
};

/** As in production, at most this many intervals are reported at once after the process has stalled. */
const MAX_GAP_INTERVALS = 96;

type Boundary = {
  readonly boundary: IntervalIndex;
  readonly sample: BoundarySample;
  readonly isNewBase: boolean;
  readonly followsGrid: boolean;
  readonly trueMs: number;
  readonly isStatable: IsSignable;
};

/** Reads the meters at each boundary of the gateway's own clock. */
export class SimMetering {
  readonly #modules: SimMeteringModules;
  readonly #counters: OwnCounters;
  /** The readings that the production outbox would still contain. */
  #pending: readonly SignedReading[];
  #start: Boundary | null = null;
  #carry = wh(0n);
  #sequence: number;

  constructor(modules: SimMeteringModules) {
    const { context, member, ledger, outbox } = modules;
    const enrolled: RosterMember = {
      ...member.enrolment.body,
      id: member.id,
      address: member.name,
      isVoter: true,
    };
    const facts = counterFacts(
      context.genesis,
      () => stateWithRegisters(context, ledger.state, enrolled),
      enrolled,
      () => this.#pending,
    );
    this.#modules = modules;
    this.#counters = new OwnCounters(facts, SILENT, []);
    this.#pending = outbox.records;
    this.#sequence = Math.max(0, ...outbox.records.map(({ reading }) => reading.sequence));
  }

  start(): void {
    this.#schedule(this.#nextBoundary());
  }

  /** Signs catch-up readings for the gaps that no own reading will fill. It runs at a start and after each block. */
  spanGaps(state: LedgerState): void {
    const { context, member, outbox, readingPool } = this.#modules;
    this.#pending = this.#pending.filter((signed) => !canNeverBeSettled(context, state, signed));
    const settled = state.members.get(member.id)?.sequence ?? 0;
    if (settled > this.#sequence) this.#sequence = settled + MAX_FORGOTTEN;
    const begun = beginBlock(context, state);
    const own = begun.context.roster.byId.get(member.id);
    const coverage = begun.state.members.get(member.id)?.coverage;
    if (own === undefined || coverage === undefined) return;
    const waiting = settleableReadings(context, state, readingPool, outbox.offered(state, this.#pending));
    const spans = pendingCatchUps(own, coverage, waiting, catchUpTerms(context.genesis, begun.state, own));
    for (const { interval, content } of spans) this.#say(interval, content);
  }

  #nextBoundary(): IntervalIndex {
    const { firstInterval, intervalMs } = this.#modules.context.genesis;
    const next = laterInterval(intervalAt(this.#modules.nowMs(), intervalMs), 1);
    return intervalIndex(Math.max(next === this.#start?.boundary ? next + 1 : next, firstInterval));
  }

  /** The timer never waits longer than an interval, so that a clock change is noticed within that time. */
  #schedule(boundary: IntervalIndex): void {
    const { context, nowMs, after } = this.#modules;
    const { intervalMs } = context.genesis;
    const dueMs = intervalStartMs(boundary, intervalMs);
    after(Math.min(Math.max(0, dueMs - nowMs()), intervalMs), () => {
      const lateMs = nowMs() - dueMs;
      if (lateMs < 0 || lateMs > intervalMs / 2) this.#schedule(this.#nextBoundary());
      else this.#readBoundary(boundary);
    });
  }

  #readBoundary(boundary: IntervalIndex): void {
    const { household, nowMs, trueMs } = this.#modules;
    const read = household.sample(trueMs(), nowMs()).map((meter) => ({ ...meter, raw: [] }));
    const before = this.#start;
    const stated = this.#counters.stated(boundary, read, []);
    this.#start = { ...stated, boundary, trueMs: trueMs(), isStatable: this.#statable() };
    if (before !== null) this.#signSince(before, this.#start);
    this.#schedule(this.#nextBoundary());
  }

  #statable(): IsSignable {
    const { ledger, member, heard } = this.#modules;
    const { nextInterval, members } = ledger.state;
    const entries = this.#pending.map((signed) => ({
      sequence: signed.reading.sequence,
      bytes: encodeReading(signed),
    }));
    const settledSequence = members.get(member.id)?.sequence ?? 0;
    return signableIntervals(
      { pending: () => entries },
      { nextInterval, settledSequence },
      heard.lastInterval,
    );
  }

  /** Intervals that a clock step skipped are not reported. */
  #signSince(before: Boundary, end: Boundary): void {
    const start = before.boundary + 1 === end.boundary ? before.sample : null;
    const passed = Math.round((end.trueMs - before.trueMs) / this.#modules.context.genesis.intervalMs);
    if (start === null && end.boundary - before.boundary !== passed) return;
    const first = intervalIndex(Math.max(before.boundary, end.boundary - MAX_GAP_INTERVALS));
    for (let interval = first; interval < end.boundary; interval = laterInterval(interval, 1))
      if (before.isStatable(interval) || end.isStatable(interval)) this.#state(interval, start, end);
  }

  #state(interval: IntervalIndex, start: BoundarySample | null, end: Boundary): void {
    if (end.isNewBase) return this.#say(interval, { kind: "missing", reason: "register-reset" });
    const { context, member } = this.#modules;
    const { intervalMs, timeLapse } = context.genesis;
    const { connectionRatingW } = member.enrolment.body;
    const limits = { intervalMs, boundWh: plausibleWh(connectionRatingW, intervalMs, timeLapse) };
    const { content, carry } = intervalContent(
      interval,
      { ...limits, followsGrid: end.followsGrid },
      start,
      end.sample,
      this.#carry,
    );
    this.#carry = carry;
    this.#say(interval, content);
  }

  #say(interval: IntervalIndex, content: Reading["content"]): void {
    const { context, member, outbox, boot, fsyncMs, nowMs, after, onDurable, onReading, heard } =
      this.#modules;
    const { chainId, epoch } = context.roster;
    if (heard.withholds({ interval, content })) return;
    this.#sequence = Math.max(this.#sequence + 1, heard.firstFree);
    const sequence = this.#sequence;
    const { own: knows } = this.#modules.releases;
    const stated: Reading = { member: member.id, interval, sequence, boot, time: "synchronised", content };
    const reading = knows === 0 ? stated : { ...stated, knows };
    const signature = member.sign(readingSignBytes(reading, chainId, epoch));
    outbox.append({ reading, signature });
    this.#pending = [...this.#pending, { reading, signature }];
    after(fsyncMs, () => {
      outbox.sync();
      onDurable({ reading, signature });
      const waitMs = intervalEndMs(interval, context.genesis.intervalMs) - nowMs();
      after(Math.max(0, unixMs(Math.max(0, waitMs))), () => onReading({ reading, signature }));
    });
  }
}
