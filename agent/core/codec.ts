/**
 * Canonical dag-cbor, and small decoders that turn untrusted CBOR into typed values. Every message has
 * exactly one encoding: input is rejected unless re-encoding it gives the same bytes.
 *
 * @source https://ipld.io/specs/codecs/dag-cbor/spec/ ("Strictness")
 */
import * as dagCbor from "@ipld/dag-cbor";
import { equalBytes } from "./bytes.ts";
import { AgentError } from "./errors.ts";
import { type Hash, hashBytes, hashFromBytes } from "./hash.ts";
import {
  type IntervalIndex,
  intervalIndex,
  type MicroCoins,
  microCoins,
  type PricePerKwh,
  pricePerKwh,
  type Wh,
  wh,
} from "./units.ts";
import { accept, reject, type Verdict } from "./verdict.ts";

/** The values that a message can contain. Floats, maps and tags are not allowed. */
export type Cbor = null | boolean | number | bigint | string | Uint8Array | readonly Cbor[];

/**
 * Converts a decoded CBOR value to a `T`.
 *
 * @throws CodecError `CODEC_SHAPE` if the value has a different shape
 */
export type Decoder<T> = (value: unknown) => T;

/** Codes of {@link CodecError}. */
export type CodecErrorCode = "CODEC_SHAPE";

/** The codes with which {@link decode} rejects input. */
export type DecodeRefusal = "MESSAGE_TOO_LONG" | "NOT_CBOR" | "NOT_CANONICAL" | "BAD_SHAPE";

/** The maximum nesting depth. A block, the most deeply nested message, has 11 levels. */
const MAX_DEPTH = 16;

/** The maximum energy in a message or block, in Wh. No meter, member or street comes close to it. */
export const MAX_WH = 2n ** 62n;

/** CBOR can represent the integers from minus this value up to, but not including, this value. */
const CBOR_INTEGER_LIMIT = 2n ** 64n;

/** The maximum price, a million ledger units per kWh. No real price comes close to it. */
export const MAX_PRICE = 10n ** 12n;
/**
 * The maximum magnitude of any account balance or entry, in micro-units. It is the range of a signed 64-bit
 * integer.
 */
export const MAX_COINS = 2n ** 63n - 1n;

/** Thrown when a CBOR value does not have the shape that its decoder expects. */
export class CodecError extends AgentError<CodecErrorCode> {}

/** Returns the canonical encoding of `value`. */
export function encode(value: Cbor): Uint8Array {
  // For some lengths the library returns a Node Buffer, whose `slice` shares memory instead of copying.
  return new Uint8Array(dagCbor.encode(value));
}

/**
 * Decodes untrusted bytes into the shape that `decoder` expects. Input longer than `maxBytes` is rejected.
 */
export function decode<T>(
  bytes: Uint8Array,
  decoder: Decoder<T>,
  maxBytes: number,
): Verdict<T, DecodeRefusal> {
  if (bytes.length > maxBytes) return reject("MESSAGE_TOO_LONG", `${bytes.length} > ${maxBytes} bytes`);
  const parsed = decodeCanonical(bytes);
  if (parsed.kind !== "accept") return parsed;
  try {
    return accept(decoder(parsed.value));
  } catch (error) {
    if (error instanceof CodecError) return reject("BAD_SHAPE", error.message);
    throw error;
  }
}

/** Returns a decoder for an integer in [0, max]. */
export function count(max: number = Number.MAX_SAFE_INTEGER): Decoder<number> {
  return (value) => {
    if (typeof value !== "number" || !Number.isSafeInteger(value) || value < 0 || value > max)
      throw shape("count", value);
    return value;
  };
}

/** Returns a decoder that reads an integer in [min, max] as a `bigint`. */
export function integer(min: bigint, max: bigint): Decoder<bigint> {
  return (value) => {
    if (typeof value !== "bigint" && !Number.isSafeInteger(value)) throw shape("integer", value);
    const whole = BigInt(value as number | bigint);
    if (whole < min || whole > max) throw shape("integer", value);
    return whole;
  };
}

