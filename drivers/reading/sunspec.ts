/**
 * Finds and walks the chain of SunSpec models in a device. The content of the models is described in the
 * definitions. Real chains end in three different ways, can hold several devices and may report incorrect
 * lengths. The walk must handle all of these and always terminate.
 *
 * @source SunSpec Device Information Model Specification V1.1, sections 6.2 to 6.5
 */

import type { IdentityPlace } from "../definition/register.ts";
import { decodeIdentity, unlessZero } from "./decode.ts";
import type { RegisterRead } from "./plan.ts";
import type { ReadRegisters } from "./registerAccess.ts";

/** The SunSpec marker, "SunS" in ASCII. */
const MARKER: readonly number[] = [0x5375, 0x6e53];
/** The addresses at which the marker can be. It is almost always at 40000. */
export const SUNSPEC_BASES: readonly number[] = [40_000, 50_000, 0];
/**
 * Maximum number of models in a chain, including the end marker. A longer chain is looping or running through
 * unrelated registers.
 */
export const MAX_SUNSPEC_MODELS = 64;
const ADDRESS_SPACE = 0x10000;
/** The id and length registers that precede each model's body. */
const HEAD_REGISTERS = 2;
const COMMON_MODEL = 1;
/**
 * The length of the common model, without and with its pad register.
 *
 * @source https://github.com/sunspec/models/issues/22
 */
const COMMON_LENGTHS: readonly number[] = [65, 66];
const END_IDS: readonly number[] = [0xffff, 0x0000];
const COMMON_SOURCE = "https://github.com/sunspec/models, json/model_1.json";

/** The location of one model. */
export type SunspecModelPlace = {
  readonly id: number;
  /** Address of the model's id register, which is followed by the length and the body. */
  readonly address: number;
  /** Length of the body in registers. */
  readonly length: number;
};

/** The content of a common block. A field is null if it has no printable text. */
export type SunspecCommon = {
  readonly maker: string | null;
  readonly model: string | null;
  readonly meterSerial: string | null;
};

/** One device in a chain: a common block and the models up to the next common block. */
export type SunspecDevice = {
  /** Address of the common block's id register. */
  readonly address: number;
  readonly common: SunspecCommon;
  readonly models: readonly SunspecModelPlace[];
};

/**
 * How a walk ended: at the end marker, at a zero id, with a rejected read, or because the rest of the chain
 * could not be trusted.
 */
export type SunspecEnd = "end-marker" | "zero" | "refused" | "bad-length" | "too-long";

/** The result of walking a chain. */
export type SunspecChain = {
  readonly base: number;
  readonly devices: readonly SunspecDevice[];
  readonly end: SunspecEnd;
};

/** The text points of model 1, as offsets from its id register. Each is fetched in a separate read. */
export const COMMON_POINTS = {
  maker: textPoint(2, 16),
  model: textPoint(18, 16),
  meterSerial: textPoint(50, 16),
} as const;

/**
 * Finds and walks a device's chain. Returns null if there is none at any of the three base addresses.
 *
 * @param read returns null if the device rejects a read
 * @throws DriverError if the bus itself fails
 */
export async function walkSunspec(read: ReadRegisters): Promise<SunspecChain | null> {
  for (const base of SUNSPEC_BASES) {
    const words = await read(holding(base, MARKER.length));
    if (words?.every((word, index) => word === MARKER[index]) === true) return walkFrom(read, base);
  }
  return null;
}

async function walkFrom(read: ReadRegisters, base: number): Promise<SunspecChain | null> {
  const devices: { address: number; common: SunspecCommon; models: SunspecModelPlace[] }[] = [];
  const chain = (end: SunspecEnd) => (devices.length === 0 ? null : { base, devices, end });

  let address = base + MARKER.length;
  for (let count = 0; count < MAX_SUNSPEC_MODELS; count++) {
    if (address + HEAD_REGISTERS > ADDRESS_SPACE) return chain("bad-length");
    const head = await read(holding(address, HEAD_REGISTERS));
    if (head === null) return chain("refused");

    // Only a model's length leads to the next model, so nothing behind an impossible length can be trusted.
    const [id = 0, length = 0] = head;
    if (END_IDS.includes(id)) return chain(id === 0 ? "zero" : "end-marker");
    if (length === 0 || address + HEAD_REGISTERS + length > ADDRESS_SPACE) return chain("bad-length");

    if (id === COMMON_MODEL) {
      if (!COMMON_LENGTHS.includes(length)) return chain("bad-length");
      devices.push({ address, common: await readCommon(read, address), models: [] });
    } else {
      // A chain must start with a common block, or its registers cannot be attributed to a device.
      const device = devices.at(-1);
      if (device === undefined) return null;
      device.models.push({ id, address, length });
    }

    address += HEAD_REGISTERS + length;
  }
  return chain("too-long");
}

async function readCommon(read: ReadRegisters, address: number): Promise<SunspecCommon> {
  const text = async (point: IdentityPlace) => {
    const words = await read(holding(address + point.address, point.registers ?? 0));
    return words === null ? null : decodeIdentity(point, words, "most-significant-first");
  };
  return {
    maker: await text(COMMON_POINTS.maker),
    model: await text(COMMON_POINTS.model),
    meterSerial: unlessZero(await text(COMMON_POINTS.meterSerial)),
  };
}

function holding(address: number, count: number): RegisterRead {
  return { table: "holding", address, count };
}

function textPoint(address: number, registers: number): IdentityPlace {
  return { table: "holding", address, type: "text", registers, source: COMMON_SOURCE };
}
