/** Connects to a relay once, to test its address. */
import { randomBytes } from "node:crypto";
import { lookup } from "node:dns/promises";
import { RELAY_V2_HOP_CODEC } from "@libp2p/circuit-relay-v2";
import { multiaddr } from "@multiformats/multiaddr";
import type { ConnectionProbes } from "../../../ports/connectionProbes.ts";
import { readersKey } from "../records/readersKey.ts";
import { visitorNode } from "../visits/dialInviter.ts";

/**
 * The probe does not use the gateway's key, so that it cannot disturb the agent's connection. It uses that of the street's
 * readers, which a relay admits only if it serves the street. A relay that turns it away has proved its own key by then.
 */
export const probeRelay: ConnectionProbes["relay"] = async (address, chainId, signal) => {
  const [, kind, host = ""] = address.split("/");
  // libp2p does not say why a name could not be resolved.
  if (kind?.startsWith("dns")) await lookup(host);
  let hasMet = false;
  const secretKey = chainId === null ? Uint8Array.from(randomBytes(32)) : readersKey(chainId);
  const node = await visitorNode(secretKey, () => {
    hasMet = true;
  });
  try {
    const connection = await node.dial(multiaddr(address), { signal });
    await connection.newStream(RELAY_V2_HOP_CODEC, { signal });
    return true;
  } catch (error) {
    if (!hasMet || signal.aborted) throw error;
    return chainId === null;
  } finally {
    await node.stop();
  }
};
