/**
 * Parses requests and builds response frames on a simulated bus.
 *
 * @source Modbus Application Protocol V1.1b3, sections 6.1, 6.3 to 6.6, 6.12 and 7
 */
import { hasValidCrc, withCrc } from "../modbus/crc16.ts";
import type { LineRead, LineWrite } from "../modbus/lineRequest.ts";
import type { SpaceAnswer } from "./writableSpace.ts";

/** The length of every request with function code 1 to 6. */
const REQUEST_BYTES = 8;
const EXCEPTION_FLAG = 0x80;
const MAX_FUNCTION_CODE = 6;
const WRITE_MULTIPLE = 16;
const WRITE_OVERHEAD_BYTES = 9;
const HEAD_BYTES = 7;
const REPEATED_BYTES = 6;
const BITS = 8;
const COIL_ON = 0xff00;

/** One parsed request to any unit. */
export type SimulatedRequest = {
  readonly unitId: number;
  readonly functionCode: number;
  /** The read, or null if the request is a write or uses a function that simulated meters do not support. */
  readonly read: LineRead | null;
  /** The write, if the request is one. */
  readonly write?: LineWrite;
  /** The raw request frame. */
  readonly frame?: Uint8Array;
};

/**
 * Extracts the complete requests from received bytes, skipping bytes that do not start a request. `rest`
 * holds the bytes that may still become one.
 */
export function takeRequests(bytes: Uint8Array): {
  readonly requests: readonly SimulatedRequest[];
  readonly rest: Uint8Array;
} {
  const requests: SimulatedRequest[] = [];
  let start = 0;
  while (start + REQUEST_BYTES <= bytes.length) {
    const length = lengthAt(bytes, start);
    if (start + length > bytes.length) break;
    const frame = bytes.slice(start, start + length);
    const request = hasValidCrc(frame) ? parse(frame) : null;
    if (request !== null) requests.push(request);
    start += request === null ? 1 : length;
  }
  return { requests, rest: bytes.slice(start) };
}

/** Builds the RTU response frame for a request. */
export function answerFrame(request: SimulatedRequest, answer: SpaceAnswer): Uint8Array {
  const { unitId, functionCode } = request;
  if (answer.kind === "exception")
    return withCrc(Uint8Array.from([unitId, functionCode | EXCEPTION_FLAG, answer.code]));
  if (answer.kind === "written") return withCrc((request.frame ?? new Uint8Array()).slice(0, REPEATED_BYTES));
  const data =
    functionCode === 1 ? coilBytes(answer.words) : answer.words.flatMap((word) => [word >> 8, word & 0xff]);
  return withCrc(Uint8Array.from([unitId, functionCode, data.length, ...data]));
}

/**
 * Returns the expected length of the frame at `start`. Only a plausible write of several registers is longer
 * than the usual length.
 */
function lengthAt(bytes: Uint8Array, start: number): number {
  const [, functionCode, , , countHigh = 0, count = 0, byteCount = 0] = bytes.subarray(start);
  const isWhole = functionCode === WRITE_MULTIPLE && countHigh === 0 && count > 0 && byteCount === 2 * count;
  return isWhole ? WRITE_OVERHEAD_BYTES + byteCount : REQUEST_BYTES;
}

function parse(frame: Uint8Array): SimulatedRequest | null {
  const [unitId = 0, functionCode = 0, addressHigh = 0, addressLow = 0, high = 0, low = 0] = frame;
  const address = (addressHigh << 8) | addressLow;
  const value = (high << 8) | low;

  switch (functionCode) {
    case 1:
      return { unitId, functionCode, read: { table: "coil", address, count: value } };
    case 3:
    case 4:
      return {
        unitId,
        functionCode,
        read: { table: functionCode === 4 ? "input" : "holding", address, count: value },
      };
    case 5:
      // The standard knows only 0 and 0xFF00. Any other value is kept, because some relay boards take it as a timer.
      return writing({
        kind: "coil",
        address,
        isOn: value !== 0,
        ...(value !== 0 && value !== COIL_ON && { value }),
      });
    case 6:
      return writing({ kind: "registers", address, words: [value] });
    case WRITE_MULTIPLE:
      // `lengthAt` gives a write this length if its counts are implausible, so these bytes are no request.
      return frame.length === REQUEST_BYTES
        ? null
        : writing({ kind: "registers", address, words: wordsOf(frame.subarray(HEAD_BYTES, -2)) });
    default:
      // Function 2 has the usual length, so it is a request, although no simulated device supports it. The length of
      // any other function is not known here.
      return functionCode >= 1 && functionCode <= MAX_FUNCTION_CODE
        ? { unitId, functionCode, read: null }
        : null;
  }

  function writing(write: LineWrite): SimulatedRequest {
    return { unitId, functionCode, read: null, write, frame };
  }
}

function wordsOf(bytes: Uint8Array): readonly number[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  return Array.from({ length: bytes.length / 2 }, (_, index) => view.getUint16(2 * index));
}

function coilBytes(coils: readonly number[]): readonly number[] {
  return Array.from({ length: Math.ceil(coils.length / BITS) }, (_, byte) =>
    coils.slice(byte * BITS, (byte + 1) * BITS).reduce((sum, coil, bit) => sum | (coil << bit), 0),
  );
}
