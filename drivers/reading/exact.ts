/**
 * Represents register values as exact fractions of integers, so that energy is rounded down once, at the end.
 *
 * @source IEEE 754-2019, section 3.4 (binary32, binary64)
 */

/** The reason why a float register does not hold a number. */
export type FloatReason = "not-a-number" | "infinite";

/**
 * The exact value `numerator / denominator`. `stepNumerator / denominator` is the distance to the next value
 * that the register's type can hold.
 */
export type ExactValue = {
  readonly numerator: bigint;
  readonly denominator: bigint;
  readonly stepNumerator: bigint;
};

type FloatLayout = { readonly significandBits: bigint; readonly exponentBits: bigint };

const LAYOUTS: Readonly<Record<"f32" | "f64", FloatLayout>> = {
  f32: { significandBits: 23n, exponentBits: 8n },
  f64: { significandBits: 52n, exponentBits: 11n },
};

/**
 * Converts the bits of an IEEE 754 float, most significant first, into its exact value. For NaN or infinity
 * it returns the reason instead.
 */
export function exactFloat(bits: bigint, type: "f32" | "f64"): ExactValue | FloatReason {
  const { significandBits, exponentBits } = LAYOUTS[type];
  const special = (1n << exponentBits) - 1n;
  const biased = (bits >> significandBits) & special;
  const fraction = bits & ((1n << significandBits) - 1n);
  if (biased === special) return fraction === 0n ? "infinite" : "not-a-number";

  // A normal number has an implicit leading 1. A subnormal one has none, and shares the smallest normal exponent.
  const isNormal = biased > 0n;
  const magnitude = isNormal ? fraction + (1n << significandBits) : fraction;
  const significand = bits >> (significandBits + exponentBits) === 1n ? -magnitude : magnitude;
  const exponent = (isNormal ? biased : 1n) - (special >> 1n) - significandBits;

  // The step is the weight of the significand's last bit, so it grows with the counter.
  return exponent >= 0n
    ? { numerator: significand << exponent, denominator: 1n, stepNumerator: 1n << exponent }
    : { numerator: significand, denominator: 1n << -exponent, stepNumerator: 1n };
}

/** Returns `left + sign * right`, with the coarser of the two resolutions. */
export function addExact(left: ExactValue, right: ExactValue, sign: 1 | -1): ExactValue {
  const leftStep = left.stepNumerator * right.denominator;
  const rightStep = right.stepNumerator * left.denominator;
  const isLeftCoarser = leftStep > rightStep;
  return {
    numerator: left.numerator * right.denominator + BigInt(sign) * right.numerator * left.denominator,
    denominator: left.denominator * right.denominator,
    stepNumerator: isLeftCoarser ? leftStep : rightStep,
  };
}

/** Multiplies a value by ten to the power of `exponent`. */
export function scaleByTen(value: ExactValue, exponent: number): ExactValue {
  const power = 10n ** BigInt(Math.abs(exponent));
  if (exponent < 0) return { ...value, denominator: value.denominator * power };
  return {
    ...value,
    numerator: value.numerator * power,
    stepNumerator: value.stepNumerator * power,
  };
}
