/** Checks whether this computer is on a network. */
import { networkInterfaces } from "node:os";
import { HOTSPOT_ADDRESS } from "../../core/installation/wifi.ts";

/**
 * An interface gives itself such an address without any router.
 *
 * @source RFC 3927, RFC 4291 §2.5.6
 */
const LINK_LOCAL = /^(fe80:|169\.254\.)/;

/** Returns true if an interface has a carrier and an address. Node.js omits an interface whose cable is pulled. */
export function hasNetworkAddress(): boolean {
  const all = Object.values(networkInterfaces()).flatMap((addresses) => addresses ?? []);

  // The gateway opens its own Wi-Fi network only because it has no other.
  return all.some(
    ({ internal, address }) => !internal && !LINK_LOCAL.test(address) && address !== HOTSPOT_ADDRESS,
  );
}
