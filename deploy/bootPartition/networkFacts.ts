/** Reads the state of the gateway's network: its addresses and its cable. */
import { existsSync, readdirSync } from "node:fs";
import { networkInterfaces } from "node:os";
import { join } from "node:path";
import { HOTSPOT_ADDRESS } from "../../agent/core/installation/wifi.ts";
import { textIfAny } from "./smallFiles.ts";

/** The state of the network. */
export type NetworkFacts = {
  /** The gateway's IP addresses, with IPv4 first because that is what people type. */
  readonly addresses: readonly string[];
  readonly hasCable: boolean;
};

const INTERFACES = "sys/class/net";
const WIRED = /^(en|eth)/;

/**
 * Reads the state of the network.
 *
 * @param root the root of the file system; only the running system, `/`, has addresses
 */
export function networkFacts(root: string): NetworkFacts {
  const names = existsSync(join(root, INTERFACES)) ? readdirSync(join(root, INTERFACES)) : [];
  const isUp = (name: string) => textIfAny(join(root, INTERFACES, name, "operstate"))?.trim() === "up";
  const hasCable = names.some((name) => WIRED.test(name) && isUp(name));
  return { addresses: root === "/" ? ownAddresses() : [], hasCable };
}

/**
 * Returns the addresses of all interfaces. A link-local address means that DHCP has failed, and the address in
 * the gateway's own Wi-Fi network leads to no other.
 */
function ownAddresses(): readonly string[] {
  const all = Object.values(networkInterfaces()).flatMap((addresses = []) => addresses);
  const reachable = all.filter(
    ({ internal, address }) =>
      !internal && !/^(fe80:|169\.254\.)/.test(address) && address !== HOTSPOT_ADDRESS,
  );
  const version = (family: string) =>
    reachable.filter((one) => one.family === family).map(({ address }) => address);

  // One IPv6 address is enough. The web UI accepts only a unique local one.
  const isLocal = (address: string) => Number(/^f[cd]/.test(address));
  const ipv6 = version("IPv6").sort((one, other) => isLocal(other) - isLocal(one));
  return [...version("IPv4"), ...ipv6.slice(0, 1)];
}
