/**
 * Identifies an unknown meter with few reads. It tries the model code first and then the common block of a
 * SunSpec chain. For a meter that has neither, it looks for plausible values at the addresses that each
 * definition expects, and at last for counters that can be read.
 */

import type { MeterDefinition, ModelPlace } from "../definition/definition.ts";
import { type Quantity, SETTLED_QUANTITIES } from "../definition/quantity.ts";
import type { IdentityPlace } from "../definition/register.ts";
import type { SunspecDefinition } from "../definition/sunspecDefinition.ts";
import { decodeIdentity, decodeRegister, unlessZero } from "../reading/decode.ts";
import { planReads, type RegisterRead, wordsOf } from "../reading/plan.ts";
import type { ReadRegisters } from "../reading/registerAccess.ts";
import { wrongSettings } from "../reading/settings.ts";
import { walkSunspec } from "../reading/sunspec.ts";
import { devicesOf } from "../reading/sunspecMeter.ts";

/** Maximum number of reads for one unit id, which takes about eight seconds at 9600 baud. */
export const MAX_IDENTIFY_READS = 80;

/** Any meter definition that identification can look for. */
export type KnownMeter = MeterDefinition | SunspecDefinition;

/** A device whose model is known. */
export type NamedMeter = {
  readonly definitionId: string;
  /** The model name that the device reports, or that its model code stands for. */
  readonly model: string;
  readonly meterSerial: string | null;
};

/** The result of identifying a meter. */
export type Identification =
  | {
      readonly kind: "named";
      readonly by: "model-register" | "sunspec";
      /** At least one meter. A SunSpec chain may contain an inverter and its meters. */
      readonly meters: readonly NamedMeter[];
      readonly reads: number;
    }
  | {
      readonly kind: "likely";
      /**
       * Definitions that give plausible values, best first. There may be several, because meter families
       * share addresses.
       */
      readonly definitionIds: readonly string[];
      readonly meterSerial: string | null;
      /**
       * The inverter that responds on behalf of the most likely meter. The inverter can be read as a meter
       * too.
       */
      readonly inverter: NamedMeter | null;
      readonly reads: number;
    }
  | { readonly kind: "unknown"; readonly reads: number };

/** The range of a quantity on a European mains connection, with a margin for faults. */
type Plausible = readonly [quantity: Quantity, least: number, most: number];
const FREQUENCY: Plausible = ["frequency", 45, 65];
const PLAUSIBLE: readonly Plausible[] = [
  FREQUENCY,
  // Some three-phase inverters report the voltage between two phases.
  ["voltageL1", 80, 440],
];
/**
 * The additional voltages of a three-phase connection. They are optional, because a three-phase meter may be
 * installed on a single phase.
 */
const OTHER_PHASES: readonly Plausible[] = [
  ["voltageL2", 80, 300],
  ["voltageL3", 80, 300],
];

/** A larger counter is more likely another device's register than a building's energy. */
const MAX_LIKELY_WH = 1e9;

/** One mismatching setting outweighs all plausible phases together. */
const WRONG_SETTING_WEIGHT = OTHER_PHASES.length + 1;

/** Thrown internally when the maximum number of reads is reached. */
class Exhausted extends Error {}

/**
 * Identifies the meter at one unit id. The result is a definite match, a list of likely definitions, or
 * unknown.
 *
 * @param known the candidate definitions, such as the registry's `KNOWN_METERS`
 * @param read reads from that unit; null means an exception response, or a timeout if the caller sets one
 * @param maxReads the maximum number of calls to `read`
 * @throws any error that `read` throws
 */
export async function identifyMeter(
  known: readonly KnownMeter[],
  read: ReadRegisters,
  maxReads = MAX_IDENTIFY_READS,
): Promise<Identification> {
  let reads = 0;
  const cache = new Map<string, readonly number[] | null>();
  const counted: ReadRegisters = async (asked) => {
    const key = `${asked.table} ${asked.address} ${asked.count}`;
    const before = cache.get(key);
    if (before !== undefined) return before;
    if (reads >= maxReads) throw new Exhausted();
    reads++;
    const words = await read(asked);
    cache.set(key, words);
    return words;
  };
  const registerMaps = known.filter((meter) => meter.kind === "registers");
  try {
    const named = await byModelRegister(registerMaps, counted);
    if (named !== null) return { kind: "named", by: "model-register", meters: [named], reads };
    const meters = devicesOf(
      await walkSunspec(counted),
      known.filter((meter) => meter.kind === "sunspec"),
    );
    if (meters.length > 0) return { kind: "named", by: "sunspec", meters, reads };
    const likely = await byLikeness(registerMaps, counted);
    return likely === null ? { kind: "unknown", reads } : { ...likely, reads };
  } catch (error) {
    if (error instanceof Exhausted) return { kind: "unknown", reads };
    throw error;
  }
}

