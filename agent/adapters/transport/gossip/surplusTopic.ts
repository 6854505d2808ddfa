/**
 * The gossip topic of the surplus signal's notes. Every gateway subscribes to it, so that notes cross a
 * gateway whose own signal is off.
 */
import { type GossipSub, TopicValidatorResult } from "@chainsafe/libp2p-gossipsub";
import type { NoteValidator, SurplusTopic } from "../../../ports/transport.ts";
import { TO_GOSSIPSUB } from "./gossipCounters.ts";
import { routerOf } from "./gossipRouter.ts";

/** The topic on a gateway's gossipsub instance. */
export class GossipSurplusTopic implements SurplusTopic {
  readonly name: string;
  readonly #onFault: (error: unknown) => void;
  #gossip: GossipSub | null = null;
  #validate: NoteValidator | null = null;

  constructor({
    topicPrefix,
    onFault,
  }: { readonly topicPrefix: string; readonly onFault: (error: unknown) => void }) {
    this.name = `${topicPrefix}/surplus`;
    this.#onFault = onFault;
  }

  /** Subscribes on a started instance. */
  join(gossip: GossipSub): void {
    this.#gossip = gossip;
    gossip.topicValidators.set(this.name, (_, { data }) => this.#verdict(data));
    gossip.subscribe(this.name);
  }

  serve(validate: NoteValidator | null): void {
    this.#validate = validate;
  }

  isSubscribed(peerId: string): boolean {
    return this.#gossip !== null && routerOf(this.#gossip).topics.get(this.name)?.has(peerId) === true;
  }

  async publish(bytes: Uint8Array): Promise<number> {
    if (this.#gossip === null) return 0;
    return (await this.#gossip.publish(this.name, bytes)).recipients.length;
  }

  async #verdict(bytes: Uint8Array): Promise<TopicValidatorResult> {
    try {
      return TO_GOSSIPSUB[(await this.#validate?.(bytes))?.kind ?? "ignore"];
    } catch (error) {
      this.#onFault(error);
      return TopicValidatorResult.Ignore;
    }
  }
}
