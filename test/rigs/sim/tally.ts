/** Sums the results of many seeds by mode and street size. Tallies can be merged. */

import {
  type Counts,
  GRID_CASES,
  RULES_CASES,
  TARIFF_CASES,
  VERSION_3_CASES,
  VOTES_CASES,
} from "./counts.ts";
import type { SeedResult } from "./runSeed.ts";
import type { Mode } from "./scenario.ts";

/** A seed that failed. */
export type Failure = {
  readonly mode: Mode;
  readonly seed: number;
  readonly members: number;
  readonly byzantine: number | null;
  readonly faults: readonly string[];
};

/** The sums over the seeds of one mode and one street size. */
export type Tally = {
  readonly mode: Mode;
  readonly members: number;
  passed: number;
  failed: number;
  heights: number;
  settledReadings: number;
  counts: Counts;
};

/** Returns one tally for each mode and street size. The order of the results does not matter. */
export function tallyOf(results: readonly SeedResult[]): readonly Tally[] {
  return mergedTallies(
    results.map(({ spec: { mode, members }, faults, heights, settledReadings, counts }) => ({
      mode,
      members,
      passed: faults.length === 0 ? 1 : 0,
      failed: faults.length === 0 ? 0 : 1,
      heights,
      settledReadings,
      counts,
    })),
  );
}

/** Merges the tallies that have the same mode and street size. */
export function mergedTallies(tallies: readonly Tally[]): readonly Tally[] {
  const merged = new Map<string, Tally>();
  for (const tally of tallies) {
    const key = `${tally.mode}/${String(tally.members).padStart(3)}`;
    const sum = merged.get(key);
    if (sum === undefined) merged.set(key, { ...tally, counts: { ...tally.counts } });
    else addTo(sum, tally);
  }
  return [...merged].sort(([left], [right]) => (left < right ? -1 : 1)).map(([, tally]) => tally);
}

/** Formats a table with one line for each tally. */
export function tallyLines(tallies: readonly Tally[]): readonly string[] {
  const head = [
    "mode",
    "n",
    "passed",
    "failed",
    "heights",
    "readings",
    "messages",
    "recalls",
    "restarts",
    "again",
    "equivocations",
  ];
  const rows = tallies.map((tally) => [
    tally.mode,
    tally.members,
    tally.passed,
    tally.failed,
    tally.heights,
    tally.settledReadings,
    tally.counts.messages,
    tally.counts.recalls,
    tally.counts.restarts,
    tally.counts.proposedAgain,
    tally.counts.equivocations,
  ]);
  const widths = head.map((title, column) =>
    Math.max(title.length, ...rows.map((row) => String(row[column]).length)),
  );
  const table = [head, ...rows].map((row) =>
    row.map((cell, column) => String(cell).padStart(widths[column]!)).join("  "),
  );
  const ofRules = tallies.filter(({ mode }) => mode === "rules");
  return [
    ...table,
    ...caseLines(
      "grid",
      GRID_CASES,
      tallies.filter(({ mode }) => mode === "grid"),
    ),
    ...caseLines(
      "tariffs",
      TARIFF_CASES,
      tallies.filter(({ mode }) => mode === "tariffs"),
    ),
    ...caseLines("edition 3", VERSION_3_CASES, tallies),
    ...caseLines("rules", RULES_CASES, ofRules),
    ...caseLines(
      "votes",
      VOTES_CASES,
      tallies.filter(({ mode }) => mode === "votes"),
    ),
  ];
}

function caseLines(
  title: string,
  names: readonly (keyof Counts)[],
  tallies: readonly Tally[],
): readonly string[] {
  if (tallies.length === 0) return [];
  return names.map(
    (name) => `${title}: ${tallies.reduce((sum, { counts }) => sum + counts[name], 0)} ${name}`,
  );
}

function addTo(sum: Tally, tally: Tally): void {
  sum.passed += tally.passed;
  sum.failed += tally.failed;
  sum.heights += tally.heights;
  sum.settledReadings += tally.settledReadings;
  for (const key of Object.keys(sum.counts) as (keyof Counts)[])
    sum.counts[key] =
      key === "highestRound"
        ? Math.max(sum.counts[key], tally.counts[key])
        : sum.counts[key] + tally.counts[key];
}
