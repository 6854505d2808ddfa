/**
 * Runs consensus on a gateway. The service feeds the pure core one input at a time and carries out its
 * outputs.
 *
 * Safety rule S5 is enforced here: a height starts only after the previous block has been committed durably.
 * Each height starts from this gateway's stored votes, so that a restart resumes where the last run ended.
 */
import type { VoterId } from "../../core/consensus/candidates.ts";
import { apply, withoutVote } from "../../core/consensus/instance.ts";
import type { InstanceInput, InstanceOutput, InstanceState } from "../../core/consensus/instanceState.ts";
import type { Commit, Message, Vote } from "../../core/consensus/message.ts";
import type { Hash } from "../../core/hash.ts";
import type { LedgerContext } from "../../core/ledger/state/context.ts";
import type { MemberId } from "../../core/membership/address.ts";
import {
  type Height,
  height as heightOf,
  type Round,
  round as roundOf,
  type UnixMs,
} from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { Refusals } from "../base/refusals.ts";
import { type TimerSlots, timerSlots } from "../base/timerSlots.ts";
import { type WorkQueue, workQueue } from "../base/workQueue.ts";
import type { LedgerService } from "../ledger/ledger.ts";
import type { ReadingPool } from "../pools/readingPool.ts";
import type { TransactionPool } from "../pools/transactionPool.ts";
import type { OwnVotes } from "../voting/ownVotes.ts";
import { reportAgreement } from "./agreementReport.ts";
import { awaitCutOff } from "./awaitCutOff.ts";
import { type EarlyVotes, earlyVotes } from "./earlyVotes.ts";
import { itemsHeldAtCutOff } from "./itemsHeldAtCutOff.ts";
import { nextInstance } from "./nextInstance.ts";
import { Proposals } from "./proposals.ts";
import { type RoundClock, roundClock } from "./roundClock.ts";
import { type RoundTimer, roundTimer } from "./roundTimer.ts";
import type { RoundTrips } from "./roundTrips.ts";
import { Standstill, type StandstillModules } from "./standstill.ts";

/** The settings of the consensus service. */
export type ConsensusOptions = {
  readonly self: MemberId;
  /** False for an observer, which follows and decides blocks but never votes or proposes. */
  readonly isVoter: boolean;
};

/** The dependencies of the consensus service. */
export type ConsensusModules = Pick<StandstillModules, "peerPresence" | "onBacklog"> & {
  readonly context: LedgerContext;
  readonly ledger: LedgerService;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  readonly clock: Clock;
  readonly roundTrips: RoundTrips;
  readonly ownVotes: OwnVotes;
  /**
   * Sends a signed message to the other gateways without waiting. If it is lost, they fetch it through sync.
   */
  readonly publish: (message: Message) => void;
  readonly logger: Logger;
  readonly refusals: Refusals;
  /**
   * Called when messages may have been lost: the body of a block that a quorum supports is missing, or a
   * round was abandoned.
   */
  readonly onMissing: () => void;
  /** Called when a voter has cast two different votes of the same kind, height and round. */
  readonly onEquivocation: (first: Vote, second: Vote) => void;
  /** Stops the agent after an error that makes further voting unsafe. */
  readonly onFault: (error: unknown) => void;
};

/**
 * The maximum number of queued inputs. Verified messages are normally few, so more than this means that a
 * member is flooding.
 */
const MAX_INPUTS = 20_000;
/** How long round 0 is postponed while more blocks are being fetched. */
const CATCH_UP_PAUSE_MS = 2_000;

/**
 * A queued task: an input for the core, a restart of the current height, or committing fetched blocks.
 * `adopt` resolves to true if more blocks will follow.
 */
type Work =
  | { readonly height: Height; readonly input: InstanceInput }
  | { readonly resume: true }
  | { readonly adopt: () => Promise<boolean> };
type Output<Kind extends InstanceOutput["kind"]> = Extract<InstanceOutput, { kind: Kind }>;

/** Runs one consensus instance per height, one after another. */
export class ConsensusService {
  /** The wait for readings after a standstill. */
  readonly standstill: Standstill;
  readonly #options: ConsensusOptions;
  readonly #modules: ConsensusModules;
  readonly #queue: WorkQueue<Work>;
  readonly #roundClock: RoundClock;
  readonly #timers: TimerSlots<"begin" | "round" | "held" | "standstill">;
  readonly #roundTimer: RoundTimer;
  readonly #proposals: Proposals;
  #instance: InstanceState;
  readonly #early: EarlyVotes;
  #isVoter: boolean;
  #isStopped = false;

