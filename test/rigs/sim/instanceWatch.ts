/**
 * Records the inputs that each honest gateway's consensus instance accepted, and compares the expected state with the
 * actual one. This detects what votes cannot show: a gateway that must advance but does not.
 */
import type {
  InstanceConfig,
  InstanceInput,
  InstanceOutput,
  InstanceState,
} from "../../../agent/core/consensus/instanceState.ts";
import { type Message, senderOf } from "../../../agent/core/consensus/message.ts";
import type { Hash } from "../../../agent/core/hash.ts";
import { expectedMaxFaulty } from "./expectedQuorum.ts";
import type { Gateway } from "./gateway.ts";
import type { RosterBook } from "./rosterBook.ts";

/** What one instance has received. */
type Heard = {
  /** The rounds in which each voter has voted. */
  readonly roundsOf: Map<string, Set<number>>;
  /** The highest round that each voter has claimed to enter. */
  readonly enteredBy: Map<string, number>;
  /** The voters that committed each block in each round. Only a voter's first COMMIT in a round counts. */
  readonly commits: Map<string, Commits>;
  readonly hasCommitted: Set<string>;
};

type Commits = { readonly round: number; readonly blockHash: Hash; readonly voters: Set<string> };

/**
 * The number of rounds that a gateway must remember for each voter.
 * @source docs/reference/protocol/recovery.md, "The vote journal"
 */
const ROUNDS_KEPT = 8;

/** Checks the consensus instances of one run. */
export class InstanceWatch {
  readonly faults: string[] = [];
  readonly #heard = new WeakMap<InstanceConfig, Heard>();
  readonly #roster: RosterBook;

  /** `roster` provides the voters of each height. */
  constructor(roster: RosterBook) {
    this.#roster = roster;
  }

  /** Checks an honest gateway's instance after it has applied an input. */
  sawApplied(
    at: Gateway,
    input: InstanceInput,
    outputs: readonly InstanceOutput[],
    instance: InstanceState,
  ): void {
    const known = this.#heard.get(instance.config);
    const heard = known ?? nothingHeard();
    this.#heard.set(instance.config, heard);
    if (known === undefined) this.#checkVoters(at, instance.config);
    const isTaken = outputs.every(({ kind }) => kind !== "refused" && kind !== "equivocation");
    if (input.kind === "message" && isTaken) hear(heard, input.message);
    if (instance.isDecided) return;
    this.#checkFollows(at, heard, instance);
    this.#checkDecides(at, heard, instance);
  }

  /**
   * Checks that an instance has the voters that follow from the chain, whether the gateway decided the previous block,
   * fetched it or restarted.
   */
  #checkVoters(at: Gateway, { height, voters }: InstanceConfig): void {
    const right = this.#roster.at(height).voters.map(({ id }) => id);
    if (voters.join() !== right.join())
      this.faults.push(
        `VOTERS: ${at.options.name} takes ${voters} for the voters of height ${height}, not ${right}`,
      );
  }

  /** Checks step 5: a gateway follows f + 1 voters to the highest round that an honest one must have reached. */
  #checkFollows(at: Gateway, { enteredBy }: Heard, { config, round }: InstanceState): void {
    const descending = [...enteredBy.values()].sort((left, right) => right - left);
    const target = descending[expectedMaxFaulty(this.#roster.at(config.height).voters.length)] ?? 0;
    if (target > round)
      this.faults.push(
        `FOLLOW: ${at.options.name} stays in height ${config.height} round ${round} with f + 1 voters in ${target}`,
      );
  }

  /**
   * Checks step 4: a quorum of COMMITs from the current or an earlier round decides as soon as the body is available.
   */
  #checkDecides(at: Gateway, { commits, roundsOf }: Heard, { config, round, bodies }: InstanceState): void {
    for (const { round: of, blockHash, voters } of commits.values()) {
      const isRemembered = (voter: string) =>
        [...(roundsOf.get(voter) ?? [])].filter((other) => other > of).length < ROUNDS_KEPT;
      const remembered = [...voters].filter(isRemembered).length;
      if (remembered < this.#roster.at(config.height).quorum || !bodies.has(blockHash)) continue;
      this.faults.push(
        `DECIDE: ${at.options.name} is in height ${config.height} round ${round} with a quorum of COMMITs of round ${of}`,
      );
    }
  }
}

function nothingHeard(): Heard {
  return { roundsOf: new Map(), enteredBy: new Map(), commits: new Map(), hasCommitted: new Set() };
}

function hear({ roundsOf, enteredBy, commits, hasCommitted }: Heard, message: Message): void {
  const voter = senderOf(message);
  const { kind, round } = message;
  roundsOf.set(voter, (roundsOf.get(voter) ?? new Set()).add(round));
  if (kind === "round-change") enteredBy.set(voter, Math.max(enteredBy.get(voter) ?? 0, round));
  if (kind !== "commit" || hasCommitted.has(`${voter}/${round}`)) return;
  hasCommitted.add(`${voter}/${round}`);
  const { blockHash } = message;
  const key = `${round}/${blockHash}`;
  const known = commits.get(key) ?? { round, blockHash, voters: new Set<string>() };
  known.voters.add(voter);
  commits.set(key, known);
}
