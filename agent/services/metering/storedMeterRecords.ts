/** Encodes and decodes `meter-records.json`, which holds each meter's observations and the losses of energy. */
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { HOURS_PER_DAY, type Observations } from "../../core/metering/observations.ts";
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

/** The oldest losses beyond this number are dropped, which bounds the file and the status. */
export const MAX_LOSSES = 200;
const MAX_REGISTERS = 2;

const isWhole: Test = (value) => Number.isSafeInteger(value) && Number(value) >= 0;
const isUncounted = object({ since: orNull(isWhole) }, "leastWh hours seenWh assumedWh unknown");
const isRegister = object(
  {
    uncounted: isUncounted,
    usualW: listOf(orNull(isNumber), HOURS_PER_DAY),
    acceptedWh: isWhole,
    jumpWh: (value) => value === undefined || isNumber(value),
  },
  "shownWh",
);
const isObserved = object(
  {
    powerW: orNull(isNumber),
    repeated: orNull(object({ since: isWhole }, "dailyWh")),
    at: isWhole,
    stale: isWhole,
    jumped: listOf(isNumber, MAX_REGISTERS),
    isYield: isFlag,
    registers: listOf(isRegister, MAX_REGISTERS),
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
    MAX_LOSSES,
  ),
});

export function encodeRecords(records: StoredRecords): Uint8Array {
  return new TextEncoder().encode(`${JSON.stringify(records)}\n`);
}

/** Decodes the records, or returns null if the bytes are damaged. */
export function decodeRecords(bytes: Uint8Array): StoredRecords | null {
  return parsed(bytes, isStored);
}
