/**
 * The formulas behind `quorum.ts`, without its check of the number of voters. The first screen of the web UI needs them,
 * and has no room for the error classes.
 */

/** Returns f for a valid number of voters. */
export function faultyAmong(voterCount: number): number {
  return Math.floor((voterCount - 1) / 3);
}

/** Returns q for a valid number of voters. */
export function quorumAmong(voterCount: number): number {
  return Math.ceil((voterCount + faultyAmong(voterCount) + 1) / 2);
}
