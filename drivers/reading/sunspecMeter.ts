/**
 * Selects a device in a SunSpec chain and converts its points into a meter definition with fixed addresses.
 */

import { defineMeter, type Guard, type MeterDefinition } from "../definition/definition.ts";
import { SETTLED_QUANTITIES } from "../definition/quantity.ts";
import type { MeterDefinitionInput } from "../definition/schema.ts";
import {
  pointLength,
  type SunspecDefinition,
  type SunspecModel,
  type SunspecPoint,
  type SunspecPointType,
} from "../definition/sunspecDefinition.ts";
import { DriverError } from "../driverError.ts";
import { COMMON_POINTS, type SunspecChain, type SunspecDevice, type SunspecModelPlace } from "./sunspec.ts";

type RegisterInput = MeterDefinitionInput["registers"][number];
type Located = { readonly model: SunspecModel; readonly place: SunspecModelPlace };

/** Number of header registers before a model's body. */
const HEAD_REGISTERS = 2;
const ENCODINGS = {
  int16: { type: "i16", absent: ["least"] },
  uint16: { type: "u16", absent: ["all-ones"] },
  uint32: { type: "u32", absent: ["all-ones"] },
  uint64: { type: "u64", absent: ["all-ones"] },
  // An accumulator that reads zero is not implemented. @source Specification V1.1, 6.5.1
  acc32: { type: "u32", absent: ["zero"] },
  float32: { type: "f32" },
} as const satisfies Record<SunspecPointType, Partial<RegisterInput>>;

/**
 * Converts the matching device in a chain into a definition with fixed addresses, which is valid until the
 * chain shifts. The model headers become its guards, so a shift is detected before any value is used.
 *
 * @param chain the walked chain, or null if the device has none
 * @throws DriverError `DRIVER_NO_MODEL` if the chain has no matching device
 */
export function locateSunspec(definition: SunspecDefinition, chain: SunspecChain | null): MeterDefinition {
  const found = matchIn(definition, chain);
  if (found === null)
    throw new DriverError("DRIVER_NO_MODEL", {
      meter: definition.id,
      base: chain?.base ?? null,
      found: chain === null ? null : modelsFound(chain),
      ...(chain === null ? {} : { hint: otherModelsHint(chain) }),
    });

  // Extra models are taken only from the main model's device, so that one sample never mixes two devices.
  const { device, main } = found;
  const located = [main, ...definition.extraModels.flatMap((model) => placedIn(model, device) ?? [])];

  const { kind: _, makerInChain, occurrence, models, fallbackModels, extraModels, ...kind } = definition;
  const { name, serial, tcp, ...rest } = kind;
  const input: MeterDefinitionInput = {
    ...rest,
    ...(serial === null ? {} : { serial }),
    ...(tcp === null ? {} : { tcp }),
    wordOrder: "most-significant-first",
    maxGapRegisters: definition.maxRegistersPerRead,
    identification: {
      meterSerial: {
        ...COMMON_POINTS.meterSerial,
        address: device.address + COMMON_POINTS.meterSerial.address,
      },
    },
    registers: located.flatMap((entry) => registersOf(definition, entry)),
  };

  // The result is checked by the same rules as a shipped definition.
  return { ...defineMeter(input), name, guards: located.flatMap(guardsOf) };
}

/** A device in a chain and the definition that reads it. */
export type SunspecMeterName = {
  readonly definitionId: string;
  readonly model: string;
  readonly meterSerial: string | null;
};

/**
 * Identifies the devices in a chain, and returns an entry for each one that a known definition can read. A
 * manufacturer's own definition is preferred to a generic one.
 */
export function devicesOf(
  chain: SunspecChain | null,
  known: readonly SunspecDefinition[],
): readonly SunspecMeterName[] {
  const preferred = [
    ...known.filter(({ makerInChain }) => makerInChain !== null),
    ...known.filter(({ makerInChain }) => makerInChain === null),
  ];

  return (chain?.devices ?? []).flatMap((device) => {
    const definition = preferred.find((candidate) => matchIn(candidate, chain)?.device === device);
    if (definition === undefined) return [];
    const { maker, model, meterSerial } = device.common;
    return [{ definitionId: definition.id, model: `${maker ?? ""} ${model ?? ""}`.trim(), meterSerial }];
  });
}

