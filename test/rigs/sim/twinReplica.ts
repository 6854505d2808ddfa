/**
 * One replica of a voter in a Twins scenario. It runs the production instance, builder and validator without any
 * delays.
 */
import { candidates } from "../../../agent/core/consensus/candidates.ts";
import { apply, startInstance } from "../../../agent/core/consensus/instance.ts";
import type {
  InstanceInput,
  InstanceOutput,
  InstanceState,
} from "../../../agent/core/consensus/instanceState.ts";
import {
  type CommitCertificate,
  type Message,
  senderOf,
  signBytesOf,
} from "../../../agent/core/consensus/message.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import { encodeBlock } from "../../../agent/core/ledger/blocks/block.ts";
import { validateBlock } from "../../../agent/core/ledger/blocks/validateBlock.ts";
import { genesisState, seatingOf } from "../../../agent/core/ledger/state/context.ts";
import { intervalEndMs } from "../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import { height, type Round, unixMs } from "../../../agent/core/units.ts";
import { buildProposal } from "../../../agent/services/consensus/buildProposal.ts";
import { readingPool } from "../../../agent/services/pools/readingPool.ts";
import { transactionPool } from "../../../agent/services/pools/transactionPool.ts";
import { FIRST_INTERVAL, type SimMember, type SimStreet } from "./street.ts";

/** The parameters of a replica. */
export type TwinReplicaOptions = {
  readonly street: SimStreet;
  readonly member: SimMember;
  /** A twin has different readings from the original, so that it builds a different block. */
  readonly readings: readonly SignedReading[];
  readonly onSent: (message: Message) => void;
  readonly onDecided: (certificate: CommitCertificate) => void;
};

/** Cached verdicts by block, round and freshness. Validation is pure, and every replica has the same parent block. */
export type VerdictCache = Map<string, "valid" | "invalid">;

/** One replica at height 1. */
export class TwinReplica {
  readonly sent: Message[] = [];
  readonly delivered = new Set<Message>();
  isDecided = false;
  /** The voters for which it has conflicting votes. */
  readonly caught = new Set<string>();
  /** The block whose body it has requested. */
  wanted: Hash | null = null;
  readonly #options: TwinReplicaOptions;
  readonly #judgedBefore: VerdictCache;
  readonly #inputs: InstanceInput[] = [];
  #instance: InstanceState;
  #timer: Round | null = null;

  constructor(options: TwinReplicaOptions, judgedBefore: VerdictCache) {
    const { context } = options.street;
    const seating = seatingOf(context, genesisState(context));
    this.#options = options;
    this.#judgedBefore = judgedBefore;
    this.#instance = startInstance({
      height: height(1),
      self: options.member.id,
      isVoter: true,
      voters: seating.voters,
      candidates: candidates(seating),
    });
  }

  get id(): string {
    return this.#options.member.id;
  }

  give(input: InstanceInput): void {
    this.#inputs.push(input);
    for (let next = this.#inputs.shift(); next !== undefined; next = this.#inputs.shift()) {
      const { state, outputs } = apply(this.#instance, next);
      this.#instance = state;
      for (const output of outputs) this.#perform(output);
    }
  }

  /** Handles another replica's message, or returns false if it was already delivered. */
  receive(message: Message): boolean {
    if (this.delivered.has(message)) return false;
    this.delivered.add(message);
    this.give({ kind: "message", message });
    return true;
  }

  /** Returns the body of a block, if this replica has it. */
  bodyOf(blockHash: Hash): Uint8Array | undefined {
    return this.#instance.bodies.get(blockHash);
  }

  /** Expires the running timer, if there is one. */
  timeOut(): void {
    if (this.#timer !== null && !this.isDecided) this.give({ kind: "timeout", round: this.#timer });
  }

  #perform(output: InstanceOutput): void {
    switch (output.kind) {
      case "build":
        return this.#build(output);
      case "judge": {
        const { round, blockHash, body, fresh } = output;
        const verdict = this.#verdict(blockHash, body, fresh ? round : null);
        this.#inputs.push({ kind: "judged", round, blockHash, verdict });
        return;
      }
      case "sign-and-send":
        return this.#send(output);
      case "set-timer":
        this.#timer = output.round;
        return;
      case "cancel-timer":
        this.#timer = null;
        return;
      case "decide":
        this.isDecided = true;
        this.#options.onDecided(output.certificate);
        return;
      case "equivocation":
        this.caught.add(senderOf(output.first));
        return;
      case "need-body":
        this.wanted = output.blockHash;
        return;
      case "recall":
      case "refused":
        return;
      default:
        output satisfies never;
    }
  }

  #build({ round, justification }: Extract<InstanceOutput, { kind: "build" }>): void {
    const { context } = this.#options.street;
    const pool = readingPool(() => 0);
    for (const reading of this.#options.readings) pool.add(reading);
    const state = genesisState(context);
    const nowMs = unixMs(intervalEndMs(FIRST_INTERVAL, context.genesis.intervalMs));
    const built = buildProposal({
      context,
      state,
      headCertificate: null,
      readingPool: pool,
      transactionPool: transactionPool(context, () => 0),
      round,
      justification,
      nowMs,
    });
    this.#inputs.push({ kind: "built", round, blockHash: built.state.head, body: encodeBlock(built.block) });
  }

  #verdict(blockHash: string, body: Uint8Array, freshRound: Round | null): "valid" | "invalid" {
    const key = `${blockHash}/${freshRound}`;
    const before = this.#judgedBefore.get(key);
    if (before !== undefined) return before;
    const { context } = this.#options.street;
    const judged = validateBlock(context, genesisState(context), body, freshRound);
    const verdict = judged.kind === "accept" ? "valid" : "invalid";
    this.#judgedBefore.set(key, verdict);
    return verdict;
  }

  #send({ message: unsigned }: Extract<InstanceOutput, { kind: "sign-and-send" }>): void {
    const { street, member, onSent } = this.#options;
    const { chainId, epoch } = street.context.voters;
    const message: Message = { ...unsigned, signature: member.sign(signBytesOf(unsigned, chainId, epoch)) };
    onSent(message);
    this.sent.push(message);
    this.#inputs.push({ kind: "message", message });
  }
}
