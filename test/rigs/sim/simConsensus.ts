/**
 * The consensus loop of a simulated gateway. It performs the production core's outputs in the same order as the
 * production service, but without promises. Only the disk takes time, and a power cut discards unfinished work.
 */

import { encodeCommitCertificate } from "../../../agent/core/consensus/certificateCodec.ts";
import { apply } from "../../../agent/core/consensus/instance.ts";
import type {
  InstanceInput,
  InstanceOutput,
  InstanceState,
} from "../../../agent/core/consensus/instanceState.ts";
import { type CommitCertificate, type Message, signBytesOf } from "../../../agent/core/consensus/message.ts";
import { checkOwnVote, keepOwnVote, type OwnVote } from "../../../agent/core/consensus/ownVote.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { type ChainEntry, verifyNext } from "../../../agent/core/ledger/chain/chain.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import type { LedgerState } from "../../../agent/core/ledger/state/state.ts";
import { type Height, height as heightOf } from "../../../agent/core/units.ts";
import { encodeVoteMessage } from "../../../agent/core/wire/envelope.ts";
import type { Clock } from "../../../agent/ports/clock.ts";
import type { Logger } from "../../../agent/ports/logger.ts";
import type { Refusals } from "../../../agent/services/base/refusals.ts";
import { type TimerSlots, timerSlots } from "../../../agent/services/base/timerSlots.ts";
import { cutOffMs } from "../../../agent/services/consensus/buildProposal.ts";
import { type EarlyVotes, earlyVotes } from "../../../agent/services/consensus/earlyVotes.ts";
import { itemsHeldAtCutOff } from "../../../agent/services/consensus/itemsHeldAtCutOff.ts";
import { Proposals } from "../../../agent/services/consensus/proposals.ts";
import { type RoundClock, roundClock } from "../../../agent/services/consensus/roundClock.ts";
import { type RoundTimer, roundTimer } from "../../../agent/services/consensus/roundTimer.ts";
import type { RoundTrips } from "../../../agent/services/consensus/roundTrips.ts";
import { Standstill, type StandstillModules } from "../../../agent/services/consensus/standstill.ts";
import type { LedgerService } from "../../../agent/services/ledger/ledger.ts";
import type { Releases } from "../../../agent/services/ledger/releases.ts";
import type { ReadingPool } from "../../../agent/services/pools/readingPool.ts";
import type { TransactionPool } from "../../../agent/services/pools/transactionPool.ts";
import type { GatewayDisk } from "./gatewayDisk.ts";
import { ownVotesAt, resumedInstance } from "./simInstance.ts";
import type { SimLedger } from "./simLedger.ts";
import type { SimMember } from "./street.ts";

/** The dependencies of the consensus loop. The clock's callbacks stop when the gateway does. */
export type SimConsensusModules = Pick<StandstillModules, "peerPresence" | "onBacklog"> & {
  readonly context: LedgerContext;
  readonly member: SimMember;
  readonly isVoter: boolean;
  /** The gateway's own votes at the height in progress, as stored in the journal. */
  readonly kept: readonly OwnVote[];
  readonly disk: GatewayDisk;
  readonly ledger: SimLedger;
  readonly releases: Releases;
  readonly readingPool: ReadingPool;
  readonly transactionPool: TransactionPool;
  readonly clock: Clock;
  readonly fsyncMs: number;
  /** Called when a vote is durable and ready to be published. */
  readonly publish: (message: Message, wire: Uint8Array) => void;
  /** Called when the gateway's own journal forbids a vote, which indicates a bug in the core. */
  readonly onRefused: (what: string) => void;
  /** Called when a block is durable and visible, before the next height begins. */
  readonly onCommit: (state: LedgerState) => void;
  readonly onDecision: (certificate: CommitCertificate, entry: ChainEntry) => void;
  /** Called for a block that was fetched with its certificate. */
  readonly onAdopted: (entry: ChainEntry) => void;
  /** Called for each output, with the instance before the input that caused it. */
  readonly onOutput: (output: InstanceOutput, before: InstanceState) => void;
  /** Called after each input is applied, with its outputs and the resulting instance. */
  readonly onApplied: (
    input: InstanceInput,
    outputs: readonly InstanceOutput[],
    instance: InstanceState,
  ) => void;
  /** Called with the timeout of each round. */
  readonly onTimer: (timeoutMs: number) => void;
  readonly roundTrips: RoundTrips;
  /** Called when the gateway lacks an item that others claim to have. */
  readonly onMissing: () => void;
};

type Output<Kind extends InstanceOutput["kind"]> = Extract<InstanceOutput, { kind: Kind }>;

