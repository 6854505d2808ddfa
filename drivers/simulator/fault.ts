/** Simulates transmission faults in a meter's responses. */
import { withCrc } from "../modbus/crc16.ts";

/** A fault of a meter on the bus. `none` means that the meter works correctly. */
export type Fault =
  | { readonly kind: "none" }
  | { readonly kind: "silent" }
  /** The request does not reach the meter. Unlike with `silent`, the meter does not execute it. */
  | { readonly kind: "unheard" }
  /** The response is delayed by `byMs`. */
  | { readonly kind: "late"; readonly byMs: number }
  /** One byte of the response is corrupted. */
  | { readonly kind: "spoiled" }
  /** The response is intact, but its CRC is incorrect. */
  | { readonly kind: "bad-crc" }
  /** Stray bytes precede the response. */
  | { readonly kind: "noise" }
  /** Stray bytes follow the response. */
  | { readonly kind: "trailing" }
  /** The response is cut short. */
  | { readonly kind: "truncated" }
  /** The response arrives one byte at a time. */
  | { readonly kind: "byte-by-byte"; readonly pauseMs: number }
  /** The response has a different unit id. */
  | { readonly kind: "wrong-unit"; readonly unitId: number }
  /** The meter responds with a Modbus exception. */
  | { readonly kind: "exception"; readonly code: number };

/** Bytes that are sent together. */
export type Burst = {
  /** The delay after the previous burst, or after the time at which the response was due. */
  readonly afterMs: number;
  readonly bytes: Uint8Array;
};

const NOISE_BYTES: readonly number[] = [0x00, 0xff, 0x55];
const EXCEPTION_FLAG = 0x80;

/** Returns the time in ms by which a fault delays the response. */
export function delayOf(fault: Fault): number {
  return fault.kind === "late" ? fault.byMs : 0;
}

/**
 * Applies a fault to a correct response frame. Returns the bursts to send, in order, or none for a silent
 * meter.
 */
export function applyFault(frame: Uint8Array, fault: Fault): readonly Burst[] {
  const [unitId = 0, functionCode = 0] = frame;
  switch (fault.kind) {
    case "none":
    case "late":
      // The delay of a late response is not part of its bursts. `delayOf` returns it.
      return atOnce(frame);
    case "silent":
    case "unheard":
      return [];
    case "spoiled":
      // In the response to a read, this is the first data byte. The header stays right, so only the CRC shows the
      // damage.
      return atOnce(frame.map((byte, index) => (index === 3 ? byte ^ 0x10 : byte)));
    case "bad-crc":
      return atOnce(frame.map((byte, index) => (index >= frame.length - 2 ? byte ^ 0xff : byte)));
    case "noise":
      return atOnce([...NOISE_BYTES, ...frame]);
    case "trailing":
      return atOnce([...frame, ...NOISE_BYTES]);
    case "truncated":
      return atOnce(frame.subarray(0, Math.floor(frame.length / 2)));
    case "byte-by-byte":
      return [...frame].map((byte) => ({ afterMs: fault.pauseMs, bytes: Uint8Array.of(byte) }));
    case "wrong-unit":
      // The CRC is computed again, so that the client sees a valid frame of another unit and not a damaged one.
      return atOnce(withCrc(Uint8Array.from([fault.unitId, ...frame.subarray(1, -2)])));
    case "exception":
      return atOnce(withCrc(Uint8Array.from([unitId, functionCode | EXCEPTION_FLAG, fault.code])));
    default:
      return fault satisfies never;
  }
}

function atOnce(bytes: Iterable<number>): readonly Burst[] {
  return [{ afterMs: 0, bytes: Uint8Array.from(bytes) }];
}
