/**
 * Combines the independent checkers of a run: votes, the chain, timers, and what honest gateways may expect of each
 * other.
 */

import { decodeCommitCertificate } from "../../../agent/core/consensus/certificateCodec.ts";
import type {
  InstanceInput,
  InstanceOutput,
  InstanceState,
} from "../../../agent/core/consensus/instanceState.ts";
import type { CommitCertificate, Message } from "../../../agent/core/consensus/message.ts";
import { readBlock } from "../../../agent/core/ledger/blocks/block.ts";
import type { ChainEntry } from "../../../agent/core/ledger/chain/chain.ts";
import { type LedgerContext, newestEpoch } from "../../../agent/core/ledger/state/context.ts";
import { baseOf, epochAt } from "../../../agent/core/membership/epoch.ts";
import { intervalEndMs } from "../../../agent/core/metering/interval.ts";
import type { SignedReading } from "../../../agent/core/metering/reading.ts";
import type { Height } from "../../../agent/core/units.ts";
import { CensorWatch } from "./censorship.ts";
import { ChainWatch } from "./chainWatch.ts";
import type { Counts } from "./counts.ts";
import { type BooksOfEpoch, EpochBooks } from "./epochBooks.ts";
import { EpochWatch } from "./epochWatch.ts";
import type { Gateway } from "./gateway.ts";
import type { Said } from "./gatewayWorld.ts";
import type { Forgotten } from "./readingBook.ts";
import { RejoinWatch } from "./rejoinWatch.ts";
import type { RosterBook } from "./rosterBook.ts";
import { ReleaseWatch } from "./rules/releaseWatch.ts";
import type { Scenario } from "./scenario.ts";
import type { SimStreet } from "./street.ts";

/**
 * The largest clock difference at which a gateway does not delay another gateway's block.
 * @source docs/reference/protocol/timers.md
 */
const CLOCK_SKEW_MS = 500;
/**
 * A round never lasts longer than this, or longer than an interval.
 * @source docs/reference/protocol/timers.md
 */
const LONGEST_ROUND_MS = 60_000;

/** What the checkers need to know about the run. */
export type CheckersModules = {
  readonly scenario: Scenario;
  readonly street: SimStreet;
  readonly counts: Counts;
  /** The start of the run on the wall clock. */
  readonly startMs: number;
  readonly nowMs: () => number;
  readonly gateways: () => readonly Gateway[];
  readonly memberOf: (gateway: Gateway) => number;
};

/** All checkers of one run. */
export class Checkers {
  readonly chain: ChainWatch;
  readonly epochs: EpochWatch;
  readonly releases = new ReleaseWatch();
  readonly #rejoins = new RejoinWatch();
  readonly #epochBooks: EpochBooks;
  /** Set only in mode "censor". */
  readonly #censors: CensorWatch | null;
  readonly #modules: CheckersModules;
  readonly #faults: string[] = [];
  readonly #judging = new Map<Gateway, string>();
  readonly #enteredAtMs = new Map<Gateway, number>();
  readonly #liars: ReadonlySet<string>;
  #healedAtMs = Number.POSITIVE_INFINITY;

