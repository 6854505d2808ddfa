/** The table of targets, and how a run differs from the stored one. */
import { tableOf } from "../report.ts";
import { type Figure, rounded } from "./figure.ts";

/** Less than this is the noise of a shared machine. */
const MOVED = 1 / 5;

/** A figure, and the same of the release before. */
export type Row = Figure & { readonly before?: number | null };

/** @returns the rows with these figures in that column, by id; what was not measured replaces nothing */
export function merged(
  rows: readonly Row[],
  figures: readonly Figure[],
  column: "value" | "before",
): readonly Row[] {
  const all = new Map(rows.map((row) => [keyOf(row), row]));
  for (const figure of figures) {
    if (figure.value === null) continue;
    const [known, value] = [all.get(keyOf(figure)), rounded(figure.value)];
    all.set(
      keyOf(figure),
      column === "value"
        ? { ...known, ...figure, value }
        : { ...figure, value: null, ...known, before: value },
    );
  }
  return inOrder([...all.values()]);
}

/** The ratio is 1 or less where the target is met. */
export function targetTable(figures: readonly Figure[], stored: readonly Row[]): string {
  const rows = inOrder(figures).map((figure) => {
    const { id, what, unit, value, target, baseline } = figure;
    const shown = (number: number | null = null) =>
      number === null ? "–" : `${rounded(number)} ${unit}`.trim();
    const wanted = "atMost" in target ? `≤ ${shown(target.atMost)}` : `≥ ${shown(target.atLeast)}`;
    const ratio = value === null ? null : "atMost" in target ? value / target.atMost : target.atLeast / value;
    const verdict = ratio === null ? "–" : `${ratio.toFixed(2)}${ratio > 1 ? " missed" : ""}`;
    return [id, what, wanted, shown(rowOf(stored, figure)?.before), shown(value), verdict, baseline];
  });
  return tableOf([["", "", "Target", "Before", "Figure", "Ratio", "In the same run"], ...rows]);
}

/** @returns a line for each figure that has moved by more than a fifth */
export function moved(figures: readonly Figure[], stored: readonly Row[]): readonly string[] {
  return figures.flatMap((figure) => {
    const [then, now] = [rowOf(stored, figure)?.value ?? null, figure.value];
    if (then === null || now === null || Math.abs(now - then) <= MOVED * Math.abs(then)) return [];
    const isBetter = "atMost" in figure.target ? now < then : now > then;
    return [
      `${isBetter ? "better" : "worse"}: ${keyOf(figure)}: ${then} → ${rounded(now)} ${figure.unit}`.trim(),
    ];
  });
}

function inOrder<Some extends Figure>(figures: readonly Some[]): readonly Some[] {
  return figures.toSorted((left, right) => Number(left.id.slice(1)) - Number(right.id.slice(1)));
}

function rowOf(stored: readonly Row[], figure: Figure): Row | undefined {
  return stored.find((row) => keyOf(row) === keyOf(figure));
}

function keyOf({ id, what }: Figure): string {
  return `${id} ${what}`;
}
