/**
 * Decides which host names the web server accepts. Without this check, another site could point its own name
 * at the gateway (DNS rebinding) and then access it as the same origin.
 */
import { BlockList, isIP } from "node:net";

/**
 * Suffixes that routers and mDNS assign, and that no registrar sells.
 *
 * @source RFC 6762, RFC 8375, RFC 6761; ICANN on .internal and .home
 */
const OWN_ENDINGS = [".local", ".lan", ".home.arpa", ".internal", ".localdomain", ".localhost", ".home"];
/** Domains that routers use at home, although they are registered on the internet. */
const ROUTER_DOMAINS = ["fritz.box"];
/**
 * The private and link-local networks, as listed in systemd/edso-page.socket.
 *
 * @source RFC 1918 §3, RFC 3927 §2.1
 */
const LAN = new BlockList();
for (const [network, bits] of Object.entries({
  "127.0.0.0": 8,
  "10.0.0.0": 8,
  "172.16.0.0": 12,
  "192.168.0.0": 16,
  "169.254.0.0": 16,
}))
  LAN.addSubnet(network, bits);
const HOST = /^(?:\[([0-9a-f:.]+)\]|([a-z0-9.-]+))(?::\d{1,5})?$/;

/**
 * Returns true if the `Host` header is an IP address or a name that only the local network can assign. Under a
 * domain that somebody can own, only this computer's own name counts.
 *
 * @param hostname the name of this computer
 * @param searchDomains returns the network's DNS search domains
 */
export function isOwnHost(
  host: string,
  hostname: string,
  searchDomains: () => readonly string[] = () => [],
): boolean {
  const [, address, dotted] = HOST.exec(host.toLowerCase()) ?? [];
  if (address !== undefined) return isIP(address) === 6;
  if (dotted === undefined) return false;
  const name = dotted.replace(/\.$/, "");
  const own = hostname.toLowerCase();
  const [label] = own.split(".");
  if ([own, label, "localhost"].includes(name) || isIP(name) === 4) return true;
  if (OWN_ENDINGS.some((ending) => name.endsWith(ending))) return true;
  return [...ROUTER_DOMAINS, ...searchDomains()].some((domain) => name === `${label}.${domain}`);
}

/** Returns true if an IPv4 address belongs to this computer or the local network. */
export function isLanAddress(address: string): boolean {
  return LAN.check(address);
}
