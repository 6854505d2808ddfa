/** Scans a bus for meters whose baud rate, parity and unit id are unknown, and identifies them. */

import type {
  CharacterSettings,
  FoundDevice,
  GarbledAddress,
  ScanOptions,
  ScanReport,
  WireTry,
} from "../../agent/ports/commissioning.ts";
import { DriverError } from "../driverError.ts";
import type { RegisterRead } from "../reading/plan.ts";
import { KNOWN_METERS, meterDefinition } from "../registry.ts";
import { type Identification, identifyMeter, type NamedMeter } from "./identify.ts";
import { mbusSettings, scanMbus, withSearch } from "./mbusScan.ts";
import { patientReader } from "./patientReader.ts";
import { searchTelegrams } from "./telegramSearch.ts";
import { openProbe, type WireProbe } from "./wireProbe.ts";

/** The read used for probing. A device without this register returns an exception, which also reveals it. */
export const ANY_REGISTER: RegisterRead = { table: "holding", address: 0, count: 2 };
/** Response timeout for a meter that is known to be present. */
const PATIENT_TIMEOUT_MS = 1_000;
/** A read whose response is damaged is sent this often, as the agent would send it. */
const ATTEMPTS = 3;
/** Identification ends once this many reads have failed in every attempt. */
const MAX_LOST_READS = 3;
const NOISE_HINT =
  "noise has damaged this device's responses, so its model is uncertain: check the wiring and the terminators, and scan again";
/** Unit ids up to this one are tried first, because factories and installers usually count from 1. */
const LIKELY_UNIT_IDS = 8;
/** Below this baud rate, looking for M-Bus devices takes several seconds. */
const FAST_MBUS_BAUD_RATE = 2400;

/** The unit ids to query with one set of serial settings. */
type Step = { readonly settings: CharacterSettings; readonly unitIds: readonly number[] };

type Names = Omit<FoundDevice, "settings" | "unitId">;

/** The state of a running scan. */
type Progress = {
  readonly options: ScanOptions;
  readonly startedAtMs: number;
  readonly toAsk: number;
  asked: number;
  hasEcho: boolean;
  hasOtherMaster?: true;
  readonly devices: FoundDevice[];
  readonly garbled: GarbledAddress[];
};

/**
 * Queries every unit id with every setting, the most likely first, and returns what it found. The scan stops
 * early when `options.signal` is aborted.
 *
 * @throws DriverError `DRIVER_PORT_OPEN`, `DRIVER_PORT_GONE`
 */
export async function scanLine(options: ScanOptions): Promise<ScanReport> {
  const steps = scanSteps(options);
  const toAsk = steps.reduce((sum, { unitIds }) => sum + unitIds.length, 0);
  const startedAtMs = performance.now();
  const progress: Progress = {
    options,
    startedAtMs,
    toAsk,
    asked: 0,
    hasEcho: false,
    devices: [],
    garbled: [],
  };
  if (options.mbus?.isOnly === true) {
    await detectMbus(progress, "all");
    if (!options.signal.aborted) progress.asked = toAsk;
  } else if (!(await detectTelegrams(progress, "brief")) && !(await detectMbus(progress, "early")))
    await scanAll(steps, progress).catch(async (error: unknown) => {
      // Receiving a telegram makes a Modbus TCP connection close.
      const isGone = error instanceof DriverError && error.code === "DRIVER_PORT_GONE";
      if (!isGone || !(await detectOthers(progress))) throw error;
    });
  const { devices, garbled, hasEcho, hasOtherMaster } = progress;
  // For callers, `asked === toAsk` means complete. A search can continue after it counts its last unit id.
  const asked = options.signal.aborted ? Math.min(progress.asked, toAsk - 1) : progress.asked;
  const heard = { hasEcho, ...(hasOtherMaster && { hasOtherMaster }) };
  return { devices, garbled, asked, toAsk, ...heard, elapsedMs: elapsedMs(progress) };
}

/**
 * Plans the order of a scan. Factory settings and unit ids come first, and no combination is queried twice.
 * Each step opens the port once.
 */
export function scanSteps(options: Pick<ScanOptions, "settings" | "unitIds">): readonly Step[] {
  const { settings, unitIds } = options;
  const factory = KNOWN_METERS.flatMap(({ serial }) => serial ?? []);
  const isFactory = (candidate: CharacterSettings): boolean =>
    factory.some((serial) => hasSameSettings(serial, candidate));
  const likelyUnits = new Set<number | undefined>(factory.map(({ unitId }) => unitId));
  const isLikely = (unitId: number): boolean => unitId <= LIKELY_UNIT_IDS || likelyUnits.has(unitId);
  const inOrder = [...settings.filter(isFactory), ...settings.filter((each) => !isFactory(each))];
  const likely = unitIds.filter(isLikely);
  const others = unitIds.filter((unitId) => !isLikely(unitId));
  return [likely, others].flatMap((units) =>
    units.length === 0 ? [] : inOrder.map((each) => ({ settings: each, unitIds: units })),
  );
}

