/**
 * Reads one device as a meter, independently of its bus. It plans reads from the definition and converts the
 * responses into samples and read-outs.
 */

import type { DeviceCounters, Meter, MeterReadOut, MeterSample } from "../../agent/ports/meter.ts";
import type { MeterDefinition } from "../definition/definition.ts";
import { SETTLED_QUANTITIES } from "../definition/quantity.ts";
import type { MeterRegister } from "../definition/register.ts";
import type { SunspecDefinition } from "../definition/sunspecDefinition.ts";
import { DriverError, isWorthRetrying } from "../driverError.ts";
import { decodeIdentity, decodeRegister, unlessZero } from "./decode.ts";
import { planReads, type RegisterRead, wordsOf } from "./plan.ts";
import { type FramedRead, type MountedMeter, type SerialReading, toReadOut, toSample } from "./sample.ts";
import { type MeterSetting, wrongSettings } from "./settings.ts";
import { walkSunspec } from "./sunspec.ts";
import { locateSunspec } from "./sunspecMeter.ts";

/**
 * The Modbus exception code for an address that the meter does not have.
 *
 * @source Modbus Application Protocol V1.1b3, section 7
 */
const ILLEGAL_DATA_ADDRESS = 2;
/** The exception codes that say that registers do not exist. Any other refusal may be temporary. */
const NO_SUCH_REGISTERS: readonly unknown[] = [ILLEGAL_DATA_ADDRESS, 3];
/** The range of plausible frequencies, which is wider than that of any grid, including island grids. */
const LEAST_HERTZ = 30;
const MOST_HERTZ = 100;
/**
 * How often settings are read again. They rarely change, because someone must be at the meter to change them.
 */
const SETTINGS_EVERY_MS = 3_600_000;
/** Errors that can mean that a SunSpec chain has moved since it was located. */
const SHIFTED_CHAIN: readonly string[] = ["DRIVER_WRONG_MODEL", "DRIVER_EXCEPTION"];

/** One unit on a bus. */
export interface Device {
  readonly unitId: number;
  /**
   * Performs the reads in sequence, with no request to another unit in between, and returns one response for
   * each.
   *
   * @param canWait if true, the call is rejected while the device is in back-off; the default is false
   * @param onceWithinMs see `Meter.sample`
   * @throws DriverError
   */
  read(
    reads: readonly RegisterRead[],
    canWait?: boolean,
    onceWithinMs?: number,
  ): Promise<readonly FramedRead[]>;
  /**
   * Returns the expected duration in ms of reads with the given register counts, including transmission,
   * response times and pauses.
   */
  durationMs(counts: readonly number[]): number;
  counters(): DeviceCounters;
  /** Returns what another master has recently queried, if there is one. */
  otherMaster?(): MeterSample["otherMaster"];
}

/**
 * The reads for one purpose, split into those that every variant supports and those that some variants
 * reject.
 */
type ReadPlan = {
  readonly reads: readonly RegisterRead[];
  readonly refusable: readonly (readonly RegisterRead[])[];
};

/**
 * Creates the `Meter` for a device.
 *
 * @param invert true if the meter is installed in reverse
 */
export function deviceMeter(
  device: Device,
  definition: MeterDefinition | SunspecDefinition,
  invert: boolean,
): Meter {
  return definition.kind === "registers"
    ? registerMeter(device, definition, invert)
    : sunspecMeter(device, definition, invert);
}

function registerMeter(device: Device, definition: MeterDefinition, invert: boolean): Meter {
  const mounted: MountedMeter = { definition, unitId: device.unitId, invert };
  const settled = definition.registers.filter((register) => SETTLED_QUANTITIES.includes(register.quantity));
  const frequencyRegister = frequencyRegisterOf(definition, settled);

  // A sample is taken at every boundary, so it reads only what settlement needs. A read-out reads everything.
  const samplePlan = planOf(
    definition,
    frequencyRegister === null ? settled : [...settled, frequencyRegister],
  );
  const fullPlan = planOf(definition, definition.registers);
  const settings = settingsWatch(device, definition);

  return {
    sampleDurationMs: device.durationMs(
      [...samplePlan.reads, ...samplePlan.refusable.flat()].map(({ count }) => count),
    ),
    sample: async (purpose, onceWithinMs): Promise<MeterSample> => {
      const maySkip = purpose === "profile" || purpose === "power";
      const answers = await readPlan(device, samplePlan, maySkip, onceWithinMs);
      if (frequencyRegister !== null) checkFrequency(mounted, frequencyRegister, answers);

      // The settings are read after the counters, so that they do not move the counters' read away from the boundary.
      const wrong = await settings(answers.at(-1)?.frame.receivedAtMs ?? 0, onceWithinMs !== undefined);
      const sample = toSample(mounted, validRegisters(mounted, settled, wrong), answers);
      return { ...sample, ...evidenceOf(device, wrong) };
    },
    readOut: async (): Promise<MeterReadOut> => {
      const answers = await readPlan(device, fullPlan);
      const serial = await readSerial(device, definition);
      const wrong = (await readSettings(device, definition)) ?? [];

      const valid = { ...definition, registers: validRegisters(mounted, definition.registers, wrong) };
      return {
        ...toReadOut({ ...mounted, definition: valid }, answers, serial),
        ...evidenceOf(device, wrong),
        notes: wrong.map(({ means }) => means),
      };
    },
    meterSerial: async () => (await readSerial(device, definition)).meterSerial,
    counters: (): DeviceCounters => device.counters(),
  };
}

