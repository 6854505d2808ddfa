/**
 * The requests that can be sent to a unit (reads and writes of registers and coils), and how their responses
 * are recognised.
 *
 * @source Modbus Application Protocol V1.1b3, sections 6.1, 6.3, 6.4, 6.5, 6.6 and 6.12
 */

import type { RegisterTable } from "../definition/register.ts";
import type { RegisterRead } from "../reading/plan.ts";

const COILS_PER_BYTE = 8;
const ON = 0xff00;
const OFF = 0;
/**
 * Function codes whose response is identical to the request. Only the order distinguishes an echo from the
 * response.
 */
const SINGLE_WRITES: readonly number[] = [5, 6];
const WRITES: readonly number[] = [...SINGLE_WRITES, 16];
const READ_REQUEST_BYTES = 8;
const WRITE_ANSWER_BYTES = 8;
const READ_ANSWER_OVERHEAD_BYTES = 5;
const WRITE_OVERHEAD_BYTES = 9;

/** A read of coils. The response has one value, 0 or 1, for each coil. */
export type CoilRead = { readonly table: "coil"; readonly address: number; readonly count: number };

/** A write of one coil. */
export type CoilWrite = {
  readonly kind: "coil";
  readonly address: number;
  readonly isOn: boolean;
  /** Replaces the standard value for "on". Some relay boards take the duration of a timer here. */
  readonly value?: number;
};

/** Any read request. */
export type LineRead = RegisterRead | CoilRead;

/**
 * Any write request. A single register is written with function code 6, and several with function code 16.
 */
export type LineWrite =
  CoilWrite | { readonly kind: "registers"; readonly address: number; readonly words: readonly number[] };

/** Any request to a unit. */
export type LineRequest = LineRead | LineWrite;

/**
 * The features that distinguish one response from another. For a read they are the table and the length, in
 * registers or in bytes of coils. The response to a write also repeats what was written.
 */
export type AnswerShape = {
  readonly table: RegisterTable | "coil" | "written";
  readonly count: number;
  /** For a write: the function code, address, and value or quantity that the response repeats, in hex. */
  readonly echoed?: string | undefined;
};

/** Returns whether a request is a write. */
export function isWrite(request: LineRequest): request is LineWrite {
  return "kind" in request;
}

/** Returns whether a function code is a write. */
export function isWriteCode(functionCode: number): boolean {
  return WRITES.includes(functionCode);
}

/** Returns whether the response to this function code is identical to the request. */
export function isSingleWriteCode(functionCode: number): boolean {
  return SINGLE_WRITES.includes(functionCode);
}

/** Returns the function code of a request. */
export function functionCodeOf(request: LineRequest): number {
  if (isWrite(request)) return request.kind === "coil" ? 5 : request.words.length === 1 ? 6 : 16;
  return { coil: 1, holding: 3, input: 4 }[request.table];
}

/** Returns the number of registers or coils that a request covers. */
export function countOf(request: LineRequest): number {
  if (!isWrite(request)) return request.count;
  return request.kind === "coil" ? 1 : request.words.length;
}

/** Returns the shape of the response that a request expects. */
export function shapeOfRequest(request: LineRequest): AnswerShape {
  if (isWrite(request)) {
    const code = functionCodeOf(request);
    return {
      table: "written",
      count: 0,
      echoed: echoed([code, ...word(request.address), ...word(second(request))]),
    };
  }
  const { table, count } = request;
  return { table, count: table === "coil" ? Math.ceil(count / COILS_PER_BYTE) : count };
}

/** Returns the shape of a complete response to a write. */
export function shapeOfWritten(frame: Uint8Array): AnswerShape {
  return { table: "written", count: 0, echoed: echoed(frame.subarray(1, 6)) };
}

/** Returns the read that shows whether a write was applied. */
export function readBackOf(write: LineWrite): LineRead {
  const { address } = write;
  return write.kind === "coil"
    ? { table: "coil", address, count: 1 }
    : { table: "holding", address, count: write.words.length };
}

/** Returns whether `words`, the result of the read from {@link readBackOf}, equal what was written. */
export function matchesWrite(write: LineWrite, words: readonly number[]): boolean {
  const wanted = write.kind === "coil" ? [write.isOn ? 1 : 0] : write.words;
  return wanted.length === words.length && wanted.every((each, index) => each === words[index]);
}

/** Returns the total length in characters of the RTU request frame and its response. */
export function roundTripCharacters(request: LineRequest): number {
  const code = functionCodeOf(request);
  const count = countOf(request);
  const asks = code === 16 ? WRITE_OVERHEAD_BYTES + 2 * count : READ_REQUEST_BYTES;
  return asks + answerCharacters(code, count);
}

/** Returns the length in characters of the RTU response to a request for `count` registers or coils. */
export function answerCharacters(functionCode: number, count: number): number {
  if (isWriteCode(functionCode)) return WRITE_ANSWER_BYTES;
  return READ_ANSWER_OVERHEAD_BYTES + dataBytes(functionCode, count);
}

/** Returns the number of data bytes in the response to a read of `count` registers or coils. */
export function dataBytes(functionCode: number, count: number): number {
  return functionCode === 1 ? Math.ceil(count / COILS_PER_BYTE) : 2 * count;
}

function second(write: LineWrite): number {
  if (write.kind === "coil") return write.value ?? (write.isOn ? ON : OFF);
  const [first = 0] = write.words;
  return write.words.length === 1 ? first : write.words.length;
}

function word(value: number): readonly number[] {
  return [value >> 8, value & 0xff];
}

function echoed(bytes: Iterable<number>): string {
  return Buffer.from(Uint8Array.from(bytes)).toString("hex");
}
