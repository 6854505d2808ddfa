/** Defines one row of `npm run bench`, and the options that a measurement receives. */

/** `quick` has shorter runs and smaller streets. `smoke` only shows that a measurement works; its figures mean nothing. */
export type Size = "whole" | "quick" | "smoke";

export type Run = {
  readonly size: Size;
  /** The path of a built `dist/edso.js`, which may be from an earlier release. */
  readonly program: string;
  /** The oldest program of this run. It writes the stored data that all programs of the run must open. */
  readonly oldestProgram: string;
  /** Receives a line of progress. */
  readonly tell: (line: string) => void;
};

/** The names of the targets, in the order of the table. `--only` takes them. */
export const TARGETS = [
  "first-visit",
  "bills",
  "payments",
  "backup",
  "new-card",
  "proof",
  "tenant",
  "stopped-site",
  "home-card",
  "home-memory",
  "estimate",
  "start",
  "old-day",
  "dues",
  "history",
  "year-memory",
  "commands",
  "memory",
  "wake-ups",
  "idle",
  "idle-auto",
  "idle-crowd",
  "round",
  "recalls",
  "growth",
  "card",
  "traffic",
  "sizes",
  "bus",
  "crowd",
  "page",
] as const;

export type Target = (typeof TARGETS)[number];

export type Ratio = readonly [
  what: string,
  measured: number,
  baseline: number,
  atMost: number,
  unit?: string,
];

export type Figure = {
  readonly id: Target;
  /** The key of the stored table. */
  readonly what: string;
  readonly unit: string;
  /** Null if the figure could not be measured on this machine. The baseline then says why. */
  readonly value: number | null;
  /** Null means that the row has no target. */
  readonly target: { readonly atMost: number } | { readonly atLeast: number } | null;
  /** The value of the earlier release in the same run, if `--against` named one. */
  readonly earlier?: number | null;
  /** A description of what was measured for comparison in the same run. */
  readonly baseline: string;
};

/** Returns a figure that is the ratio of two measurements in the same unit. */
export function ratioFigure(id: Target, [what, measured, base, atMost, unit = "ms"]: Ratio): Figure {
  const baseline = `${rounded(measured)} vs. ${rounded(base)} ${unit}`;
  return { id, what, unit: "×", value: measured / base, target: { atMost }, baseline };
}

/** Rounds to three significant digits, but keeps all digits before the decimal point. */
export function rounded(value: number): number {
  return Math.abs(value) >= 100 ? Math.round(value) : Number(value.toPrecision(3));
}
