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

/** Gives each figure the value that the earlier release had in the same run. */
export function withEarlier(figures: readonly Figure[], earlier: readonly Figure[]): readonly Figure[] {
  return figures.map((figure) => {
    const value = earlier.find(({ what }) => what === figure.what)?.value ?? null;
    return { ...figure, earlier: value === null ? null : rounded(value) };
  });
}

export function targetTable(figures: readonly Figure[]): string {
  const rows = inOrder(figures).map((figure) => {
    const { id, what, earlier = null, baseline } = figure;
    return [`\`${id}\``, what, targetText(figure), shown(earlier, figure), resultText(figure), baseline];
  });
  const names = ["Name", "What is measured", "Target", "Earlier release", "Result"];
  return tableOf([[...names, "Details from the same run"], ...rows]);
}

/**
 * Formats the table for BENCHMARKS.md, which says once that its ratios compare CPU time. The details, and the figures
 * of `--against`, stay in `stored.json`.
 */
export function pageTable(figures: readonly Figure[]): string {
  const rows = inOrder(figures).map((figure) => {
    const [what = "", comparedWith = "–"] = figure.what.replace(/^CPU time of /, "").split(/,? relative to /);
    return [what, comparedWith, targetText(figure), resultText(figure)];
  });
  return tableOf([["What is measured", "Compared with", "Target", "Result"], ...rows]);
}

/** Returns a line for each figure that has changed by more than a fifth. */
export function moved(figures: readonly Figure[], stored: readonly Figure[]): readonly string[] {
  return figures.flatMap(({ what, value: now, target, unit }) => {
    const then = stored.find((figure) => figure.what === what)?.value ?? null;
    if (then === null || now === null || Math.abs(now - then) <= MOVED * Math.abs(then)) return [];
    const isBetter = target !== null && "atLeast" in target ? now > then : now < then;
    return [`${isBetter ? "better" : "worse"}: ${what}: ${then} → ${rounded(now)} ${unit}`.trim()];
  });
}

function shown(number: number | null, { unit }: Figure): string {
  return number === null ? "–" : `${rounded(number).toLocaleString("en-US")} ${unit}`.trim();
}

function targetText(figure: Figure): string {
  const { target } = figure;
  if (target === null) return "none";
  return "atMost" in target ? `≤ ${shown(target.atMost, figure)}` : `≥ ${shown(target.atLeast, figure)}`;
}

function resultText(figure: Figure): string {
  return `${shown(figure.value, figure)}${isMissed(figure) ? ", **missed**" : ""}`;
}

function isMissed({ value, target }: Figure): boolean {
  if (value === null || target === null) return false;
  return "atMost" in target ? value > target.atMost : value < target.atLeast;
}

function inOrder(figures: readonly Figure[]): readonly Figure[] {
  return figures.toSorted((left, right) => TARGETS.indexOf(left.id) - TARGETS.indexOf(right.id));
}
