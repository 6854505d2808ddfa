/**
 * Decides how long the street waits for readings after a standstill. An interval that is closed without a home's
 * reading can never be traded for that home, so the backlog is closed only once the readings have been fetched.
 *
 * Each gateway is waited for at most {@link standstillWaitMs} in all. The time is counted for each gateway
 * separately, so that a silent or lying one cannot use up the time that the others need.
 *
 * @source docs/reference/protocol/standstill.md
 */
import { dsoOf } from "../../core/consensus/candidates.ts";
import type { InstanceState } from "../../core/consensus/instanceState.ts";
import { quorum } from "../../core/consensus/quorum.ts";
import { longestRoundMs, standstillWaitMs } from "../../core/consensus/timing.ts";
import { contextOfNext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import type { RosterMember } from "../../core/membership/roster.ts";
import type { Height, IntervalIndex } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { TimerSlots } from "../base/timerSlots.ts";
import { type Backlog, type BacklogModules, backlogOf, type Lacking } from "./backlog.ts";
import { cutOffMs } from "./buildProposal.ts";
import { closingTimeMs } from "./closingTime.ts";
import { gatewayCount } from "./gatewayCount.ts";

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

/** The gateways whose readings the street is waiting for. */
export type ReadingsWait = {
  readonly gateways: readonly RosterMember[];
  /** The time after which the street goes on without them. */
  readonly leftMs: number;
};

/** What one standstill has cost and yielded for one gateway. */
type Account = {
  waitedMs: number;
  /** The part of `waitedMs` for which the gateway has been online behind a neighbour without delivering. */
  unreachedMs: number;
  /** The gateway has no further readings up to this interval. */
  deliveredThrough: number;
};

/** The result of one check, which holds until the next. */
type Checked = { readonly atMs: number; readonly backlog: Backlog; readonly awaited: readonly Lacking[] };

/** How often the links and the pool are checked while nothing else prompts it. */
const CHECK_EVERY_MS = 1_000;
/** The time that a slow board needs to validate one reading. It is no neighbour's fault, so it is not counted. */
const READING_MS = 15;

/** Follows one gateway's view of a standstill, from its beginning until the street has caught up. */
export class Standstill {
  readonly #modules: StandstillModules;
  /** Null unless there is a standstill. */
  #accounts: Map<MemberId, Account> | null = null;
  /** The height of the last block before the standstill. */
  #headAtStart: Height | null = null;
  /** Null unless there is a standstill and a quorum is present. */
  #checked: Checked | null = null;
  #quorumAtMs = Number.NEGATIVE_INFINITY;
  #waitedUntilMs: number | null = null;

  constructor(modules: StandstillModules) {
    this.#modules = modules;
  }

  /** When the street last waited at this height, on the monotonic clock. Null if it has not waited. */
  get waitedUntilMs(): number | null {
    return this.#waitedUntilMs;
  }

  /**
   * Begins a height.
   *
   * @param isBehind true while this gateway is fetching blocks; it is then the one that the others wait for
   */
  startHeight(isBehind = false): void {
    this.#checked = null;
    this.#waitedUntilMs = null;
    if (isBehind) this.#accounts = null;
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
    const hasQuorum = this.#hasQuorum();
    if (hasQuorum || instance().round === 0) timers.set("standstill", CHECK_EVERY_MS, () => this.check());
    if (!hasQuorum) return;

    // A quorum that was lost again during the catch-up has begun a new standstill, which gets its own wait.
    const atMs = clock.monotonicMs();
    if (previous === null && atMs - this.#quorumAtMs > this.#longestRoundMs()) this.#begin();
    this.#quorumAtMs = atMs;

    const backlog = backlogOf(this.#modules, nowMs, (id) => this.#account(id).deliveredThrough);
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
    if (this.#accounts === null) return Number.POSITIVE_INFINITY;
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
    const dso = dsoOf(config.candidates, round) as MemberId;
    const isOnline = peerPresence.peers().some(({ member, state }) => member.id === dso && state !== "away");
    const isInRound = (roundOfVoter.get(dso) ?? 0) === round;
    if (this.#checked === null || !isOnline || !isInRound || this.#leftMs(dso) <= 0) return null;

    this.#account(dso).waitedMs += timeoutMs;
    this.#waitedUntilMs = clock.monotonicMs();
    return this.#waitedUntilMs;
  }

  /** Records that a gateway has no further readings up to an interval. */
  noteDelivered(gateway: MemberId, through: IntervalIndex): void {
    const account = this.#account(gateway);
    account.deliveredThrough = Math.max(account.deliveredThrough, through);
  }

  /** Returns what the street was waiting for at the last check, or null. */
  wait(): ReadingsWait | null {
    const gateways = (this.#checked?.awaited ?? []).map(({ gateway }) => gateway);
    if (gateways.length === 0) return null;
    return { gateways, leftMs: Math.max(...gateways.map(({ id }) => this.#leftMs(id))) };
  }

  /**
   * Returns true during a standstill. It begins when the oldest open interval is overdue by more than a failed round
   * explains, and it lasts until no interval is due.
   */
  #follow(overdueMs: number): boolean {
    if (overdueMs < 0) this.#accounts = null;
    else if (overdueMs > this.#longestRoundMs() && this.#accounts === null) this.#begin();
    return this.#accounts !== null;
  }

  #begin(): void {
    this.#accounts = new Map();
    this.#headAtStart = this.#modules.ledger.state.height;
  }

  /** Returns true if enough voters are in this gateway's round to decide a block. */
  #hasQuorum(): boolean {
    const { config, round, roundOfVoter } = this.#modules.instance();
    const needed = quorum(config.voters.length);
    if (round > 0) return [...roundOfVoter.values()].filter((theirs) => theirs >= round).length >= needed;

    // Nobody announces round 0, so a voter is assumed to be in it while it is online and has not left it.
    const online = this.#modules.peerPresence.peers().filter(({ state }) => state !== "away");
    const present = new Set([config.self, ...online.map(({ member }) => member.id)]);
    return config.voters.filter((id) => present.has(id) && !roundOfVoter.has(id)).length >= needed;
  }

  /** Adds the time since the previous check to the account of each gateway that was awaited then. */
  #count(previous: Checked, atMs: number, backlog: Backlog): void {
    const workMs = Math.max(0, backlog.readings - previous.backlog.readings) * READING_MS;
    const passedMs = Math.max(0, atMs - previous.atMs - workMs);

    for (const { gateway, link } of previous.awaited) {
      const account = this.#account(gateway.id);
      account.waitedMs += passedMs;
      this.#waitedUntilMs = atMs;

      // A gateway behind a neighbour cannot be asked whether it has more. If its readings have not come within
      // the longest round, it was not metering then.
      const isLacking = backlog.lacking.some((one) => one.gateway.id === gateway.id && one.isUrgent);
      account.unreachedMs = isLacking && link === "heard" ? account.unreachedMs + passedMs : 0;
      if (account.unreachedMs > this.#longestRoundMs()) {
        account.unreachedMs = 0;
        this.noteDelivered(gateway.id, backlog.last);
      }

      if (isLacking && this.#leftMs(gateway.id) <= 0)
        this.#modules.logger.warn("standstill.wait-over", {
          member: gateway.name,
          waitedMs: Math.round(account.waitedMs),
        });
    }
  }

  #account(gateway: MemberId): Account {
    const account = this.#accounts?.get(gateway) ?? { waitedMs: 0, unreachedMs: 0, deliveredThrough: -1 };
    this.#accounts?.set(gateway, account);
    return account;
  }

  #leftMs(gateway: MemberId): number {
    return standstillWaitMs(this.#modules.context.genesis.intervalMs) - this.#account(gateway).waitedMs;
  }

  #longestRoundMs(): number {
    const { context, ledger } = this.#modules;
    return longestRoundMs(context.genesis.intervalMs, gatewayCount(contextOfNext(context, ledger.state)));
  }
}
