/**
 * Direct delivery on the LAN. A gateway sends its own message to every LAN neighbour and attaches a note that
 * lists these recipients, so that nobody forwards the message to them. Only the routing changes. Frames,
 * limits, validation and peer scoring remain gossipsub's.
 *
 * A note is trusted only if it comes from a LAN neighbour, and only about LAN neighbours. A neighbour
 * therefore cannot stop messages from being forwarded to gateways outside the LAN.
 *
 * @source docs/reference/protocol/network.md, "Direct delivery on a LAN"
 */
import type { RPC } from "@chainsafe/libp2p-gossipsub/message";
import { ringAfter } from "../ringAfter.ts";
import type { GossipRouter } from "./gossipRouter.ts";
import { type IsRecipient, type RecipientsNotes, recipientsNotes } from "./recipientsNote.ts";

/**
 * Maximum size of all copies of one message, which takes 0.4 s on 20 Mbit/s Wi-Fi. Above this, the message
 * goes through the mesh, which spreads the work of sending.
 */
export const MAX_DIRECT_BYTES = 1024 * 1024;
/**
 * Number of neighbours to which a message is offered even though the note lists them as recipients. Each
 * gateway therefore also receives offers from this many.
 */
const OFFERED_NEIGHBOURS = 3;

/** In a small street, only the blocks of a catch-up or of a site reach this size. */
const LARGE_MESSAGE_BYTES = 16 * 1024;
/**
 * A large message is forwarded after this time. Meanwhile, the neighbours that got it from its author say so with
 * gossipsub's IDONTWANT, which would otherwise cross with the forwarded copy.
 */
const LARGE_MESSAGE_DELAY_MS = 250;

/** Options of {@link DirectDelivery}. */
export type DirectDeliveryOptions = {
  readonly selfPeerId: string;
  /** Returns true while the link with that gateway is within the LAN. */
  readonly isOnLan: (peerId: string) => boolean;
  /** A topic whose messages may be lost. They are not offered to recipients, which would triple their traffic. */
  readonly lossyTopic?: string;
};

/** The recipients of a directly delivered message, and whether it has been offered yet. */
type Delivery = { readonly isRecipient: IsRecipient; isOffered: boolean };

/** Overrides the routing of a gateway's gossipsub instance. */
export class DirectDelivery {
  readonly #options: DirectDeliveryOptions;
  /** An entry disappears when gossipsub drops the message. */
  readonly #deliveries = new WeakMap<RPC.Message, Delivery>();
  #notes: RecipientsNotes = recipientsNotes([]);
  #ring: readonly string[] = [];

  constructor(options: DirectDeliveryOptions) {
    this.#options = options;
  }

  setRoster(others: readonly { readonly peerId: string }[]): void {
    const { selfPeerId } = this.#options;
    this.#ring = ringAfter(selfPeerId, others).map(({ peerId }) => peerId);
    this.#notes = recipientsNotes([selfPeerId, ...this.#ring]);
  }

