/**
 * Decodes registers into values. A cumulative value is the floor of its exact value, calculated with integers
 * only. A float is an integer times a power of two, so nothing is rounded before the floor. A value that the
 * meter does not know is reported as absent, never as zero.
 */

import { quantityFacts } from "../definition/quantity.ts";
import {
  type AbsentMarker,
  type IdentityPlace,
  type MeterRegister,
  placeCount,
  type RegisterPlace,
  registerCount,
  signOf,
  termsOf,
  WORD_BITS,
  type WordOrder,
} from "../definition/register.ts";
import { DriverError } from "../driverError.ts";
import { addExact, type ExactValue, exactFloat, type FloatReason, scaleByTen } from "./exact.ts";

const MILLI = 1000n;
/** More than any household meter counts in its lifetime. A larger value is treated as garbage. */
export const MAX_CUMULATIVE = 10n ** 15n;
/**
 * Maximum magnitude of a scale factor.
 *
 * @source SunSpec Device Information Model Specification V1.1, section 6.5.2
 */
const MAX_SCALE_EXPONENT = 10;
/** The NaN of a 32-bit float, which some meters also return in integer registers. */
const NAN32 = 0xffc0_0000n;
const SCALE_NOT_IMPLEMENTED = -0x8000;
/**
 * The characters allowed in text from a meter. Control characters are excluded, because the text is printed
 * to terminals and logs.
 */
const PRINTABLE = /^[\x20-\x7e]*$/;

/** An exact factor, as numerator and denominator. */
export type Fraction = readonly [times: bigint, per: bigint];

/** The reason why a register has no value. */
export type AbsentReason = "marker" | FloatReason | "negative" | "out-of-range" | "scale-factor";

/** The decoded content of one register. */
export type DecodedValue =
  | {
      readonly kind: "cumulative";
      /** The floor of the exact value, in the quantity's unit. */
      readonly value: bigint;
      /** The register's resolution at this value, in thousandths of the unit, rounded up. */
      readonly resolutionMilli: number;
    }
  | { readonly kind: "number"; readonly value: number }
  | { readonly kind: "absent"; readonly reason: AbsentReason };

/** The sum of a value's terms, both exact and as a double, with the exponent of its scale factor. */
type Terms = {
  readonly exact: ExactValue;
  readonly number: number;
  readonly exponent: number;
};

/**
 * Decodes one measured value into the quantity's unit, or returns why it is absent.
 *
 * @param words the raw registers, 0 to 65535 each, in the order of `termsOf`: the value, the terms to add,
 *   the terms to subtract and the scale factor
 * @param ratio the CT and VT ratio, if the meter does not apply it; the default is 1
 * @throws DriverError `DRIVER_BAD_ANSWER` if the number of words does not match the value
 */
export function decodeRegister(
  register: MeterRegister,
  words: readonly number[],
  wordOrder: WordOrder,
  ratio: Fraction = [1n, 1n],
): DecodedValue {
  const terms = sumOfTerms(register, words, wordOrder);
  if (typeof terms === "string") return { kind: "absent", reason: terms };

  // The factor and the ratio stay one fraction, so that a counter is divided only once.
  const scale = scaleOf(register.toUnit ?? 1);
  const times = scale[0] * ratio[0];
  const per = scale[1] * ratio[1];

  // Only counters must be exact. Subtracting from 0 avoids the negative zero that a minus sign would give.
  if (quantityFacts(register.quantity).kind !== "cumulative") {
    const scaled = scaledNumber((terms.number * Number(times)) / Number(per), terms.exponent);
    return { kind: "number", value: signOf(register) === -1 ? 0 - scaled : scaled };
  }

  // Division of integers rounds towards zero, which is the floor only because the sign is removed first.
  const { numerator, denominator, stepNumerator } = scaleByTen(terms.exact, terms.exponent);
  if (numerator < 0n && register.magnitude !== true) return { kind: "absent", reason: "negative" };
  const value = ((numerator < 0n ? -numerator : numerator) * times) / (denominator * per);
  if (value > MAX_CUMULATIVE) return { kind: "absent", reason: "out-of-range" };

  // The resolution is rounded up, so that a sample never claims more precision than its register has.
  const step = stepNumerator * times * MILLI;
  const whole = denominator * per;
  return { kind: "cumulative", value, resolutionMilli: Number((step + whole - 1n) / whole) };
}

/**
 * Decodes an unsigned integer, such as a serial number. Returns null if the meter marks it as absent.
 *
 * @param place a location with an integer type
 * @throws DriverError `DRIVER_BAD_ANSWER`
 */
export function decodeWhole(
  place: RegisterPlace,
  words: readonly number[],
  wordOrder: WordOrder,
): bigint | null {
  const exact = decodeExact(place, words, wordOrder);
  return typeof exact === "string" || exact.denominator !== 1n ? null : exact.numerator;
}

/** Decodes the number in a settings register. Returns null if it is absent. */
export function decodeNumber(
  place: RegisterPlace,
  words: readonly number[],
  wordOrder: WordOrder,
): number | null {
  const exact = decodeExact(place, words, wordOrder);
  return typeof exact === "string" ? null : toNumber(place, words, wordOrder, exact);
}

/**
 * Decodes a serial number or model code into digits or trimmed text. Returns null if it is absent, empty or
 * not printable.
 *
 * @throws DriverError `DRIVER_BAD_ANSWER`
 */
