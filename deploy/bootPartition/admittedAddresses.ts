/** Finds the gateway's addresses at which the web UI opens. */
import { BlockList, isIPv6 } from "node:net";

/**
 * Returns the addresses whose network the web UI's socket admits. systemd filters by the visitor's address, and a
 * visitor on the same network has an address in the same range.
 *
 * @param allowed the socket's `IPAddressAllow`, as `systemctl show` prints it; if it is empty, nothing is filtered
 * @source systemd.resource-control(5)
 */
export function admittedAddresses(addresses: readonly string[], allowed: string): readonly string[] {
  const familyOf = (address: string) => (isIPv6(address) ? "ipv6" : "ipv4");
  const ranges = new BlockList();
  for (const [, network = "", bits] of allowed.matchAll(/([\da-f.:]+)\/(\d+)/g))
    ranges.addSubnet(network, Number(bits), familyOf(network));

  return addresses.filter((address) => ranges.rules.length === 0 || ranges.check(address, familyOf(address)));
}
