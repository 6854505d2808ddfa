/** Checks whether this computer is on a network. */
import { type NetworkInterfaceInfo, networkInterfaces } from "node:os";
import { HOTSPOT_ADDRESS } from "../../core/installation/wifi.ts";

/**
 * An interface gives itself such an address without any router.
 *
 * @source RFC 3927, RFC 4291 §2.5.6
 */
const LINK_LOCAL = /^(fe80:|169\.254\.)/;

/** Returns true if an interface has a carrier and an address. Node.js omits an interface whose cable is pulled. */
export function hasNetworkAddress(): boolean {
  return usableAddresses().length > 0;
}

/** Returns true if this computer is on a network, but has no IPv4 address. */
export function hasOnlyIpv6(): boolean {
  const addresses = usableAddresses();
  return addresses.length > 0 && addresses.every(({ family }) => family === "IPv6");
}

function usableAddresses(): readonly NetworkInterfaceInfo[] {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);

  // The gateway opens its own Wi-Fi network only because it has no other.
  return all.filter(
    ({ internal, address }) => !internal && !LINK_LOCAL.test(address) && address !== HOTSPOT_ADDRESS,
  );
}
