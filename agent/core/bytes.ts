/**
 * Functions to compare and join byte arrays, and to convert them to the hexadecimal form used in logs and map
 * keys.
 */
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";

const HEX_DIGITS = "0123456789abcdef";
/** The maximum length of a digest, key or signature. */
const MAX_SHORT_BYTES = 64;

/** Returns true if both arrays contain the same bytes. */
export function equalBytes(left: Uint8Array, right: Uint8Array): boolean {
  if (left.length !== right.length) return false;
  for (let index = 0; index < left.length; index += 1) if (left[index] !== right[index]) return false;
  return true;
}

/** Concatenates the parts into a new array. */
export function joinBytes(...parts: readonly Uint8Array[]): Uint8Array {
  return joinInto(new Uint8Array(parts.reduce((length, part) => length + part.length, 0)), parts);
}

/** Concatenates the parts into `joined`, which must be as long as all parts together, and returns it. */
export function joinInto(joined: Uint8Array, parts: readonly Uint8Array[]): Uint8Array {
  let at = 0;
  for (const part of parts) {
    joined.set(part, at);
    at += part.length;
  }
  return joined;
}

/** Converts bytes to lower-case hexadecimal. */
export function toHex(bytes: Uint8Array): string {
  if (bytes.length > MAX_SHORT_BYTES) return bytesToHex(bytes);
  // noble appends two digits at a time. V8 stores such a string as a rope, which is slow to read and compare.
  const codes: number[] = [];
  for (const byte of bytes) codes.push(HEX_DIGITS.charCodeAt(byte >> 4), HEX_DIGITS.charCodeAt(byte & 15));
  return String.fromCharCode(...codes);
}

/**
 * Converts hexadecimal to bytes.
 *
 * @throws Error unless `hex` is an even number of hexadecimal digits
 */
export function fromHex(hex: string): Uint8Array {
  return hexToBytes(hex);
}

/** Formats bytes as two hexadecimal digits each, separated by spaces. */
export function hexText(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, "0")).join(" ");
}
