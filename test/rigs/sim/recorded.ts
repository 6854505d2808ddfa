/**
 * The campaign results that the repository stores in `campaigns.json`, and the row of BENCHMARKS.md that is generated
 * from them.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import type { CampaignLine } from "./campaign.ts";
import { MODES, type Mode } from "./scenario.ts";

/** The seeds of one mode that ran on one version of the sources. */
export type Recorded = {
  readonly mode: Mode;
  /** The digest of those sources. */
  readonly sources: string;
  /** The date of the last run, as YYYY-MM-DD. */
  readonly date: string;
  readonly seeds: number;
  readonly failed: number;
  readonly heights: number;
  readonly settledReadings: number;
  readonly coreSeconds: number;
};

/** The path of `campaigns.json`. */
export const RECORDED_FILE = fileURLToPath(new URL("campaigns.json", import.meta.url));

/** Returns one record for each mode and version of the sources in a campaign. */
export function recordsOf(lines: readonly CampaignLine[], date: string): readonly Recorded[] {
  const records = new Map<string, Recorded>();
  for (const { chunk, sources, tallies, tookMs } of lines) {
    const key = `${chunk.mode}/${sources}`;
    const none = { seeds: 0, failed: 0, heights: 0, settledReadings: 0, coreSeconds: 0 };
    const before = records.get(key) ?? none;
    const sum = (figure: "failed" | "heights" | "settledReadings") =>
      tallies.reduce((total, tally) => total + tally[figure], before[figure]);
    records.set(key, {
      mode: chunk.mode,
      sources,
      date,
      seeds: before.seeds + chunk.to - chunk.from + 1,
      failed: sum("failed"),
      heights: sum("heights"),
      settledReadings: sum("settledReadings"),
      coreSeconds: before.coreSeconds + tookMs / 1_000,
    });
  }
  return [...records.values()];
}

/** Merges two lists of records. Of two with the same mode and sources, it keeps the one with more seeds. */
export function mergedRecords(known: readonly Recorded[], found: readonly Recorded[]): readonly Recorded[] {
  const merged = new Map(known.map((record) => [`${record.mode}/${record.sources}`, record]));
  for (const record of found) {
    const key = `${record.mode}/${record.sources}`;
    if ((merged.get(key)?.seeds ?? 0) <= record.seeds) merged.set(key, record);
  }
  return [...merged.values()];
}

/** Reads the records, or returns none if the file does not exist. */
export function readRecords(file: string = RECORDED_FILE): readonly Recorded[] {
  return existsSync(file) ? (JSON.parse(readFileSync(file, "utf8")) as readonly Recorded[]) : [];
}

/** Replaces the file with these records. */
export function writeRecords(records: readonly Recorded[], file: string = RECORDED_FILE): void {
  const rounded = records.map((record) => ({ ...record, coreSeconds: Math.round(record.coreSeconds) }));
  writeFileSync(file, `${JSON.stringify(rounded, null, 2)}\n`);
}

/** Formats the row of BENCHMARKS.md, with each mode's seeds summed over all versions. */
export function recordedRow(records: readonly Recorded[]): string {
  const sum = (of: readonly Recorded[], figure: "seeds" | "failed") =>
    grouped(of.reduce((total, record) => total + record[figure], 0));
  const modes = MODES.flatMap((mode) => {
    const ofMode = records.filter((record) => record.mode === mode);
    return ofMode.length === 0 ? [] : [`${sum(ofMode, "seeds")} \`${mode}\``];
  });
  const found = `${modes.join(" and ")} seeds of streets with faults and malicious gateways have run`;
  return `| \`sim --campaign MODE --seeds FIRST..LAST\` | In all, ${found}, and ${sum(records, "failed")} failed. |`;
}

/** Formats a table with one row for each mode, summed over all versions. */
export function recordedTable(records: readonly Recorded[]): readonly string[] {
  const rows = MODES.flatMap((mode) => {
    const ofMode = records.filter((record) => record.mode === mode);
    if (ofMode.length === 0) return [];
    const sum = (figure: "seeds" | "failed" | "heights" | "settledReadings" | "coreSeconds") =>
      ofMode.reduce((total, record) => total + record[figure], 0);
    const rate = (sum("seeds") / Math.max(1, sum("coreSeconds"))).toFixed(1);
    const last = ofMode
      .map(({ date }) => date)
      .sort()
      .at(-1);
    const counted = [sum("seeds"), sum("failed"), sum("heights"), sum("settledReadings")].map(grouped);
    return [`| ${[mode, ...counted, rate, ofMode.length, last].join(" | ")} |`];
  });
  return [
    "| Mode | Seeds | Failed | Heights | Readings settled | Seeds a second by the clock and worker | Versions of the sources | Last |",
    "|---|---|---|---|---|---|---|---|",
    ...rows,
  ];
}

function grouped(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, ",");
}
