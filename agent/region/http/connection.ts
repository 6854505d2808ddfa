/** Identifies the client of a request, also behind a reverse proxy. */
import { BlockList, isIP } from "node:net";
import type { Connection } from "./requestContext.ts";

/** What a listener sees of a request. */
export type Peer = {
  readonly address: string;
  readonly isHttps: boolean;
  readonly forwardedFor: string | null;
};

/** Parses addresses and networks such as `10.0.0.0/8`. Returns null if one of them is invalid. */
export function networksOf(texts: readonly string[]): BlockList | null {
  const list = new BlockList();
  for (const text of texts) {
    const [, address = "", prefix] = /^([^/]+)(?:\/(\d{1,3}))?$/.exec(text) ?? [];
    const bits = isIP(address) === 4 ? 32 : 128;
    if (isIP(address) === 0 || Number(prefix ?? bits) > bits) return null;
    list.addSubnet(address, Number(prefix ?? bits), bits === 32 ? "ipv4" : "ipv6");
  }
  return list;
}

/** Returns true for an address that only this computer can reach. */
export function isLoopback(address: string): boolean {
  return isWithin(networksOf(["127.0.0.0/8", "::1"]), address);
}

/** Returns true if the address belongs to one of the networks. */
export function isWithin(networks: BlockList | null, address: string): boolean {
  return isIP(address) !== 0 && networks?.check(address, isIP(address) === 4 ? "ipv4" : "ipv6") === true;
}

/** Believes `X-Forwarded-For` only from one of the proxies, which are taken to speak HTTPS with their clients. */
export function connectionOf(
  { address, isHttps, forwardedFor }: Peer,
  proxies: BlockList | null,
): Connection {
  if (!isWithin(proxies, address)) return { client: clientOf(address), isHttps };
  // Each proxy appends the address that it sees. The client may have made up all earlier entries.
  const chain = (forwardedFor ?? "").split(",").map((entry) => entry.trim());
  const last = chain.findLast((entry) => !isWithin(proxies, entry)) ?? chain[0] ?? "";
  return { client: clientOf(isIP(last) === 0 ? address : last), isHttps: true };
}

/** One subscriber has a whole /64 network of IPv6 addresses. */
function clientOf(address: string): string {
  const plain = address.replace(/^::ffff:(?=\d+\.)/i, "").replace(/%.*/, "");
  if (isIP(plain) !== 6) return plain;
  const [head = [], tail = []] = new URL(`http://[${plain}]`).hostname
    .slice(1, -1)
    .split("::")
    .map((half) => half.split(":").filter((group) => group !== ""));
  const groups = [...head, ...Array(8 - head.length - tail.length).fill("0"), ...tail];
  return `${groups.slice(0, 4).join(":")}::/64`;
}
