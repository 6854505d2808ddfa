/** Which gateways an mDNS answer speaks of. Anybody on the network may have written it. */
import { isMemberId, type MemberId } from "../../core/membership/address.ts";
import { MEMBER_NAME } from "../../core/membership/enrolment.ts";
import type { SeenGateway } from "../../ports/neighbourhood.ts";

/** Service of gateways that wait for a street. @source RFC 6763 §7 */
export const SERVICE = "edso";
/** What is asked for, and answered with an instance each. */
export const SERVICE_NAME = `_${SERVICE}._tcp.local`;

/** An answer as the library decodes it. */
export type MdnsAnswer = {
  readonly answers?: readonly MdnsRecord[];
  readonly additionals?: readonly MdnsRecord[];
};
type MdnsRecord = {
  readonly type?: unknown;
  readonly name?: unknown;
  readonly ttl?: unknown;
  readonly data?: unknown;
};

/** What an answer says: who is there, and who has gone. */
export type HeardGateways = {
  readonly present: readonly SeenGateway[];
  readonly gone: readonly MemberId[];
};

/** Records of one answer that are looked at. */
const MAX_RECORDS = 256;
const UTF8 = new TextDecoder();

/** @param answer as decoded @param host address that it came from @returns the gateways in it */
export function gatewaysIn(answer: MdnsAnswer, host: string): HeardGateways {
  const records = [...(answer.answers ?? []), ...(answer.additionals ?? [])].slice(0, MAX_RECORDS);
  const instances = records.flatMap(({ type, name, data, ttl }) =>
    type === "PTR" && isNamed(name, SERVICE_NAME) && typeof data === "string"
      ? [{ instance: data, isGone: ttl === 0 }]
      : [],
  );
  const present: SeenGateway[] = [];
  const gone: MemberId[] = [];
  for (const { instance, isGone } of instances) {
    const of = (type: string) =>
      records.find((one) => one.type === type && isNamed(one.name, instance))?.data;
    const facts = factsOf(of("TXT"));
    const { name = "", member = "" } = facts;
    const port = portOf(of("SRV"));
    if (!isMemberId(member)) continue;
    if (isGone) gone.push(member);
    else if (MEMBER_NAME.test(name) && port !== null) present.push({ name, member, host, port });
  }
  return { present, gone };
}

/** DNS names differ in nothing by their case. @source RFC 4343 */
function isNamed(name: unknown, wanted: string): boolean {
  return typeof name === "string" && name.toLowerCase() === wanted.toLowerCase();
}

function factsOf(data: unknown): Readonly<Record<string, string>> {
  const parts: readonly unknown[] = Array.isArray(data) ? data : [data];
  const pairs = parts.slice(0, 8).flatMap((part) => {
    if (!(part instanceof Uint8Array)) return [];
    const [key = "", ...value] = UTF8.decode(part.subarray(0, 128)).split("=");
    return [[key, value.join("=")] as const];
  });
  return Object.fromEntries(pairs);
}

/** @param data of an SRV record @returns its port; null when it has none */
export function portOf(data: unknown): number | null {
  if (typeof data !== "object" || data === null || !("port" in data)) return null;
  const { port } = data;
  return typeof port === "number" && Number.isInteger(port) && port > 0 && port < 65_536 ? port : null;
}
