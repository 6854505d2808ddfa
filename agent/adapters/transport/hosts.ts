/** Hosts in multiaddresses. */
import type { Multiaddr } from "@multiformats/multiaddr";

/** @param address a multiaddr @returns its IP address, or undefined when it names its host otherwise */
export function hostOf(address: Multiaddr): string | undefined {
  return address.getComponents().find((component) => component.name === "ip4" || component.name === "ip6")
    ?.value;
}

/** @param address a multiaddr @returns true when it leads through a relay; its host is then the relay's */
export function isThroughRelay(address: Multiaddr): boolean {
  return address.getComponents().some(({ name }) => name === "p2p-circuit");
}
