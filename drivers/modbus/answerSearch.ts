/**
 * Finds the expected response in the received bytes, and distinguishes it from leading noise, an echo of the
 * request and responses to other requests. Only frames with a valid CRC are accepted.
 *
 * @source Modbus Application Protocol V1.1b3, sections 6.1, 6.3 to 6.6, 6.12 and 7; MODBUS over Serial Line
 *   V1.02, section 2.5.1
 */
import { hasValidCrc, withCrc } from "./crc16.ts";
import {
  type AnswerShape,
  answerCharacters,
  dataBytes,
  isSingleWriteCode,
  isWriteCode,
  shapeOfWritten,
} from "./lineRequest.ts";

/** The bit of the function code that marks an exception response. */
export const EXCEPTION_FLAG = 0x80;
const EXCEPTION_BYTES = 5;
/** The highest exception code that the protocol defines. */
const LAST_EXCEPTION_CODE = 11;
const CRC_BYTES = 2;
const WRITTEN_BYTES = 8;
/**
 * The byte range that the response to a write repeats from the request: the address, and the value or
 * quantity.
 */
const ECHOED_FROM = 2;
const ECHOED_TO = 6;
const ANSWER_OVERHEAD_BYTES = 5;
const COIL_FUNCTION_CODE = 1;
const INPUT_FUNCTION_CODE = 4;
const READ_FUNCTION_CODES: readonly number[] = [COIL_FUNCTION_CODE, 3, INPUT_FUNCTION_CODE];

/** Describes the response that a request expects. */
export type AwaitedAnswer = {
  readonly request: Uint8Array;
  readonly unitId: number;
  readonly functionCode: number;
  /** The number of registers or coils in a read. */
  readonly count: number;
  /**
   * True if the response is identical to the request and the bus echoes, so that the first copy is the echo.
   * The default is false.
   */
  readonly isEchoDue?: boolean;
};

/** What was found in the received bytes, and which bytes remain. */
export type SearchResult =
  | {
      readonly kind: "answer";
      readonly frame: Uint8Array;
      /** Bytes that belong to a later message. Only framings with transaction ids have any. */
      readonly rest?: Uint8Array;
    }
  | { readonly kind: "echo"; readonly rest: Uint8Array }
  /**
   * A complete frame that responds to something else: another unit id, or a request of a different length.
   */
  | { readonly kind: "foreign"; readonly frame: Uint8Array; readonly rest: Uint8Array }
  /** At least as many bytes as the expected response have arrived, but they contain no valid frame. */
  | { readonly kind: "spoiled" }
  /** A message is complete if no more bytes follow. The caller searches again after a pause. */
  | { readonly kind: "unconfirmed" }
  /** The response has arrived, but it does not show which of its bytes are the values. */
  | { readonly kind: "ambiguous"; readonly rest: Uint8Array }
  /** The stream is invalid and cannot be resynchronised, so the connection is unusable. */
  | { readonly kind: "broken" }
  | { readonly kind: "incomplete" };

/** Describes the response that an RTU request frame expects. */
export function awaitedAnswer(request: Uint8Array): AwaitedAnswer {
  const [unitId = 0, functionCode = 0, , , countHigh = 0, countLow = 0] = request;
  return { request, unitId, functionCode, count: (countHigh << 8) | countLow };
}

/**
 * Searches the bytes received since the request for the expected response. Returns the response, or what was
 * found instead.
 */
export function searchAnswer(bytes: Uint8Array, awaited: AwaitedAnswer): SearchResult {
  // An echo is removed first, so that its bytes are not searched for a response. A single write's echo equals the
  // response, so only `isEchoDue` can tell those apart.
  const isOwnAnswer = isSingleWriteCode(awaited.functionCode);
  if (!isOwnAnswer && startsWith(bytes, awaited.request))
    return { kind: "echo", rest: bytes.slice(awaited.request.length) };

  // Noise can precede the response, so every position is tried.
  for (let start = 0; start + EXCEPTION_BYTES <= bytes.length; start++) {
    const frame = awaitedFrameAt(bytes, start, awaited);
    if (frame === null) continue;
    const isEcho = awaited.isEchoDue === true && frame[1] === awaited.functionCode;
    return isEcho ? { kind: "echo", rest: bytes.slice(start + frame.length) } : { kind: "answer", frame };
  }

  // The missing code is filled in, because the library accepts only a complete exception.
  if (isBareException(bytes, awaited))
    return { kind: "answer", frame: withCrc(Uint8Array.of(...bytes.subarray(0, -CRC_BYTES), 0)) };

  // The start of an echo can be as long as the response, and must not count as a damaged one.
  if (!isOwnAnswer && startsWith(awaited.request, bytes)) return { kind: "incomplete" };

  const foreign = leadingFrame(bytes);
  if (foreign !== null) return { kind: "foreign", frame: foreign, rest: bytes.slice(foreign.length) };
  return {
    kind: bytes.length >= answerCharacters(awaited.functionCode, awaited.count) ? "spoiled" : "incomplete",
  };
}

