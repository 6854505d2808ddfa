/**
 * Converts a meter's responses into samples, which are used for settlement, and read-outs, which are
 * displayed.
 */

import { type UnixMs, type Wh, watts, wh } from "../../agent/core/units.ts";
import type { MeterReadOut, MeterSample, QuantityValue, RawFrame } from "../../agent/ports/meter.ts";
import type { MeterDefinition } from "../definition/definition.ts";
import {
  type Quantity,
  quantityFacts,
  reversedQuantity,
  SETTLED_QUANTITIES,
} from "../definition/quantity.ts";
import { type MeterRegister, termsOf } from "../definition/register.ts";
import { DriverError } from "../driverError.ts";
import { type DecodedValue, decodeRegister } from "./decode.ts";
import { type AnsweredRead, covers, wordsOf } from "./plan.ts";
import { ratioOf } from "./settings.ts";

/** An installed meter: its definition, unit id and orientation. */
export type MountedMeter = {
  readonly definition: MeterDefinition;
  readonly unitId: number;
  /** True if the meter is installed in reverse, which swaps import and export and negates power. */
  readonly invert?: boolean | undefined;
};

/** A response together with its raw frame. */
export type FramedRead = AnsweredRead & { readonly frame: RawFrame };

type CumulativeValue = Extract<DecodedValue, { kind: "cumulative" }>;

/**
 * Builds a sample from a meter's responses.
 *
 * @param registers the settlement registers that were read
 * @param answers responses that cover all of those registers that the meter has
 * @throws DriverError `DRIVER_BAD_VALUE` if an energy register has no value, `DRIVER_WRONG_MODEL`,
 *   `DRIVER_BAD_ANSWER`
 */
export function toSample(
  mounted: MountedMeter,
  registers: readonly MeterRegister[],
  answers: readonly FramedRead[],
): MeterSample {
  checkGuards(mounted, answers);

  const energies = new Map<Quantity, CumulativeValue>();
  let activePower: number | null = null;
  let takenAtMs: UnixMs | null = null;
  for (const register of registers) {
    const decoded = decodeFrom(mounted, register, answers);
    if (decoded === null) continue;

    const quantity = quantityOf(mounted, register);
    if (decoded.kind === "number") activePower = signed(mounted, quantity, decoded.value);
    if (quantityFacts(quantity).kind !== "cumulative") continue;

    if (isLacking(register, decoded)) continue;
    // A meter that has the register but no value in it has failed. Returning null would mean that it has no
    // such register.
    if (decoded.kind !== "cumulative") throw badValue(mounted, quantity, decoded);

    // The sample is dated by its counters, and not by a later response that holds only the power.
    energies.set(quantity, decoded);
    takenAtMs = latest(takenAtMs, receivedAtMs(register, answers));
  }

  // This needs all counters, because one counter at zero is normal.
  checkStarted(mounted, [...energies.values()]);

  return {
    takenAtMs: takenAtMs ?? lastOf(answers),
    activeEnergyImport: energyOf(energies, "activeEnergyImport"),
    activeEnergyExport: energyOf(energies, "activeEnergyExport"),
    activePower: activePower === null ? null : watts(activePower),
    resolutionMilliWh: coarsestStep([...energies.values()]),
    frames: framesOf(answers),
  };
}

/**
 * Builds a full read-out from a meter's responses and its separately read serial number.
 *
 * @param answers responses that cover every register of the definition that the meter has
 * @throws DriverError `DRIVER_WRONG_MODEL`, `DRIVER_BAD_ANSWER`
 */
export function toReadOut(
  mounted: MountedMeter,
  answers: readonly FramedRead[],
  { meterSerial, answers: serialAnswers }: SerialReading,
): MeterReadOut {
  checkGuards(mounted, answers);
  const counters = countersOf(mounted, answers);
  checkStarted(mounted, counters);

  // Unlike a sample, a read-out does not fail with a counter, so that the installer sees what the meter does show.
  const all = [...answers, ...serialAnswers];
  return {
    takenAtMs: lastOf(all),
    values: mounted.definition.registers.flatMap((register) => quantityValue(mounted, register, answers)),
    meterSerial,
    resolutionMilliWh: coarsestStep(counters),
    ...(hasFailedCounter(mounted, answers) && { hasFailedCounter: true }),
    frames: framesOf(all),
  };
}

/** A serial number and the responses that it was decoded from. */
export type SerialReading = { readonly meterSerial: string | null; readonly answers: readonly FramedRead[] };

/**
 * Checks that the model headers are still at their addresses. A SunSpec chain may shift between two reads,
 * which would make the other registers meaningless.
 */
function checkGuards({ definition, unitId }: MountedMeter, answers: readonly AnsweredRead[]): void {
  for (const guard of definition.guards) {
    const [found] = wordsOf(answers, guard) ?? [];
    if (found !== guard.equals)
      throw new DriverError("DRIVER_WRONG_MODEL", {
        meter: definition.id,
        unitId,
        address: guard.address,
        expected: guard.equals,
        found: found ?? null,
      });
  }
}

