/** Encodes and decodes `meter-records.json`, which holds each meter's observations and the losses of energy. */
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import type { Observations } from "../../core/metering/observations.ts";
import {
  ENERGIES,
  isFlag,
  isNumber,
  listOf,
  METER,
  object,
  oneOf,
  orNull,
  parsed,
  type Test,
} from "./storedShapes.ts";

/** A meter and its observations. */
export type MeterRecord = Pick<CounterMismatch, "point" | "meter" | "role" | "serial"> & {
  readonly observed: Observations;
};

/** The contents of the file. */
export type StoredRecords = {
  readonly meters: readonly MeterRecord[];
  readonly losses: readonly CounterMismatch[];
};

const isWhole: Test = (value) => Number.isSafeInteger(value) && Number(value) >= 0;
const isUncounted = object({ since: orNull(isWhole) }, "leastWh hours seenWh assumedWh unknown");
const isRegister = object(
  { uncounted: isUncounted, usualW: listOf(orNull(isNumber)), acceptedWh: isWhole },
  "shownWh",
);
const isObserved = object(
  {
    powerW: orNull(isNumber),
    repeated: orNull(object({ since: isWhole }, "dailyWh")),
    at: isWhole,
    stale: isWhole,
    jumped: listOf(isNumber),
    isYield: isFlag,
    registers: listOf(isRegister),
  },
  "stepWh",
);
const isStored = object({
  meters: listOf(object({ ...METER, observed: isObserved })),
  losses: listOf(
    object({
      ...METER,
      ...ENERGIES,
      cause: object({ kind: oneOf("uncounted") }),
      sinceMs: isWhole,
      untilMs: isWhole,
    }),
  ),
});

export function encodeRecords(records: StoredRecords): Uint8Array {
  return new TextEncoder().encode(`${JSON.stringify(records)}\n`);
}

/** Decodes the records, or returns null if the bytes are damaged. */
export function decodeRecords(bytes: Uint8Array): StoredRecords | null {
  return parsed(bytes, isStored);
}
