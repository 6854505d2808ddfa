/** What `Math` does for numbers, for `bigint`. */

/** @param values at least one @returns the smallest */
export function least(...values: readonly bigint[]): bigint {
  let found = values[0] ?? 0n;
  for (const value of values) if (value < found) found = value;
  return found;
}

/** @param values at least one @returns the greatest */
export function greatest(...values: readonly bigint[]): bigint {
  return -least(...values.map((value) => -value));
}

/** @param value of either sign @param by above 0 @returns the quotient, rounded towards −∞ */
export function floorDivided(value: bigint, by: bigint): bigint {
  return value / by - (value % by < 0n ? 1n : 0n);
}

/** @param value of either sign @param by above 0 @returns the quotient, rounded towards +∞ */
export function ceilDivided(value: bigint, by: bigint): bigint {
  return -floorDivided(-value, by);
}

/** @param sums are changed @param key of one, which is 0 where there is none @param amount to add to it */
export function addTo<Key>(sums: Map<Key, bigint>, key: Key, amount: bigint): void {
  sums.set(key, (sums.get(key) ?? 0n) + amount);
}