const SILENT: Logger = { debug: () => {}, info: () => {}, warn: () => {}, error: () => {} };
const UNCOUNTED: Refusals = { note: () => {}, counts: () => [] };

/** Runs one consensus instance after another. */
export class SimConsensus {
  readonly #modules: SimConsensusModules;
  readonly #tasks: { readonly height: Height; readonly input: InstanceInput }[] = [];
  readonly #roundClock: RoundClock;
  #outputs: InstanceOutput[] = [];
  #before: InstanceState;
  #isWriting = false;
  #isRunning = false;
  readonly #timers: TimerSlots<"held" | "round" | "standstill">;
  readonly standstill: Standstill;
  readonly #roundTimer: RoundTimer;
  readonly #proposals: Proposals;
  readonly #early: EarlyVotes;
  #cancelBegin = () => {};
  #kept: readonly OwnVote[];
  #isVoter: boolean;
  instance: InstanceState;

  constructor(modules: SimConsensusModules) {
    this.#modules = modules;
    this.#kept = modules.kept;
    this.#isVoter = modules.isVoter;
    this.#roundClock = roundClock(modules.clock);
    this.#timers = timerSlots(modules.clock);
    this.standstill = new Standstill({ ...this.#shared(), logger: SILENT });
    this.#roundTimer = roundTimer({ ...this.#shared(), roundClock: this.#roundClock });
    this.#proposals = this.#newProposals();
    this.instance = resumedInstance(modules, modules.kept);
    this.#before = this.instance;
    const { height } = this.instance.config;
    this.#early = earlyVotes(height, this.#votersAbove(height), UNCOUNTED);
  }

  /** The gateway's own durable votes. */
  get kept(): readonly OwnVote[] {
    return this.#kept;
  }

  /** Restarts the height in progress as a voter, after the gateway has rejoined. */
  regainVote(): void {
    this.#isVoter = true;
    // If a block is being written, the next height will start anyway.
    if (!this.#isWriting) this.#startHeight();
  }

  /** Starts the height after the ledger's head, resuming from the gateway's own votes. */
  start(): void {
    this.#startHeight();
  }

  /** Handles a verified message. */
  receive(message: Message): void {
    const { height } = this.instance.config;
    this.#proposals.arrived(message);
    if (message.height === height) this.give({ kind: "message", message });
    else if (message.kind === "commit" && message.height === height - 1) this.#proposals.lateCommit(message);
    else if (message.height === height + 1) this.#early.keep(message);
  }

  /** Applies an input to the height in progress. */
  give(input: InstanceInput): void {
    this.#tasks.push({ height: this.instance.config.height, input });
    this.#run();
  }

  /** Verifies a decided block from a peer, stores it durably, and starts the next height. */
  catchUp(entry: ChainEntry): void {
    const { context, ledger } = this.#modules;
    if (this.#isWriting || entry.height !== ledger.state.height + 1) return;
    const verified = verifyNext(context, ledger.state, entry);
    if (verified.kind !== "accept") return;
    this.#modules.onAdopted(entry);
    this.#commit(entry, verified.value.state);
  }

  #run(): void {
    if (this.#isRunning) return;
    this.#isRunning = true;
    this.#runTasks();
    this.#isRunning = false;
  }

  #runTasks(): void {
    while (!this.#isWriting) {
      const output = this.#outputs.shift();
      if (output !== undefined) {
        this.#perform(output);
        continue;
      }
      const task = this.#tasks.shift();
      if (task === undefined) return;
      if (task.height !== this.instance.config.height) {
        if (task.input.kind === "message") this.receive(task.input.message);
        continue;
      }
      this.#before = this.instance;
      const { state, outputs } = apply(this.instance, task.input);
      this.instance = state;
      this.#outputs = [...outputs];
      if (state.round !== this.#before.round) this.#roundClock.restart();
      if (task.input.kind === "message" && task.input.message.kind === "round-change") this.standstill.wake();
      this.#modules.onApplied(task.input, outputs, state);
    }
  }

  #perform(output: InstanceOutput): void {
    this.#modules.onOutput(output, this.#before);
    switch (output.kind) {
      case "build":
        return this.#proposals.build(output);
      case "judge":
        this.#noteDelay();
        return this.#proposals.validate(output);
      case "sign-and-send":
        return this.#signAndSend(output);
      case "set-timer":
        return this.#roundTimer.start(output.round);
      case "cancel-timer":
        return this.#timers.cancel("round");
      case "decide":
        return this.#decide(output);
      case "recall":
      case "equivocation":
      case "need-body":
      case "refused":
        return;
      default:
        output satisfies never;
    }
  }

  /** Signs a vote, and publishes it only once it is durable. A vote that was signed earlier is sent again unchanged. */
  #signAndSend({ message: unsigned, rest }: Output<"sign-and-send">): void {
    const { context, member, disk, onRefused } = this.#modules;
    const answer = checkOwnVote(this.#kept, unsigned, rest);
    if (answer.kind === "refused")
      return onRefused(`${answer.code}: ${unsigned.kind} ${unsigned.height}/${unsigned.round}`);
    if (answer.kind === "stored") return this.#publish(answer.vote.message);
    const { chainId, epoch } = context.voters;
    const message: Message = { ...unsigned, signature: member.sign(signBytesOf(unsigned, chainId, epoch)) };
    const vote = { message, basis: rest };
    if (!disk.takes(vote))
      return onRefused(`by its journal: ${message.kind} ${message.height}/${message.round}`);
    disk.votes.append(vote);
    this.#whenDurable(() => {
      disk.votes.sync();
      this.#kept = keepOwnVote(this.#kept, vote);
      this.#publish(message);
    });
  }

  #publish(message: Message): void {
    const { chainId, voters } = this.#modules.ledger.contextAt(message.height).voters;
    this.#modules.publish(message, encodeVoteMessage(message, chainId, voters));
    this.#tasks.push({ height: message.height, input: { kind: "message", message } });
  }

