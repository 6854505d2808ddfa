/**
 * Decides how long the street waits for readings after a standstill.
 *
 * A street without a quorum makes no blocks, but its gateways keep metering. If the DSO closed the overdue
 * intervals as soon as a quorum returned, most readings would still be in their authors' outboxes. The final
 * settlement would trade only those of the last 35 days, and would misjudge credit limits. If the DSO waited for
 * all readings, one absent home would stop the street.
 *
 * The street therefore waits, but for a limited time:
 *
 * 1. A standstill begins when the oldest open interval is overdue by more than a failed round explains.
 * 2. Once a quorum is present (`quorumWatch.ts`), each check lists the gateways whose readings the next block
 *    lacks (`backlog.ts`), and has those readings fetched.
 * 3. While a gateway is awaited, the DSO does not propose, and the voters postpone their round timeout.
 * 4. Each gateway is waited for at most {@link standstillWaitMs} in all. The time is counted for each gateway
 *    separately, so that a silent or lying one cannot use up the time that the others need.
 *
 * These rules decide only when a block is proposed, and never whether it is valid.
 *
 * @source docs/reference/protocol/standstill.md
 */
import { dsoOf } from "../../core/consensus/candidates.ts";
import type { InstanceState } from "../../core/consensus/instanceState.ts";
import { graceMs, longestRoundMs, standstillWaitMs } from "../../core/consensus/timing.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import { intervalEndMs } from "../../core/metering/interval.ts";
import type { Height, IntervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { TimerSlots } from "../base/timerSlots.ts";
import { type Backlog, type BacklogModules, backlogOf, type Lacking } from "./backlog.ts";
import { cutOffMs } from "./buildProposal.ts";
import { closingTimeMs } from "./closingTime.ts";
import { gatewayCount } from "./gatewayCount.ts";
import { QuorumWatch } from "./quorumWatch.ts";

/** The dependencies of {@link Standstill}. */
export type StandstillModules = BacklogModules & {
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs" | "trust">;
  readonly logger: Logger;
  readonly timers: TimerSlots<"standstill">;
  /** Returns the state of the current height. */
  readonly instance: () => InstanceState;
  /** Called repeatedly while a quorum is present and the next block lacks readings. */
  readonly onBacklog: (backlog: Backlog) => void;
};

/** The gateways that the street is waiting for. */
export type ReadingsWait = {
  readonly gateways: readonly RosterMember[];
  /** The time after which the street goes on without them. */
  readonly leftMs: number;
};

/** How long the street has waited for one gateway in this standstill, and what it has received. */
type GatewayWait = {
  waitedMs: number;
  /** How long the gateway has been online behind a neighbour without a further reading arriving. */
  quietMs: number;
  hasVoted: boolean;
  /** The gateway has no further readings up to this interval. */
  deliveredThrough: number;
};

/** The result of one check, which holds until the next. */
type Checked = { readonly atMs: number; readonly backlog: Backlog; readonly awaited: readonly Lacking[] };

/** A slow DSO can use up one longest round. That must end with its recall, and not count as a standstill. */
const OVERDUE_ROUNDS = 1.5;
/** How often the links and the pool are checked while nothing else prompts it. */
const CHECK_EVERY_MS = 1_000;
/** The time that a slow board needs to validate one reading. It is no neighbour's fault, so it is not counted. */
const READING_MS = 15;

/** Follows one gateway's view of a standstill, from its beginning until the street has caught up. */
export class Standstill {
  readonly #modules: StandstillModules;
  readonly #quorum: QuorumWatch;
  /** Null unless there is a standstill. */
  #waits: Map<MemberId, GatewayWait> | null = null;
  /** The height of the last block before the standstill. */
  #headAtStart: Height | null = null;
  /** Null unless there is a standstill and a quorum is present. */
  #checked: Checked | null = null;
  /** The DSO that has been given more time for its proposal. */
  #awaitedDso: RosterMember | null = null;
  #waitedUntilMs: number | null = null;

  constructor(modules: StandstillModules) {
    this.#modules = modules;
    this.#quorum = new QuorumWatch(modules);
  }

  /** When the street last waited at this height, on the monotonic clock. Null if it has not waited. */
  get waitedUntilMs(): number | null {
    return this.#waitedUntilMs;
  }

  /** True while a quorum is present and the street closes the intervals of a standstill. */
  get isCatchingUp(): boolean {
    return this.#checked !== null;
  }

  /**
   * Begins a height.
   *
   * @param isBehind true while this gateway is fetching blocks; it is then the one that the others wait for
   */
  startHeight(isBehind = false): void {
    this.#checked = null;
    this.#awaitedDso = null;
    this.#waitedUntilMs = null;
    if (isBehind) this.#waits = null;
    else this.check();
  }

  /** Checks whether a quorum has returned, unless the regular checks are already running. */
  wake(): void {
    if (this.#checked === null) this.check();
  }

  /** Counts the time since the previous check, and has the missing readings fetched. */
  check(): void {
    const { context, ledger, clock, timers, instance, onBacklog } = this.#modules;
    const nowMs = closingTimeMs(clock);
    const previous = this.#checked;
    this.#checked = null;
    if (nowMs === null || !this.#follow(nowMs - cutOffMs(context, ledger.state))) return;

    // In a later round, a quorum returns with its ROUND_CHANGEs, and each of those prompts a check.
    const atMs = clock.monotonicMs();
    const quorum = this.#quorum.check(atMs, this.#longestRoundMs());
    if (quorum.hasAssembled || instance().round === 0)
      timers.set("standstill", CHECK_EVERY_MS, () => this.check());

    // A quorum that was lost again has begun a new standstill, which gets its own wait. A gateway that left a round
    // first also misses its quorum, while the others wait for readings and then for the DSO. If that renewed its wait,
    // it would outlast their patience as the next DSO.
    const longestLeadMs = 2 * standstillWaitMs(context.genesis.intervalMs) + this.#longestRoundMs();
    if (quorum.absentMs > longestLeadMs && previous === null) this.#begin();
    if (!quorum.isPresent) return;

    const backlog = backlogOf(this.#modules, nowMs, (id) => this.#waitFor(id).deliveredThrough);
    if (previous !== null) this.#count(previous, atMs, backlog);
    const awaited = backlog.lacking.filter(
      ({ gateway, isUrgent }) => isUrgent && this.#leftMs(gateway.id) > 0,
    );
    if (awaited.length > 0) this.#waitedUntilMs = atMs;
    this.#checked = { atMs, backlog, awaited };

    if (backlog.lacking.some(({ isUrgent }) => isUrgent)) onBacklog(backlog);
  }

  /**
   * Returns how many intervals a fresh block may close now, which is 0 while the DSO must wait.
   *
   * @param hasTransactions true if the block will contain transactions
   */
  closableIntervals(hasTransactions: boolean): number {
    const { state } = this.#modules.ledger;
    this.check();
    if (this.#waits === null) return Number.POSITIVE_INFINITY;
    if (this.#checked === null || this.#checked.awaited.length > 0) return 0;

    // Transactions take effect after the intervals of their block. Those that have waited through the standstill,
    // such as new prices, must not come too late for the rest of it.
    if (hasTransactions && state.height === this.#headAtStart) return 1;

    // The block ends before the first reading that the next height will wait for.
    const later = this.#checked.backlog.lacking.filter(({ gateway }) => this.#leftMs(gateway.id) > 0);
    return Math.min(...later.map(({ from }) => from)) - state.nextInterval;
  }

  /**
   * Decides what happens when the DSO's time has run out without a proposal. Returns the moment from which that
   * time runs again, or null if the round is over.
   *
   * @param fromMs when the DSO's time began, on the monotonic clock
   */
  postponeRound(fromMs: number, timeoutMs: number): number | null {
    const { instance, clock, peerPresence } = this.#modules;
    this.check();
    if (this.#waitedUntilMs !== null && this.#waitedUntilMs > fromMs) return this.#waitedUntilMs;

    // The DSO may still be waiting for a member that has responded to this gateway only. It gets more time, but
    // that time counts as a wait for the DSO itself.
    const { config, round, roundOfVoter } = instance();
    const id = dsoOf(config.candidates, round);
    const dso = peerPresence
      .peers()
      .find(({ member, state }) => member.id === id && state !== "away")?.member;
    const isInRound = (roundOfVoter.get(id) ?? 0) === round;
    this.#awaitedDso = null;
    if (this.#checked === null || dso === undefined || !isInRound || this.#leftMs(dso.id) <= 0) return null;

    this.#addWaitingTime(dso, timeoutMs);
    this.#awaitedDso = dso;
    this.#waitedUntilMs = clock.monotonicMs();
    return this.#waitedUntilMs;
  }

  /** Records that a gateway has no further readings up to an interval. */
  noteDelivered(gateway: MemberId, through: IntervalIndex): void {
    const { context, clock } = this.#modules;
    const { intervalMs } = context.genesis;
    const wait = this.#waitFor(gateway);

    // Readings from now on arrive by gossip. A new wait in each interval would keep restarting a round of that length.
    const isCurrent = clock.nowMs() < intervalEndMs(through, intervalMs) + graceMs(intervalMs) + intervalMs;
    wait.deliveredThrough = isCurrent ? Number.POSITIVE_INFINITY : Math.max(wait.deliveredThrough, through);
  }

  /** Returns what the street was waiting for at the last check, or null. */
  wait(): ReadingsWait | null {
    if (this.#checked === null) return null;

    const gateways = this.#checked.awaited.map(({ gateway }) => gateway);
    if (gateways.length === 0 && this.#awaitedDso !== null) gateways.push(this.#awaitedDso);
    if (gateways.length === 0) return null;
    return { gateways, leftMs: Math.max(...gateways.map(({ id }) => this.#leftMs(id))) };
  }

  /**
   * Returns true during a standstill. It begins when the oldest open interval is overdue by more than a failed round
   * explains, and it lasts until no interval is due.
   */
  #follow(overdueMs: number): boolean {
    if (overdueMs < 0) this.#waits = null;
    else if (overdueMs > OVERDUE_ROUNDS * this.#longestRoundMs() && this.#waits === null) this.#begin();
    return this.#waits !== null;
  }

  #begin(): void {
    this.#waits = new Map();
    this.#headAtStart = this.#modules.ledger.state.height;
  }

  /** Adds the time since the previous check to the wait for each gateway that was awaited then. */
  #count(previous: Checked, atMs: number, backlog: Backlog): void {
    const workMs = Math.max(0, backlog.readings - previous.backlog.readings) * READING_MS;
    const passedMs = Math.max(0, atMs - previous.atMs - workMs);
    const { keeper } = this.#modules.instance();

    for (const { gateway, link, from } of previous.awaited) {
      this.#addWaitingTime(gateway, passedMs);
      this.#waitedUntilMs = atMs;

      // A gateway behind a neighbour cannot be asked whether it has more. If a vote shows that it has all blocks,
      // and no further reading comes within the longest round, it was not metering then.
      const wait = this.#waitFor(gateway.id);
      wait.hasVoted ||= (keeper.voters.get(gateway.id)?.rounds.size ?? 0) > 0;
      const isUnchanged = backlog.lacking.some((one) => one.gateway.id === gateway.id && one.from === from);
      wait.quietMs = isUnchanged && link === "heard" && wait.hasVoted ? wait.quietMs + passedMs : 0;
      if (wait.quietMs > this.#longestRoundMs()) {
        wait.quietMs = 0;
        this.noteDelivered(gateway.id, backlog.last);
      }
    }
  }

  #addWaitingTime({ id, name }: RosterMember, forMs: number): void {
    const wait = this.#waitFor(id);
    wait.waitedMs += forMs;
    if (this.#leftMs(id) <= 0)
      this.#modules.logger.warn("standstill.wait-over", {
        member: name,
        waitedMs: Math.round(wait.waitedMs),
      });
  }

  #waitFor(gateway: MemberId): GatewayWait {
    const wait = this.#waits?.get(gateway) ?? {
      waitedMs: 0,
      quietMs: 0,
      hasVoted: false,
      deliveredThrough: -1,
    };
    this.#waits?.set(gateway, wait);
    return wait;
  }

  #leftMs(gateway: MemberId): number {
    return standstillWaitMs(this.#modules.context.genesis.intervalMs) - this.#waitFor(gateway).waitedMs;
  }

  #longestRoundMs(): number {
    const { context, ledger } = this.#modules;
    return longestRoundMs(context.genesis.intervalMs, gatewayCount(contextOfNext(context, ledger.state)));
  }
}
