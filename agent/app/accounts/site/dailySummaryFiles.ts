/**
 * Stores each summary in a gzipped file with two lines of JSON: the head and the tallies. The gzip checksum detects
 * damage. A merged summary lists the checksums of its days' files, and is used only while all of them match.
 *
 * @source docs/contributing/daily-totals.md, "A site's summaries"
 */

import { lchown, mkdir, readdir, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { setImmediate as nextTurn } from "node:timers/promises";
import { crc32, gunzipSync, gzipSync } from "node:zlib";
import { SUMMARIES_DIRECTORY } from "../../../config/stored/siteFiles.ts";
import { replaceAtomically, replaceDurably } from "../../../files/durableFile.ts";
import { readSmallFile } from "../../../files/smallFile.ts";
import type { DailySummary, DailySummaryHead } from "./dailySummary.ts";
import { mergeSummaries } from "./mergedSummary.ts";

/** Receives the error of a failed write. It may throw. */
export type OnWriteError = (error: unknown) => void;

/** The first interval of a day, and the content of its file. */
type DayFile = { readonly from: number; readonly packed: Uint8Array };

/** A summary with the files of the days that it covers. The summary of the unfinished day has none. */
export type StoredSummary = DailySummary & { readonly files?: readonly DayFile[] };

type StoredHead = DailySummaryHead & { readonly parts?: readonly (readonly [from: number, crc: number])[] };

/**
 * The name includes the format version. Files of another version are ignored, and their days are summarised
 * again.
 */
const DAY_ENDING = ".1.gz";
const MERGED_ENDING = ".merged-1.gz";
const DAY_NAME = /^\d+\.1\.gz$/;
/**
 * The prefix that marks a bigint in JSON. It is unambiguous because names and serial numbers contain no
 * spaces.
 */
const BIG = "n ";
/** The uncompressed size of a day in which every block is full of late readings. */
const MAX_SUMMARY_BYTES = 33_554_432;

/**
 * Loads an unbroken series of summaries that starts with an opening state. It is the oldest series that the blocks
 * can continue, or else the newest.
 *
 * @param base the height of the first stored block
 * @param known the start of the series, whose files are not read again
 */
export async function loadDailySummaries(
  dataDirectory: string,
  base: number,
  known: readonly StoredSummary[] = [],
): Promise<StoredSummary[]> {
  const directory = join(dataDirectory, SUMMARIES_DIRECTORY);
  const names = new Set(await readdir(directory).catch(() => []));
  const read = (name: string) =>
    names.has(name) ? readSmallFile(join(directory, name), MAX_SUMMARY_BYTES) : null;
  const starts = [...names].filter((name) => DAY_NAME.test(name)).map((name) => Number.parseInt(name, 10));
  let summaries = [...known];
  for (const from of starts.sort((one, other) => one - other)) {
    const { to: end = -1, last = -1 } = summaries.at(-1) ?? {};
    if (from < end || (from > end && last >= base)) continue;
    const summary = attempt(() => readMerged(from, read)) ?? attempt(() => readDay(from, read));
    if (summary?.from === end) summaries.push(summary);
    else if (summary?.opening && summary.from > end && last < base) summaries = [summary];
    await nextTurn();
  }
  return summaries;
}

/**
 * Saves a day's summary and returns a compressed copy that uses less memory. Write errors are ignored by default, so
 * that a full SD card does not block queries. The blocks are then read again the next time.
 */
export async function saveDailySummary(
  dataDirectory: string,
  { tallies, files: _, ...head }: StoredSummary,
  onError: OnWriteError = () => {},
): Promise<StoredSummary> {
  const packed = pack(head, tallies());
  await write(dataDirectory, `${head.from}${DAY_ENDING}`, packed, replaceDurably).catch(onError);
  return dayOf({ from: head.from, packed });
}

/** Merges consecutive saved summaries, and saves the result. A power cut may lose the file, which is then rebuilt. */
export async function saveMergedSummary(
  dataDirectory: string,
  summaries: readonly [StoredSummary, ...StoredSummary[]],
  onError: OnWriteError = () => {},
): Promise<StoredSummary> {
  const { tallies, ...head } = mergeSummaries(summaries);
  const files = summaries.flatMap((summary) => summary.files ?? []);
  const packed = pack({ ...head, parts: files.map((file) => [file.from, crc32(file.packed)]) }, tallies());
  await write(dataDirectory, `${head.from}${MERGED_ENDING}`, packed, replaceAtomically).catch(onError);
  return mergedOf(head, packed, files);
}

function readDay(from: number, read: (name: string) => Uint8Array | null): StoredSummary | null {
  const packed = read(`${from}${DAY_ENDING}`);
  return packed && dayOf({ from, packed });
}

function readMerged(from: number, read: (name: string) => Uint8Array | null): StoredSummary | null {
  const packed = read(`${from}${MERGED_ENDING}`);
  if (packed === null) return null;
  const { parts = [], ...head } = lineOf<StoredHead>(packed, "head");
  const files: DayFile[] = [];
  for (const [start, crc] of parts) {
    const day = read(`${start}${DAY_ENDING}`);
    if (day === null || crc32(day) !== crc) return null;
    files.push({ from: start, packed: day });
  }
  return files[0]?.from === from ? mergedOf(head, packed, files) : null;
}

function dayOf(file: DayFile): StoredSummary {
  const head = lineOf<DailySummaryHead>(file.packed, "head");
  return { ...head, files: [file], tallies: () => lineOf(file.packed, "tallies") };
}

function mergedOf(head: DailySummaryHead, packed: Uint8Array, files: readonly DayFile[]): StoredSummary {
  return { ...head, files, tallies: () => lineOf(packed, "tallies"), days: () => files.map(dayOf) };
}

function pack(head: StoredHead, tallies: object): Uint8Array {
  const lines = [head, tallies].map((part) =>
    JSON.stringify(part, (_, value) => (typeof value === "bigint" ? `${BIG}${value}` : value)),
  );
  return Uint8Array.from(gzipSync(lines.join("\n")));
}

function lineOf<Content>(packed: Uint8Array, line: "head" | "tallies"): Content {
  const text = gunzipSync(packed, { maxOutputLength: MAX_SUMMARY_BYTES });
  const end = text.indexOf("\n");
  const json = line === "head" ? text.toString("utf8", 0, end) : text.toString("utf8", end + 1);
  return withBigints(JSON.parse(json)) as Content;
}

/** Restores the bigints in place, which is several times as fast as a reviver. */
function withBigints(value: unknown): unknown {
  if (typeof value === "string") return value.startsWith(BIG) ? BigInt(value.slice(BIG.length)) : value;
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map(withBigints);
  const fields = value as Record<string, unknown>;
  for (const key in fields) fields[key] = withBigints(fields[key]);
  return fields;
}

/** What root writes is given to the owner of the data directory, because the agent and the web UI must use it too. */
async function write(
  dataDirectory: string,
  name: string,
  packed: Uint8Array,
  replace: typeof replaceDurably,
): Promise<void> {
  const directory = join(dataDirectory, SUMMARIES_DIRECTORY);
  const created = await mkdir(directory, { recursive: true, mode: 0o700 });
  if (process.geteuid?.() !== 0) return replace(join(directory, name), packed);
  const { uid, gid } = await stat(dataDirectory);
  if (created !== undefined) for (const path of [dirname(directory), directory]) await lchown(path, uid, gid);
  return replace(join(directory, name), packed, { owner: { uid, gid } });
}

/** Returns null for a damaged file. */
function attempt(read: () => StoredSummary | null): StoredSummary | null {
  try {
    return read();
  } catch {
    return null;
  }
}
