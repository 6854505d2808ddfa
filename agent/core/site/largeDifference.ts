/**
 * Says when a site's metering difference is too large to come from wiring losses and the meters' tolerance.
 *
 * @source docs/reference/doubts.md, "Causes"
 */

/** A smaller difference costs less than any bill would wait for, and meters with coarse counters can cause it. */
const LEAST_WH = 1_000n;

/** Returns true for a difference, in either direction, of more than a tenth of the metered consumption and 1 kWh. */
export function isLargeDifference(differenceWh: bigint, consumedWh: bigint): boolean {
  const size = differenceWh < 0n ? -differenceWh : differenceWh;
  return size > LEAST_WH && size * 10n > consumedWh;
}
