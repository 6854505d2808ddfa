/**
 * How large the figures of a reading may be, so that whatever is made of them can be written and read again.
 *
 * @source docs/rules.md, "What is signed is read back"
 */

import type { Wh } from "../units.ts";
import type { Piece } from "./coverage.ts";
import type { Registers } from "./energy.ts";

/** Highest register, Wh: 12 MW for ten years, and four million times less than a block can hold. */
export const MAX_REGISTER_WH = 2n ** 40n;

/** @param registers of one meter @returns true when a meter can show them */
export function areInRange(registers: Registers): boolean {
  return registers.every((value) => value <= MAX_REGISTER_WH);
}

/**
 * @param piece that a reading covers
 * @param boundWh what can pass its member's connection in one interval
 * @returns true when a meter can show what it ends with, and it carries no more than a reading may begin with
 */
export function endsInRange({ end }: Piece, boundWh: Wh): boolean {
  if (end === null) return true;
  return (
    end.carry >= -boundWh &&
    end.registers.every((meter) => areInRange(meter) && meter.every((value) => value >= 0n))
  );
}
