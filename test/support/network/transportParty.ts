/**
 * Lets the transport's contract tests start a street, publish in it, and see which gateway received what. The first
 * word of a message selects the verdict of its receivers.
 */
import { accept, ignore, reject, type Verdict } from "../../../agent/core/verdict.ts";
import type { Channel, GossipValidator, Received } from "../../../agent/ports/transport.ts";
import type { TransportStreet } from "./transportStreet.ts";

/** One message as a validator received it. */
export type Arrived = { readonly text: string; readonly channel: Channel; readonly peerId: string };

/** A street, and the messages that its gateways received. */
export type Party = {
  readonly street: TransportStreet;
  readonly arrived: (name: string) => readonly Arrived[];
  readonly start: (...names: readonly string[]) => Promise<void>;
  readonly connected: (...pairs: readonly (readonly [string, string])[]) => Promise<void>;
  readonly publish: (name: string, text: string, channel?: Channel) => Promise<number>;
  /** Waits until `name` has validated `text`. */
  readonly heard: (name: string, text: string) => Promise<void>;
};

/** Gives each gateway of the street an inbox. The transports must not have started. */
export function partyIn(street: TransportStreet): Party {
  const inboxes = new Map<string, Arrived[]>();
  const arrived = (name: string) => inboxes.get(name) ?? [];
  return {
    street,
    arrived,
    start: async (...names) => {
      for (const name of names) {
        const inbox: Arrived[] = [];
        inboxes.set(name, inbox);
        await street.gateway(name).transport.start(validateInto(inbox));
      }
    },
    connected: (...pairs) =>
      street.until(`connected: ${pairs.join(" ")}`, () =>
        pairs.every(([left, right]) => isConnected(street, left, right) && isConnected(street, right, left)),
      ),
    publish: (name, text, channel = "readings") =>
      street.gateway(name).transport.publish(channel, new TextEncoder().encode(text)),
    heard: (name, text) =>
      street.until(`${name} hears "${text}"`, () => arrived(name).some((message) => message.text === text)),
  };
}

function validateInto(inbox: Arrived[]): GossipValidator {
  return ({ bytes, channel, peerId }: Received) => {
    const text = new TextDecoder().decode(bytes);
    inbox.push({ text, channel, peerId });
    return verdictOf(text);
  };
}

function verdictOf(text: string): Verdict<null> {
  switch (text.split(" ")[0]) {
    case "ignore":
      return ignore("TEST_STALE");
    case "reject":
      return reject("TEST_FORGED");
    case "throw":
      throw new Error(text);
    default:
      return accept(null);
  }
}

/** Returns true when the transport of `from` reports that it is connected to `to`. */
export function isConnected(street: TransportStreet, from: string, to: string): boolean {
  const { peerId } = street.gateway(to);
  return street
    .gateway(from)
    .transport.peers()
    .some((peer) => peer.peerId === peerId && peer.connected);
}
