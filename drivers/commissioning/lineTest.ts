/**
 * Tests one meter on a bus. If the meter does not respond, it looks for other unit ids, settings or protocols
 * that do.
 */

import type {
  CharacterSettings,
  LineTestOptions,
  LineTestReport,
  LineVerdict,
  WireBytes,
  WireTry,
} from "../../agent/ports/commissioning.ts";
import { DriverError } from "../driverError.ts";
import { readLineAddress, TCP_UNIT_IDS } from "../modbus/lineAddress.ts";
import { otherPortUsers } from "../modbus/otherPortUsers.ts";
import { planReads, type RegisterRead } from "../reading/plan.ts";
import { httpDefinition, knownMeter, mbusDefinition, telegramDefinition } from "../registry.ts";
import { otherBus, testMbus } from "./mbusTest.ts";
import { ANY_REGISTER, hasSameSettings } from "./scan.ts";
import { otherTelegrams, testTelegrams } from "./telegramTest.ts";
import { openProbe, type WireProbe } from "./wireProbe.ts";

/** Number of requests sent to the meter under test. */
const TRIES = 8;
/**
 * The test gives up after this much silence, so that a meter with a long timeout is not waited for eight
 * times.
 */
const LONGEST_SILENCE_MS = 30_000;
/** After initial silence, this many consecutive responses show that the device was only waking up. */
const AWAKE_ANSWERS = 3;
/** How long to listen to the bus before sending anything. */
const LISTEN_MS = 500;
/**
 * Unit ids to try when the requested one does not respond. RS-485 allows 32 devices on a segment, and all 247 ids
 * would take more than half a minute.
 */
export const OTHER_UNIT_IDS: readonly number[] = Array.from({ length: 32 }, (_, index) => index + 1);
/**
 * Response timeout while searching for another unit id or setting. Meters respond within tens of
 * milliseconds.
 */
const LOOK_TIMEOUT_MS = 150;
const BAUD_RATES: readonly number[] = [9600, 19_200, 2400, 4800, 38_400, 57_600, 115_200, 1200];
const PARITIES = ["none", "even", "odd"] as const;

/**
 * Tests one meter, and returns the observed traffic and a verdict.
 *
 * @throws DriverError `DRIVER_PORT_OPEN`, `DRIVER_PORT_GONE`, `DRIVER_UNKNOWN_METER`
 */
