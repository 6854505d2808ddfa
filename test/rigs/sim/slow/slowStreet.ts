/** A street of honest gateways whose work takes simulated time, and the recalls that this causes. */
import type { InstanceOutput } from "../../../../agent/core/consensus/instanceState.ts";
import type { CommitCertificate } from "../../../../agent/core/consensus/message.ts";
import { graceMs } from "../../../../agent/core/consensus/timing.ts";
import { readBlock } from "../../../../agent/core/ledger/blocks/block.ts";
import type { ChainEntry } from "../../../../agent/core/ledger/chain/chain.ts";
import { genesisState } from "../../../../agent/core/ledger/state/context.ts";
import { intervalStartMs } from "../../../../agent/core/metering/interval.ts";
import { nextInstance } from "../../../../agent/services/consensus/nextInstance.ts";
import { drawFor } from "../draw.ts";
import { Gateway } from "../gateway.ts";
import type { GatewayWorld } from "../gatewayWorld.ts";
import { Household, USUAL_MANNERS } from "../household.ts";
import { SimSchedule } from "../schedule.ts";
import { forgetSharedWork } from "../shared/sharedWork.ts";
import { FIRST_INTERVAL, type SimStreet, simStreet } from "../street.ts";
import { Board } from "./board.ts";
import { fixedTimer } from "./fixedTimer.ts";
import { type Host, type Sent, SlowNetwork } from "./slowNetwork.ts";
import { BLOCK_BYTE_MS, FSYNC_MS } from "./workCosts.ts";

/** What to simulate. Every gateway has just started and has measured nothing yet. */
export type SlowPlan = {
  readonly members: number;
  /** The run ends when every gateway has committed this many blocks. */
  readonly blocks: number;
  /** How many times longer work takes on a slow board than on a server core. */
  readonly slowdown: number;
  /** Which boards are slow: all, only that of the DSO which commits the first block, or those of half of the other voters. */
  readonly slow: "all" | "dso" | "voters";
  /** A quarter of an hour by default. */
  readonly intervalMs?: number;
  /** The share of gateways that have the round timer of release b4f8edfa; none by default. */
  readonly releasedShare?: number;
  /**
   * No vote is delivered until this many intervals have ended, so the blocks after the first have many intervals.
   * Half of the members also deliver their readings only after the second block, when those are late.
   */
  readonly haltedIntervals?: number;
  /** The DSO is switched off before it can propose this block. */
  readonly dsoDiesAt?: number;
};

/** How one block was agreed on. */
export type BlockOutcome = {
  /** The round that decided it. Every round above 0 has recalled a DSO. */
  readonly round: number;
  /** How often a voter left a round, whether or not a quorum followed. */
  readonly roundChanges: number;
  /** Voters that sent a COMMIT. */
  readonly commits: number;
  readonly intervals: number;
  readonly lateReadings: number;
  readonly bytes: number;
  /** From the cut-off of the block's last interval until the first voter left round 0; null if none did. */
  readonly suspectedAfterMs: number | null;
  /** From the same cut-off until the last gateway decided. */
  readonly decidedAfterMs: number;
};

/** What a run measured. */
export type SlowOutcome = {
  readonly blocks: readonly BlockOutcome[];
  /** The longest time that a received frame waited for a processor. */
  readonly longestWaitMs: number;
};

type Tally = {
  roundChanges: number;
  readonly commits: Set<Gateway>;
  leftAtMs: number | null;
  decidedAtMs: number;
};

const QUARTER_HOUR_MS = 900_000;
/** Intervals that a run may take beyond its plan before it counts as stalled. */
const SPARE_INTERVALS = 8;
const SEED = 1;

/**
 * Runs a plan and returns the measurements.
 * @throws Error if the street stalls or breaks a rule
 */
export function runSlowStreet(plan: SlowPlan): SlowOutcome {
  forgetSharedWork();
  return new SlowStreet(plan).run();
}

