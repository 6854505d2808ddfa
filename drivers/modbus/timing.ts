/**
 * Calculates transmission times on a serial bus.
 *
 * @source MODBUS over Serial Line V1.02, section 2.5.1.1 (RTU transmission mode, timing)
 */
import type { SerialSettings } from "../definition/definition.ts";

/** The serial settings of a bus. */
export type LineSettings = Pick<SerialSettings, "baudRate" | "parity" | "dataBits" | "stopBits">;

const SILENT_CHARACTERS = 3.5;
/** Above 19200 baud, the silent interval is fixed. */
const FIXED_SILENCE_ABOVE_BAUD = 19_200;
const FIXED_SILENT_INTERVAL_MS = 1.75;
const REQUEST_CHARACTERS = 8;
const ANSWER_OVERHEAD_CHARACTERS = 5;

/** Returns the time in ms to transmit a number of characters. */
export function transmissionMs(settings: LineSettings, characters: number): number {
  const bits = 1 + settings.dataBits + (settings.parity === "none" ? 0 : 1) + settings.stopBits;
  return (characters * bits * 1000) / settings.baudRate;
}

/** Returns the silent interval in ms that ends a frame (t3.5). */
export function silentIntervalMs(settings: LineSettings): number {
  return settings.baudRate > FIXED_SILENCE_ABOVE_BAUD
    ? FIXED_SILENT_INTERVAL_MS
    : transmissionMs(settings, SILENT_CHARACTERS);
}

/** Returns the time in ms to transmit a read request. */
export function requestMs(settings: LineSettings): number {
  return transmissionMs(settings, REQUEST_CHARACTERS);
}

/**
 * Returns the time in ms for a request and response of `characters` in total, including the silent interval
 * after each.
 */
export function roundTripMs(settings: LineSettings, characters: number): number {
  return transmissionMs(settings, characters) + 2 * silentIntervalMs(settings);
}

/** Returns the time in ms to transmit the response to a read of `count` registers. */
export function answerMs(settings: LineSettings, count: number): number {
  return transmissionMs(settings, ANSWER_OVERHEAD_CHARACTERS + 2 * count);
}

/**
 * Returns the duration in ms of a read of `count` registers: the request, the meter's response time, the
 * response, and the silent interval after each frame.
 */
export function readDurationMs(settings: LineSettings, count: number, thinkTimeMs: number): number {
  return requestMs(settings) + answerMs(settings, count) + 2 * silentIntervalMs(settings) + thinkTimeMs;
}
