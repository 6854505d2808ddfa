/** Implements the `Meter` port for a meter that sends telegrams. */
import { unixMs, watts, wh } from "../../agent/core/units.ts";
import type { Meter, MeterReadOut, MeterSample, RawFrame } from "../../agent/ports/meter.ts";
import { quantityFacts, reversedQuantity } from "../definition/quantity.ts";
import type { TelegramFormat } from "../definition/telegramDefinition.ts";
import { DriverError } from "../driverError.ts";
import type { TelegramLine } from "./telegramLine.ts";
import { COUNTERS, type ReceivedTelegram } from "./validateTelegram.ts";

/**
 * Telegrams are split into pieces of this size, because a stored frame can be no longer than a Modbus frame.
 */
const FRAME_BYTES = 256;
const MILLI_WH_PER_KWH = 1_000_000;
const MS_PER_MINUTE = 60_000;
const WHOLE_KWH =
  "The meter reports only whole kWh. Enter the PIN from the utility on the meter, and turn INF on.";
const NO_EXPORT =
  "The meter reports no export. Give it the role consumption, or the role grid if there is also a bidirectional meter. If a generator feeds in behind it, install a bidirectional meter instead.";
const LINKY_NO_EXPORT =
  "The meter reports no export. If the home generates, ask the supplier for the standard mode and for a meter that is set up for a producer.";
const KEY_UNUSED =
  "A key is given, but the telegrams are not encrypted, so the key protects nothing. If this meter needs no key, remove keyFile or --key-file.";
const UNSCALED =
  "The meter does not state the scale of its values, so edso applies the usual one for its model. Compare the counters with the meter's display.";
/** A sample counts as that of a full hour or quarter of an hour if its first telegram is this close to it. */
const DUE_WITHIN_MS = 25_000;
/**
 * When the counters of a full hour may arrive, relative to it. The meter's clock may be ahead, and some
 * Kamstrup meters send them after 55 seconds.
 */
const COUNTERS_ARRIVE_MS = { from: -30_000, until: 75_000 } as const;

/** What a meter needs from its port. */
export type TelegramSource = Pick<
  TelegramLine,
  "definition" | "usualWaitMs" | "lastCounted" | "next" | "counters"
>;

/** The read-out of a telegram. */
export type TelegramReadOut = MeterReadOut & Required<Pick<MeterReadOut, "notes" | "resolutionMilliWh">>;

/** Returns the meter on an open telegram port. `invert` swaps import and export. */
export function telegramMeter(line: TelegramSource, invert: boolean): Meter {
  let last: ReceivedTelegram | null = null;
  const next = async () => {
    last = await line.next();
    return last;
  };
  return {
    get sampleDurationMs() {
      return line.usualWaitMs;
    },
    sample: async (purpose) => {
      // A slow read-out for the load profile could still be running at the interval boundary.
      if (purpose === "profile" && line.definition.isAsked) throw new DriverError("DRIVER_RESTING");
      if (purpose === "undated") return sampleOf(readOutOf(await nextCounters(line, next), invert));
      const first = await next();
      const isBetween = purpose === "profile" || purpose === "power";
      const telegram = isBetween ? first : await withDueCounters(first, line, next);
      return sampleOf(readOutOf(telegram, invert));
    },
    readOut: async () => readOutOf(await next(), invert, line.definition.format),
    // Take the serial number from the same telegram as the counters.
    meterSerial: async () => (last ?? (await line.next())).meterSerial,
    counters: () => line.counters(),
  };
}

