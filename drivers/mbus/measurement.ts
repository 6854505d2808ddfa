/**
 * Interprets the VIF and VIFEs of the records that an electricity meter sends, as far as the standard defines
 * them. What a subunit or a manufacturer's VIFE means is left to `makers.ts`.
 *
 * @source EN 13757-3; The M-Bus: A Documentation, Rev. 4.8, sections 8.4.3 to 8.4.5
 */
import { type ExactValue, scaleByTen } from "../reading/exact.ts";
import type { DataRecord } from "./records.ts";

/** The direction of energy or power. */
export type Direction = "import" | "export";

/** A record that holds an energy, a power, a voltage or a current. */
export type Measurement = Omit<DataRecord, "codes" | "value"> & {
  readonly unit: "Wh" | "W" | "V" | "A";
  /** The value in `unit`, or null if the meter marks it as invalid. */
  readonly value: ExactValue | null;
  /** True if the meter says that it does not have this value. */
  readonly isAbsent: boolean;
  /** The direction, if a standard VIFE states it. */
  readonly direction: Direction | null;
  /** The phase from 1 to 3, if a standard VIFE states it. */
  readonly phase: number | null;
  /** The manufacturer's own VIFEs, or null if there are none. */
  readonly makerCodes: readonly number[] | null;
  /** True if a VIFE makes the value something else, such as a limit or an amount for each pulse. */
  readonly isModified: boolean;
};

type Extensions = Pick<Measurement, "direction" | "phase" | "makerCodes" | "isModified"> & {
  readonly exponent: number;
  readonly error: number;
};

/** Each range of codes gives a unit, and the power of ten of its first code. */
const UNITS = [
  { table: null, first: 0x00, last: 0x07, unit: "Wh", exponent: -3 },
  { table: null, first: 0x28, last: 0x2f, unit: "W", exponent: -3 },
  { table: 0x7b, first: 0x00, last: 0x01, unit: "Wh", exponent: 5 },
  { table: 0x7b, first: 0x28, last: 0x29, unit: "W", exponent: 5 },
  { table: 0x7d, first: 0x40, last: 0x4f, unit: "V", exponent: -9 },
  { table: 0x7d, first: 0x50, last: 0x5f, unit: "A", exponent: -12 },
] as const;
const VIFE = {
  lastError: 0x1f,
  noData: 0x15,
  forward: 0x3b,
  backward: 0x3c,
  firstFactor: 0x70,
  factorOne: 0x76,
  lastFactor: 0x77,
  secondTable: 0x7c,
  thousand: 0x7d,
  manufacturer: 0x7f,
} as const;

/** Returns what a record measures, or null if it is not one of the units of {@link Measurement}. */
export function measurementOf({ codes, value, ...record }: DataRecord): Measurement | null {
  for (const { table, first, last, unit, exponent } of UNITS) {
    if (table !== null && codes[0] !== table) continue;
    const [code = -1, ...vifes] = table === null ? codes : codes.slice(1);
    if (code < first || code > last) continue;
    const { exponent: correction, error, ...extensions } = extensionsOf(vifes);
    const scaled =
      value === null || error !== 0 ? null : scaleByTen(value, exponent + code - first + correction);
    return { ...record, ...extensions, unit, value: scaled, isAbsent: error === VIFE.noData };
  }
  return null;
}

function extensionsOf([code, ...rest]: readonly number[]): Extensions {
  const none = { direction: null, phase: null, makerCodes: null, isModified: false, exponent: 0, error: 0 };
  if (code === undefined) return none;

  // These two codes change the meaning of what follows, so they are handled before the rest is interpreted. All later
  // codes are the manufacturer's, or the next code is from the second table (EN 13757-3).
  if (code === VIFE.manufacturer) return { ...none, makerCodes: rest };
  if (code === VIFE.secondTable) {
    const [phase = 0, ...others] = rest;
    return { ...extensionsOf(others), ...(phase >= 1 && phase <= 3 ? { phase } : { isModified: true }) };
  }

  // The code 0 means "no error", and must not hide an error that follows it.
  const later = extensionsOf(rest);
  if (code <= VIFE.lastError) return { ...later, error: code || later.error };

  // A record with two directions is neither import nor export.
  if (code === VIFE.forward || code === VIFE.backward) {
    const direction = code === VIFE.forward ? "import" : "export";
    return { ...later, direction, isModified: later.isModified || later.direction !== null };
  }

  // Correction factors multiply, so their exponents add up. Any other code may change what the value means, and marks
  // the record as one that is not used.
  if (code >= VIFE.firstFactor && code <= VIFE.lastFactor)
    return { ...later, exponent: later.exponent + code - VIFE.factorOne };
  return code === VIFE.thousand ? { ...later, exponent: later.exponent + 3 } : { ...later, isModified: true };
}
