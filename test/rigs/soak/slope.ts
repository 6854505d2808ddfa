/** Fits a straight line to points by least squares. */

export type Estimate = { readonly value: number; readonly error: number };

/** Returns the slope of at least three points with its standard error, assuming independent deviations. */
export function slopeOf(points: readonly (readonly [x: number, y: number])[]): Estimate {
  const meanX = meanOf(points.map(([x]) => x)).value;
  const meanY = meanOf(points.map(([, y]) => y)).value;
  const sum = (of: (x: number, y: number) => number) =>
    points.reduce((all, [x, y]) => all + of(x - meanX, y - meanY), 0);
  const spread = sum((x) => x * x);
  const value = sum((x, y) => x * y) / spread;
  return { value, error: Math.sqrt(sum((x, y) => (y - value * x) ** 2) / (points.length - 2) / spread) };
}

/** Returns the mean of at least two values with its standard error. */
export function meanOf(values: readonly number[]): Estimate {
  const value = values.reduce((sum, one) => sum + one, 0) / values.length;
  const squares = values.reduce((sum, one) => sum + (one - value) ** 2, 0);
  return { value, error: Math.sqrt(squares / (values.length - 1) / values.length) };
}
