/** Encodes and decodes `counter-checks.json`, which holds each meter's evidence and the past mismatches. */
import { type CounterEvidence, NO_EVIDENCE } from "../../core/metering/counterEvidence.ts";
import type { CounterMismatch } from "../../core/metering/counterMismatch.ts";
import { interrupted } from "../../core/metering/counterSpan.ts";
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
};

/** The contents of the file. */
export type StoredChecks = {
  readonly meters: readonly CheckedMeter[];
  readonly past: readonly CounterMismatch[];
};

const isDisagreement = object(
  { ...ENERGIES, isAgainstRole: isFlag, isExchanged: isFlag },
  "sinceMs untilMs comparisons hours countedWh impliedWh lowest highest",
);
const isSpan = object(ENERGIES, "fromMs toMs hours samples runs lowestW highestW variance");
const isEvidence = object({
  progress: object({ span: orNull(isSpan) }),
  registers: orNull(isFlows),
  isExchanged: isFlag,
  suspected: orNull(isDisagreement),
  confirmed: orNull(isDisagreement),
  agreements: isNumber,
});
const isCause: Test = (value) =>
  object({ kind: oneOf("scale") }, "factor")(value) || object({ kind: oneOf("direction exchanged") })(value);
const isStored = object({
  meters: listOf(object({ ...METER, definition: isText, evidence: isEvidence })),
  past: listOf(object({ ...METER, ...ENERGIES, cause: isCause }, "sinceMs untilMs")),
});

/** Encodes the checks. The samples since a counter last changed are left out, because a restart is a gap. */
export function encodeChecks({ meters, past }: StoredChecks): Uint8Array {
  const kept = meters.map(({ evidence, ...meter }) => ({
    ...meter,
    evidence: { ...evidence, progress: { span: evidence.progress.span } },
  }));
  return new TextEncoder().encode(`${JSON.stringify({ meters: kept, past })}\n`);
}

/** Decodes the checks, or returns null if the bytes are damaged. */
export function decodeChecks(bytes: Uint8Array): StoredChecks | null {
  const stored = parsed<StoredChecks>(bytes, isStored);
  if (stored === null) return null;
  const meters = stored.meters.map(({ evidence, ...meter }) => ({
    ...meter,
    evidence: { ...NO_EVIDENCE, ...evidence, progress: interrupted(evidence.progress) },
  }));
  return { meters, past: stored.past };
}
