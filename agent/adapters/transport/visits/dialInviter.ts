/** Connects an invited gateway to its inviter, with a temporary node that does not listen. */
import "../../../base/compat.ts";
import { circuitRelayTransport } from "@libp2p/circuit-relay-v2";
import { identify } from "@libp2p/identify";
import type { Connection, Libp2p } from "@libp2p/interface";
import { tcp } from "@libp2p/tcp";
import { yamux } from "@libp2p/yamux";
import { multiaddr } from "@multiformats/multiaddr";
import { createLibp2p } from "libp2p";
import { decode, encode } from "../../../core/codec.ts";
import { MAX_PASS_BYTES, peerIdText } from "../../../core/membership/pass.ts";
import type { DialInviter, InviterDialPlan } from "../../../ports/invitations.ts";
import { encryption } from "../encryption.ts";
import { transportKey } from "../peerId.ts";
import { VISIT_LIMITS, type VisitModules, visitStreams } from "./visitors.ts";

/**
 * Dials one address. If the peer that responds is not the inviter, it is assumed to be the inviter's relay,
 * and the request is not revealed to it.
 */
export async function dialInviter(plan: InviterDialPlan, modules: VisitModules): ReturnType<DialInviter> {
  const { address, isInviter } = plan;
  let hasMet = false;
  const node = await visitorNode(plan.secretKey, () => {
    hasMet = true;
  });
  const streams = visitStreams(modules);
  const ask = (line: Connection, request: Uint8Array) => streams.request(line, request, VISIT_LIMITS);
  const signal = AbortSignal.timeout(VISIT_LIMITS.timeoutMs);
  const beyond = async (relay: Connection): Promise<Connection> => {
    const named = decode(await ask(relay, encode([])), peerIdText, MAX_PASS_BYTES);
    if (named.kind !== "accept" || !isInviter(named.value))
      throw new Error("the relay named a different inviter");
    hasMet = false;
    return node.dial(multiaddr(`${address}/p2p/${relay.remotePeer}/p2p-circuit/p2p/${named.value}`), {
      signal,
    });
  };
  try {
    const first = await node.dial(multiaddr(address), { signal });
    const line = isInviter(first.remotePeer.toString()) ? first : await beyond(first);
    if (!isInviter(line.remotePeer.toString())) throw new Error("the peer is not the inviter");
    return {
      inviter: line.remotePeer.toString(),
      address,
      through: line === first ? "door" : "relay",
      answer: await ask(line, plan.request),
      ask: (request) => ask(line, request).catch(() => null),
      end: async () => node.stop(),
    };
  } catch (error) {
    modules.logger.debug("invitation.call-failed", { way: address, reason: String(error) });
    await node.stop();
    return hasMet && !signal.aborted ? "turned-away" : "unreachable";
  }
}

/**
 * Starts a node for one visit.
 *
 * @param secretKey the Ed25519 seed
 * @param onHandshake called when the dialled peer has presented its key
 */
export function visitorNode(secretKey: Uint8Array, onHandshake: () => void): Promise<Libp2p> {
  return createLibp2p({
    privateKey: transportKey(secretKey),
    transports: [tcp(), circuitRelayTransport()],
    connectionEncrypters: [encryption()],
    streamMuxers: [yamux()],
    connectionGater: {
      denyInboundRelayedConnection: () => true,
      denyOutboundEncryptedConnection: () => {
        onHandshake();
        return false;
      },
    },
    connectionMonitor: { enabled: false },
    services: { identify: identify({ runOnConnectionOpen: false }) },
  });
}
