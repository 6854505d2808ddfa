/** Formats whole Wh and micro-coins for the reader, without floating-point arithmetic. */
import { WH_PER_KWH } from "./demand.ts";

/** Formats Wh as kWh, with three decimals unless the number is whole, and with a Unicode minus sign. */
export function kwhText(energy: bigint): string {
  const size = energy < 0n ? -energy : energy;
  const whole = size / WH_PER_KWH;
  const rest = size % WH_PER_KWH;
  const text = rest === 0n ? `${whole}` : `${whole}.${rest.toString().padStart(3, "0")}`;
  return energy < 0n ? `−${text}` : text;
}

const MICRO_PER_COIN = 1_000_000n;
/** Separates groups of three digits without allowing a line break. @source Unicode, U+202F NARROW NO-BREAK SPACE */
const GROUP_SPACE = "\u202f";

/** Formats Wh in groups of three digits, with a Unicode minus sign. */
export function whText(energy: bigint): string {
  const size = energy < 0n ? -energy : energy;
  const text = size.toString().replaceAll(/\B(?=(\d{3})+$)/g, GROUP_SPACE);
  return energy < 0n ? `−${text}` : text;
}

/** Formats micro-coins as ledger units, with all six decimals and a Unicode minus sign. */
export function coinText(amount: bigint): string {
  const size = amount < 0n ? -amount : amount;
  const rest = (size % MICRO_PER_COIN).toString().padStart(6, "0");
  return `${amount < 0n ? "−" : ""}${size / MICRO_PER_COIN}.${rest}`;
}
