/** One model of a SunSpec chain that is written to: found anew when the chain shifts, and read back after each write. */

import type { SunspecLimitDefinition } from "../definition/actuatorDefinition.ts";
import { DriverError } from "../driverError.ts";
import type { RegisterAccess } from "../reading/registerAccess.ts";
import { type SunspecModelPlace, walkSunspec } from "../reading/sunspec.ts";

/** What an unsigned point shows where a device does not have it. */
export const NOT_IMPLEMENTED = 0xffff;
const HEAD_REGISTERS = 2;
/** Also less than the -32768 of a scale factor that is not implemented. */
const MAX_SCALE_EXPONENT = 10;
/** Reads until a device shows what it was told; slower ones take a moment. */
const MAX_READ_BACKS = 3;

/** The model as it stands, its head included. */
export type ModelBlock = { readonly place: SunspecModelPlace; readonly words: readonly number[] };

type Model = Pick<SunspecLimitDefinition, "id" | "modelId" | "length">;

/** @param definition of the model @param access to the device @returns what reads it, and throws DriverError `DRIVER_NO_MODEL`, `DRIVER_WRONG_MODEL` */
export function modelReader(definition: Model, access: RegisterAccess): () => Promise<ModelBlock> {
  let found: SunspecModelPlace | null = null;
  return async () => {
    found ??= await locate(definition, access);
    const place = found;
    const words = await readModel(definition, access, place);
    if (words?.[0] === place.id && words[1] === place.length) return { place, words };
    // The chain has shifted, or is not there at night: nothing must be written into something else.
    found = null;
    throw new DriverError("DRIVER_WRONG_MODEL", {
      actuator: definition.id,
      address: place.address,
      expected: place.id,
      found: words?.[0] ?? null,
    });
  };
}

/** @param id of the definition @param wanted words by offset @param block reads the model @throws DriverError `DRIVER_NOT_TAKEN` */
export async function readBack(
  id: string,
  wanted: ReadonlyMap<number, number>,
  block: () => Promise<ModelBlock>,
): Promise<void> {
  for (let readBacks = 1; ; readBacks++) {
    const { place, words } = await block();
    const differing = [...wanted].find(([offset, word]) => words[offset] !== word);
    if (differing === undefined) return;
    const [offset, word] = differing;
    if (readBacks === MAX_READ_BACKS)
      throw new DriverError("DRIVER_NOT_TAKEN", {
        actuator: id,
        address: place.address + offset,
        wanted: word,
        found: words[offset] ?? null,
      });
  }
}

/** @param word of a register @returns it with its sign */
export function signedWord(word: number): number {
  return word >= 0x8000 ? word - 0x10000 : word;
}

/** @param id of the definition @param word of a scale factor @returns its power of ten @throws DriverError `DRIVER_BAD_VALUE` */
export function scaleExponent(id: string, word = 0): number {
  const exponent = signedWord(word);
  if (Math.abs(exponent) <= MAX_SCALE_EXPONENT) return exponent;
  throw new DriverError("DRIVER_BAD_VALUE", { actuator: id, why: "scale-factor" });
}

async function locate(definition: Model, access: RegisterAccess): Promise<SunspecModelPlace> {
  const chain = await walkSunspec(access.read);
  const models = chain?.devices.flatMap((device) => device.models) ?? [];
  const place = models.find(({ id, length }) => id === definition.modelId && length >= definition.length);
  if (place !== undefined) return place;
  const ids = models.map(({ id }) => id).join(" ");
  throw new DriverError("DRIVER_NO_MODEL", {
    actuator: definition.id,
    model: definition.modelId,
    found: ids,
  });
}

/** A device that is busy with a write refuses to be read. */
async function readModel(
  { length }: Model,
  access: RegisterAccess,
  { address }: SunspecModelPlace,
): Promise<readonly number[] | null> {
  for (let reads = 1; ; reads++) {
    const words = await access.read({ table: "holding", address, count: HEAD_REGISTERS + length });
    if (words !== null || reads === MAX_READ_BACKS) return words;
  }
}
