/**
 * Branded unit types with checked constructors, so that a watt-hour is never added to a height. Energy is a
 * `bigint`, and every count or index is a safe integer.
 */
import { AgentError } from "./errors.ts";

declare const unit: unique symbol;
type Branded<Base, Name extends string> = Base & { readonly [unit]: Name };

/** Energy in whole watt-hours. A position may be negative, but a cumulative register never is. */
export type Wh = Branded<bigint, "Wh">;
/** Active power in watts, positive for import. It is a live value that is never signed, hashed or settled. */
export type W = Branded<number, "W">;
/** Money in whole micro-units, each a millionth of a ledger unit. It may be negative. */
export type MicroCoins = Branded<bigint, "MicroCoins">;
/** A price in micro-units per kWh. At a negative price, the consumer is paid. */
export type PricePerKwh = Branded<bigint, "PricePerKwh">;
/** An instant, in milliseconds since 1970-01-01T00:00:00Z. */
export type UnixMs = Branded<number, "UnixMs">;
/** The number of an interval. Interval k is [k · intervalMs, (k + 1) · intervalMs) in Unix time. */
export type IntervalIndex = Branded<number, "IntervalIndex">;
/** A block height. The genesis is height 0 and has no block. */
export type Height = Branded<number, "Height">;
/** A consensus round within one height, starting at 0. */
export type Round = Branded<number, "Round">;
/** The number of a DSO term, starting at 1. */
export type Term = Branded<number, "Term">;

export const MINUTE_MS = 60_000;
export const HOUR_MS = 3_600_000;
/** A day in UTC. A local day is shorter or longer when the clocks change. */
export const DAY_MS = 86_400_000;

/** Codes of {@link UnitError}. */
export type UnitErrorCode = "UNIT_NOT_INTEGER" | "UNIT_OUT_OF_RANGE";

/** Thrown when a number is not valid for its unit. */
export class UnitError extends AgentError<UnitErrorCode> {}

/** Brands a number of watt-hours. */
export function wh(value: bigint): Wh {
  return value as Wh;
}

/** Brands a number of micro-units. */
export function microCoins(value: bigint): MicroCoins {
  return value as MicroCoins;
}

/** Brands a price in micro-units per kWh. */
export function pricePerKwh(value: bigint): PricePerKwh {
  return value as PricePerKwh;
}

/**
 * Brands a power in watts.
 *
 * @throws UnitError `UNIT_OUT_OF_RANGE` unless it is finite
 */
export function watts(value: number): W {
  if (!Number.isFinite(value)) throw new UnitError("UNIT_OUT_OF_RANGE", { unit: "W", value: String(value) });
  return value as W;
}

/**
 * Brands a Unix time in milliseconds.
 *
 * @throws UnitError unless it is a non-negative safe integer
 */
export function unixMs(value: number): UnixMs {
  return checkedCount(value, "UnixMs") as UnixMs;
}

/**
 * Brands an interval number.
 *
 * @throws UnitError unless it is a non-negative safe integer
 */
export function intervalIndex(value: number): IntervalIndex {
  return checkedCount(value, "IntervalIndex") as IntervalIndex;
}

/**
 * Brands a block height.
 *
 * @throws UnitError unless it is a non-negative safe integer
 */
export function height(value: number): Height {
  return checkedCount(value, "Height") as Height;
}

/**
 * Brands a round.
 *
 * @throws UnitError unless it is a non-negative safe integer
 */
export function round(value: number): Round {
  return checkedCount(value, "Round") as Round;
}

/**
 * Brands a term.
 *
 * @throws UnitError unless it is a non-negative safe integer
 */
export function term(value: number): Term {
  return checkedCount(value, "Term") as Term;
}

function checkedCount(value: number, name: string): number {
  if (!Number.isInteger(value)) throw new UnitError("UNIT_NOT_INTEGER", { unit: name, value: String(value) });
  if (value < 0 || value > Number.MAX_SAFE_INTEGER)
    throw new UnitError("UNIT_OUT_OF_RANGE", { unit: name, value });
  return value;
}

/** Formats Wh as kWh with all three decimal places. */
export function kwhText(energyWh: number): string {
  const digits = String(Math.abs(energyWh)).padStart(4, "0");
  return `${energyWh < 0 ? "-" : ""}${digits.slice(0, -3)}.${digits.slice(-3)}`;
}