  constructor(modules: CheckersModules) {
    const { scenario, street } = modules;
    this.#modules = modules;
    this.#censors = scenario.mode === "censor" ? new CensorWatch(scenario, modules.startMs) : null;
    this.#liars = new Set<string>(scenario.liars.map(({ member }) => street.members[member]!.id));
    const { context } = street;
    const books = new EpochBooks(context, this.#liars);
    this.#epochBooks = books;
    this.epochs = new EpochWatch(books);
    this.chain = new ChainWatch({ books, liars: this.#liars, counts: modules.counts, rules: scenario.rules });
  }

  /** The roster of the newest epoch. */
  get roster(): RosterBook {
    return this.#epochBooks.newest.roster;
  }

  /** All violations found so far. */
  get faults(): readonly string[] {
    return this.#books.flat();
  }

  get hasFault(): boolean {
    return this.#books.some((faults) => faults.length > 0);
  }

  get #books(): readonly (readonly string[])[] {
    const censored = this.#censors?.faults ?? [];
    const watched = [this.chain.faults, this.epochs.faults, this.releases.faults, this.#rejoins.faults];
    return [this.#faults, ...this.#epochBooks.faults, ...watched, censored];
  }

  fault(what: string): void {
    this.#faults.push(what);
  }

  /** Called when all links work, all clocks are correct, and every gateway that can run is running. */
  healed(): void {
    this.#healedAtMs = this.#modules.nowMs();
  }

  /** Called when the GridAdmin has begun the newest epoch of `context`. */
  sawEpoch(context: LedgerContext): void {
    this.#epochBooks.begin(context);
  }

  sawRejoin(at: Gateway, height: Height): void {
    if (at.options.isSound) this.#rejoins.sawRejoin(at, height);
  }

  sawBoot(at: Gateway): void {
    if (at.options.isSound) this.epochs.sawEntered(at);
  }

  /** Checks a message that a gateway has stored or sent. */
  sawSaid(at: Gateway, said: Said): void {
    if (this.#modules.scenario.rules !== null) this.releases.sawSaid(at, said);
    if (!at.options.isSound) return;
    if (said.channel === "votes") {
      this.#siteAccountsOf(at).votes.sawVote(at.options.member.id, said.message);
      this.#rejoins.sawVote(at, said.message.height);
      this.#checkEnded(at, said.message);
    } else if (said.channel === "readings") this.chain.sawReading(said.signed, this.#forgottenBy(at));
  }

  /**
   * A gateway that has lost its disk, and whose clock was off by an interval, cannot know which intervals it has
   * reported.
   */
  #forgottenBy({ disk, mostClockOffsetMs }: Gateway): Forgotten {
    if (!disk.wasWiped) return "nothing";
    return mostClockOffsetMs < this.#modules.scenario.intervalMs ? "sequence" : "everything";
  }

  /** Checks a message that a gateway publishes, before the network receives it. */
  sawPublished(at: Gateway, said: Said): void {
    if (!at.options.isSound) return;
    if (said.channel === "votes") this.epochs.sawVote(at, said.message);
    if (said.channel === "readings") this.#censors?.published(at.options.name, said.signed);
    if (said.channel === "transactions")
      this.#censors?.submitted(at.options.name, said.signed, this.#modules.nowMs());
  }

  /** Checks that a member is only accused of a contradiction if it made one, or has lost its earlier readings. */
  sawContradiction(at: Gateway, { reading: { member, interval } }: SignedReading): void {
    const isOwn = (gateway: Gateway) => gateway.options.member.id === member;
    const hasForgotten = this.#modules.gateways().some((other) => isOwn(other) && other.disk.wasWiped);
    if (at.options.isSound && !this.#liars.has(member) && !hasForgotten)
      this.fault(`${at.options.name} holds two readings of sound ${member} for ${interval}`);
  }

  sawDecision(at: Gateway, certificate: CommitCertificate, entry: ChainEntry): void {
    if (!at.options.isSound) return;
    const { votes } = this.#booksAt(at, entry.height);
    if (isTakenOver(at, entry)) votes.sawTakenOver(at.options.name, certificate);
    else votes.sawDecision(at.options.name, certificate);
    this.epochs.sawDecided(at, entry.height, entry.blockHash);
    this.chain.sawBlock(entry);
    if (this.#modules.scenario.rules !== null) this.releases.sawStored(at, entry);
    const read = this.#censors === null ? null : readBlock(entry.block);
    if (read?.kind === "accept") this.#censors?.sawBlock(read.value);
  }

  /** A block that a gateway fetched with its certificate binds it like a block that it decided. */
  sawAdopted(at: Gateway, entry: ChainEntry): void {
    if (!at.options.isSound) return;
    const { voters } = this.#booksAt(at, entry.height).roster.at(entry.height);
    const decoded = decodeCommitCertificate(entry.certificate, entry.height, voters);
    if (decoded.kind !== "accept") return this.fault(`${at.options.name} adopts ${entry.height} uncertified`);
    const { blockHash } = decoded.value;
    if (blockHash !== entry.blockHash)
      return this.fault(`${at.options.name} adopts ${entry.height} with the certificate of another block`);
    this.sawDecision(at, decoded.value, entry);
  }

  #siteAccountsOf(at: Gateway): BooksOfEpoch {
    return this.#epochBooks.of(newestEpoch(at.context).chainId);
  }

  /** Returns the checkers of the epoch to which the gateway assigns this height. */
  #booksAt(at: Gateway, height: Height): BooksOfEpoch {
    return this.#epochBooks.of(epochAt(at.context.epochs, height).chainId);
  }

  /** Checks a gateway's instance after it has applied an input. */
  sawApplied(
    at: Gateway,
    input: InstanceInput,
    outputs: readonly InstanceOutput[],
    instance: InstanceState,
  ): void {
    if (!at.options.isSound) return;
    this.#booksAt(at, instance.config.height).instances.sawApplied(at, input, outputs, instance);
  }

  sawTimer(at: Gateway, timeoutMs: number): void {
    const { intervalMs, members } = this.#modules.scenario;
    if (timeoutMs > Math.min(Math.max(LONGEST_ROUND_MS, members * 1_000), intervalMs))
      this.fault(`TIMER: ${at.options.name} gives a round ${timeoutMs} ms`);
  }

  /** Checks an output of a gateway's core. `before` is the instance before the input that caused the output. */
  sawOutput(at: Gateway, output: InstanceOutput, before: InstanceState): void {
    if (!at.options.isSound) return;
    if (output.kind === "judge") this.#judging.set(at, output.proposer);
    if (output.kind !== "recall") return;
    if (output.reason === "invalid-proposal") this.#checkBlame(at, output.detail);
    if (output.reason === "timeout") this.#checkIdle(at, before);
    this.#enteredAtMs.set(at, this.#modules.nowMs());
  }

  /**
   * Checks that no honest gateway finds another honest gateway's block invalid. If messages are lost or late, an honest
   * DSO may lack an item that another gateway has. On a reliable network it must never be recalled for that.
   */
  #checkBlame(at: Gateway, detail: string | undefined): void {
    if (this.#modules.scenario.mode !== "censor" && detail?.startsWith("BLOCK_OMITS_TIMELY")) return;
    const proposer = this.#judging.get(at);
    if (proposer !== undefined && !this.#liars.has(proposer))
      this.fault(`JUDGE: ${at.options.name} finds the block of sound ${proposer} invalid: ${detail}`);
  }

  /**
   * Checks that, after the faults end, no DSO lets a whole round pass while it must propose a prepared block that it
   * can read.
   */
  #checkIdle(at: Gateway, { building, round, config }: InstanceState): void {
    const prepared = building?.justification?.prepared ?? null;
    if (prepared === null || (this.#enteredAtMs.get(at) ?? 0) < this.#healedAtMs) return;
    if (at.release < this.releases.releaseForPrepared(config.height)) return;
    const isToBeHad = this.#modules
      .gateways()
      .some((other) => other.isUp && other.life.consensus.instance.bodies.has(prepared.blockHash));
    if (isToBeHad)
      this.fault(
        `IDLE: ${at.options.name} was to propose ${prepared.blockHash} in round ${round} and did not`,
      );
  }

  /** Checks that no gateway prepares a block, even its own, before the interval has ended on its own clock. */
  #checkEnded(at: Gateway, message: Message): void {
    if (message.kind !== "prepare" || !at.isUp) return;
    const { scenario, memberOf } = this.#modules;
    if (scenario.clockSteps.some(({ member }) => member === memberOf(at))) return;
    const body = at.life.consensus.instance.bodies.get(message.blockHash);
    const read = body === undefined ? null : readBlock(body);
    if (read?.kind !== "accept") return;
    const endedAtMs = intervalEndMs(read.value.header.to, scenario.intervalMs);
    if (at.nowMs() < endedAtMs - CLOCK_SKEW_MS)
      this.fault(`${at.options.name} prepares interval ${read.value.header.to} before it ended`);
  }
}

/** The last block of an epoch may be proved by PREPAREs and the GridAdmin's signature. */
function isTakenOver({ context }: Gateway, { height, blockHash }: ChainEntry): boolean {
  return context.epochs.some(
    ({ recovery }) => recovery?.prepared?.hash === blockHash && baseOf(recovery).height === height,
  );
}