async function byModelRegister(
  known: readonly MeterDefinition[],
  read: ReadRegisters,
): Promise<NamedMeter | null> {
  for (const definition of known) {
    const { model } = definition.identification;
    const code = model === undefined ? null : await readIdentity(definition, model, read);
    const match = model?.matches.find(({ value }) => String(value) === code);
    if (match === undefined) continue;
    // A model code could match by chance, so the measured values must not contradict it.
    if ((await evidence(definition, read)) === "against" && !(await lacksNeutral(definition, read))) continue;
    const { meterSerial } = definition.identification;
    const serial =
      meterSerial === undefined ? null : unlessZero(await readIdentity(definition, meterSerial, read));
    return { definitionId: definition.id, model: `${definition.maker} ${match.name}`, meterSerial: serial };
  }
  return null;
}

async function byLikeness(
  known: readonly MeterDefinition[],
  read: ReadRegisters,
): Promise<Omit<Extract<Identification, { kind: "likely" }>, "reads"> | null> {
  const plausible = await byValues(known, read);
  let likely = plausible;
  if (likely.length === 0) likely = await withoutNeutral(known, read);
  if (likely.length === 0) likely = await byCounters(known, read);
  if (likely.length === 0) return null;
  const inverter = known.find(({ id }) => id === likely[0]?.behind);
  // An energy manager has the grid meter's registers of its maker's inverters, but no yield.
  const hasInverter =
    inverter !== undefined &&
    (plausible.length > 0 || (await readValue(inverter, "activeEnergyExport", read)) !== null);
  return {
    kind: "likely",
    definitionIds: likely.map(({ id }) => id),
    meterSerial: await commonSerial(likely, read),
    inverter: hasInverter ? await nameInverter(inverter, read) : null,
  };
}

async function nameInverter(inverter: MeterDefinition, read: ReadRegisters): Promise<NamedMeter> {
  return {
    definitionId: inverter.id,
    model: inverter.name,
    meterSerial: await commonSerial([inverter], read),
  };
}

async function byValues(
  known: readonly MeterDefinition[],
  read: ReadRegisters,
): Promise<readonly MeterDefinition[]> {
  const likely: { definition: MeterDefinition; weight: number }[] = [];
  for (const definition of known) {
    const found = await evidence(definition, read);
    if (found === "against" || (found === "none" && !(await hasFixedValue(definition, read)))) continue;
    const wrong = await wrongSettings(definition, read);
    if (wrong.some(({ identifies }) => identifies)) continue;
    // A definition that shares its voltage or frequency register with another kind of device needs its counter.
    const isRefused = await refusesCounter(definition, read);
    if (isRefused && definition.settings.some(({ identifies }) => identifies)) continue;
    // Among the variants of one meter, the one whose settings match and whose counter exists is ranked first.
    let weight = -WRONG_SETTING_WEIGHT * (wrong.length + Number(isRefused));
    for (const plausible of OTHER_PHASES) weight += await weigh(definition, plausible, read);
    likely.push({ definition, weight });
  }
  const ranked = likely.sort((left, right) => right.weight - left.weight).map(({ definition }) => definition);
  // An inverter is reported beside its meter, and is not an alternative to it.
  return ranked.filter(({ id }) => !ranked.some(({ behind }) => behind === id));
}

/** Finds a three-phase meter that is wired without a neutral. Its import counter makes up for the missing voltage. */
async function withoutNeutral(
  known: readonly MeterDefinition[],
  read: ReadRegisters,
): Promise<readonly MeterDefinition[]> {
  const likely: MeterDefinition[] = [];
  for (const definition of known) {
    if (!(await lacksNeutral(definition, read))) continue;
    const importWh = await readValue(definition, "activeEnergyImport", read);
    if (!importWh || importWh > MAX_LIKELY_WH) continue;
    if (!(await wrongSettings(definition, read)).some(({ identifies }) => identifies))
      likely.push(definition);
  }
  return likely;
}

/**
 * Returns whether a three-phase meter measures the mains frequency, but no voltage to neutral. A meter that is set
 * to three wires reports those voltages as 0 or as absent.
 */
async function lacksNeutral(definition: MeterDefinition, read: ReadRegisters): Promise<boolean> {
  if (!definition.registers.some(({ quantity }) => quantity === "voltageL2")) return false;
  return (await weigh(definition, FREQUENCY, read)) > 0 && !(await readValue(definition, "voltageL1", read));
}

/**
 * Finds a meter that need not report a frequency or a voltage. For any other, their absence shows that the counters'
 * addresses mean something else on this device.
 */