  /** Installs the overrides. The router must not be started yet, and must have `batchPublish` enabled. */
  steer(router: GossipRouter): void {
    const { isOnLan } = this.#options;
    const { sendRpcInBatch, handleReceivedRpc, forwardMessage, doEmitGossip } = router;

    // Only the copy for the LAN carries the note. The router's set of recipients is restored afterwards, because the
    // router still uses it.
    router.sendRpcInBatch = (peerIds, rpc) => {
      const onLan = this.#directRecipients(router, rpc.messages[0]);
      for (const peerId of onLan) peerIds.delete(peerId);
      if (peerIds.size > 0) sendRpcInBatch.call(router, peerIds, rpc);
      if (onLan.size > 0) sendRpcInBatch.call(router, onLan, this.#withNote(rpc, onLan));
      for (const peerId of onLan) peerIds.add(peerId);
    };

    // The note is removed on arrival, so that gossipsub sees an ordinary message.
    router.handleReceivedRpc = (from, rpc) =>
      handleReceivedRpc.call(router, from, this.#takeNote(rpc, from.toString()));

    // A neighbour that the note lists already has the message.
    router.forwardMessage = (id, message, from, except) => {
      const isRecipient = this.#deliveries.get(message)?.isRecipient;
      const spared = isRecipient && { has: (peerId: string) => isRecipient(peerId) && isOnLan(peerId) };
      const forward = () => forwardMessage.call(router, id, message, from, spared ?? except);

      // Without flooding, a block takes several hops through the mesh, and their delays would add up.
      const isLarge = (message.data?.length ?? 0) >= LARGE_MESSAGE_BYTES;
      if (isLarge && router.opts.floodPublish) setTimeout(forward, LARGE_MESSAGE_DELAY_MS).unref();
      else forward();
    };

    // Offers go to those that the note does not list. A few listed neighbours get one offer too, in case their copy
    // was lost or the note was false.
    router.doEmitGossip = (topic, outsideMesh, ids) => {
      if (ids.length === 0) return;
      const deliveries = ids.map((id) => this.#deliveryOf(router.mcache.get(id)));
      const onLan = new Set([...outsideMesh].filter(isOnLan));
      const lacks = (peerId: string, at: number) =>
        !(onLan.has(peerId) && deliveries[at]?.isRecipient(peerId));
      const lacking = [...outsideMesh].filter((peerId) => ids.some((_, at) => lacks(peerId, at)));
      const lacked = ids.filter((_, at) => lacking.some((peerId) => lacks(peerId, at)));
      doEmitGossip.call(router, topic, new Set(lacking), lacked);

      const fresh = ids.filter((_, at) => deliveries[at]?.isOffered === false);
      for (const delivery of deliveries) if (delivery !== undefined) delivery.isOffered = true;
      if (fresh.length > 0 && topic !== this.#options.lossyTopic) this.#offer(router, topic, fresh);
    };
  }

  #directRecipients(router: GossipRouter, message: RPC.Message | undefined): Set<string> {
    if (message === undefined) return new Set();
    const onLan = this.#lanSubscribers(router, message.topic);
    return new Set(onLan.length * (message.data?.length ?? 0) <= MAX_DIRECT_BYTES ? onLan : []);
  }

  /**
   * Attaches the note. It is encoded as an unsubscription from a topic that does not exist, which every
   * release ignores and none forwards.
   */
  #withNote(rpc: RPC, onLan: ReadonlySet<string>): RPC {
    this.#remember(rpc, (peerId) => onLan.has(peerId));
    const topic = this.#notes.write(new Set([this.#options.selfPeerId, ...onLan]));
    return { ...rpc, subscriptions: [{ subscribe: false, topic }] };
  }

  #takeNote(rpc: RPC, from: string): RPC {
    const [first, ...subscriptions] = rpc.subscriptions;
    const isRecipient = this.#notes.read(first?.topic ?? "");
    if (isRecipient === null) return rpc;
    if (this.#options.isOnLan(from)) this.#remember(rpc, isRecipient);
    return { ...rpc, subscriptions };
  }

  #remember({ messages }: RPC, isRecipient: IsRecipient): void {
    for (const message of messages) this.#deliveries.set(message, { isRecipient, isOffered: false });
  }

  #deliveryOf(message: RPC.Message | undefined): Delivery | undefined {
    return message && this.#deliveries.get(message);
  }

  /**
   * Offers messages to a few listed recipients, because a note may be wrong: a link or the sender may have
   * failed, or the sender may be malicious. A gateway that requests the message receives it without a note,
   * and forwards it normally.
   */
  #offer(router: GossipRouter, topic: string, ids: Uint8Array[]): void {
    for (const peerId of this.#lanSubscribers(router, topic).slice(0, OFFERED_NEIGHBOURS))
      router.pushGossip(peerId, { topicID: topic, messageIDs: ids });
  }

  #lanSubscribers(router: GossipRouter, topic: string): readonly string[] {
    const listeners = router.topics.get(topic);
    return this.#ring.filter(
      (peerId) =>
        listeners?.has(peerId) &&
        router.streamsOutbound.has(peerId) &&
        this.#options.isOnLan(peerId) &&
        router.getScore(peerId) >= router.opts.scoreThresholds.gossipThreshold,
    );
  }
}
