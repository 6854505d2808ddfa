/**
 * Publishes the own votes of the height in progress again when gateways come within reach: at a start and after a
 * cut. What was signed goes out as it is; whoever has it already passes over it.
 */
import type { Message } from "../../core/consensus/message.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Transport } from "../../ports/transport.ts";

/** What it watches, and does. */
export type VoteRepublisherModules = {
  readonly clock: Clock;
  readonly transport: Pick<Transport, "peers">;
  readonly publisher: { readonly vote: (message: Message) => void };
  /** @returns the own votes of the height in progress */
  readonly open: () => readonly { readonly message: Message }[];
};

/** How often the neighbours are looked at: two looks fit the shortest round. */
const LOOK_MS = 300;

/** Watches who is within reach while there are such votes: a few seconds of a quarter of an hour. */
export class VoteRepublisher {
  readonly #modules: VoteRepublisherModules;
  #reached: ReadonlySet<string> = new Set();
  #isDue = false;
  /** Null while it rests. */
  #cancel: Cancel | null = null;
  #isStopped = false;

  constructor(modules: VoteRepublisherModules) {
    this.#modules = modules;
  }

  /** To be called at the start, and after each own vote. */
  watch(): void {
    if (this.#isStopped || this.#cancel !== null) return;
    // Whoever has gone during the rest misses this vote, and may be back before the first look.
    this.#reached = new Set(this.#connected().filter((peerId) => this.#reached.has(peerId)));
    this.#cancel = this.#modules.clock.after(LOOK_MS, () => this.#look());
  }

  /** Ends the watch. */
  stop(): void {
    this.#isStopped = true;
    this.#cancel?.();
  }

  /** Waits until nobody new comes: for two minutes the gossip passes over what it has carried once. */
  #look(): void {
    const { clock, publisher, open } = this.#modules;
    const votes = open();
    const reached = new Set(this.#connected());
    const hasGrown = [...reached].some((peerId) => !this.#reached.has(peerId));
    this.#reached = reached;
    if (!hasGrown && this.#isDue) for (const { message } of votes) publisher.vote(message);
    this.#isDue = hasGrown && votes.length > 0;
    this.#cancel = votes.length > 0 ? clock.after(LOOK_MS, () => this.#look()) : null;
  }

  #connected(): readonly string[] {
    return this.#modules.transport.peers().flatMap(({ peerId, connected }) => (connected ? [peerId] : []));
  }
}