/** Returns a decoder for a byte string of `min` to `max` bytes. */
export function bytes(min: number, max: number = min): Decoder<Uint8Array> {
  return (value) => {
    if (!(value instanceof Uint8Array) || value.length < min || value.length > max)
      throw shape("bytes", value);
    return value;
  };
}

/** Returns a decoder for a string of at most `max` UTF-16 code units that matches `pattern`. */
export function text(max: number, pattern?: RegExp): Decoder<string> {
  return (value) => {
    if (typeof value !== "string" || value.length > max) throw shape("text", value);
    if (pattern !== undefined && !pattern.test(value)) throw shape("text", value);
    return value;
  };
}

/** Returns a decoder that accepts only the given values. */
export function oneOf<const T extends string | number | boolean | null>(options: readonly T[]): Decoder<T> {
  return (value) => {
    const found = options.find((option) => option === value);
    if (found === undefined) throw shape("oneOf", value);
    return found;
  };
}

/** Returns a decoder for a list of at most `max` elements. */
export function list<T>(item: Decoder<T>, max: number): Decoder<readonly T[]> {
  return (value) => {
    if (!Array.isArray(value) || value.length > max) throw shape("list", value);
    return value.map(item);
  };
}

/** Returns a decoder for an array with exactly one element per given decoder. */
export function tuple<const T extends readonly unknown[]>(
  ...items: { [K in keyof T]: Decoder<T[K]> }
): Decoder<T> {
  return (value) => {
    if (!Array.isArray(value) || value.length !== items.length)
      throw shape(`tuple of ${items.length}`, value);
    return items.map((item: Decoder<unknown>, index) => item(value[index])) as unknown as T;
  };
}

/**
 * Returns a decoder for a tuple that later protocol versions have extended, as written by {@link withOptionalFields}.
 * Without the added fields, the tuple keeps its original encoding.
 *
 * @param first the original number of fields
 * @param items a decoder for each field; those of the added fields must accept null
 */
export function extensibleTuple<const T extends readonly unknown[]>(
  first: number,
  ...items: { [K in keyof T]: Decoder<T[K]> }
): Decoder<T> {
  return (value) => {
    const fits = Array.isArray(value) && value.length >= first && value.length <= items.length;
    if (!fits || (value.length > first && value.at(-1) === null)) throw shape(`tuple of ${first}`, value);
    return items.map((item: Decoder<unknown>, index) => item(value[index] ?? null)) as unknown as T;
  };
}

/**
 * Appends the fields that later protocol versions added to a tuple's original fields. Trailing nulls among
 * the added fields are omitted.
 */
export function withOptionalFields(first: readonly Cbor[], ...added: readonly Cbor[]): Cbor {
  return [...first, ...added.slice(0, added.findLastIndex((field) => field !== null) + 1)];
}

/** Returns a decoder that also accepts null. */
export function nullable<T>(inner: Decoder<T>): Decoder<T | null> {
  return (value) => (value === null ? null : inner(value));
}

/** Decodes a non-negative amount of energy. */
export const energy: Decoder<Wh> = branded(integer(0n, MAX_WH), wh);

/** Decodes an amount of energy that may be negative. */
export const signedEnergy: Decoder<Wh> = branded(integer(-MAX_WH, MAX_WH), wh);

/** Decodes energy in the ledger state, where sums are limited only by {@link saturated}. */
export const stateEnergy: Decoder<Wh> = branded(integer(-CBOR_INTEGER_LIMIT, CBOR_INTEGER_LIMIT - 1n), wh);

/** Clamps an amount in Wh to the range that CBOR can encode. */
export function saturated(amount: bigint): Wh {
  return wh(
    amount < -CBOR_INTEGER_LIMIT
      ? -CBOR_INTEGER_LIMIT
      : amount >= CBOR_INTEGER_LIMIT
        ? CBOR_INTEGER_LIMIT - 1n
        : amount,
  );
}

