/**
 * Definitions of meters that are read through a SunSpec chain. Each specifies the models, their points and
 * which device in the chain to use.
 */

import { DriverError } from "../driverError.ts";
import type { MeterKind } from "./definition.ts";
import { isQuantity, type Quantity } from "./quantity.ts";

/**
 * The SunSpec point types that meter values are read from.
 *
 * @source SunSpec Device Information Model Specification V1.1, 6.5
 */
export type SunspecPointType = "int16" | "uint16" | "uint32" | "uint64" | "acc32" | "float32";

/** One point (data field) of a SunSpec model. */
export type SunspecPoint = {
  /** The point's name in the model. */
  readonly point: string;
  readonly quantity: Quantity;
  /** Offset within the model, where the id register is 0 and the length register is 1. */
  readonly offset: number;
  readonly type: SunspecPointType;
  /** Offset of its scale factor. */
  readonly scaleFactor?: number;
  /** Factor that converts the scaled value to the quantity's unit. The default is 1. */
  readonly toUnit?: number;
  /** The direction that a positive value means. The default is import. */
  readonly positiveIs?: "import" | "export";
  /** Ignores the sign of an accumulator that the device sends as signed, contrary to the specification. */
  readonly magnitude?: true;
};

/** The part of a SunSpec model that edso reads. */
export type SunspecModel = {
  readonly id: number;
  /**
   * Length of the body in registers according to the specification, without repeating blocks. A shorter model
   * is not trusted.
   */
  readonly length: number;
  /** Maximum body length that is read, for a model with repeating blocks. The default is `length`. */
  readonly longest?: number;
  readonly source: string;
  readonly points: readonly SunspecPoint[];
};

/** The definition of a meter that is found by walking a SunSpec chain. */
export type SunspecDefinition = MeterKind & {
  readonly kind: "sunspec";
  /** Prefix of the manufacturer name in the common block. Null matches any manufacturer. */
  readonly makerInChain: string | null;
  /** Selects the n-th device in the chain that has one of the models, counted from 1. */
  readonly occurrence: number;
  /** A device matches this definition if it has one of these models. */
  readonly models: readonly SunspecModel[];
  /**
   * Models that are used only if no device in the chain has one of `models`. Two models of one device can
   * have different counters, so a model that edso learns later must not replace one that it already reads.
   */
  readonly fallbackModels?: readonly SunspecModel[];
  /** Additional models that are read if the device has them. */
  readonly extraModels: readonly SunspecModel[];
};

/** Number of header registers before a model's body. */
const HEAD_REGISTERS = 2;
/** Maximum number of devices in one chain that can be distinguished. */
const MAX_OCCURRENCE = 8;

/**
 * Validates a SunSpec definition and returns it unchanged.
 *
 * @throws DriverError `DRIVER_DEFINITION`, `DRIVER_UNKNOWN_QUANTITY`
 */
export function defineSunspec(definition: SunspecDefinition): SunspecDefinition {
  const { id, models, fallbackModels = [], extraModels, occurrence } = definition;
  const refuse = (what: string) => new DriverError("DRIVER_DEFINITION", { meter: id, what });

  if (!/^[a-z0-9]+(-[a-z0-9]+)*$/.test(id)) throw refuse("id");
  if (models.length === 0) throw refuse("no models");
  if (!Number.isInteger(occurrence) || occurrence < 1 || occurrence > MAX_OCCURRENCE)
    throw refuse("occurrence");

  // Each model is checked alone, because alternative models list the same quantities.
  for (const model of [...models, ...fallbackModels, ...extraModels]) {
    const seen = new Set<string>();
    for (const { quantity, offset, type, scaleFactor } of model.points) {
      if (!isQuantity(quantity)) throw new DriverError("DRIVER_UNKNOWN_QUANTITY", { meter: id, quantity });
      if (seen.has(quantity)) throw refuse(`${quantity} is listed twice in model ${model.id}`);
      seen.add(quantity);

      // Offsets count from the model's id register. A point outside the body would be read from the header or from the
      // next model.
      const end = HEAD_REGISTERS + (model.longest ?? model.length);
      if (!isWithin(offset, end - pointLength(type)))
        throw refuse(`invalid offset of ${quantity} in model ${model.id}`);
      if (scaleFactor !== undefined && !isWithin(scaleFactor, end - 1))
        throw refuse(`invalid scale factor of ${quantity} in model ${model.id}`);
    }
  }

  return definition;
}

/** Returns the length of a point type in registers. */
export function pointLength(type: SunspecPointType): 1 | 2 | 4 {
  if (type === "uint64") return 4;
  return type === "int16" || type === "uint16" ? 1 : 2;
}

function isWithin(offset: number, last: number): boolean {
  return Number.isInteger(offset) && offset >= HEAD_REGISTERS && offset <= last;
}
