/** Counts the warnings and errors in the gateways' logs. Read these first when a check fails. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { LOG_FILE } from "./gatewayProcess.ts";

/** The largest number of kinds that are reported. */
const MAX_KINDS = 40;

type LoggingGateway = { readonly name: string; readonly directory: string };

/** One kind of warning or error. */
export type Complaint = {
  /** The event name, and the code if there is one. */
  readonly what: string;
  readonly count: number;
  /** The names of the gateways that logged it. */
  readonly gateways: readonly string[];
};

/**
 * Returns the warnings and errors of all starts, the most frequent first. A line that is not a log event also counts.
 */
export function complaints(places: readonly LoggingGateway[]): readonly Complaint[] {
  const found = new Map<string, { count: number; readonly gateways: Set<string> }>();
  for (const { name, directory } of places) {
    for (const line of linesOf(join(directory, LOG_FILE))) {
      const what = complaintOf(line);
      if (what === null) continue;
      const kind = found.get(what) ?? { count: 0, gateways: new Set<string>() };
      kind.count += 1;
      kind.gateways.add(name);
      found.set(what, kind);
    }
  }
  return [...found]
    .map(([what, { count, gateways }]) => ({ what, count, gateways: [...gateways] }))
    .sort((left, right) => right.count - left.count)
    .slice(0, MAX_KINDS);
}

/**
 * Returns the log line of each ledger that was moved aside as damaged. Neighbours restore such a ledger, so no other
 * check detects it.
 */
export function damagedLedgers(places: readonly LoggingGateway[]): readonly string[] {
  return places.flatMap(({ name, directory }) =>
    linesOf(join(directory, LOG_FILE))
      .filter((line) => line.includes('"event":"ledger.set-aside"'))
      .map((line) => `${name}: ${line}`),
  );
}

function linesOf(path: string): readonly string[] {
  return readFileSync(path, "utf8")
    .split("\n")
    .filter((line) => line !== "");
}

function complaintOf(line: string): string | null {
  try {
    const { level, event, code } = JSON.parse(line) as Readonly<Record<string, unknown>>;
    if (level !== "warn" && level !== "error" && level !== "fatal") return null;
    return [level, event, code].filter((part) => typeof part === "string").join(" ");
  } catch {
    return `not an event: ${line.slice(0, 80)}`;
  }
}
