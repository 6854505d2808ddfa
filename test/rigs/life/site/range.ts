/** Compares a figure from the ledger with the range that the truth allows. */

import type { Violation } from "./records.ts";

export type Range = { readonly low: number; readonly high: number; readonly tolerance: number };

/** Returns one violation if the figure is outside the range by more than its tolerance, and none otherwise. */
export function outside(check: string, what: string, figure: number, range: Range): readonly Violation[] {
  const low = range.low - range.tolerance;
  const high = range.high + range.tolerance;
  if (low <= figure && figure <= high) return [];
  return [{ check, detail: `${what}: ${figure}, expected ${Math.ceil(low)} to ${Math.floor(high)}` }];
}

export function exactly(value: number): Range {
  return { low: value, high: value, tolerance: 0 };
}

export function sumOf(values: readonly number[]): number {
  return values.reduce((sum, value) => sum + value, 0);
}
