/** Builds faults from error codes, which determine their default texts, their severity and their part. */
import type { FaultView, HealthPart } from "../../api/health.ts";
import { CODES, type Code } from "../../codes/codes.ts";

/** A fault as a check finds it. */
export type FoundFault = Omit<FaultView, "since"> & {
  /** How long the fault had lasted before it could be found. */
  readonly lastedMs?: number;
  /** The fault counts only once it has been found for this long, because it also occurs briefly in good health. */
  readonly afterMs?: number;
};

/** Maps the first word of an error code to its part. All other codes concern the ledger. */
const PARTS: Readonly<Record<string, HealthPart>> = {
  METER: "meters",
  DEVICE: "meters",
  BOOST: "meters",
  EVCC: "meters",
  DRIVER: "meters",
  POINTS: "meters",
  SWITCH: "meters",
  CLOCK: "clock",
  DISK: "disk",
  STORE: "disk",
  JOURNAL: "disk",
  NEIGHBOUR: "neighbours",
  NETWORK: "neighbours",
  PEER: "neighbours",
  PEERS: "neighbours",
  REACH: "neighbours",
  RULES: "software",
  MQTT: "software",
  REPORTS: "software",
  UPDATE: "software",
  POLICY: "prices",
  PRICES: "prices",
  SENDER: "region",
};

/** Builds a fault with the texts of its code, unless `details` replaces them. */
export function fault(
  code: Code,
  severity: FaultView["severity"],
  details: Partial<FoundFault> = {},
): FoundFault {
  const { what, next } = CODES[code];
  return { code, severity, part: partOf(code), subject: null, says: sentence(what), next, ...details };
}

/** Returns the part that an error code concerns. */
export function partOf(code: string): HealthPart {
  return code === "VOTE_NOT_DURABLE" ? "disk" : (PARTS[code.split("_")[0] ?? ""] ?? "books");
}

/** Turns the text of an error into a sentence. */
export function sentence(text: string): string {
  return text.replace(/^[a-z]/, (first) => first.toUpperCase()).replace(/\.?$/, ".");
}

/** Lists the first few names and counts the others. */
export function someOf(names: readonly string[], most = 3): string {
  const shown =
    names.length > most ? [...names.slice(0, most - 1), `${names.length - most + 1} others`] : names;
  return shown.length < 2 ? shown.join("") : `${shown.slice(0, -1).join(", ")} and ${shown.at(-1)}`;
}
