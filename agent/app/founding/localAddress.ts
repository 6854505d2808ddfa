/** Decides which addresses are on the LAN. Founding neither contacts nor responds to any other host. */
import { isIPv4 } from "node:net";

/** @source RFC 1918 §3, RFC 3927 §2.1 */
const LOCAL = [/^10\./, /^172\.(1[6-9]|2\d|3[01])\./, /^192\.168\./, /^169\.254\./];
/** The address of the metadata service on cloud machines, which holds their credentials. */
const METADATA = "169.254.169.254";
/**
 * The prefix that a dual-stack socket gives an IPv4 address.
 *
 * @source RFC 4291 §2.5.5.2
 */
const MAPPED = /^::ffff:/i;

/** Returns true if `host` is a private or link-local IPv4 address. */
export function isLocalAddress(host: string): boolean {
  const address = host.replace(MAPPED, "");
  return isIPv4(address) && address !== METADATA && LOCAL.some((range) => range.test(address));
}