  constructor(options: ConsensusOptions, modules: ConsensusModules) {
    this.#options = options;
    this.#modules = modules;
    this.#isVoter = options.isVoter;
    this.#roundClock = roundClock(modules.clock);
    this.#timers = timerSlots(modules.clock);

    const base = { ...modules, timers: this.#timers, instance: () => this.#instance };
    this.standstill = new Standstill(base);
    const shared = {
      ...base,
      standstill: this.standstill,
      answer: (height: Height, input: InstanceInput) => this.#enqueue(height, input),
    };

    this.#roundTimer = roundTimer({ ...shared, roundClock: this.#roundClock });
    this.#proposals = new Proposals({ ...shared, self: options.self });

    this.#instance = this.#newInstance();
    const { height } = this.#instance.config;
    this.#early = earlyVotes(height, this.#votersAbove(height), modules.refusals);

    // After a bug, the core's state cannot be trusted, so the service stops instead of taking the next input.
    this.#queue = workQueue(
      (work) => this.#work(work),
      (error) => {
        this.stop();
        modules.onFault(error);
      },
    );
  }

  /** Starts at the height after the ledger's head. */
  start(): void {
    this.#startHeight();
  }

  /** Cancels all timers. The running task finishes and no other starts. */
  stop(): void {
    this.#isStopped = true;
    this.#queue.stop();
    this.#timers.cancelAll();
  }

  /**
   * Turns voting on or off. When it is off, the gateway follows and decides blocks but sends nothing. When it
   * is turned on, the gateway resumes from its stored votes, as it does at start-up.
   */
  setVoting(isVoter: boolean): void {
    this.#isVoter = isVoter;
    if (isVoter) return this.#queue.push({ resume: true });
    this.#instance = withoutVote(this.#instance);
    this.#timers.cancel("round");
  }

  /** Returns the current height and round, and when each began. */
  progress(): { height: Height; round: Round; sinceMs: UnixMs; heightSinceMs: UnixMs } {
    const { config, round } = this.#instance;
    const sinceMs = this.#roundClock.sinceMs();
    const heightSinceMs = this.#roundClock.heightSinceMs();
    return { height: config.height, round, sinceMs, heightSinceMs };
  }

  /** The core's state for the current height. Callers must not modify it. */
  get instance(): InstanceState {
    return this.#instance;
  }

  /**
   * Returns the voters that claim to hold an item that this gateway's proposal requires but lacks. Empty if
   * nothing is missing.
   */
  holdersOfLacked(): ReadonlySet<VoterId> {
    return this.#proposals.holdersOfLacked();
  }

  /** Returns the voters whose vote for the ledger's head has arrived, some of them twice. */
  supporters(): readonly VoterId[] {
    return this.#proposals.supporters(this.#modules.ledger.state.head);
  }

  /** Supplies a block body that the core requested. `body` must match `blockHash`. */
  giveBody(blockHash: Hash, body: Uint8Array): void {
    this.#enqueue(this.#instance.config.height, { kind: "body", blockHash, body });
  }

  /**
   * Runs `adopt`, which commits fetched blocks, between two inputs. Consensus then continues at the height
   * after the new head.
   */
  adopt(adopt: () => Promise<boolean>): void {
    this.#queue.push({ adopt });
  }

  /** Accepts a verified message for the current or the next height, or a COMMIT for the previous height. */
  receive(message: Message): void {
    const { height } = this.#instance.config;
    this.#proposals.arrived(message);
    if (message.height === height) return this.#takeVote(height, message);
    if (isCommitOf(message, height - 1)) return this.#proposals.lateCommit(message);
    if (message.height !== height + 1) return this.#modules.refusals.note("VOTE_OTHER_HEIGHT", "vote");
    this.#early.keep(message);
  }

  #takeVote(height: Height, message: Message): void {
    if (this.#queue.waiting() >= MAX_INPUTS) return this.#modules.refusals.note("VOTES_FLOODED", "vote");
    this.#enqueue(height, { kind: "message", message });
  }