/** Returns what the verdict on the installation needs besides the values. */
function evidenceOf(
  device: Device,
  wrong: readonly MeterSetting[],
): Pick<MeterSample, "unfitSettings" | "otherMaster"> {
  const unfitSettings = wrong.flatMap(({ rulesOut, means }) =>
    rulesOut === undefined ? [] : { rulesOut, means },
  );
  const otherMaster = device.otherMaster?.();
  return { ...(unfitSettings.length > 0 && { unfitSettings }), ...(otherMaster && { otherMaster }) };
}

/**
 * Returns a function that reports the incorrect settings that invalidate a counter or rule out a role. They are
 * read with the first sample and then hourly, or with every sample while a counter is invalid. A sample that other
 * meters wait for does not read them unless one can invalidate a counter.
 */
function settingsWatch(device: Device, definition: MeterDefinition) {
  const isVoiding = ({ voids }: MeterSetting) => voids.length > 0;
  const settings = definition.settings.filter((one) => isVoiding(one) || one.rulesOut !== undefined);
  const watched = { ...definition, settings };
  let wrong: readonly MeterSetting[] = [];
  let readAtMs = Number.NEGATIVE_INFINITY;

  return async (nowMs: number, isAwaited: boolean): Promise<readonly MeterSetting[]> => {
    if (isAwaited && !settings.some(isVoiding)) return wrong;

    // The time is the wall clock's, so a step back must also count as time that has passed.
    if (!wrong.some(isVoiding) && Math.abs(nowMs - readAtMs) < SETTINGS_EVERY_MS) return wrong;

    // A meter that does not answer keeps its last verdict, so an invalid counter stays out of the samples.
    wrong = (await readSettings(device, watched)) ?? wrong;
    readAtMs = nowMs;
    return wrong;
  };
}

/**
 * Returns the incorrect settings, or null if the meter does not respond. Some firmware ignores a request for
 * a register that it does not have.
 */
function readSettings(device: Device, definition: MeterDefinition): Promise<readonly MeterSetting[] | null> {
  return wrongSettings(definition, (read) => readOrRefused(device, read)).catch((error: unknown) => {
    if (error instanceof DriverError && isWorthRetrying(error)) return null;
    throw error;
  });
}

/**
 * Removes the registers that an incorrect setting invalidates.
 *
 * @throws DriverError `DRIVER_BAD_VALUE` if a setting invalidates both counters
 */
function validRegisters(
  { definition, unitId }: MountedMeter,
  registers: readonly MeterRegister[],
  wrong: readonly MeterSetting[],
): readonly MeterRegister[] {
  const hint = wrong.find(({ voids }) => voids.length > 1)?.means;
  if (hint !== undefined)
    throw new DriverError("DRIVER_BAD_VALUE", { meter: definition.id, unitId, why: "setting", hint });
  const voided: readonly string[] = wrong.flatMap(({ voids }) => voids);
  return registers.filter(({ quantity }) => !voided.includes(quantity));
}

/**
 * Creates the `Meter` for a SunSpec device. The chain is walked on the first read, and again whenever it has
 * shifted.
 */
function sunspecMeter(device: Device, definition: SunspecDefinition, invert: boolean): Meter {
  let found: Promise<Meter> | null = null;
  // Until the chain is walked, assume one full-length read, which is what most SunSpec meters need.
  let durationMs = device.durationMs([definition.maxRegistersPerRead]);

  const locate = async (): Promise<Meter> => {
    const meter = registerMeter(device, await walkAndLocate(device, definition), invert);
    durationMs = meter.sampleDurationMs;
    return meter;
  };

  const use = async <Result>(act: (meter: Meter) => Promise<Result>): Promise<Result> => {
    // Callers at the same time share one walk.
    found ??= locate();
    const mine = found;
    try {
      return await act(await mine);
    } catch (error) {
      // A timeout leaves the addresses valid. Only a failed walk or a shift discards them, and not if another caller
      // has already begun a new walk.
      const isLocated = await mine.then(
        () => true,
        () => false,
      );
      const hasShifted = error instanceof DriverError && SHIFTED_CHAIN.includes(error.code);
      if (found === mine && (!isLocated || hasShifted)) found = null;
      throw error;
    }
  };

  return {
    get sampleDurationMs() {
      return durationMs;
    },
    sample: (...asked) => use((meter) => meter.sample(...asked)),
    readOut: () => use((meter) => meter.readOut()),
    meterSerial: () => use((meter) => meter.meterSerial()),
    counters: (): DeviceCounters => device.counters(),
  };
}

