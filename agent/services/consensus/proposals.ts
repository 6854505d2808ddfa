/** Builds this gateway's proposals while it is the DSO, and validates the proposals of others. */
import type { VoterId } from "../../core/consensus/candidates.ts";
import type { InstanceInput, InstanceOutput, InstanceState } from "../../core/consensus/instanceState.ts";
import type { Commit, CommitCertificate, Message } from "../../core/consensus/message.ts";
import { isCompletenessEnforceable, MAX_ROUND_TRIP_MS } from "../../core/consensus/roundTrip.ts";
import { graceMs } from "../../core/consensus/timing.ts";
import type { Hash } from "../../core/hash.ts";
import type { ValidatedBlock } from "../../core/ledger/blocks/validateBlock.ts";
import type { Height, Round } from "../../core/units.ts";
import type { Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";
import type { TimerSlots } from "../base/timerSlots.ts";
import { type BlockValidator, type BlockValidatorModules, blockValidator } from "./blockValidator.ts";
import { nextProposalStep, type ProposalStep } from "./buildProposal.ts";
import { parentCommits } from "./parentCommits.ts";
import type { Standstill } from "./standstill.ts";

/** The dependencies of {@link Proposals}. */
export type ProposalsModules = BlockValidatorModules & {
  readonly logger: Logger;
  readonly standstill: Pick<Standstill, "closableIntervals">;
  /** The timer for postponed work. Setting it again replaces the work that was waiting. */
  readonly timers: TimerSlots<"held">;
  /** Returns the state of the current height. */
  readonly instance: () => InstanceState;
  /** Passes a result to the core. */
  readonly answer: (height: Height, input: InstanceInput) => void;
  /** Called when this gateway lacks something that other gateways have. */
  readonly onMissing: () => void;
};

/** Records when each proposal first arrived, before any queueing. The completeness check uses that time. */
type ProposalArrivals = {
  /** Records the arrival of a message if it is a proposal. */
  readonly note: (message: Message) => void;
  /** Returns when a proposal for the block first arrived, or the current time if none did. */
  readonly ofBlockMs: (blockHash: Hash) => number;
};

type Output<Kind extends InstanceOutput["kind"]> = Extract<InstanceOutput, { kind: Kind }>;
type Lacks = Extract<ProposalStep, { kind: "lacks" }>;

/** The number of arrival times kept: enough for a few rounds of the current height and the next. */
const PROPOSALS_KEPT = 32;
/** How often a DSO checks whether the items that its block requires have been fetched. */
const FETCH_AGAIN_MS = 100;

/** Builds and validates proposals, one height at a time. */
export class Proposals {
  readonly #modules: ProposalsModules;
  readonly #arrivals: ProposalArrivals;
  readonly #commits = parentCommits();
  #validator: BlockValidator;
  #lacks: Lacks | null = null;
  #hasForce = true;

  constructor(modules: ProposalsModules) {
    this.#modules = modules;
    this.#arrivals = proposalArrivals(modules.clock);
    this.#validator = blockValidator(modules);
  }

  /** Resets the state for a new height. */
  startHeight(): void {
    this.#validator = blockValidator(this.#modules);
    this.#lacks = null;
    this.#noteForce();
  }

  /** Records the arrival of a message. Call this before the message is processed. */
  arrived(message: Message): void {
    this.#arrivals.note(message);
  }

  /**
   * Returns the voters that claim to hold an item that this gateway's proposal requires but lacks. Empty if
   * nothing is missing.
   */
  holdersOfLacked(): ReadonlySet<VoterId> {
    return this.#lacks?.holders ?? new Set();
  }

  /**
   * Records a decision and returns the validated block.
   *
   * @throws ServiceError `AGREEMENT_CERTIFIED_INVALID` if the certified block is invalid
   */
  decided(certificate: CommitCertificate, body: Uint8Array): ValidatedBlock {
    this.#commits.decided(certificate.blockHash, this.#modules.instance().keeper);
    return this.#validator.decided(certificate, body);
  }

  /** Returns the voters whose vote for the last decided block has arrived, some of them twice. */
  supporters(head: Hash): readonly VoterId[] {
    return this.#commits.supporters(head);
  }

  /** Adds a verified COMMIT for the previous height. */
  lateCommit(commit: Commit): void {
    this.#commits.late(commit);
  }

  /** Builds this gateway's proposal as DSO, retrying until it can. A later call replaces a pending one. */
  build({ round }: Pick<Output<"build">, "round">): void {
    const { timers, onMissing, answer, instance } = this.#modules;
    const { config, round: at, building } = instance();

    const before = this.#lacks;
    this.#lacks = null;

    // A retry can come after its round has ended. If a block was prepared, the core proposes that one again.
    if (at !== round || building === null || building.justification?.prepared) return;

    const office = { round, justification: building.justification };
    const step = nextProposalStep({ ...this.#modules, commits: this.#commits }, office);
    switch (step.kind) {
      case "early":
        return timers.set("held", step.waitMs, () => this.build({ round }));
      case "lacks":
        if (before?.description !== step.description) this.#logLacked(round, step);
        this.#lacks = step;
        onMissing();
        answer(config.height, { kind: "lacking", round, items: step.items });
        return timers.set("held", FETCH_AGAIN_MS, () => this.build({ round }));
      case "built":
        return answer(config.height, { ...step, round });
      default:
        return step satisfies never;
    }
  }

  /** Validates a proposal of the current round, as requested by the core. */
  validate(output: Output<"judge">): void {
    this.#validateAt(this.#modules.instance().config.height, output);
  }

  #validateAt(height: Height, output: Output<"judge">): void {
    const { answer, timers, instance } = this.#modules;
    const { round, blockHash, body, fresh } = output;
    const arrivedMs = this.#arrivals.ofBlockMs(blockHash);
    const result = this.#validator.validate({ body, freshRound: fresh ? round : null, arrivedMs });
    answer(height, { kind: "judged", round, blockHash, ...result });
    if (result.verdict !== "early") return;
    // Wait one interval at most, because a clock that is behind may be corrected in the meantime.
    timers.set("held", Math.min(result.waitMs, this.#modules.context.genesis.intervalMs), () => {
      const { config, round: at } = instance();
      if (config.height === height && at === round) this.#validateAt(height, output);
    });
  }

  #logLacked(round: Round, { description: item, holders }: Lacks): void {
    const { height } = this.#modules.instance().config;
    this.#modules.logger.info("dso.awaits-item", { height, round, item, holders: holders.size });
  }

  /**
   * Logs once when the network becomes too slow for the completeness rule to apply, and once when it
   * recovers.
   */
  #noteForce(): void {
    const { context, roundTrips, logger } = this.#modules;
    const roundTripMs = Math.round(roundTrips.estimateMs());
    const grace = graceMs(context.genesis.intervalMs);
    const hasForce = isCompletenessEnforceable(grace, roundTripMs);
    if (hasForce === this.#hasForce || roundTripMs >= MAX_ROUND_TRIP_MS) return;
    this.#hasForce = hasForce;
    if (hasForce) logger.info("completeness.in-force", { graceMs: grace, roundTripMs });
    else logger.warn("completeness.without-force", { graceMs: grace, roundTripMs });
  }
}

function proposalArrivals(clock: Pick<Clock, "monotonicMs">): ProposalArrivals {
  const arrivedMs = new Map<Hash, number>();
  return {
    note: (message) => {
      if (message.kind !== "proposal" || arrivedMs.has(message.blockHash)) return;
      arrivedMs.set(message.blockHash, clock.monotonicMs());
      const [oldest] = arrivedMs.keys();
      if (arrivedMs.size > PROPOSALS_KEPT && oldest !== undefined) arrivedMs.delete(oldest);
    },
    ofBlockMs: (blockHash) => arrivedMs.get(blockHash) ?? clock.monotonicMs(),
  };
}
