/** The equivalents of `Math` functions for `bigint`. */

/** Returns the smallest of one or more values. */
export function least(...values: readonly bigint[]): bigint {
  return leastOf(values);
}

/** Returns the largest of one or more values. */
export function greatest(...values: readonly bigint[]): bigint {
  return greatestOf(values);
}

/** Like {@link least}, for a list that may be too long to pass as arguments. */
export function leastOf(values: readonly bigint[]): bigint {
  let found = values[0] ?? 0n;
  for (const value of values) if (value < found) found = value;
  return found;
}

/** Like {@link greatest}, for a list that may be too long to pass as arguments. */
export function greatestOf(values: readonly bigint[]): bigint {
  let found = values[0] ?? 0n;
  for (const value of values) if (value > found) found = value;
  return found;
}

/** Divides by a positive number and rounds towards −∞. */
export function floorDivided(value: bigint, by: bigint): bigint {
  return (value < 0n ? value - by + 1n : value) / by;
}

/** Divides by a positive number and rounds towards +∞. */
export function ceilDivided(value: bigint, by: bigint): bigint {
  return (value > 0n ? value + by - 1n : value) / by;
}

/** Divides by a positive number, and rounds halves away from zero. */
export function roundDivided(value: bigint, by: bigint): bigint {
  return (2n * value + (value < 0n ? -by : by)) / (2n * by);
}

/** Adds `amount` to the entry for `key`, modifying the map. A missing entry counts as 0. */
export function addTo<Key>(sums: Map<Key, bigint>, key: Key, amount: bigint): void {
  sums.set(key, (sums.get(key) ?? 0n) + amount);
}