/** Returns the device that a definition reads and its model, or null if the chain has none. */
function matchIn(
  { makerInChain, models, fallbackModels = [], occurrence }: SunspecDefinition,
  chain: SunspecChain | null,
): { readonly device: SunspecDevice; readonly main: Located } | null {
  const devices = chain?.devices ?? [];
  // Meters connected to an inverter report their own manufacturer, so the chain is matched by its first device.
  const owner = devices[0]?.common.maker?.toLowerCase() ?? "";
  if (!owner.startsWith(makerInChain?.toLowerCase() ?? "")) return null;

  // Fallback models count only if no device has a usual one, so that adding one never changes which counter an
  // installed gateway reads. See docs/reference/modbus.md, "SunSpec inverters".
  const [usual = [], fallback = []] = [models, fallbackModels].map((wanted) =>
    devices.flatMap((device) => {
      const [main] = wanted.flatMap((model) => placedIn(model, device) ?? []);
      return main === undefined ? [] : [{ device, main }];
    }),
  );
  return (usual.length > 0 ? usual : fallback)[occurrence - 1] ?? null;
}

function placedIn(model: SunspecModel, device: SunspecDevice): Located | null {
  const place = device.models.find(({ id, length }) => id === model.id && length >= model.length);
  return place === undefined ? null : { model, place };
}

function registersOf(definition: SunspecDefinition, { model, place }: Located): readonly RegisterInput[] {
  return model.points
    .filter((point) => isInBody(point, place) && isReadable(definition, point))
    .map((point) => ({
      ...encodingOf(point),
      quantity: point.quantity,
      table: "holding",
      address: place.address + point.offset,
      ...(point.scaleFactor === undefined ? {} : { scaleFactorAt: place.address + point.scaleFactor }),
      ...(point.toUnit === undefined ? {} : { toUnit: point.toUnit }),
      ...(point.positiveIs === undefined ? {} : { positiveIs: point.positiveIs }),
      optional: "marked",
      source: `${model.source}, ${point.point}`,
    }));
}

/**
 * Returns the register encoding of a point. The settlement counters are mandatory points, so for them zero
 * means a counter that has never advanced rather than a missing one.
 */
function encodingOf(point: SunspecPoint): Pick<RegisterInput, "type" | "absent" | "magnitude"> {
  const { type, quantity, magnitude } = point;
  if (magnitude) return { type: "i32", absent: ["least"], magnitude };
  const isMandatory = type === "acc32" && SETTLED_QUANTITIES.includes(quantity);
  return isMandatory ? { type: "u32", absent: ["all-ones"] } : ENCODINGS[type];
}

/**
 * Returns whether a point lies within the model's actual length. With repeating blocks, a device that has two
 * trackers has no third block.
 */
function isInBody({ offset, type }: SunspecPoint, { length }: SunspecModelPlace): boolean {
  return offset + pointLength(type) <= HEAD_REGISTERS + length;
}

/** Returns whether a value and its scale factor fit into one read. */
function isReadable({ maxRegistersPerRead }: SunspecDefinition, point: SunspecPoint): boolean {
  const { offset, scaleFactor = offset, type } = point;
  return (
    Math.max(offset + pointLength(type), scaleFactor + 1) - Math.min(offset, scaleFactor) <=
    maxRegistersPerRead
  );
}

function guardsOf({ model, place }: Located): readonly Guard[] {
  const guard = (address: number, equals: number): Guard => ({
    table: "holding",
    address,
    type: "u16",
    source: model.source,
    equals,
  });
  return [guard(place.address, model.id), guard(place.address + 1, place.length)];
}

function modelsFound(chain: SunspecChain): string {
  return chain.devices
    .map(({ common, models }) => `${common.maker ?? "?"}: ${models.map(({ id }) => id).join(" ")}`)
    .join("; ");
}

/** The usual advice is to enable SunSpec, which a device with a chain has done. */
function otherModelsHint({ end }: SunspecChain): string {
  const cause =
    end === "refused" ? "its list of models ends early" : "the definition fits none of its models";
  return `the device uses SunSpec, but ${cause}: check the unit id, and find the right definition with \`edso meter scan\``;
}