  #decide({ body, certificate }: Output<"decide">): void {
    this.#roundTimer.noteDecision();
    const judged = this.#proposals.decided(certificate, body);
    const { height, blockHash } = certificate;
    const { voters } = this.#modules.ledger.contextAt(height).voters;
    const encoded = encodeCommitCertificate(certificate, voters);
    const entry = { height, blockHash, block: encodeBlock(judged.block), certificate: encoded };
    this.#modules.onDecision(certificate, entry);
    this.#commit(entry, judged.state);
  }

  #commit(entry: ChainEntry, state: LedgerState): void {
    const { ledger, disk, transactionPool, onCommit } = this.#modules;
    ledger.write(entry);
    this.#whenDurable(() => {
      ledger.commit(entry, state);
      disk.forgetVotesBelow(entry.height);
      transactionPool.forgetSettled(state);
      onCommit(state);
      this.#startHeight();
    });
  }

  #whenDurable(then: () => void): void {
    this.#isWriting = true;
    this.#modules.clock.after(this.#modules.fsyncMs, () => {
      this.#isWriting = false;
      then();
      this.#run();
    });
  }

  #startHeight(): void {
    const { ledger, context, clock } = this.#modules;
    this.#cancelBegin();
    this.#timers.cancelAll();
    this.#proposals.startHeight();
    this.instance = resumedInstance({ ...this.#modules, isVoter: this.#isVoter }, this.#kept);
    this.#outputs = [];
    const { height } = this.instance.config;
    const waiting = this.#early.begin(height, this.#votersAbove(height));
    this.#roundClock.restartHeight();
    this.standstill.startHeight();
    const own = ownVotesAt(height, this.#kept).map(({ message }) => message);
    for (const message of [...own, ...waiting])
      this.#tasks.push({ height, input: { kind: "message", message } });
    const delayMs = Math.max(0, cutOffMs(context, ledger.state) - clock.nowMs());
    this.#cancelBegin = clock.after(delayMs, () => {
      this.#roundClock.restart();
      this.standstill.wake();
      this.#tasks.push({ height, input: { kind: "begin", named: itemsHeldAtCutOff(this.#modules) } });
      this.#run();
    });
    this.#run();
  }

  #votersAbove(height: Height): readonly string[] {
    return this.#modules.ledger.contextAt(heightOf(height + 1)).voters.voters.map(({ id }) => id);
  }

  #newProposals(): Proposals {
    return new Proposals({
      ...this.#shared(),
      self: this.#modules.member.id,
      refusals: UNCOUNTED,
      logger: SILENT,
    });
  }

  /** Returns the dependencies that the round timer and the proposals share. */
  #shared() {
    return {
      ...this.#modules,
      ledger: this.#modules.ledger as unknown as LedgerService,
      timers: this.#timers,
      standstill: this.standstill,
      instance: () => this.instance,
      answer: (height: Height, input: InstanceInput) => {
        this.#tasks.push({ height, input });
        this.#run();
      },
    };
  }

  /** Measures the delay of a proposal in round 0. */
  #noteDelay(): void {
    const { round, hasBegun } = this.instance;
    if (round === 0 && hasBegun && this.standstill.waitedUntilMs === null) this.#roundClock.noteProposal();
  }
}
