/** Assembles services from mDNS responses. The responses are untrusted, and one service may take several of them. */

import type { AnnouncedService } from "../../ports/announcements.ts";
import { factsOf, isNamed, type MdnsAnswer, portOf, recordsOf } from "./waitingGateways.ts";

export type Question = { readonly name: string; readonly type: "PTR" | "SRV" | "TXT" };

/** What one sender has said about one instance so far. */
type Heard = Pick<AnnouncedService, "service" | "instance" | "address"> & {
  target?: Pick<AnnouncedService, "hostName" | "port">;
  facts?: AnnouncedService["facts"];
};

/** More web servers than a shared network of a street has. The limits bound the memory that a flood can use. */
const MAX_SERVICES = 512;
/** One sender cannot push the others out. */
const MAX_SERVICES_OF_SENDER = 8;
/** The number of incomplete services that one round asks for again. */
const MAX_INCOMPLETE = 16;
/** @source RFC 1035 §2.3.4 */
const MAX_LABEL_BYTES = 63;

export class HeardServices {
  readonly #types: readonly string[];
  readonly #heard = new Map<string, Heard>();

  constructor(types: readonly string[]) {
    this.#types = types;
  }

  /** Takes a response that came from `address`. */
  add(answer: MdnsAnswer, address: string): void {
    const records = recordsOf(answer);
    for (const { type: kind, name, data, ttl } of records) {
      if (kind !== "PTR" && kind !== "SRV" && kind !== "TXT") continue;
      const heard = this.#entryOf(kind === "PTR" ? data : name, address);
      if (heard === undefined) continue;
      if (ttl === 0) this.#heard.delete(keyOf(heard));
      else if (kind === "TXT") heard.facts = factsOf(data);
      else if (kind === "SRV") {
        const port = portOf(data);
        const hostName = (data as { target?: unknown } | null)?.target;
        if (port === null || typeof hostName !== "string") continue;
        // A repeater passes on the announcements of another network under its own address.
        const stated = records.filter((one) => one.type === "A" && isNamed(one.name, hostName));
        if (stated.length === 0 || stated.some((one) => one.data === address))
          heard.target = { hostName, port };
      }
    }
  }

  /** Returns the questions for each type, and for the records that a service has not sent with its name. */
  questions(): readonly Question[] {
    const incomplete = [...this.#heard.values()].filter(({ target, facts }) => !target || !facts);
    return [
      ...this.#types.map((type): Question => ({ name: domainOf(type), type: "PTR" })),
      ...incomplete.slice(0, MAX_INCOMPLETE).flatMap(({ instance, service: type }): Question[] => [
        { name: `${instance}.${domainOf(type)}`, type: "SRV" },
        { name: `${instance}.${domainOf(type)}`, type: "TXT" },
      ]),
    ];
  }

  services(): readonly AnnouncedService[] {
    return [...this.#heard.values()].flatMap(({ target, facts = {}, ...named }) =>
      target === undefined ? [] : { ...named, ...target, facts },
    );
  }

  /** Returns the entry for the full name of an instance, or undefined if it is not wanted or there is no room. */
  #entryOf(name: unknown, address: string): Heard | undefined {
    if (typeof name !== "string") return undefined;
    const type = this.#types.find((one) => name.toLowerCase().endsWith(`.${domainOf(one)}`));
    if (type === undefined) return undefined;
    const fresh = { service: type, instance: name.slice(0, -domainOf(type).length - 1), address };
    if (fresh.instance === "" || Buffer.byteLength(fresh.instance) > MAX_LABEL_BYTES) return undefined;
    const known = this.#heard.get(keyOf(fresh));
    if (known !== undefined || this.#heard.size >= MAX_SERVICES) return known;
    const ofSender = [...this.#heard.values()].filter((one) => one.address === address);
    if (ofSender.length >= MAX_SERVICES_OF_SENDER) return undefined;
    this.#heard.set(keyOf(fresh), fresh);
    return fresh;
  }
}

function domainOf(type: string): string {
  return `${type}.local`;
}

function keyOf({ address, service, instance }: Heard): string {
  return `${address} ${service} ${instance.toLowerCase()}`;
}