/** Converts a valid telegram into a full read-out. `invert` swaps import and export. */
export function readOutOf(
  telegram: ReceivedTelegram,
  invert: boolean,
  format?: TelegramFormat,
): TelegramReadOut {
  const { quantities, meterSerial, atMs: takenAtMs, counterPeriodMs, isUnscaled, isKeyUnused } = telegram;

  // Reversing a meter swaps its two counters, but negates a quantity that has a sign.
  const values = [...quantities].map(([named, { value }]) => {
    const quantity = invert ? reversedQuantity(named) : named;
    const { unit, obis, kind } = quantityFacts(quantity);
    return { quantity, value: invert && kind === "directed" ? 0 - value : value, unit, obis };
  });

  // The coarser counter limits what a reading can show.
  const resolutionMilliWh = Math.max(...COUNTERS.map((counter) => quantities.get(counter)?.stepMilli ?? 0));

  // A meter that sends its counters periodically omits them from most telegrams, so a missing export counter proves
  // nothing there.
  const noExport = format?.startsWith("linky") ? LINKY_NO_EXPORT : NO_EXPORT;
  const notes = [
    ...(resolutionMilliWh >= MILLI_WH_PER_KWH ? [WHOLE_KWH] : []),
    ...(quantities.has("activeEnergyExport") || counterPeriodMs !== undefined ? [] : [noExport]),
    ...(counterPeriodMs === undefined ? [] : [periodNote(counterPeriodMs)]),
    ...(isUnscaled ? [UNSCALED] : []),
    ...(isKeyUnused ? [KEY_UNUSED] : []),
  ];

  const period = counterPeriodMs === undefined ? {} : { counterPeriodMs };
  return { takenAtMs, values, meterSerial, resolutionMilliWh, notes, ...period, frames: framesOf(telegram) };
}

/**
 * Waits for the counters of a meter that sends them separately, if they are due. The meter takes them at the
 * full hour or quarter of an hour, so they get that time and not the time of their arrival.
 *
 * @source Kaifa, "HAN OBIS codes KFM_001", and the HAN descriptions of Aidon and Kamstrup
 */
async function withDueCounters(
  first: ReceivedTelegram,
  line: TelegramSource,
  next: () => Promise<ReceivedTelegram>,
): Promise<ReceivedTelegram> {
  const { counterPeriodMs, atMs } = first;
  if (counterPeriodMs === undefined) return first;
  const dueMs = Math.round(atMs / counterPeriodMs) * counterPeriodMs;
  if (Math.abs(atMs - dueMs) > DUE_WITHIN_MS) return first;
  for (let newest = first; ; newest = await next()) {
    const counted = line.lastCounted;
    if (counted !== null && counted.atMs - dueMs >= COUNTERS_ARRIVE_MS.from)
      return counted.counterPeriodMs === undefined ? counted : { ...counted, atMs: unixMs(dueMs) };
    if (newest.atMs - dueMs >= COUNTERS_ARRIVE_MS.until || newest.atMs < atMs) return newest;
  }
}

/** Waits for the next telegram with counters, which keeps the time of its arrival. */
async function nextCounters(
  line: TelegramSource,
  next: () => Promise<ReceivedTelegram>,
): Promise<ReceivedTelegram> {
  const before = line.lastCounted;
  // The counters may directly follow another list, while nobody is waiting for them.
  let newest = await next();
  while (newest.counterPeriodMs !== undefined && line.lastCounted === before) newest = await next();
  return line.lastCounted ?? newest;
}

function periodNote(periodMs: number): string {
  const minutes = periodMs / MS_PER_MINUTE;
  return `The meter sends its counters only every ${minutes} minutes, and its power in between. The home trades only in a street whose intervals are a multiple of ${minutes} minutes.`;
}

function sampleOf(readOut: TelegramReadOut): MeterSample {
  const { takenAtMs, values, resolutionMilliWh, counterPeriodMs, frames } = readOut;
  const [imported, exported, power] = [...COUNTERS, "activePower"].map(
    (wanted) => values.find(({ quantity }) => quantity === wanted)?.value,
  );
  return {
    takenAtMs,
    activeEnergyImport: imported === undefined ? null : wh(BigInt(imported)),
    activeEnergyExport: exported === undefined ? null : wh(BigInt(exported)),
    activePower: power === undefined ? null : watts(power),
    resolutionMilliWh,
    ...(counterPeriodMs === undefined ? {} : { counterPeriodMs }),
    frames,
  };
}

function framesOf({ bytes, atMs }: ReceivedTelegram): readonly RawFrame[] {
  return Array.from({ length: Math.ceil(bytes.length / FRAME_BYTES) }, (_, index) => ({
    request: new Uint8Array(),
    response: Uint8Array.from(bytes.subarray(index * FRAME_BYTES, (index + 1) * FRAME_BYTES)),
    receivedAtMs: atMs,
  }));
}
