/**
 * Encodes and decodes `counter-checks.json`, which holds each meter's balances and the past mismatches. The format
 * keeps the mismatches that are amounts of energy in `amounts`, and all others in `past`.
 */
import { type Difference, NO_BALANCE } from "../../core/metering/balance.ts";
import { type CounterEvidence, NO_EVIDENCE, SUBJECTS } from "../../core/metering/counterEvidence.ts";
import { type CounterMismatch, isAmount } from "../../core/metering/counterMismatch.ts";
import { flowsOf } from "../../core/metering/counterSpan.ts";
import type { MeterPlace } from "../../core/metering/misplacedMeter.ts";
import {
  ENERGIES,
  isFlag,
  isFlows,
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

/** A meter and its evidence. */
export type CheckedMeter = Pick<CounterMismatch, "point" | "meter" | "role" | "serial"> & {
  readonly definition: string;
  readonly evidence: CounterEvidence;
  readonly own?: MeterPlace["own"];
};

/** The contents of the file. */
export type StoredChecks = {
  readonly balances: readonly CheckedMeter[];
  readonly past: readonly CounterMismatch[];
};

type StoredFile = Partial<StoredChecks> &
  Record<"past" | "amounts", readonly CounterMismatch[]> & { meters: FormerMeter[] };

/** A meter as releases up to 0.4.0 store it, with one disagreement for both counters. */
type FormerMeter = Omit<CheckedMeter, "evidence"> & { evidence: { confirmed: Disagreement | null } };
type Disagreement = Difference & { countedWh: number; impliedWh: number; isExchanged: boolean };

const TRANSIENT = ["progress", "agreeing", "agreements", "recentWh", "isNewBase", "terms"];

const isCause: Test = (value) =>
  object({ kind: oneOf("scale") }, "factor")(value) ||
  object({ kind: oneOf("direction exchanged uncounted overcounted") })(value);
const isFound = orNull(object({ ...ENERGIES, cause: orNull(isCause) }, "sinceMs untilMs comparisons hours"));
const isConfirmed = orNull(object(ENERGIES, "sinceMs untilMs comparisons hours countedWh impliedWh"));
const isSpan = object(
  { ...ENERGIES, variance: isFlows },
  "fromMs toMs hours samples runs lowestW highestW swingWh faintWh",
);
const isSample = object({ importWh: orNull(isNumber), exportWh: orNull(isNumber) }, "atMs powerW");
const isBalance = object({ suspected: orNull(isSpan), found: isFound });
const isEvidence = object({
  direction: isBalance,
  importWh: isBalance,
  exportWh: isBalance,
  last: orNull(isSample),
  isExchanged: isFlag,
});
const areMismatches = listOf(object({ ...METER, ...ENERGIES, cause: isCause }, "sinceMs untilMs"));
const isStored = object({
  meters: listOf(object({ ...METER, definition: isText, evidence: object({ confirmed: isConfirmed }) })),
  balances: (value = []) =>
    listOf(
      object({
        ...METER,
        definition: isText,
        evidence: isEvidence,
        own: (own) => own === undefined || isSample(own),
      }),
    )(value),
  past: areMismatches,
  amounts: (value = []) => areMismatches(value),
});

/** Encodes the checks. The sums of the latest samples are left out, because a restart is a gap. */
export function encodeChecks({ balances, past }: StoredChecks): Uint8Array {
  const amounts = past.filter(({ cause }) => isAmount(cause));
  const file = { meters: [], balances, past: past.filter((one) => !amounts.includes(one)), amounts };
  const text = JSON.stringify(file, (key, value) => (TRANSIENT.includes(key) ? undefined : value));
  return new TextEncoder().encode(`${text}\n`);
}

/** Decodes the checks, or returns null if the bytes are damaged. */
export function decodeChecks(bytes: Uint8Array): StoredChecks | null {
  const stored = parsed<StoredFile>(bytes, isStored);
  if (stored === null) return null;

  const { meters, balances = [], past, amounts = [] } = stored;
  const resumed = balances.map(({ evidence, ...meter }) => {
    const whole = SUBJECTS.map((subject) => [subject, { ...NO_BALANCE, ...evidence[subject] }]);
    return { ...meter, evidence: { ...NO_EVIDENCE, ...evidence, ...Object.fromEntries(whole) } };
  });
  return { balances: [...meters.map(fromFormer), ...resumed], past: [...past, ...amounts] };
}

/** A fault that is open during an update stays open, in the balance of the direction or of the counter that is further off. */
function fromFormer({ evidence: { confirmed }, ...meter }: FormerMeter): CheckedMeter {
  if (confirmed === null) return { ...meter, evidence: NO_EVIDENCE };

  const { counted, implied, isExchanged } = confirmed;
  const factor = Number((confirmed.countedWh / confirmed.impliedWh).toPrecision(2));
  const cause = factor >= 0 ? { kind: "scale", factor } : { kind: isExchanged ? "exchanged" : "direction" };
  const off = flowsOf((counter) => Math.abs(counted[counter] - implied[counter]));
  const subject = factor < 0 ? "direction" : off.importWh >= off.exportWh ? "importWh" : "exportWh";
  return {
    ...meter,
    evidence: { ...NO_EVIDENCE, [subject]: { ...NO_BALANCE, found: { ...confirmed, cause } } },
  };
}
