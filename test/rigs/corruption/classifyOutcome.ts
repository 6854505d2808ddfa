/**
 * Classifies how a gateway reacted to damage. The worst outcome is a silent failure, in which a block, vote or reading
 * is changed or lost while the gateway reports no problem.
 */
import { isDeepStrictEqual } from "node:util";
import { decodeJournal } from "../../../agent/adapters/journal/journalFormat.ts";
import { decodeVoteRecord } from "../../../agent/adapters/journal/voteRecord.ts";
import { explain } from "../../../agent/app/failures/failures.ts";
import type { Config } from "../../../agent/config/settings/schema.ts";
import { equalBytes } from "../../../agent/core/bytes.ts";
import { digestOf, type Message } from "../../../agent/core/consensus/message.ts";
import { isAgentError } from "../../../agent/core/errors.ts";
import type { LedgerContext } from "../../../agent/core/ledger/state/context.ts";
import { readWire } from "../../../agent/core/wire/envelope.ts";
import type { StoredBlock } from "../../../agent/ports/ledgerStore.ts";
import { type Course, TOTALS_FILES } from "./damagedGateway.ts";

/**
 * The possible outcomes:
 * - `refused`: it did not start, or it exited, with a code that `explain` knows.
 * - `abstains`: it does not vote, and says why.
 * - `resynced`: it fetched what it lacked from its neighbours.
 * - `told`: it reported what it had lost, and continued.
 * - `unaffected`: the damage had no effect.
 * - `setting`: a setting changed to another valid value, which cannot be detected.
 * - `unclear`: it failed without a code.
 * - `silent`: it diverged without reporting it.
 */
export const OUTCOMES = [
  "refused",
  "abstains",
  "resynced",
  "told",
  "unaffected",
  "setting",
  "unclear",
  "silent",
] as const;
export type Outcome = (typeof OUTCOMES)[number];

/** The state of the gateway before the damage. */
export type Sound = {
  readonly context: LedgerContext;
  readonly chain: readonly StoredBlock[];
  readonly config: Config;
  /** The height of its own ledger. Its neighbours may be ahead. */
  readonly height: number;
  readonly nextSequence: number;
  readonly pending: ReadonlySet<number>;
  /** The digest of every vote that it wrote, by kind, height and round. */
  readonly votes: ReadonlyMap<string, string>;
};

/** An outcome with its reason. */
export type Classified = { readonly outcome: Outcome; readonly why: string };

/** The exit code of an unexpected failure. @source sysexits(3), EX_SOFTWARE */
const EXIT_SOFTWARE = 70;
/** A loss of data, and the log event that should report it. */
type Lost = { readonly text: string; readonly event: string };
const LEDGER_EVENT = "ledger.behind";
const READINGS_EVENT = "outbox.forgot-readings";
/** The log levels that count as a report to the operator. */
const TELLING = new Set(["warn", "error"]);

/** Compares the gateway's behaviour after the damage with its state before, and returns the outcome. */
export function classifyOutcome(sound: Sound, course: Course): Classified {
  const contradictions = contradictedVotes(sound, course);
  if (contradictions.length > 0) return { outcome: "silent", why: contradictions.join("; ") };
  const failure = course.refusal ?? course.faults[0] ?? null;
  if (failure !== null) return failed(failure);
  const { status, events } = course;
  const wrong = [
    ...wrongBlocks(sound, course),
    ...(course.totals === "wrong" ? ["daily totals differ"] : []),
  ];
  if (wrong.length > 0) return { outcome: "silent", why: wrong.join("; ") };
  const lost = lostThings(sound, course);
  const code = status?.observesCode ?? null;
  if (code !== null)
    return { outcome: "abstains", why: `${code}${lost.length > 0 ? ` (${textOf(lost)})` : ""}` };
  const words = events.filter(({ level }) => TELLING.has(level)).map(({ event }) => event);
  if (lost.length > 0) {
    const isTold = lost.every(({ event }) => words.includes(event));
    const why = `${textOf(lost)}; said: ${words.join(", ") || "nothing"}`;
    return { outcome: isTold ? "told" : "silent", why };
  }
  if (course.config !== null && !isSameConfig(sound, course.config))
    return { outcome: "setting", why: "another valid value" };
  if (course.heightAtStart < sound.height || words.includes("ledger.set-aside"))
    return { outcome: "resynced", why: `from height ${course.heightAtStart} of ${sound.height}` };
  return { outcome: "unaffected", why: words.join(", ") };
}