export function decodeIdentity(
  place: IdentityPlace,
  words: readonly number[],
  wordOrder: WordOrder,
): string | null {
  const { type } = place;
  if (type !== "text") return decodeWhole({ ...place, type }, words, wordOrder)?.toString() ?? null;
  if (words.length !== placeCount(place))
    throw new DriverError("DRIVER_BAD_ANSWER", { type, words: words.length });

  const isPacked = place.characters !== "one-a-register";
  const codes = words.flatMap((word) => (isPacked ? [word >> 8, word & 0xff] : [word & 0xff]));

  // A text that is shorter than its registers is padded with zeros or spaces.
  const end = codes.indexOf(0);
  const text = String.fromCharCode(...(end < 0 ? codes : codes.slice(0, end))).trim();
  return text !== "" && PRINTABLE.test(text) ? text : null;
}

/** Returns a decoded serial number, or null if it is 0, which meters report when none is stored. */
export function unlessZero(serial: string | null): string | null {
  return serial === null || /^0+$/.test(serial) ? null : serial;
}

/** Converts a `toUnit` factor that `defineMeter` has accepted into an exact fraction. */
export function scaleOf(toUnit: number): Fraction {
  return toUnit >= 1 ? [BigInt(Math.round(toUnit)), 1n] : [1n, BigInt(Math.round(1 / toUnit))];
}

function sumOfTerms(
  register: MeterRegister,
  words: readonly number[],
  wordOrder: WordOrder,
): Terms | AbsentReason {
  const { plus = [], minus = [], scaleFactorAt } = register;
  const places = termsOf(register);
  const expected = places.reduce((sum, place) => sum + registerCount(place.type), 0);
  if (words.length !== expected)
    throw new DriverError("DRIVER_BAD_ANSWER", { type: register.type, words: words.length });

  const exponent = scaleFactorAt === undefined ? 0 : scaleExponent(words.at(-1) ?? 0);
  if (exponent === null) return "scale-factor";

  // One absent term makes the whole value absent, because a partial sum would look like a valid, wrong value.
  const size = registerCount(register.type);
  let sum: Terms | null = null;
  for (let index = 0; index <= plus.length + minus.length; index++) {
    const own = words.slice(index * size, (index + 1) * size);
    const exact = decodeExact(register, own, wordOrder);
    if (typeof exact === "string") return exact;

    const sign = index > plus.length ? -1 : 1;
    const number = toNumber(register, own, wordOrder, exact);
    sum =
      sum === null
        ? { exact, number, exponent }
        : { exact: addExact(sum.exact, exact, sign), number: sum.number + sign * number, exponent };
  }
  return sum ?? "marker";
}

/**
 * Returns the power of ten in a scale factor register, or null if it is not implemented or out of range. The
 * value is then unknown, not unscaled.
 */
function scaleExponent(word: number): number | null {
  const exponent = word >= 0x8000 ? word - 0x10000 : word;
  if (exponent === SCALE_NOT_IMPLEMENTED || Math.abs(exponent) > MAX_SCALE_EXPONENT) return null;
  return exponent;
}

function scaledNumber(value: number, exponent: number): number {
  return exponent < 0 ? value / 10 ** -exponent : value * 10 ** exponent;
}

function decodeExact(
  place: RegisterPlace,
  words: readonly number[],
  wordOrder: WordOrder,
): ExactValue | AbsentReason {
  const raw = rawBits(place, words, wordOrder);
  const bits = words.length * WORD_BITS;
  switch (place.type) {
    case "f32":
    case "f64":
      return exactFloat(raw, place.type);
    case "u16":
    case "u32":
    case "u64":
    case "i16":
    case "i32":
    case "i64": {
      if (place.absent?.some((marker) => isMarker(marker, raw, bits)) === true) return "marker";
      const numerator = place.type.startsWith("u") ? raw : BigInt.asIntN(bits, raw);
      return { numerator, denominator: 1n, stepNumerator: 1n };
    }
    default:
      return place.type satisfies never;
  }
}

function isMarker(marker: AbsentMarker, raw: bigint, bits: number): boolean {
  const half = 1n << BigInt(bits - 1);
  switch (marker) {
    case "all-ones":
      return raw === half * 2n - 1n;
    case "greatest":
      return raw === half - 1n;
    case "least":
      return raw === half;
    case "zero":
      return raw === 0n;
    case "nan32":
      return raw === NAN32 || raw >> 32n === NAN32;
    default:
      return marker satisfies never;
  }
}

function rawBits({ type }: RegisterPlace, words: readonly number[], wordOrder: WordOrder): bigint {
  if (words.length !== registerCount(type))
    throw new DriverError("DRIVER_BAD_ANSWER", { type, words: words.length });
  const ordered = wordOrder === "most-significant-first" ? words : [...words].reverse();
  return ordered.reduce((bits, word) => (bits << BigInt(WORD_BITS)) | BigInt(word), 0n);
}

/** Returns the nearest double. For a float register this is exactly the stored number. */
function toNumber(
  place: RegisterPlace,
  words: readonly number[],
  wordOrder: WordOrder,
  exact: ExactValue,
): number {
  if (place.type !== "f32" && place.type !== "f64") return Number(exact.numerator);
  const view = new DataView(new ArrayBuffer(8));
  view.setBigUint64(0, rawBits(place, words, wordOrder) << (place.type === "f32" ? 32n : 0n));
  return place.type === "f32" ? view.getFloat32(0) : view.getFloat64(0);
}