class SlowStreet {
  readonly #plan: SlowPlan;
  readonly #intervalMs: number;
  readonly #startMs: number;
  readonly #street: SimStreet;
  readonly #schedule = new SimSchedule();
  readonly #hosts: Host[] = [];
  readonly #network = new SlowNetwork(this.#schedule, this.#hosts, fail);
  readonly #tallies = new Map<number, Tally>();
  readonly #decided = new Map<number, { readonly round: number; readonly entry: ChainEntry }>();
  readonly #heldVotes = new Map<Host, Sent[]>();
  readonly #heldReadings = new Map<Host, Sent[]>();
  #isHalted: boolean;

  constructor(plan: SlowPlan) {
    const { members, intervalMs = QUARTER_HOUR_MS } = plan;
    this.#plan = plan;
    this.#intervalMs = intervalMs;
    this.#startMs = intervalStartMs(FIRST_INTERVAL, intervalMs) - intervalMs / 10;
    this.#isHalted = plan.haltedIntervals !== undefined;
    const fixed = { seed: SEED, mode: "grid-tied", termMax: 96, hasRealSignatures: false } as const;
    this.#street = simStreet({ ...fixed, members, intervalMs });
    const dso = this.#firstDso();
    for (let place = 0; place < members; place += 1) this.#hosts.push(this.#newHost(place, dso));
  }

