/**
 * Measures what a note costs on real libp2p. It counts the bytes of the loopback interface in the rig's own
 * network namespace, so it includes the IP and TCP headers, the acknowledgements and gossip's control messages.
 */
import { readFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { createTransport, type Libp2pTransport } from "../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../agent/adapters/transport/peerId.ts";
import { ZERO_HASH } from "../../../agent/core/hash.ts";
import { memberIdFromBytes } from "../../../agent/core/membership/address.ts";
import { encodeNote } from "../../../agent/core/surplus/note.ts";
import { accept } from "../../../agent/core/verdict.ts";
import { liveClock } from "../../support/base/liveClock.ts";
import { until } from "../../support/base/until.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { seedOf } from "../../support/network/transportStreet.ts";
import { addPublicHost, PUBLIC_HOST } from "../publicHost.ts";
import { UNTIMED_LIMIT_MS } from "../rig.ts";

/** How the gateways are connected: all through one publicly reachable gateway, or each with each on a LAN. */
export type Topology = "internet" | "lan";

const FIRST_PORT = 4_001;
/** Gossip offers a message during three heartbeats of one second. */
const QUIET_MS = 3_200;

/**
 * Returns the bytes that one note of any home causes on one home's link, sent and received together. On the
 * internet, that is the link of a home behind a router.
 *
 * @throws Error if a note does not reach every gateway, or if the process has a real network
 */
export async function bytesPerNote(topology: Topology, gateways: number, notes: number): Promise<number> {
  addPublicHost();
  const transports = transportsOf(topology, gateways);
  let received = 0;
  try {
    for (const [at, transport] of transports.entries()) {
      transport.surplusTopic?.serve(async () => {
        received += 1;
        return accept(null);
      });
      await transport.start(() => accept(null));
      // One process cannot make all handshakes at once within their time limit.
      const links = topology === "lan" ? at : Math.min(at, 1);
      const isLinked = () => transport.peers().filter((peer) => peer.connected).length === links;
      await until(`gateway ${at} is connected`, isLinked, UNTIMED_LIMIT_MS);
    }
    await sleep(QUIET_MS);
    const before = loopbackBytes();
    for (let sent = 1; sent <= notes; sent += 1) {
      await transports[1 + (sent % (gateways - 1))]!.surplusTopic?.publish(noteOf(sent));
      await until("every gateway has the note", () => received === sent * (gateways - 1), UNTIMED_LIMIT_MS);
      await sleep(QUIET_MS);
    }
    // A packet on a LAN counts for both of its ends.
    const links = topology === "lan" ? gateways / 2 : gateways - 1;
    return Math.round((loopbackBytes() - before) / notes / links);
  } finally {
    await Promise.all(transports.map((transport) => transport.stop()));
  }
}

function transportsOf(topology: Topology, gateways: number): readonly Libp2pTransport[] {
  const host = topology === "lan" ? "127.0.0.1" : PUBLIC_HOST;
  // The lower PeerId dials, so each gateway dials those that have started before it.
  const keys = Array.from({ length: gateways }, (_, at) => ({
    secretKey: seedOf(at),
    peerId: peerIdOf(seedOf(at)),
  }));
  const seats = keys
    .sort((one, other) => (one.peerId < other.peerId ? 1 : -1))
    .map((key, at) => ({
      ...key,
      addresses: topology === "lan" || at === 0 ? [`/ip4/${host}/tcp/${FIRST_PORT + at}`] : [],
    }));
  return seats.map((seat) =>
    createTransport({
      secretKey: seat.secretKey,
      listen: seat.addresses,
      roster: seats.filter((other) => other !== seat),
      topicPrefix: `edso/1/${ZERO_HASH}`,
      logger: eventLog(),
      clock: liveClock,
      onFault: (error) => {
        throw error;
      },
    }),
  );
}

/** Returns a note of the largest usual size. */
function noteOf(number: number): Uint8Array {
  const member = memberIdFromBytes(new Uint8Array(20).fill(number));
  const claim = { minW: 4_140, maxW: 11_040, isRunning: true };
  return encodeNote({ member, atMs: Date.now(), restW: -3_500, claim, signature: new Uint8Array(64) });
}

function loopbackBytes(): number {
  return Number(/^\s*lo:\s*(\d+)/m.exec(readFileSync("/proc/self/net/dev", "utf8"))?.[1]);
}
