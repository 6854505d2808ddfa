/** Connects an invited gateway to its inviter, with a temporary node that does not listen. */
import { circuitRelayTransport } from "@libp2p/circuit-relay-v2";
import { identify } from "@libp2p/identify";
import type { Connection, Libp2p } from "@libp2p/interface";
import { tcp } from "@libp2p/tcp";
import { yamux } from "@libp2p/yamux";
import { multiaddr } from "@multiformats/multiaddr";
import { createLibp2p } from "libp2p";
import { decode, encode } from "../../../core/codec.ts";
import { AUTOMATIC_ROUTE, visitSecret } from "../../../core/membership/invitationCode.ts";
import { MAX_PASS_BYTES, peerIdText } from "../../../core/membership/pass.ts";
import type { DialInviter, InviterDialPlan } from "../../../ports/invitations.ts";
import { encryption } from "../encryption.ts";
import type { AutoConnector } from "../meeting/autoConnector.ts";
import { transportKey } from "../peerId.ts";
import { VISIT_LIMITS, type VisitModules, visitStreams } from "./visitors.ts";

/** Dependencies of the invited gateway's side of a visit. */
export type DialModules = VisitModules & {
  /** Creates a connector for this visit alone. It is called only for the automatic route. */
  readonly connector?: () => Pick<AutoConnector, "dial" | "stop">;
};

/** The limit for an automatic connection. A punch can take 35 s. */
const MEETING_MS = 45_000;
/** The announcement of a new invitation takes a few seconds, and a single punch can fail. */
const MEETING_ATTEMPTS = 4;
const MEETING_PAUSE_MS = 3_000;

/**
 * Dials one route. If the peer that responds at an address is not the inviter, it is assumed to be the inviter's
 * relay, and the request is not revealed to it.
 */
export async function dialInviter(plan: InviterDialPlan, modules: DialModules): ReturnType<DialInviter> {
  const { address, isInviter } = plan;
  let hasMet = false;
  const node = await visitorNode(plan.secretKey, () => {
    hasMet = true;
  });
  const connector = address === AUTOMATIC_ROUTE ? modules.connector?.() : undefined;
  const end = async () => {
    await node.stop();
    await connector?.stop();
  };
  const streams = visitStreams(modules);
  const ask = (line: Connection, request: Uint8Array) => streams.request(line, request, VISIT_LIMITS);
  const limit = AbortSignal.timeout(connector ? MEETING_MS : VISIT_LIMITS.timeoutMs);
  const signal = plan.signal ? AbortSignal.any([limit, plan.signal]) : limit;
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
    const first = await (connector
      ? withRetries(() => connector.dial(node, visitSecret(plan.secretKey), { signal }), signal, modules)
      : node.dial(multiaddr(address), { signal }));
    const line = connector || isInviter(first.remotePeer.toString()) ? first : await beyond(first);
    if (!isInviter(line.remotePeer.toString())) throw new Error("the peer is not the inviter");
    const direct = connector ? "automatic" : "door";
    return {
      inviter: line.remotePeer.toString(),
      address,
      through: line === first ? direct : "relay",
      answer: await ask(line, plan.request),
      ask: (request) => ask(line, request).catch(() => null),
      end,
    };
  } catch (error) {
    modules.logger.debug("invitation.call-failed", { way: address, reason: String(error) });
    await end();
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

/** Dials until an attempt succeeds, the attempts are used up or the signal is aborted. */
async function withRetries(
  dial: () => Promise<Connection>,
  signal: AbortSignal,
  { clock }: VisitModules,
): Promise<Connection> {
  for (let attempt = 1; ; attempt++) {
    try {
      return await dial();
    } catch (error) {
      if (attempt === MEETING_ATTEMPTS || signal.aborted) throw error;
      await new Promise<void>((later) => clock.after(MEETING_PAUSE_MS, later));
    }
  }
}