  run(): SlowOutcome {
    const { blocks, haltedIntervals = 0 } = this.#plan;
    const hosts = this.#hosts;
    for (const { gateway } of hosts) gateway.boot();
    if (this.#isHalted)
      this.#schedule.after((haltedIntervals + 0.5) * this.#intervalMs, () => this.#endHalt());
    const untilMs = (blocks + haltedIntervals + SPARE_INTERVALS) * this.#intervalMs;
    const isDone = ({ gateway, board }: Host) => board.isOff || gateway.life.ledger.state.height >= blocks;
    while (!hosts.every(isDone))
      if (!this.#schedule.step() || this.#schedule.nowMs > untilMs) fail("the street has stalled");
    return {
      blocks: Array.from({ length: blocks }, (_, index) => this.#outcomeOf(index + 1)),
      longestWaitMs: Math.round(Math.max(...hosts.map(({ board }) => board.longestWaitMs))),
    };
  }

  /**
   * Returns the index of the DSO that is to commit the first block. After a halt or a failure, this is the successor.
   */
  #firstDso(): number {
    const { context, members } = this.#street;
    const modules = { context, ledger: { state: genesisState(context) }, ownVotes: { at: () => [] } };
    const round = this.#isHalted || this.#plan.dsoDiesAt === 1 ? 1 : 0;
    const dso = nextInstance(modules, members[0]!.id, true).config.candidates[round];
    return members.findIndex(({ id }) => id === dso);
  }

  #newHost(place: number, dso: number): Host {
    const { members, slow, slowdown, releasedShare = 0 } = this.#plan;
    const afterDso = (place - dso + members) % members;
    const isSlow = { all: true, dso: afterDso === 0, voters: afterDso % 2 === 1 }[slow];
    const board = new Board(this.#schedule, isSlow ? slowdown : 1);
    const member = this.#street.members[place]!;
    const roles = member.enrolment.body.meters.map(({ role }) => role);
    const manners = { startMs: this.#startMs, bucketMs: this.#intervalMs, silentShare: 0, ...USUAL_MANNERS };
    const household = new Household(roles, drawFor(SEED, `household ${place}`), manners);
    const options = {
      name: member.name,
      place,
      member,
      household,
      isSound: true,
      hasFsync: true,
      asksBack: false,
    };
    const isReleased = members - afterDso <= releasedShare * members;
    return { gateway: new Gateway(options, this.#worldOf(place, board, isReleased)), board };
  }

  #worldOf(place: number, board: Board, isReleased: boolean): GatewayWorld {
    const releasedTimer = isReleased ? fixedTimer(board, this.#intervalMs) : null;
    const ignore = () => {};
    return {
      street: this.#street,
      fsyncMs: FSYNC_MS * board.slowdown,
      trueMs: () => this.#startMs + board.nowMs,
      after: (delayMs, run) => board.after(delayMs, run),
      publish: (_from, said, wire) => this.#publish(this.#hosts[place]!, { said, wire }),
      onApplied: (_at, input) => {
        if (input.kind === "built") board.spend(2 * input.body.length * BLOCK_BYTE_MS);
      },
      onOutput: (at, output, before) => {
        releasedTimer?.(at, output, before);
        this.#onOutput(this.#hosts[place]!, output, before.config.height);
      },
      onDecision: (_at, certificate, entry) => this.#onDecision(this.#hosts[place]!, certificate, entry),
      isBehind: () => false,
      onFault: fail,
      onDurable: ignore,
      onHeard: ignore,
      onAdopted: ignore,
      onTimer: ignore,
      onMissing: ignore,
      isLinked: () => true,
      onBacklog: ignore,
      onContradiction: ignore,
      onRejoin: ignore,
      onBoot: ignore,
    };
  }

  #onOutput({ board }: Host, output: InstanceOutput, height: number): void {
    if (output.kind === "judge") board.spend(output.body.length * BLOCK_BYTE_MS);
    if (output.kind === "build" && output.round === 0 && height === this.#plan.dsoDiesAt) board.switchOff();
    if (output.kind !== "recall") return;
    const tally = this.#tallyOf(height);
    tally.roundChanges += 1;
    tally.leftAtMs ??= board.nowMs;
  }

  #onDecision(host: Host, { height, round }: CommitCertificate, entry: ChainEntry): void {
    const first = this.#decided.get(height) ?? { round, entry };
    if (first.entry.blockHash !== entry.blockHash) fail(`two blocks were decided at height ${height}`);
    this.#decided.set(height, first);
    this.#tallyOf(height).decidedAtMs = host.board.nowMs;
    if (height === 2) this.#network.send(host, this.#heldReadings.get(host) ?? []);
  }

  #publish(from: Host, sent: Sent): void {
    const { said } = sent;
    if (said.channel === "votes" && said.message.kind === "commit")
      this.#tallyOf(said.message.height).commits.add(from.gateway);
    const isHeld = this.#isHalted && (said.channel === "votes" || from.gateway.options.place % 2 === 0);
    if (!isHeld) return this.#network.send(from, [sent]);
    const held = said.channel === "votes" ? this.#heldVotes : this.#heldReadings;
    held.set(from, [...(held.get(from) ?? []), sent]);
  }

  #endHalt(): void {
    this.#isHalted = false;
    for (const [from, votes] of this.#heldVotes)
      from.board.receive(() => {
        for (const vote of votes) this.#network.send(from, [vote]);
      });
  }

  #tallyOf(height: number): Tally {
    const tally = this.#tallies.get(height) ?? {
      roundChanges: 0,
      commits: new Set(),
      leftAtMs: null,
      decidedAtMs: 0,
    };
    this.#tallies.set(height, tally);
    return tally;
  }

  #outcomeOf(height: number): BlockOutcome {
    const { roundChanges, commits, leftAtMs, decidedAtMs } = this.#tallyOf(height);
    const { round, entry } = this.#decided.get(height)!;
    const read = readBlock(entry.block);
    if (read.kind !== "accept") return fail(`block ${height} is unreadable: ${read.code}`);
    const { header, body } = read.value;
    const cutOffMs = (header.to + 1) * this.#intervalMs + graceMs(this.#intervalMs) - this.#startMs;
    return {
      round,
      roundChanges,
      commits: commits.size,
      intervals: body.intervals.length,
      lateReadings: body.late.length,
      bytes: entry.block.length,
      suspectedAfterMs: leftAtMs === null ? null : Math.round(leftAtMs - cutOffMs),
      decidedAfterMs: Math.round(decidedAtMs - cutOffMs),
    };
  }
}

function fail(fault: string): never {
  throw new Error(fault);
}