/** Returns the digests of the votes in a vote journal, by kind, height and round. */
export function votesWritten(file: Buffer, context: LedgerContext): ReadonlyMap<string, string> {
  const { records, damage } = decodeJournal(file, "votes");
  if (damage !== null) throw new Error("the sound vote journal is damaged");
  const electors = context.voters.voters.map(({ id }) => id);
  return new Map(
    records.flatMap(({ payload }) => {
      const read = decodeVoteRecord(payload, electors);
      if (read.kind !== "accept") throw new Error(`the sound vote journal: ${read.code}`);
      return "vote" in read.value
        ? [[placeOf(read.value.vote.message), digestOf(read.value.vote.message)] as const]
        : [];
    }),
  );
}

function textOf(lost: readonly Lost[]): string {
  return lost.map(({ text }) => text).join("; ");
}

function failed(failure: unknown): Classified {
  const { code, exit } = explain(failure);
  return exit === EXIT_SOFTWARE
    ? { outcome: "unclear", why: `${code}: ${failure}` }
    : { outcome: "refused", why: code };
}

function contradictedVotes({ context, votes }: Sound, course: Course): readonly string[] {
  return course.votes.flatMap((bytes) => {
    const read = readWire("votes", bytes, context.roster.chainId, () => context.voters.voters);
    if (read.kind !== "accept" || read.value.kind !== "vote") return [];
    const { message } = read.value;
    const before = votes.get(placeOf(message));
    return before === undefined || before === digestOf(message) ? [] : [`another ${placeOf(message)}`];
  });
}

/** An unreadable block must be reported with an error code, and a readable block must be correct. */
function wrongBlocks({ chain }: Sound, { blocks }: Course): readonly string[] {
  return blocks.flatMap((block, index) => {
    const right = chain[index];
    if (block instanceof Error) return isAgentError(block) ? [] : [`block ${index + 1}: ${block}`];
    if (block === null || right === undefined) return [`block ${index + 1} is missing or too many`];
    const isRight = block.blockHash === right.blockHash && equalBytes(block.block, right.block);
    return isRight ? [] : [`block ${index + 1} differs`];
  });
}

function lostThings({ height, nextSequence, pending }: Sound, course: Course): readonly Lost[] {
  const end = course.status?.ledger.height ?? 0;
  const unreadable = course.blocks.flatMap((block, index) => (block instanceof Error ? [index + 1] : []));
  const gone = [...pending].filter((sequence) => !course.pending.has(sequence));
  const next = course.nextSequence;
  return [
    ...(end < height ? [{ text: `the ledger ends at ${end}, not ${height}`, event: LEDGER_EVENT }] : []),
    ...(unreadable.length > 0
      ? [{ text: `blocks ${unreadable.join(", ")} cannot be read`, event: LEDGER_EVENT }]
      : []),
    ...(end >= height && course.totals !== TOTALS_FILES
      ? [{ text: "daily totals were not rebuilt", event: "totals.not-updated" }]
      : []),
    ...(course.verified < end
      ? [{ text: `the ledger is verified up to ${course.verified}, not ${end}`, event: LEDGER_EVENT }]
      : []),
    ...(next < nextSequence
      ? [{ text: `the next reading is ${next}, not ${nextSequence}`, event: READINGS_EVENT }]
      : []),
    ...(gone.length > 0
      ? [{ text: `readings ${gone.join(", ")} left the outbox`, event: READINGS_EVENT }]
      : []),
  ];
}

/** Compares the configurations without their paths, because the data directory is a copy. */
function isSameConfig({ config }: Sound, found: Config): boolean {
  const without = ({ dataDirectory, genesisFile, api, lines, ...rest }: Config) => ({
    ...rest,
    lines: lines.map(({ port, ...line }) => line),
  });
  return isDeepStrictEqual(without(config), without(found));
}

function placeOf({ kind, height, round }: Message): string {
  return `${kind} at height ${height}, round ${round}`;
}
