/** Converts a device's documents into the values of one meter. */
import type { UnixMs } from "../../agent/core/units.ts";
import type { RawFrame } from "../../agent/ports/meter.ts";
import type { HttpDefinition, HttpValue } from "../definition/httpDefinition.ts";
import {
  type Quantity,
  quantityFacts,
  reversedQuantity,
  SETTLED_QUANTITIES,
} from "../definition/quantity.ts";
import type { FullReadOut } from "../mbus/readOut.ts";
import { labelOf, serialOfBytes } from "../telegram/serialNumber.ts";
import { failure } from "./failure.ts";
import { type Documents, textOf, valueAt } from "./places.ts";

/** Below this value, a number of thousandths is still exact. */
const MAX_VALUE = 9e12;
/** A stored frame can be no longer than a Modbus frame. */
const FRAME_BYTES = 256;
/** At this power, a counter with steps of 1 Wh advances within a minute. */
const COUNTED_POWER_W = 60;

/** The documents of one device, and when the last of them arrived. */
export type Taken = { readonly documents: Documents; readonly atMs: UnixMs };

/** Selects one meter of a device. */
export type HttpChannel = {
  readonly definition: HttpDefinition;
  /** The channel, from 1. */
  readonly unitId: number;
  /** True to swap import and export. */
  readonly invert: boolean;
};

type Found = { readonly entry: HttpValue; readonly numbers: readonly number[]; readonly value: number };

/**
 * Returns all values of a meter. A read-out always has a serial number, because nothing else ties the counters
 * at an address to a meter.
 *
 * @throws DriverError `DRIVER_BAD_VALUE`
 */
export function readOutOf(
  { documents, atMs }: Taken,
  { definition, unitId, invert }: HttpChannel,
): FullReadOut & { readonly meterSerial: string; readonly warning: string | undefined } {
  const named = Object.entries(definition.variables ?? {}).map(([name, at]) => [
    name,
    valueAt(documents, at),
  ]);
  const variables = { n: unitId - 1, ...Object.fromEntries(named) };
  const at = (place: string) => valueAt(documents, place, variables);
  const found = valuesOf(definition, unitId, at);
  const meterSerial = serialOf(definition, documents);
  if (meterSerial === null)
    throw failure("DRIVER_BAD_VALUE", "the response has no serial number: update the device's firmware");
  const values = found.map(({ entry, value }) => {
    const quantity = invert ? reversedQuantity(entry.quantity) : entry.quantity;
    const { unit, obis, kind } = quantityFacts(quantity);
    return { quantity, value: invert && kind === "directed" ? 0 - value : value, unit, obis };
  });
  const resolutionMilliWh = Math.ceil(definition.stepWh * 1000);
  return {
    takenAtMs: atMs,
    values,
    meterSerial,
    resolutionMilliWh,
    warning:
      definition.warnings?.find((one) => one.is.test(textOf(at(one.at))))?.says ?? zeroCountersWarning(found),
    frames: framesOf(found, meterSerial, atMs),
  };
}

/** Returns the serial number in a device's documents, or null. A MAC address loses its colons. */
export function serialOf({ serialAt }: HttpDefinition, documents: Documents): string | null {
  const serials = serialAt.map(({ at, isHexText }) => {
    const text = textOf(valueAt(documents, at));
    if (isHexText && /^([2-7][0-9a-f])+$/i.test(text)) return serialOfBytes(Buffer.from(text, "hex"));
    return labelOf(text.replaceAll(":", "").toUpperCase());
  });
  return serials.find((serial) => serial !== null) ?? null;
}

function valuesOf(
  definition: HttpDefinition,
  unitId: number,
  at: (place: string) => unknown,
): readonly Found[] {
  if (unitId < 1 || unitId > definition.channels)
    throw failure(
      "DRIVER_BAD_VALUE",
      `this kind of meter has no channel ${unitId}: use the unit id 1 for the first`,
    );
  const unmet = definition.requires.find((condition) => !condition.is.test(textOf(at(condition.at))));
  if (unmet !== undefined) throw failure("DRIVER_BAD_VALUE", unmet.otherwise);
  const found = new Map<Quantity, Found>();
  for (const entry of definition.values) {
    const one = found.get(entry.quantity) ?? converted(entry, entry.sumOf.map(at));
    if (one !== null) found.set(entry.quantity, one);
  }
  const isNeeded = (quantity: Quantity) =>
    isCounter(quantity) && !(definition.mayLackExport && quantity === "activeEnergyExport");
  const absent = definition.values.find(({ quantity }) => isNeeded(quantity) && !found.has(quantity));
  if (absent === undefined) return [...found.values()];
  const place = absent.sumOf[0]?.replace("{n}", String(unitId - 1)).replace(/^\w+\./, "");
  throw failure(
    "DRIVER_BAD_VALUE",
    `the response has no valid counter at ${place?.replaceAll(":", " ")}: compare the definition and the unit id with the device's model, profile and channels`,
    "no-counter",
  );
}

/**
 * Warns of counters that all read 0 while power flows, because some emulators send 0 for the counters that they
 * lack. A new meter shows the same until its first update, so they are not refused.
 *
 * @source https://github.com/sdeigm/uni-meter/issues/352
 */
function zeroCountersWarning(found: readonly Found[]): string | undefined {
  const counters = found.filter(({ entry }) => isCounter(entry.quantity));
  if (counters.some(({ numbers }) => numbers.some((one) => one > 0))) return undefined;
  const powerW = found.find(({ entry }) => entry.quantity === "activePower")?.value ?? 0;
  const advancing = powerW > 0 ? "activeEnergyImport" : "activeEnergyExport";
  const isFlowing =
    Math.abs(powerW) >= COUNTED_POWER_W && counters.some(({ entry }) => entry.quantity === advancing);
  return isFlowing
    ? "all counters read 0 although power flows: wait two minutes if the device is new or was reset, or use another meter if it supplies only power"
    : undefined;
}

/** Rounds to thousandths first, because 1.001 kWh times 1000 is slightly less than 1001 as a float. */
function converted(entry: HttpValue, raw: readonly unknown[]): Found | null {
  const isEnergy = isCounter(entry.quantity);
  const numbers = raw.filter(
    (one): one is number =>
      typeof one === "number" && Math.abs(one * entry.toUnit) < MAX_VALUE && (!isEnergy || one >= 0),
  );
  if (numbers.length < raw.length) return null;
  const value = numbers.reduce((sum, one) => sum + Math.round(one * entry.toUnit * 1000), 0) / 1000;
  return { entry, numbers, value: isEnergy ? Math.floor(value) : value };
}

function isCounter(quantity: Quantity): boolean {
  return quantityFacts(quantity).kind === "cumulative";
}

/** Only the numbers that settlement uses are stored, because a response also describes the home's network. */
function framesOf(found: readonly Found[], serial: string, receivedAtMs: UnixMs): readonly RawFrame[] {
  const settled = found.filter(({ entry }) => SETTLED_QUANTITIES.includes(entry.quantity));
  const numbers = Object.fromEntries(settled.map((one) => [one.entry.quantity, one.numbers]));
  const bytes = new TextEncoder().encode(JSON.stringify({ serial, ...numbers }));
  return Array.from({ length: Math.ceil(bytes.length / FRAME_BYTES) }, (_, index) => ({
    request: new Uint8Array(),
    response: bytes.slice(index * FRAME_BYTES, (index + 1) * FRAME_BYTES),
    receivedAtMs,
  }));
}
