/**
 * On the own network a gateway tells everybody itself and says so, and nobody passes the message on to those that were
 * told. Only the routes differ: frames, bounds, judge and blame are gossipsub's, for older releases too.
 * A note counts from the own network and about it alone: no word of a neighbour closes a door.
 *
 * @source docs/sync.md, "Told directly"
 */
import type { RPC } from "@chainsafe/libp2p-gossipsub/message";
import { ringAfter } from "../ringAfter.ts";
import type { GossipRouter } from "./gossipRouter.ts";
import { type Told, type ToldNotes, toldNotes } from "./toldNote.ts";

/** All copies of one message: 0.4 s of a Wi-Fi of 20 Mbit/s. Beyond it the mesh shares the work of sending. */
export const MAX_DIRECT_BYTES = 1024 * 1024;
/** Neighbours that are offered what they are said to have; so each gateway is looked after by as many. */
const WITNESSES = 3;

/** What it is made of. */
export type DirectTalkOptions = {
  readonly selfPeerId: string;
  /** @returns true while the link with that gateway stays within the own network */
  readonly isNear: (peerId: string) => boolean;
};

/** What is known of a message that was told directly. */
type Telling = { readonly told: Told; isOffered: boolean };

/** Steers the routes of a gateway's gossipsub. */
export class DirectTalk {
  readonly #options: DirectTalkOptions;
  /** Forgotten when gossipsub forgets the message. */
  readonly #tellings = new WeakMap<RPC.Message, Telling>();
  #notes: ToldNotes = toldNotes([]);
  #ring: readonly string[] = [];

  constructor(options: DirectTalkOptions) {
    this.#options = options;
  }

  setRoster(others: readonly { readonly peerId: string }[]): void {
    const { selfPeerId } = this.#options;
    this.#ring = ringAfter(selfPeerId, others).map(({ peerId }) => peerId);
    this.#notes = toldNotes([selfPeerId, ...this.#ring]);
  }

  /** @param router not started yet, and with `batchPublish` */
  steer(router: GossipRouter): void {
    const { isNear } = this.#options;
    const { sendRpcInBatch, handleReceivedRpc, forwardMessage, doEmitGossip } = router;
    router.sendRpcInBatch = (peerIds, rpc) => {
      const near = this.#toTell(router, rpc.messages[0]);
      for (const peerId of near) peerIds.delete(peerId);
      if (peerIds.size > 0) sendRpcInBatch.call(router, peerIds, rpc);
      if (near.size > 0) sendRpcInBatch.call(router, near, this.#withNote(rpc, near));
      for (const peerId of near) peerIds.add(peerId);
    };
    router.handleReceivedRpc = (from, rpc) =>
      handleReceivedRpc.call(router, from, this.#takeNote(rpc, from.toString()));
    router.forwardMessage = (id, message, from, except) => {
      const told = this.#tellings.get(message)?.told;
      const spared = told && { has: (peerId: string) => told(peerId) && isNear(peerId) };
      forwardMessage.call(router, id, message, from, spared ?? except);
    };
    router.doEmitGossip = (topic, outsideMesh, ids) => {
      if (ids.length === 0) return;
      const tellings = ids.map((id) => this.#tellingOf(router.mcache.get(id)));
      const near = new Set([...outsideMesh].filter(isNear));
      const lacks = (peerId: string, at: number) => !(near.has(peerId) && tellings[at]?.told(peerId));
      const lacking = [...outsideMesh].filter((peerId) => ids.some((_, at) => lacks(peerId, at)));
      const lacked = ids.filter((_, at) => lacking.some((peerId) => lacks(peerId, at)));
      doEmitGossip.call(router, topic, new Set(lacking), lacked);
      const fresh = ids.filter((_, at) => tellings[at]?.isOffered === false);
      for (const telling of tellings) if (telling !== undefined) telling.isOffered = true;
      if (fresh.length > 0) this.#offer(router, topic, fresh);
    };
  }

  #toTell(router: GossipRouter, message: RPC.Message | undefined): Set<string> {
    if (message === undefined) return new Set();
    const near = this.#nearListeners(router, message.topic);
    return new Set(near.length * (message.data?.length ?? 0) <= MAX_DIRECT_BYTES ? near : []);
  }

  /** The note has the form of leaving a topic that nobody has: every release passes over that, and none passes it on. */
  #withNote(rpc: RPC, near: ReadonlySet<string>): RPC {
    this.#remember(rpc, (peerId) => near.has(peerId));
    const topic = this.#notes.write(new Set([this.#options.selfPeerId, ...near]));
    return { ...rpc, subscriptions: [{ subscribe: false, topic }] };
  }

  #takeNote(rpc: RPC, from: string): RPC {
    const [first, ...subscriptions] = rpc.subscriptions;
    const told = this.#notes.read(first?.topic ?? "");
    if (told === null) return rpc;
    if (this.#options.isNear(from)) this.#remember(rpc, told);
    return { ...rpc, subscriptions };
  }

  #remember({ messages }: RPC, told: Told): void {
    for (const message of messages) this.#tellings.set(message, { told, isOffered: false });
  }

  #tellingOf(message: RPC.Message | undefined): Telling | undefined {
    return message && this.#tellings.get(message);
  }

  /** A note may be wrong: a link died, or its sender did, or lies. Who asks gets the message without one, and spreads it. */
  #offer(router: GossipRouter, topic: string, ids: Uint8Array[]): void {
    for (const peerId of this.#nearListeners(router, topic).slice(0, WITNESSES))
      router.pushGossip(peerId, { topicID: topic, messageIDs: ids });
  }

  #nearListeners(router: GossipRouter, topic: string): readonly string[] {
    const listeners = router.topics.get(topic);
    return this.#ring.filter(
      (peerId) =>
        listeners?.has(peerId) &&
        router.streamsOutbound.has(peerId) &&
        this.#options.isNear(peerId) &&
        router.getScore(peerId) >= router.opts.scoreThresholds.gossipThreshold,
    );
  }
}
