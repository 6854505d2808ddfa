/**
 * Encodes and decodes `meter-records.json`, which holds each meter's observations, the losses and excesses of energy,
 * the meters' directions, the dropped gaps and the withdrawals of readings.
 */
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import type { IntervalRun } from "../../core/metering/droppedGaps.ts";
import type { RegisterHistory } from "../../core/metering/gapAdvance.ts";
import { HOURS_PER_DAY, type Observations } from "../../core/metering/observations.ts";
import type { GeneratorBaseline } from "../../core/metering/uncountedEnergy.ts";
import type { Withdrawal } from "./misdated.ts";
import {
  ENERGIES,
  isFlag,
  isNumber,
  isText,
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
  /** A generator's newest baseline, by which a swap that is reported late is recognised. */
  readonly baseline?: GeneratorBaseline | undefined;
  /** Missing in the records of earlier releases. */
  readonly histories?: readonly RegisterHistory[];
};

/** A gap that the ledger has dropped. `point` is null for the gateway's own home. */
export type DroppedGap = IntervalRun & { readonly point: string | null; readonly noticedAtMs: number };

/** A meter's `invert`, and the first boundary at which the device was read with it. */
export type MeterDirection = Pick<CounterMismatch, "point" | "meter" | "role" | "serial"> & {
  readonly invert: boolean;
  readonly since: number;
  /** True if the meter had no recorded direction before, so that this one may have begun earlier. */
  readonly isFirst?: boolean;
};

/** The time of a direction that was corrected. With `dueAtMs`, it is not reported before then. */
export type ExchangedTime = CounterMismatch & { readonly dueAtMs?: number };

/** The contents of the file. */
export type StoredRecords = {
  readonly meters: readonly MeterRecord[];
  readonly losses: readonly CounterMismatch[];
  /** These are stored apart, because release 0.5.0 would take a loss of this kind for damage. */
  readonly excesses?: readonly CounterMismatch[];
  readonly directions?: readonly MeterDirection[];
  readonly exchanged?: readonly ExchangedTime[];
  readonly dropped?: readonly DroppedGap[];
  readonly withdrawals?: readonly Withdrawal[];
};

/** The oldest losses and dropped gaps beyond this number are dropped, which bounds the file and the status. */
export const MAX_LOSSES = 200;
const MAX_REGISTERS = 2;

const isWhole: Test = (value) => Number.isSafeInteger(value) && Number(value) >= 0;
const optional =
  (test: Test): Test =>
  (value) =>
    value === undefined || test(value);
const isUncounted = object({ since: orNull(isWhole) }, "leastWh hours seenWh assumedWh unknown");
const isRegister = object(
  {
    uncounted: isUncounted,
    usualW: listOf(orNull(isNumber), HOURS_PER_DAY),
    acceptedWh: isWhole,
    jumpWh: optional(isNumber),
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
const isBaseline = object({ since: isWhole, until: isWhole, oldWh: isWhole, newWh: isWhole });
const isHistory = object(
  { changedAt: isWhole, earlierAt: isWhole, hasGap: isFlag, peakW: listOf(isNumber, HOURS_PER_DAY) },
  "days",
);
const amountsOf = (kind: string) =>
  listOf(
    object({
      ...METER,
      ...ENERGIES,
      cause: object({ kind: oneOf(kind) }),
      sinceMs: isWhole,
      untilMs: isWhole,
      dueAtMs: optional(isWhole),
    }),
    MAX_LOSSES,
  );
const isStored = object({
  meters: listOf(
    object({
      ...METER,
      observed: isObserved,
      baseline: optional(isBaseline),
      histories: optional(listOf(isHistory, MAX_REGISTERS)),
    }),
  ),
  losses: amountsOf("uncounted"),
  excesses: optional(amountsOf("overcounted")),
  directions: optional(
    listOf(object({ ...METER, invert: isFlag, since: isWhole, isFirst: optional(isFlag) })),
  ),
  exchanged: optional(amountsOf("exchanged")),
  dropped: optional(listOf(object({ point: orNull(isText) }, "from to noticedAtMs"), MAX_LOSSES)),
  withdrawals: optional(listOf(object({}, "from sequence"))),
});

export function encodeRecords(records: StoredRecords): Uint8Array {
  return new TextEncoder().encode(`${JSON.stringify(records)}\n`);
}

/** Decodes the records, or returns null if the bytes are damaged. */
export function decodeRecords(bytes: Uint8Array): StoredRecords | null {
  return parsed(bytes, isStored);
}
