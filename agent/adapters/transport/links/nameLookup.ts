/**
 * Names of gateways that are dialled, looked up one at a time: each lookup holds one of Node's four threads, which the
 * ledger's files need too, and the name of a gateway that is off may take ten seconds.
 *
 * @source https://nodejs.org/docs/latest-v20.x/api/dns.html, "dns.lookup()"
 */
import { type LookupAddress, type LookupOptions, lookup } from "node:dns";
import type { LookupFunction } from "node:net";
import { Turns } from "../../../turns.ts";

/** How the system looks a name up, whole: every address of it. */
export type SystemLookup = (hostname: string, options: LookupOptions) => Promise<readonly LookupAddress[]>;

/** @param system by default that of Node @returns what a socket looks names up with */
export function lookupInTurn(system: SystemLookup = systemLookup): LookupFunction {
  const underWay = new Map<string, Promise<readonly LookupAddress[]>>();
  const turns = new Turns();
  // Dials that were given up ask again: who waits for one name waits for one lookup.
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
