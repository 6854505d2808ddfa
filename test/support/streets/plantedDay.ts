/** Plants values in a day's load profile of two meters, and searches for them. They must not appear anywhere else. */

import { unixMs } from "../../../agent/core/units.ts";
import type { ProfileSample } from "../../../agent/ports/profileStore.ts";

export const DAY_MS = 86_400_000;

/**
 * Powers in W that each occur once in the day. None of their four bytes is zero, so chance and padding cannot produce
 * them.
 */
export const PLANTED = [1_987_654_321, 1_357_924_681, 1_122_334_455];

/** Returns the samples of a household with a changing load, for the day that begins at the midnight `dayMs`. */
export function plantedDay(dayMs: number, everySeconds: number): readonly ProfileSample[] {
  const registers = [4_000_000, 9_000_000];
  let noise = dayMs / DAY_MS;
  return Array.from({ length: (2 * 86_400) / everySeconds }, (_, at) => {
    noise = (noise * 48_271) % 2_147_483_647;
    const meter = at % 2;
    const powerW = noise % 4_000;
    registers[meter] = registers[meter]! + (powerW * everySeconds) / 3_600;
    return {
      atMs: unixMs(dayMs + (at >> 1) * everySeconds * 1_000 + meter * 300 + (noise % 97)),
      meter,
      activePowerW: PLANTED[at - 10] ?? (meter === 0 ? -powerW - 1 : powerW),
      importWh: meter === 0 ? null : Math.floor(registers[meter]),
      exportWh: meter === 0 ? Math.floor(registers[meter]) : 0,
    };
  });
}

/**
 * Counts the planted values that occur in the data as digits, as a CBOR integer, or as 64 bits in either byte order.
 */
export function plantedIn(haystacks: Iterable<Uint8Array>): number {
  const all = Buffer.concat([...haystacks]);
  return PLANTED.filter((value) => {
    const wide = [Float64Array.of(value), BigInt64Array.of(BigInt(value))].map(({ buffer }) =>
      Buffer.from(buffer),
    );
    const forms = [
      `${value}`,
      Buffer.from(`1a${value.toString(16)}`, "hex"),
      ...wide,
      ...wide.map((one) => Buffer.from(one).reverse()),
    ];
    return forms.some((form) => all.includes(form));
  }).length;
}