async function byCounters(
  known: readonly MeterDefinition[],
  read: ReadRegisters,
): Promise<readonly MeterDefinition[]> {
  const readable: MeterDefinition[] = [];
  for (const definition of known) {
    const needsMains = definition.registers.some(
      ({ quantity, optional }) => optional === undefined && PLAUSIBLE.some(([one]) => one === quantity),
    );
    if (!needsMains && (await isReadable(definition, read))) readable.push(definition);
  }
  return readable;
}

/** Many devices respond with 0 at any address, so the import counter must have counted, and no value may contradict. */
async function isReadable(definition: MeterDefinition, read: ReadRegisters): Promise<boolean> {
  const importWh = await readValue(definition, "activeEnergyImport", read);
  if (!importWh || importWh > MAX_LIKELY_WH) return false;
  for (const { quantity, optional } of definition.registers) {
    const isNeeded = SETTLED_QUANTITIES.includes(quantity) && optional === undefined;
    if (isNeeded && (await readValue(definition, quantity, read)) === null) return false;
  }
  for (const [quantity, least, most] of PLAUSIBLE) {
    const value = await readValue(definition, quantity, read);
    if (value !== null && (value < least || value > most)) return false;
  }
  return !(await wrongSettings(definition, read)).some(({ identifies }) => identifies);
}

/** Returns whether the device refuses the definition's import counter, as an inverter without a grid meter does. */
async function refusesCounter(definition: MeterDefinition, read: ReadRegisters): Promise<boolean> {
  const counter = definition.registers.find(({ quantity }) => quantity === "activeEnergyImport");
  return counter !== undefined && (await readPlace(definition, counter, read)) === null;
}

/**
 * Returns whether the device responds at a register that must hold one of a few values. This is the only
 * evidence for a device that reports neither a voltage nor a frequency.
 */
async function hasFixedValue(definition: MeterDefinition, read: ReadRegisters): Promise<boolean> {
  const fixed = definition.settings.find(({ identifies, wrongIf }) => identifies && wrongIf === "none-of");
  return fixed !== undefined && (await readPlace(definition, fixed, read)) !== null;
}

/**
 * Checks each quantity in {@link PLAUSIBLE} that the definition has. All must be in range. A definition that
 * has none of them gives no evidence.
 */
async function evidence(
  definition: MeterDefinition,
  read: ReadRegisters,
): Promise<"for" | "against" | "none"> {
  let found: "for" | "none" = "none";
  for (const plausible of PLAUSIBLE) {
    const weight = await weigh(definition, plausible, read);
    if (weight < 0) return "against";
    if (weight > 0) found = "for";
  }
  return found;
}

/**
 * Returns 1 for a value in range, -1 for a value that is missing or out of range, and 0 if the definition has
 * no such register.
 */
async function weigh(
  definition: MeterDefinition,
  [quantity, least, most]: Plausible,
  read: ReadRegisters,
): Promise<number> {
  if (!definition.registers.some((register) => register.quantity === quantity)) return 0;
  const value = await readValue(definition, quantity, read);
  return value !== null && value >= least && value <= most ? 1 : -1;
}

/** Returns null if the definition or the device has no value for a quantity. */
async function readValue(
  definition: MeterDefinition,
  quantity: Quantity,
  read: ReadRegisters,
): Promise<number | null> {
  const register = definition.registers.find((candidate) => candidate.quantity === quantity);
  if (register === undefined) return null;
  const words = await readPlace(definition, register, read);
  const decoded = words === null ? null : decodeRegister(register, words, definition.wordOrder);
  return decoded === null || decoded.kind === "absent" ? null : Number(decoded.value);
}

async function commonSerial(likely: readonly MeterDefinition[], read: ReadRegisters): Promise<string | null> {
  for (const definition of likely) {
    const { meterSerial } = definition.identification;
    const serial =
      meterSerial === undefined ? null : unlessZero(await readIdentity(definition, meterSerial, read));
    if (serial !== null) return serial;
  }
  return null;
}

async function readIdentity(
  definition: MeterDefinition,
  place: IdentityPlace | ModelPlace,
  read: ReadRegisters,
): Promise<string | null> {
  // A meter that is normally read in register pairs may return its one-register model code only when that is
  // read alone.
  const exactly = { ...definition, readsInPairs: false };
  const words = (await readPlace(definition, place, read)) ?? (await readPlace(exactly, place, read));
  return words === null ? null : decodeIdentity(place, words, definition.wordOrder);
}

async function readPlace(
  definition: MeterDefinition,
  place: IdentityPlace,
  read: ReadRegisters,
): Promise<readonly number[] | null> {
  const answers: { read: RegisterRead; words: readonly number[] }[] = [];
  for (const planned of planReads(definition, [place])) {
    const words = await read(planned);
    if (words === null || words.length !== planned.count) return null;
    answers.push({ read: planned, words });
  }
  return wordsOf(answers, place);
}