/** Decodes a price that may be negative. */
export const signedPrice: Decoder<PricePerKwh> = branded(integer(-MAX_PRICE, MAX_PRICE), pricePerKwh);

/** Decodes a non-negative price. */
export const price: Decoder<PricePerKwh> = branded(integer(0n, MAX_PRICE), pricePerKwh);

/** Decodes a non-negative amount of money. */
export const coins: Decoder<MicroCoins> = branded(integer(0n, MAX_COINS), microCoins);

/** Decodes an amount of money that may be negative. */
export const signedCoins: Decoder<MicroCoins> = branded(integer(-MAX_COINS, MAX_COINS), microCoins);

/** Decodes an interval index. */
export const interval: Decoder<IntervalIndex> = branded(count(), intervalIndex);

/** Decodes a 32-byte digest. */
export const hash: Decoder<Hash> = branded(bytes(32), hashFromBytes);

/** Converts a digest to its CBOR value. */
export function cborHash(value: Hash): Uint8Array {
  return hashBytes(value);
}

/** Creates the error that a decoder throws when `value` does not have the `expected` shape. */
export function shape(expected: string, value: unknown): CodecError {
  const seen = value === null ? "null" : Array.isArray(value) ? `array of ${value.length}` : typeof value;
  return new CodecError("CODEC_SHAPE", { expected, seen });
}

function branded<Plain, T>(plain: Decoder<Plain>, brand: (value: Plain) => T): Decoder<T> {
  return (value) => brand(plain(value));
}

/** Decides every input that the one-pass decoder does not handle: rare valid values, and all invalid bytes. */
function decodeCanonical(encoded: Uint8Array): Verdict<unknown, DecodeRefusal> {
  if (nestsTooDeep(encoded)) return reject("BAD_SHAPE", `deeper than ${MAX_DEPTH} levels`);
  try {
    const value: unknown = dagCbor.decode(encoded);
    const isCanonical = equalBytes(dagCbor.encode(value), encoded);
    return isCanonical ? accept(value) : reject("NOT_CANONICAL");
  } catch (error) {
    return reject("NOT_CBOR", error instanceof Error ? error.message : undefined);
  }
}

/**
 * Checks the nesting depth before the library decodes the input, because the library's cost grows with depth
 * times size. All other faults in the input are left to the library.
 */
function nestsTooDeep(encoded: Uint8Array): boolean {
  // Each entry counts the items that an enclosing list, map or tag still expects.
  const open: number[] = [];
  for (let at = 0; at < encoded.length;) {
    // RFC 8949, section 3: the upper three bits are the major type, and the lower five give the argument or
    // its size.
    const head = encoded[at] ?? 0;
    const major = head >> 5;
    const short = head & 31;
    if (short > 27) return false;
    const argumentBytes = short < 24 ? 0 : 2 ** (short - 24);
    const argument = argumentBytes === 0 ? short : bigEndian(encoded, at + 1, at + 1 + argumentBytes);

    // Strings (types 2 and 3) are skipped, because their bytes could look like nested items.
    at += 1 + argumentBytes + (major === 2 || major === 3 ? argument : 0);

    // Only lists (4), maps (5) and tags (6) contain further items.
    const items = major === 4 ? argument : major === 5 ? 2 * argument : major === 6 ? 1 : 0;
    if (items > 0 && open.push(items) > MAX_DEPTH) return true;
    if (items === 0) closeFinished(open);
  }

  return false;
}

/** Counts one finished item against the innermost open array, and closes every array that this completes. */
function closeFinished(open: number[]): void {
  for (let left = open.pop(); left !== undefined; left = open.pop()) {
    if (left > 1) {
      open.push(left - 1);
      return;
    }
  }
}

function bigEndian(digits: Uint8Array, from: number, to: number): number {
  let value = 0;
  for (let at = from; at < Math.min(to, digits.length); at += 1) value = value * 256 + (digits[at] ?? 0);
  return value;
}