/** Returns whether baud rate, parity and stop bits are all equal. */
export function hasSameSettings(left: CharacterSettings, right: CharacterSettings): boolean {
  return left.baudRate === right.baudRate && left.parity === right.parity && left.stopBits === right.stopBits;
}

/**
 * Runs all steps. Once the likely unit ids have been silent with every setting, it looks for the other
 * kinds of meter.
 */
async function scanAll(steps: readonly Step[], progress: Progress): Promise<void> {
  const { signal, settings } = progress.options;
  for (const [index, step] of steps.entries()) {
    if (signal.aborted) return;
    await scanStep(step, progress);
    if (index === settings.length - 1 && (await detectOthers(progress))) return;
  }
}

/**
 * Looks for the meters that take long to detect. Returns true if that completes the scan. It listens first,
 * because a slow M-Bus search waits so long for each reply that a utility meter's telegrams would pass for one.
 */
async function detectOthers(progress: Progress): Promise<boolean> {
  return (await detectTelegrams(progress, "patient")) || (await detectMbus(progress, "late"));
}

/**
 * Looks for M-Bus devices. They cannot share a port with other meters, so finding one completes the scan.
 *
 * @param stage the fast baud rates of a serial port are tried `early`; a network port is tried `late`, so that
 *   a working Modbus server is never sent M-Bus frames
 */
async function detectMbus(progress: Progress, stage: "early" | "late" | "all"): Promise<boolean> {
  const { options, devices, toAsk, asked } = progress;
  const isNetwork = options.port.includes("://");
  const rates = (options.mbus?.baudRates ?? []).slice(0, isNetwork ? 1 : undefined);
  const stageOf = (baudRate: number) => (isNetwork || baudRate < FAST_MBUS_BAUD_RATE ? "late" : "early");
  if (devices.length > 0) return false;
  for (const baudRate of rates.filter((one) => stage === "all" || stage === stageOf(one))) {
    if (options.signal.aborted) return false;
    const settings = mbusSettings(baudRate);
    const onProgress = (fraction: number, unitId: number) => {
      progress.asked = Math.max(progress.asked, Math.floor(fraction * toAsk));
      options.onProgress({ settings, unitId, asked: progress.asked, toAsk, elapsedMs: elapsedMs(progress) });
    };
    const found = await withSearch(options, baudRate, (search) =>
      scanMbus(search, { ...options, settings, onProgress }),
    ).catch((error: unknown) => {
      // A server for another protocol may hang up on an M-Bus frame.
      if (stage === "all" || !isNetwork || !(error instanceof DriverError)) throw error;
      return { devices: [], garbled: [] };
    });
    if (found.devices.length + found.garbled.length === 0) {
      if (stage !== "all") progress.asked = asked;
      continue;
    }
    devices.push(...found.devices);
    progress.garbled.splice(0, Number.POSITIVE_INFINITY, ...found.garbled);
    return true;
  }
  return false;
}

/**
 * Listens for telegrams. A meter that sends them has the port to itself, so finding one completes the scan.
 */
async function detectTelegrams(progress: Progress, effort: "brief" | "patient"): Promise<boolean> {
  const { options, devices } = progress;
  const found =
    options.telegrams === true && devices.length === 0 ? await searchTelegrams(options, effort) : null;
  if (found === null) return false;
  devices.push(found);
  progress.garbled.length = 0;
  progress.asked = progress.toAsk;
  options.onFound(found);
  return true;
}

async function scanStep({ settings, unitIds }: Step, progress: Progress): Promise<void> {
  const { options } = progress;
  const probe = await openProbe(options, settings);
  // Over Modbus TCP, a late response counts as one from another unit.
  const foreignUnits = new Set<number | null>();
  try {
    for (const unitId of unitIds) {
      if (options.signal.aborted) return;
      // A late response is noticed during a later request, so the last request waits for all of them.
      const timeoutMs = unitId === unitIds.at(-1) ? patientMs(options) : options.answerTimeoutMs;
      foreignUnits.add((await scanUnit(probe, unitId, timeoutMs, progress)).foreignUnitId);
      if (options.signal.aborted) return;
      progress.asked++;
      const { asked, toAsk } = progress;
      options.onProgress({ settings, unitId, asked, toAsk, elapsedMs: elapsedMs(progress) });
    }
    const lateUnits = probe.lateUnits();
    for (const unitId of unitIds.filter((one) => lateUnits.includes(one) || foreignUnits.has(one)))
      if (!isListed(progress.devices, { settings, unitId }))
        await scanUnit(probe, unitId, patientMs(options), progress);
  } finally {
    if (probe.hasOtherMaster()) progress.hasOtherMaster = true;
    await probe.close();
  }
}

