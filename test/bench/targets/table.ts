/** Formats the table of targets, and compares a run with the stored one. */
import { tableOf } from "../report.ts";
import { type Figure, rounded, TARGETS } from "./figure.ts";

/** The table stands between these comments in BENCHMARKS.md. */
export const MARKS = { begin: "<!-- npm run bench writes from here -->", end: "<!-- up to here -->" };
/** A smaller change than this is the noise of a shared machine. */
const MOVED = 1 / 5;

/** Returns the stored figures, each replaced by a new one if that could be measured. */
export function merged(stored: readonly Figure[], figures: readonly Figure[]): readonly Figure[] {
  const all = new Map(stored.map((figure) => [figure.what, figure]));
  for (const figure of figures)
    if (figure.value !== null) all.set(figure.what, { ...figure, value: rounded(figure.value) });
  return inOrder([...all.values()]);
}

export function targetTable(figures: readonly Figure[]): string {
  const rows = inOrder(figures).map(({ id, what, unit, value, target, baseline }) => {
    const shown = (number: number) => `${rounded(number).toLocaleString("en-US")} ${unit}`.trim();
    const wanted = "atMost" in target ? `≤ ${shown(target.atMost)}` : `≥ ${shown(target.atLeast)}`;
    const isMet = value === null || ("atMost" in target ? value <= target.atMost : value >= target.atLeast);
    const figure = value === null ? "–" : `${shown(value)}${isMet ? "" : ", **missed**"}`;
    return [`\`${id}\``, what, wanted, figure, baseline];
  });
  return tableOf([["Name", "What is measured", "Target", "Result", "Details from the same run"], ...rows]);
}

/** Returns a line for each figure that has changed by more than a fifth. */
export function moved(figures: readonly Figure[], stored: readonly Figure[]): readonly string[] {
  return figures.flatMap(({ what, value: now, target, unit }) => {
    const then = stored.find((figure) => figure.what === what)?.value ?? null;
    if (then === null || now === null || Math.abs(now - then) <= MOVED * Math.abs(then)) return [];
    const isBetter = "atMost" in target ? now < then : now > then;
    return [`${isBetter ? "better" : "worse"}: ${what}: ${then} → ${rounded(now)} ${unit}`.trim()];
  });
}

function inOrder(figures: readonly Figure[]): readonly Figure[] {
  return figures.toSorted((left, right) => TARGETS.indexOf(left.id) - TARGETS.indexOf(right.id));
}