  #enqueue(height: Height, input: InstanceInput): void {
    this.#queue.push({ height, input });
  }

  async #work(work: Work): Promise<void> {
    if ("resume" in work) return this.#instance.config.isVoter ? undefined : this.#startHeight();
    if ("adopt" in work) return this.#adopt(work.adopt);
    const { input, height } = work;
    const now = this.#instance.config.height;
    if (height === now) return this.#apply(input);
    if (input.kind === "message" && isCommitOf(input.message, now - 1))
      this.#proposals.lateCommit(input.message);
  }

  async #apply(input: InstanceInput): Promise<void> {
    const before = this.#instance.round;
    const { state, outputs } = apply(this.#instance, input);
    this.#instance = state;
    if (state.round !== before) this.#roundClock.restart();
    if (input.kind === "message" && input.message.kind === "round-change") this.standstill.wake();
    for (const output of outputs) await this.#perform(output);

    // The service may have been stopped between two outputs, and a later one may have set a timer.
    if (this.#isStopped) this.#timers.cancelAll();
  }

  async #adopt(adopt: () => Promise<boolean>): Promise<void> {
    const isMoreToCome = await adopt();
    const { state } = this.#modules.ledger;
    if (state.height < this.#instance.config.height) return;
    this.#forgetSettled();
    this.#startHeight(isMoreToCome);
  }

  async #perform(output: InstanceOutput): Promise<void> {
    if (output.kind === "need-body" || output.kind === "recall") this.#modules.onMissing();
    switch (output.kind) {
      case "build":
        return this.#proposals.build(output);
      case "judge":
        return this.#validate(output);
      case "sign-and-send":
        return this.#signAndSend(output);
      case "set-timer":
        return this.#roundTimer.start(output.round);
      case "cancel-timer":
        return this.#timers.cancel("round");
      case "decide":
        return this.#decide(output);
      default:
        return reportAgreement(output, this.#instance.config.height, this.#modules);
    }
  }

  #validate(output: Output<"judge">): void {
    // A wait for readings says nothing about the speed of the DSO.
    const { round, hasBegun } = this.#instance;
    if (round === roundOf(0) && hasBegun && this.standstill.waitedUntilMs === null)
      this.#roundClock.noteProposal();
    this.#proposals.validate(output);
  }

  async #signAndSend({ message, rest }: Output<"sign-and-send">): Promise<void> {
    const { ownVotes, publish } = this.#modules;
    const round = ownVotes.firstSafeRound(message.height);
    if (message.round < round) return this.#enqueue(message.height, { kind: "skip", round });
    const signed = this.#isVoter ? await ownVotes.once(message, rest) : null;
    if (signed === null || !this.#isVoter) return;
    publish(signed);
    this.#enqueue(this.#instance.config.height, { kind: "message", message: signed });
  }

  async #decide({ body, certificate }: Output<"decide">): Promise<void> {
    this.#roundTimer.noteDecision();
    await this.#modules.ledger.commit(this.#proposals.decided(certificate, body), certificate);
    this.#forgetSettled();
    this.#startHeight();
  }

  #forgetSettled(): void {
    const { ledger, transactionPool } = this.#modules;
    transactionPool.forgetSettled(ledger.state);
  }

  #startHeight(isBehind = false): void {
    this.#timers.cancelAll();
    if (this.#isStopped) return;

    const { ownVotes } = this.#modules;

    this.#proposals.startHeight();
    this.#instance = this.#newInstance();
    const { height } = this.#instance.config;
    const waiting = this.#early.begin(height, this.#votersAbove(height));
    this.#roundClock.restartHeight();
    this.standstill.startHeight(isBehind);

    // This gateway's stored votes go first, so that the core knows them before another message can make it
    // vote.
    for (const { message } of ownVotes.at(height)) this.#enqueue(height, { kind: "message", message });
    for (const message of waiting) this.#enqueue(height, { kind: "message", message });

    // Round 0 begins only at the cut-off time, because readings of the interval can arrive until then.
    awaitCutOff({ ...this.#modules, timers: this.#timers }, isBehind ? CATCH_UP_PAUSE_MS : 0, () => {
      this.#roundClock.restart();
      this.standstill.wake();
      this.#enqueue(height, { kind: "begin", named: itemsHeldAtCutOff(this.#modules) });
    });
  }

  #newInstance(): InstanceState {
    return nextInstance(this.#modules, this.#options.self, this.#isVoter);
  }

  #votersAbove(height: Height): readonly VoterId[] {
    return this.#modules.ledger.contextAt(heightOf(height + 1)).voters.voters.map(({ id }) => id);
  }
}

function isCommitOf(message: Message, height: number): message is Commit {
  return message.kind === "commit" && message.height === height;
}
