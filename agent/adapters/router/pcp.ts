/**
 * Opens a port in the router's IPv6 firewall by PCP: one datagram each way with the router of the default route.
 *
 * @source RFC 6887, sections 7.1, 7.2 and 11.1
 */
import { createHmac, randomBytes } from "node:crypto";
import { readFile } from "node:fs/promises";
import type { Ipv6Line } from "./ipv6Line.ts";
import { askRouter } from "./natPmp.ts";

const VERSION = 2;
const MAP = 1;
const TCP = 6;
const MAP_BYTES = 60;
const AT = {
  lifetime: 4,
  client: 8,
  nonce: 24,
  protocol: 36,
  port: 40,
  outerPort: 42,
  outerHost: 44,
} as const;
/** For a machine without a number. */
const DRAWN_SECRET = randomBytes(16);

/** @param line of this gateway @param port on it @param seconds of the lease; 0 closes @returns false when the router refuses or is silent */
export async function pinholeByPcp(line: Ipv6Line, port: number, seconds: number): Promise<boolean> {
  const request = Buffer.alloc(MAP_BYTES);
  request.set([VERSION, MAP]);
  request.writeUInt32BE(seconds, AT.lifetime);
  request.set(line.bytes, AT.client);
  const nonce = await nonceOf(line.bytes);
  request.set(nonce, AT.nonce);
  request.writeUInt8(TCP, AT.protocol);
  request.writeUInt16BE(port, AT.port);
  request.writeUInt16BE(port, AT.outerPort);
  request.set(line.bytes, AT.outerHost);
  const answer = await askRouter(line.router, request, line.host);
  return (
    answer !== null && answer.length >= MAP_BYTES && nonce.equals(answer.subarray(AT.nonce, AT.protocol))
  );
}

/**
 * A router renews or ends a lease for whoever names the nonce that took it. So it is the same after a restart, and
 * follows from nothing that the network sees.
 *
 * @param address of this gateway @param secretFile with the machine's number, which the nonce does not give away
 * @returns 12 bytes
 */
export async function nonceOf(address: Uint8Array, secretFile = "/etc/machine-id"): Promise<Buffer> {
  const secret = (await readFile(secretFile, "utf8").catch(() => "")).trim() || DRAWN_SECRET;
  const digest = createHmac("sha256", secret).update("edso pcp").update(address).digest();
  return digest.subarray(0, AT.protocol - AT.nonce);
}