/** Returns the complete, valid response frame at the start of `bytes`, or null if there is none. */
export function leadingFrame(bytes: Uint8Array): Uint8Array | null {
  const asked = (bytes[1] ?? 0) & ~EXCEPTION_FLAG;
  if (!READ_FUNCTION_CODES.includes(asked) && !isWriteCode(asked)) return null;
  const length = (bodyLength(bytes) ?? 0) + CRC_BYTES;
  if (bytes.length < length) return null;
  const frame = bytes.slice(0, length);
  return hasValidCrc(frame) ? frame : null;
}

/**
 * Returns the length without a CRC that a response has according to its function code and byte count. Returns
 * null for a function that edso does not use.
 */
export function bodyLength([, functionCode = 0, byteCount = 0]: Uint8Array): number | null {
  if ((functionCode & EXCEPTION_FLAG) !== 0) return EXCEPTION_BYTES - CRC_BYTES;
  if (isWriteCode(functionCode)) return WRITTEN_BYTES - CRC_BYTES;
  return READ_FUNCTION_CODES.includes(functionCode) ? ANSWER_OVERHEAD_BYTES - CRC_BYTES + byteCount : null;
}

/** Returns the shape of a complete response frame, or null for an exception response, which has no shape. */
export function shapeOf(frame: Uint8Array): AnswerShape | null {
  const [, functionCode = 0, byteCount = 0] = frame;
  if ((functionCode & EXCEPTION_FLAG) !== 0) return null;
  if (isWriteCode(functionCode)) return shapeOfWritten(frame);
  if (functionCode === COIL_FUNCTION_CODE) return { table: "coil", count: byteCount };
  return { table: functionCode === INPUT_FUNCTION_CODE ? "input" : "holding", count: byteCount / 2 };
}

/**
 * Returns whether the bytes are an exception response that lacks its code, and not the start of a complete one.
 *
 * @source https://github.com/FxDev/PetitModbus/issues/2
 */
function isBareException(bytes: Uint8Array, { unitId, functionCode }: AwaitedAnswer): boolean {
  if (bytes.length !== EXCEPTION_BYTES - 1 || (bytes[2] ?? 0) <= LAST_EXCEPTION_CODE) return false;
  return bytes[0] === unitId && bytes[1] === (functionCode | EXCEPTION_FLAG) && hasValidCrc(bytes);
}

function awaitedFrameAt(bytes: Uint8Array, start: number, awaited: AwaitedAnswer): Uint8Array | null {
  if (bytes[start] !== awaited.unitId) return null;
  const functionCode = bytes[start + 1];
  const isException = functionCode === (awaited.functionCode | EXCEPTION_FLAG);
  if (!isException && functionCode !== awaited.functionCode) return null;
  if (!isException && !repeats(bytes.subarray(start), awaited)) return null;

  // The request determines the length, so the frame's end is found without timing the silence after it.
  const length = isException ? EXCEPTION_BYTES : answerCharacters(awaited.functionCode, awaited.count);
  if (start + length > bytes.length) return null;
  const frame = bytes.slice(start, start + length);
  return hasValidCrc(frame) ? frame : null;
}

/**
 * Returns whether a response matches the request. A read response must have the requested length, and a write
 * response must repeat what was written.
 */
function repeats(bytes: Uint8Array, { request, functionCode, count }: AwaitedAnswer): boolean {
  if (!isWriteCode(functionCode)) return bytes[2] === dataBytes(functionCode, count);
  // The CRC of the response can equal the byte count and value that follow in the request, so an echo can
  // look like the response.
  const isEcho = !isSingleWriteCode(functionCode) && startsWith(request, bytes.subarray(0, request.length));
  const repeated = request.subarray(ECHOED_FROM, ECHOED_TO);
  return !isEcho && startsWith(bytes.subarray(ECHOED_FROM), repeated);
}

function startsWith(bytes: Uint8Array, prefix: Uint8Array): boolean {
  return bytes.length >= prefix.length && prefix.every((byte, index) => byte === bytes[index]);
}
