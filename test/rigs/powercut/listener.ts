/**
 * A member of the roster that only listens. It records every vote and reading on the wire, and the commits that each
 * API reports.
 */
import { join } from "node:path";
import { agentClient } from "../../../agent/adapters/http/client.ts";
import { loadKeys } from "../../../agent/adapters/signer/keyFiles.ts";
import { createTransport, type Libp2pTransport } from "../../../agent/adapters/transport/libp2pTransport.ts";
import { pause } from "../../../agent/cli/shared/terminal/terminal.ts";
import { height as heightOf } from "../../../agent/core/units.ts";
import { accept, ignore, type Verdict } from "../../../agent/core/verdict.ts";
import { readWire, type WireMessage } from "../../../agent/core/wire/envelope.ts";
import type { Received } from "../../../agent/ports/transport.ts";
import { liveClock } from "../../support/base/liveClock.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { type Acknowledged, seenReading, seenTransaction, seenVote, type Told } from "./acknowledged.ts";
import type { PowercutStreet, Seat } from "./powercutStreet.ts";

/** The delay before a closed stream is reopened. */
const RECONNECT_MS = 100;

/** The listener's keys. They are read once, so that the listener does not depend on the disk that is cut. */
export type ListenerKeys = { readonly transport: Uint8Array };

/** Loads the keys of a member. */
export async function listenerKeys(seat: Seat): Promise<ListenerKeys> {
  return { transport: (await loadKeys(join(seat.place.directory, "keys"))).transport };
}

/** Owns one transport, and one stream of commits for each gateway. */
export class Listener {
  readonly #street: PowercutStreet;
  readonly #told: Acknowledged;
  readonly #aborter = new AbortController();
  readonly #transport: Libp2pTransport;

  /** Announcements are recorded in `told`. */
  constructor(street: PowercutStreet, keys: ListenerKeys, told: Acknowledged) {
    this.#street = street;
    this.#told = told;
    const { roster } = street.context;
    this.#transport = createTransport({
      secretKey: keys.transport,
      listen: [`/ip4/127.0.0.1/tcp/${street.listener.place.port}`],
      roster: roster.members
        .filter(({ id }) => id !== street.listener.member)
        .map(({ peerId, addresses }) => ({ peerId, addresses })),
      topicPrefix: `edso/1/${roster.chainId}`,
      logger: eventLog(),
      clock: liveClock,
      onFault: (error) => {
        throw error;
      },
    });
  }

  /** Starts listening. */
  async start(): Promise<void> {
    await this.#transport.start((received) => this.#judge(received));
    for (const seat of this.#street.gateways) void this.#follow(seat);
  }

  /** Stops listening. */
  async stop(): Promise<void> {
    this.#aborter.abort();
    await this.#transport.stop();
  }

  /** Accepts and forwards every readable message. Validating it is left to the gateways. */
  #judge({ channel, bytes }: Received): Verdict<unknown> {
    if (channel === "newer") return ignore("RULES_UNKNOWN");
    const { roster, voters } = this.#street.context;
    const read = readWire(channel, bytes, roster.chainId, () => voters.voters);
    if (read.kind !== "accept") return read;
    this.#told.note(toldBy(read.value, bytes));
    return accept(null);
  }

  async #follow({ place, member }: Seat): Promise<void> {
    const { signal } = this.#aborter;
    const client = agentClient(place.socketPath);
    while (!signal.aborted) {
      try {
        const after = heightOf(this.#told.heightOf(member));
        for await (const { height, blockHash } of client.commits({ after, signal }))
          this.#told.note({ kind: "block", member, height, blockHash });
      } catch {
        // The gateway is down or has not started yet.
      }
      await pause(RECONNECT_MS, signal);
    }
  }
}

function toldBy(message: WireMessage, bytes: Uint8Array): Told {
  switch (message.kind) {
    case "vote":
      return seenVote(message.message, bytes);
    case "reading":
      return seenReading(message.signed);
    case "transaction":
      return seenTransaction(message.signed);
    default:
      return message satisfies never;
  }
}