/** Queries one unit id, and identifies the device that responds. */
async function scanUnit(
  probe: WireProbe,
  unitId: number,
  timeoutMs: number,
  progress: Progress,
): Promise<WireTry> {
  let tried = await probe.ask(unitId, ANY_REGISTER, timeoutMs);
  const address = { settings: tried.settings, unitId };
  if (tried.outcome === "garbled") {
    noteGarbled(address, progress);
    tried = await probe.ask(unitId, ANY_REGISTER, timeoutMs);
  }
  progress.hasEcho ||= tried.hasEcho;
  if (tried.outcome === "answered" || tried.outcome === "refused") await identify(probe, address, progress);
  return tried;
}

async function identify(probe: WireProbe, address: GarbledAddress, progress: Progress): Promise<void> {
  const { signal } = progress.options;
  const wordsOf = patientReader(probe, address.unitId, patientMs(progress.options), signal);
  let lostReads = 0;
  const identification = await identifyMeter(KNOWN_METERS, async (read) => {
    if (signal.aborted) return null;
    // Further reads would take minutes, and could only suggest a wrong model.
    if (lostReads >= MAX_LOST_READS) return null;
    for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
      const words = await wordsOf(read);
      if (words !== "damaged") return words;
      noteGarbled(address, progress);
    }
    lostReads++;
    return null;
  });
  // An interrupted identification could name a wrong model.
  if (signal.aborted) return;
  const isUncertain = lostReads > 0 && identification.kind !== "named";
  for (const names of namesOf(identification)) {
    const found = { ...address, ...names, ...(isUncertain && { hint: NOISE_HINT }) };
    if (progress.devices.some((earlier) => isSameDevice(earlier, found))) continue;

    progress.devices.push(found);
    progress.options.onFound(found);
  }
}

/**
 * Recognises a device that has already responded with other settings. Some devices ignore the parity, and a
 * pseudo-terminal ignores the baud rate as well. Two meters that share a unit id differ in model or serial number.
 */
function isSameDevice(earlier: FoundDevice, found: FoundDevice): boolean {
  if (earlier.unitId !== found.unitId || hasSameSettings(earlier.settings, found.settings)) return false;
  if (earlier.meterSerial !== found.meterSerial || `${earlier.definitions}` !== `${found.definitions}`)
    return false;
  return found.meterSerial !== null || earlier.settings.baudRate === found.settings.baudRate;
}

function noteGarbled(address: GarbledAddress, { garbled }: Progress): void {
  if (!isListed(garbled, address)) garbled.push(address);
}

function patientMs({ answerTimeoutMs }: ScanOptions): number {
  return Math.max(answerTimeoutMs, PATIENT_TIMEOUT_MS);
}

/**
 * Lists the devices at one unit id. An inverter and the meters connected to it share the id, but are reported
 * separately.
 */
function namesOf(identification: Identification): readonly Names[] {
  switch (identification.kind) {
    case "named":
      return identification.meters.map((meter) => named(meter, identification.by));
    case "likely": {
      const { definitionIds, meterSerial, inverter } = identification;
      const model = definitionIds.length === 1 ? definitionName(definitionIds[0]) : null;
      const meter: Names = { definitions: definitionIds, model, meterSerial, by: "values" };
      if (inverter === null) return [meter];
      // Each variant of the meter may need its own variant of the inverter.
      const inverters = new Set(definitionIds.flatMap((id) => meterDefinition(id).behind ?? []));
      return [{ ...named(inverter, "values"), definitions: [...inverters] }, meter];
    }
    case "unknown":
      return [{ definitions: [], model: null, meterSerial: null, by: null }];
    default:
      return identification satisfies never;
  }
}

function named({ definitionId, model, meterSerial }: NamedMeter, by: Names["by"]): Names {
  return { definitions: [definitionId], model, meterSerial, by };
}

function definitionName(id: string | undefined): string | null {
  return KNOWN_METERS.find((definition) => definition.id === id)?.name ?? null;
}

function isListed(list: readonly GarbledAddress[], { settings, unitId }: GarbledAddress): boolean {
  return list.some((one) => one.unitId === unitId && hasSameSettings(one.settings, settings));
}

function elapsedMs({ startedAtMs }: Progress): number {
  return Math.round(performance.now() - startedAtMs);
}
