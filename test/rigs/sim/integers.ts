/** The checkers' own rounding, minimum and maximum, so that they do not share a bug with the production code. */

export function down(value: bigint, by: bigint): bigint {
  return (value - (((value % by) + by) % by)) / by;
}

export function up(value: bigint, by: bigint): bigint {
  return down(value + by - 1n, by);
}

export function lowest(...values: readonly bigint[]): bigint {
  return values.toSorted((one, other) => Number(one - other))[0]!;
}

export function highest(...values: readonly bigint[]): bigint {
  return values.toSorted((one, other) => Number(other - one))[0]!;
}