/**
 * Walks the chain and finds the definition's model in it. If a busy device cuts the walk short, a preferred
 * model may be in the rest of the chain, so no fallback model is used.
 */
async function walkAndLocate(device: Device, definition: SunspecDefinition): Promise<MeterDefinition> {
  let lastRefusal: unknown;
  const chain = await walkSunspec(async (read) => {
    try {
      return (await device.read([read]))[0]?.words ?? null;
    } catch (error) {
      if (!(error instanceof DriverError && error.code === "DRIVER_EXCEPTION")) throw error;
      lastRefusal = error.detail.exceptionCode;
      return null;
    }
  });

  const isCutShort = chain?.end === "refused" && !NO_SUCH_REGISTERS.includes(lastRefusal);
  return locateSunspec(isCutShort ? { ...definition, fallbackModels: [] } : definition, chain);
}

/**
 * Returns the frequency register if it should be read as a plausibility check. With swapped words a frequency
 * is obviously wrong, whereas an energy value may still look plausible. The register is read if that costs no
 * extra request or if the definition requires it.
 */
function frequencyRegisterOf(
  definition: MeterDefinition,
  settled: readonly MeterRegister[],
): MeterRegister | null {
  const sure = settled.filter(({ optional }) => optional !== "refused");
  const frequency = definition.registers.find(
    ({ quantity, optional }) => quantity === "frequency" && optional === undefined,
  );
  if (frequency === undefined) return null;
  if (definition.checksFrequency === true) return frequency;

  const reads = planReads(definition, [...definition.guards, ...sure]).length;
  return planReads(definition, [...definition.guards, ...sure, frequency]).length === reads
    ? frequency
    : null;
}

/**
 * Checks that the mains frequency is plausible. Zero is accepted, because meters report it when they do not
 * know the frequency.
 *
 * @throws DriverError `DRIVER_BAD_VALUE`
 */
function checkFrequency(
  { definition, unitId }: MountedMeter,
  frequencyRegister: MeterRegister,
  answers: readonly FramedRead[],
): void {
  const words = wordsOf(answers, frequencyRegister);
  const value = words === null ? null : decodeRegister(frequencyRegister, words, definition.wordOrder);
  if (value?.kind !== "number" || value.value === 0) return;
  if (value.value >= LEAST_HERTZ && value.value <= MOST_HERTZ) return;
  const { id: meter } = definition;
  throw new DriverError("DRIVER_BAD_VALUE", { meter, unitId, quantity: "frequency", why: "implausible" });
}

function planOf(definition: MeterDefinition, registers: readonly MeterRegister[]): ReadPlan {
  const sure = registers.filter(({ optional }) => optional !== "refused");
  const refusable = registers.filter(({ optional }) => optional === "refused");

  // An exception fails a whole read, so each register that a variant may refuse gets reads of its own.
  const reads = planReads(definition, [...definition.guards, ...definition.ratios, ...sure]);
  return {
    // A model's header is read after its values, so that it also shows a shift between two of the reads.
    reads: definition.guards.length > 0 ? reads.toReversed() : reads,
    refusable: refusable.map((register) => planReads(definition, [register])),
  };
}

async function readPlan(
  device: Device,
  plan: ReadPlan,
  canWait = false,
  onceWithinMs?: number,
): Promise<readonly FramedRead[]> {
  const answers = [...(await device.read(plan.reads, canWait, onceWithinMs))];

  // Only this exception shows that the variant lacks the register. A busy meter must fail the sample instead.
  for (const reads of plan.refusable)
    answers.push(...(await readUnlessRefused(device, reads, ILLEGAL_DATA_ADDRESS)));
  return answers;
}

/** Reads the serial number. Older firmware has none and returns an exception, which is not an error. */
async function readSerial(device: Device, definition: MeterDefinition): Promise<SerialReading> {
  const { meterSerial: place } = definition.identification;
  if (place === undefined) return { meterSerial: null, answers: [] };

  const answers = await readUnlessRefused(device, planReads(definition, [place]));
  const words = wordsOf(answers, place);
  const meterSerial = words === null ? null : unlessZero(decodeIdentity(place, words, definition.wordOrder));
  return { meterSerial, answers };
}

async function readOrRefused(device: Device, read: RegisterRead): Promise<readonly number[] | null> {
  const [answer] = await readUnlessRefused(device, [read]);
  return answer?.words ?? null;
}

/**
 * Performs the reads, and returns an empty list if the meter responds with an exception. If `exceptionCode`
 * is given, other exceptions are thrown.
 */
async function readUnlessRefused(
  device: Device,
  reads: readonly RegisterRead[],
  exceptionCode?: number,
): Promise<readonly FramedRead[]> {
  try {
    return await device.read(reads);
  } catch (error) {
    const isRefusal = error instanceof DriverError && error.code === "DRIVER_EXCEPTION";
    if (isRefusal && (exceptionCode === undefined || error.detail.exceptionCode === exceptionCode)) return [];
    throw error;
  }
}
