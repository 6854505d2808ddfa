/** Reads the DNS search domains, which a home router announces by DHCP. */
import { readSmallFile } from "../files/smallFile.ts";

const MAX_BYTES = 16_384;

/**
 * Returns the domains of the `search` and `domain` lines, in lower case and without a final dot.
 *
 * @source resolv.conf(5)
 */
export function searchDomains(path = "/etc/resolv.conf"): readonly string[] {
  const text = new TextDecoder().decode(readSmallFile(path, MAX_BYTES) ?? new Uint8Array());
  const listed = [...text.toLowerCase().matchAll(/^(?:search|domain)[ \t]+([^#;\n]*)/gm)];
  return listed
    .flatMap(([, domains = ""]) => domains.split(/\s+/))
    .map((domain) => domain.replace(/\.$/, ""))
    .filter((domain) => domain !== "");
}
