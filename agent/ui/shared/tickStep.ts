/** Chooses the distance between the grid lines of a chart. */

/** Returns the smallest step of 1, 2 or 5 times a power of ten that divides a range into at most `most` parts. */
export function tickStep(range: number, most: number): number {
  const power = 10 ** Math.floor(Math.log10(range / most));
  return power * ([1, 2, 5].find((factor) => factor * power >= range / most) ?? 10);
}
