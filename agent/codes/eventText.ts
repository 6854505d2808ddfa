/** Describes a log event for people. `edso logs` and an agent that logs to a terminal share this text. */
import { codeText } from "./codes.ts";

/** A log event without its time. */
export type LogEvent = {
  readonly level: string;
  readonly event: string;
  readonly code: string | null;
  readonly facts: Readonly<Record<string, unknown>>;
};

const ANY = Symbol("any value");
/** The values that are left out of the most frequent events, so that these fit into 80 columns. */
const OMITTED: ReadonlyMap<string, Readonly<Record<string, unknown>>> = new Map(
  Object.entries({
    "block.committed": { term: ANY, round: 0, intervals: 1, late: 0, missing: 0 },
    "ledger.opened": { base: 0, recomputed: 0, unaudited: 0 },
    "agent.started": { blocksRead: ANY },
    "notice.begun": { severity: ANY, subject: ANY, since: ANY },
    "notice.ended": { since: ANY },
    transport_started: { peerId: ANY },
  }),
);
/** These fields are part of the sentence or of the advice. */
const PROSE: readonly string[] = ["says", "message", "energy", "next", "hint", "fix"];
/** Matches a hash, a member address, a peer id or a content id. */
const IDENTIFIER = /[0-9A-Za-z]{40,}/g;
/** Matches a field that explains another one, as `dsoName` explains `dso`. */
const ADDITION = /(Name|Time)$/;
const MS_PER_MINUTE = 60_000;
const SHORT_CHARACTERS = 8;

/** Returns the event's name, sentence, code and other fields. The caller must escape control characters. */
export function eventText(logged: LogEvent): string {
  const { event, code, facts } = logged;
  const sentence = facts.says ?? facts.message ?? explanationOf(logged)?.what;
  const parts = [sentence ? `${event}:` : event, sentence, facts.energy, code && `[${code}]`];
  return [...parts.filter(Boolean), ...pairsOf(logged)].join(" ").replace(IDENTIFIER, shortened);
}

/** Returns what to do about a warning or an error. The event's own advice is more specific than its code's. */
export function eventAdvice(logged: LogEvent): string | null {
  const { next, hint, fix } = logged.facts;
  const advice = isProblem(logged) ? (next ?? hint ?? fix ?? explanationOf(logged)?.next) : null;
  return typeof advice === "string" ? advice : null;
}

/** Other events name a code when its cause has ended, so the code's text would mislead. */
function explanationOf(logged: LogEvent): ReturnType<typeof codeText> {
  return isProblem(logged) ? codeText(logged.code ?? "") : null;
}

function isProblem({ level }: LogEvent): boolean {
  return level === "warn" || level === "error";
}

/** Shows a home's name in place of its member address or its peer id, and a local time in place of an interval's number. */
function pairsOf({ event, facts }: LogEvent): readonly string[] {
  const omitted = OMITTED.get(event) ?? {};
  return Object.entries(facts).flatMap(([key, value]) => {
    const isOmitted = value === null || PROSE.includes(key) || omitted[key] === ANY || omitted[key] === value;
    const isNamed = key === "peerId" && "peer" in facts;
    const isAddition = ADDITION.test(key) && key.replace(ADDITION, "") in facts;
    if (isOmitted || isNamed || isAddition) return [];
    const text = String(facts[`${key}Name`] ?? localTimeOf(facts[`${key}Time`]) ?? value);
    return `${key}=${/^[^\s"=]+$/.test(text) ? text : JSON.stringify(text)}`;
  });
}

/** Leaves out the seconds if they are zero, and returns null for a value that is not a time. */
function localTimeOf(instant: unknown): string | null {
  const at = new Date(typeof instant === "string" ? instant : Number.NaN);
  const local: string | null = new Date(at.getTime() - at.getTimezoneOffset() * MS_PER_MINUTE).toJSON();
  return local?.replace(/(:00)?\.\d+Z$/, "") ?? null;
}

/** Identifiers other than hashes begin with a prefix that all of their kind share. */
function shortened(identifier: string): string {
  return /^[0-9a-f]+$/.test(identifier)
    ? identifier.slice(0, SHORT_CHARACTERS)
    : `…${identifier.slice(-SHORT_CHARACTERS)}`;
}