export async function testLine(options: LineTestOptions): Promise<LineTestReport> {
  if (/^https?:\/\//i.test(options.port) || httpDefinition(options.definition) !== undefined)
    return (await import("./httpTest.ts")).testHttp(options);
  const report = await testByProtocol(options);
  return report.verdict.kind === "works"
    ? report
    : { ...report, alsoOpenIn: await otherPortUsers(options.port) };
}

function testByProtocol(options: LineTestOptions): Promise<LineTestReport> {
  const telegrams = telegramDefinition(options.definition);
  if (telegrams !== undefined) return testTelegrams(options, telegrams);
  const mbus = mbusDefinition(options.definition);
  if (mbus !== undefined) return testMbus(options, mbus);
  return testModbus(options).catch((error: unknown) => afterHangUp(error, options));
}

/**
 * Looks for another protocol after a lost connection. A server that receives the wrong framing may
 * disconnect, or send data that makes the client disconnect.
 */
async function afterHangUp(error: unknown, options: LineTestOptions): Promise<LineTestReport> {
  const hasHungUp =
    error instanceof DriverError && error.code === "DRIVER_PORT_GONE" && options.port.includes("://");
  const verdict = hasHungUp
    ? ((await otherFraming(options)) ?? (await otherTelegrams(options, "patient")))
    : null;
  if (verdict === null) throw error;
  return { verdict, tries: [], unasked: [], hasEcho: false };
}

async function testModbus(options: LineTestOptions): Promise<LineTestReport> {
  const read = firstReadOf(options.definition);
  const probe = await openProbe(options, options.settings);
  let seen: Pick<LineTestReport, "tries" | "unasked">;
  let unitIds: readonly number[] = [];
  try {
    options.onStep("listening");
    seen = { unasked: await listen(probe, options.signal), tries: await ask(probe, read, options) };
    if (!seen.tries.some(isPresent) && !probe.hasOtherMaster()) {
      options.onStep("trying other unit ids");
      unitIds = await otherUnits(probe, seen.tries, options);
    }
  } finally {
    await probe.close();
  }

  // A master that queries only other devices fails the test only if a response was lost.
  const isDisturbed = probe.hasOtherMaster(seen.tries.every(isPresent) ? options.unitId : undefined);
  const verdict: LineVerdict = isDisturbed
    ? { kind: "other-master" }
    : await verdictOf(seen.tries, unitIds, options);
  return { ...seen, verdict, hasEcho: seen.tries.some(({ hasEcho }) => hasEcho) };
}

async function verdictOf(
  tries: readonly WireTry[],
  unitIds: readonly number[],
  options: LineTestOptions,
): Promise<LineVerdict> {
  if (tries.length > 0 && tries.every(isPresent)) return { kind: "works" };
  if (options.port.includes("://") && hasWoken(tries)) return { kind: "works", wakesLate: true };
  if (tries.some(isPresent)) return { kind: "works-sometimes" };
  const isGarbled = tries.some(({ outcome }) => outcome === "garbled");
  const other = (await otherFraming(options)) ?? (isGarbled ? await otherTelegrams(options, "brief") : null);
  if (other !== null) return other;
  // Finding the requested unit id at another baud rate is more useful than finding another unit id at this
  // one.
  const settings = await otherSettings(options);
  if (settings !== null) return { kind: "other-settings", settings };
  if (unitIds.length > 0) return { kind: "other-unit", unitIds };
  if (isGarbled) return { kind: "garbled" };
  const kind = tries.some(({ outcome }) => outcome === "echo-only") ? "echo-only" : "silent";
  return (await otherBus(options)) ?? { kind };
}

async function listen(probe: WireProbe, signal: AbortSignal): Promise<readonly WireBytes[]> {
  await new Promise<void>((resolve) => {
    const timer = setTimeout(resolve, LISTEN_MS);
    signal.addEventListener("abort", () => {
      clearTimeout(timer);
      resolve();
    });
  });
  return probe.seen();
}

async function ask(
  probe: WireProbe,
  read: RegisterRead,
  options: LineTestOptions,
): Promise<readonly WireTry[]> {
  const { unitId, answerTimeoutMs, signal, onStep } = options;
  onStep(`querying unit id ${unitId}`);
  const tries: WireTry[] = [];
  const isHopeless = () => !tries.some(isPresent) && tries.length * answerTimeoutMs >= LONGEST_SILENCE_MS;
  while (tries.length < TRIES && !signal.aborted && !isHopeless())
    tries.push(await probe.ask(unitId, read, answerTimeoutMs));
  return tries;
}

async function otherUnits(
  probe: WireProbe,
  tries: readonly WireTry[],
  { port, unitId, signal }: LineTestOptions,
): Promise<readonly number[]> {
  const found = new Set(tries.flatMap(({ foreignUnitId }) => foreignUnitId ?? []));
  const isTcp = readLineAddress(port).kind === "modbus-tcp";
  for (const other of [...(isTcp ? TCP_UNIT_IDS : []), ...OTHER_UNIT_IDS]) {
    if (signal.aborted) break;
    if (other !== unitId && isPresent(await probe.ask(other, ANY_REGISTER, LOOK_TIMEOUT_MS)))
      found.add(other);
  }
  return [...found];
}

async function otherFraming(options: LineTestOptions): Promise<LineVerdict | null> {
  const address = readLineAddress(options.port);
  if (address.kind === "serial" || options.signal.aborted) return null;
  options.onStep("trying the other Modbus framing");
  const host = address.host.includes(":") ? `[${address.host}]` : address.host;
  const port = `${address.kind === "modbus-tcp" ? "rtu+tcp" : "tcp"}://${host}:${address.port}`;
  let probe: WireProbe | undefined;
  try {
    probe = await openProbe({ ...options, port }, options.settings);
    const tried = await probe.ask(options.unitId, firstReadOf(options.definition), options.answerTimeoutMs);
    return isPresent(tried) ? { kind: "other-framing", port } : null;
  } catch (error) {
    if (error instanceof DriverError) return null;
    throw error;
  } finally {
    await probe?.close();
  }
}

function hasWoken(tries: readonly WireTry[]): boolean {
  const awake = tries.slice(tries.findIndex(({ outcome }) => outcome !== "silent"));
  return awake.length >= AWAKE_ANSWERS && awake.every(isPresent);
}

/**
 * Tries other baud rates and parities. This works only on a serial port, because the serial settings of a TCP
 * server cannot be changed from here.
 */
async function otherSettings(options: LineTestOptions): Promise<CharacterSettings | null> {
  if (options.port.includes("://")) return null;
  options.onStep("trying other baud rates and parities");
  const others = BAUD_RATES.flatMap((baudRate) =>
    PARITIES.map((parity): CharacterSettings => ({ baudRate, parity, stopBits: 1 })),
  );
  for (const settings of others) {
    if (options.signal.aborted) return null;
    if (hasSameSettings(settings, options.settings)) continue;
    const probe = await openProbe(options, settings);
    try {
      if (isPresent(await probe.ask(options.unitId, ANY_REGISTER, LOOK_TIMEOUT_MS))) return settings;
    } finally {
      await probe.close();
    }
  }
  return null;
}

function isPresent({ outcome }: WireTry): boolean {
  return outcome === "answered" || outcome === "refused";
}

function firstReadOf(id: string | null): RegisterRead {
  if (id === null) return ANY_REGISTER;
  const definition = knownMeter(id);
  // The addresses of a SunSpec device are not known until its chain has been walked.
  if (definition.kind !== "registers") return ANY_REGISTER;
  return planReads(definition, definition.registers)[0] ?? ANY_REGISTER;
}