function quantityValue(
  mounted: MountedMeter,
  register: MeterRegister,
  answers: readonly AnsweredRead[],
): readonly QuantityValue[] {
  const decoded = decodeFrom(mounted, register, answers);
  if (decoded === null || decoded.kind === "absent") return [];

  const quantity = quantityOf(mounted, register);
  const { unit, obis } = quantityFacts(quantity);
  const value =
    decoded.kind === "cumulative" ? Number(decoded.value) : signed(mounted, quantity, decoded.value);
  return [{ quantity, value, unit, obis }];
}

/** Decodes one register from the responses. Returns null if this variant of the meter rejects reads of it. */
function decodeFrom(
  { definition }: MountedMeter,
  register: MeterRegister,
  answers: readonly AnsweredRead[],
): DecodedValue | null {
  const words = wordsOf(answers, register);
  if (words === null && register.optional === "refused") return null;
  if (words === null) throw new DriverError("DRIVER_BAD_ANSWER", { address: register.address });

  const ratio = ratioOf(definition, register.quantity, answers);
  const decoded = decodeRegister(register, words, definition.wordOrder, ratio);
  if (decoded.kind !== "cumulative") return decoded;

  // A meter can count in coarser steps than its number format has, and a transformer ratio multiplies them. See
  // docs/contributing/drivers.md, "Precision".
  const stepMilli = Math.ceil(((definition.stepWh ?? 0) * 1000 * Number(ratio[0])) / Number(ratio[1]));
  return { ...decoded, resolutionMilli: Math.max(decoded.resolutionMilli, stepMilli) };
}

function countersOf(mounted: MountedMeter, answers: readonly AnsweredRead[]): readonly CumulativeValue[] {
  return mounted.definition.registers
    .filter(({ quantity }) => SETTLED_QUANTITIES.includes(quantity))
    .map((register) => decodeFrom(mounted, register, answers))
    .filter((decoded) => decoded?.kind === "cumulative");
}

function hasFailedCounter(mounted: MountedMeter, answers: readonly AnsweredRead[]): boolean {
  return mounted.definition.registers.some((register) => {
    const { quantity } = register;
    if (!SETTLED_QUANTITIES.includes(quantity) || quantityFacts(quantity).kind !== "cumulative") return false;
    const decoded = decodeFrom(mounted, register, answers);
    return decoded !== null && decoded.kind !== "cumulative" && !isLacking(register, decoded);
  });
}

function coarsestStep(counters: readonly CumulativeValue[]): number {
  return Math.max(0, ...counters.map(({ resolutionMilli }) => resolutionMilli));
}

function checkStarted({ definition, unitId }: MountedMeter, counters: readonly CumulativeValue[]): void {
  if (definition.zeroAtStart !== true || counters.some(({ value }) => value > 0n)) return;
  const hint =
    "all counters read 0: the device is starting up, has not counted anything yet, or stores its counters at other addresses";
  throw new DriverError("DRIVER_BAD_VALUE", { meter: definition.id, unitId, why: "all-zero", hint });
}

function isLacking({ optional }: MeterRegister, decoded: DecodedValue): boolean {
  return optional !== undefined && decoded.kind === "absent" && decoded.reason === "marker";
}

function receivedAtMs(register: MeterRegister, answers: readonly FramedRead[]): UnixMs | null {
  const holding = answers.filter(({ read }) => termsOf(register).some((term) => covers(read, term)));
  return holding.reduce<UnixMs | null>((last, { frame }) => latest(last, frame.receivedAtMs), null);
}

function latest(left: UnixMs | null, right: UnixMs | null): UnixMs | null {
  if (left === null || right === null) return left ?? right;
  return right > left ? right : left;
}

function lastOf(answers: readonly FramedRead[]): UnixMs {
  const last = answers.at(-1);
  if (last === undefined)
    throw new DriverError("DRIVER_DEFINITION", { what: "the definition has no registers to read" });
  return last.frame.receivedAtMs;
}

function framesOf(answers: readonly FramedRead[]): readonly RawFrame[] {
  return answers.map(({ frame }) => frame);
}

function quantityOf({ invert }: MountedMeter, register: MeterRegister): Quantity {
  return invert === true ? reversedQuantity(register.quantity) : register.quantity;
}

function signed({ invert }: MountedMeter, quantity: Quantity, value: number): number {
  return invert === true && quantityFacts(quantity).kind === "directed" ? 0 - value : value;
}

function energyOf(energies: ReadonlyMap<Quantity, CumulativeValue>, quantity: Quantity): Wh | null {
  const energy = energies.get(quantity);
  return energy === undefined ? null : wh(energy.value);
}

function badValue(
  { definition, unitId }: MountedMeter,
  quantity: Quantity,
  decoded: DecodedValue,
): DriverError {
  const why = decoded.kind === "absent" ? decoded.reason : decoded.kind;
  return new DriverError("DRIVER_BAD_VALUE", { meter: definition.id, unitId, quantity, why });
}
