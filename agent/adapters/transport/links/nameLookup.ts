/**
 * Resolves the host names of gateways one at a time. Each lookup occupies one of Node's four pool threads,
 * which the ledger's file operations also need, and the name of an offline gateway may take ten seconds to
 * fail.
 *
 * @source https://nodejs.org/docs/latest-v20.x/api/dns.html, "dns.lookup()"
 */
import { type LookupAddress, type LookupOptions, lookup } from "node:dns";
import type { LookupFunction } from "node:net";
import { Turns } from "../../../base/turns.ts";

/** The system's resolver, which returns all addresses of a name. */
export type SystemLookup = (hostname: string, options: LookupOptions) => Promise<readonly LookupAddress[]>;

/**
 * Returns a `lookup` function for sockets.
 *
 * @param system Node's resolver by default
 */
export function lookupInTurn(system: SystemLookup = systemLookup): LookupFunction {
  const underWay = new Map<string, Promise<readonly LookupAddress[]>>();
  const turns = new Turns();
  // Abandoned dials are retried, so concurrent requests for the same name share one lookup.
  const addressesOf = (hostname: string, options: LookupOptions) => {
    const key = `${options.family} ${hostname}`;
    const known = underWay.get(key);
    if (known !== undefined) return known;
    const found = turns.take(() => system(hostname, options)).finally(() => underWay.delete(key));
    underWay.set(key, found);
    return found;
  };
  return (hostname, options, callback) => {
    addressesOf(hostname, options).then(
      (addresses) => {
        const [first] = addresses;
        if (options.all === true) callback(null, [...addresses]);
        else callback(null, first?.address ?? "", first?.family);
      },
      (error: NodeJS.ErrnoException) => callback(error, ""),
    );
  };
}

function systemLookup(hostname: string, options: LookupOptions): Promise<readonly LookupAddress[]> {
  return new Promise((resolve, reject) => {
    lookup(hostname, { ...options, all: true }, (error, addresses) =>
      error === null ? resolve(addresses) : reject(error),
    );
  });
}
