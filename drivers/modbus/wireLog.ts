/** Groups the bytes on a bus into frames and describes each frame, for monitoring. */
import type { WireBytes, WireFrame } from "../../agent/ports/commissioning.ts";
import { leadingFrame } from "./answerSearch.ts";
import { hasValidCrc } from "./crc16.ts";

/** Bytes that arrive less than this apart belong to one frame. USB adapters deliver bytes in bursts. */
const PAUSE_MS = 40;
/** Longer than any frame. Continuous traffic is shown in pieces of about this size. */
const MOST_BYTES = 512;
const EXCEPTION_FLAG = 0x80;
const REQUEST_BYTES = 8;
const INPUT_FUNCTION_CODE = 4;
const COIL_FUNCTION_CODE = 1;
/**
 * Maximum number of coils in one read.
 *
 * @source Modbus Application Protocol V1.1b3, section 6.1
 */
const MOST_COILS = 2000;
const LONG_WRITE_OVERHEAD_BYTES = 9;
const READ_FUNCTION_CODES: readonly number[] = [COIL_FUNCTION_CODE, 3, INPUT_FUNCTION_CODE];
/** The write function codes. Their response is identical to the request or repeats its start. */
const WRITE_FUNCTION_CODES: readonly number[] = [5, 6, 16];

/** Collects bytes into frames. `end` emits any remaining bytes. */
export interface WireLog {
  note(bytes: Pick<WireBytes, "direction" | "bytes">): void;
  end(): void;
}

/**
 * Starts collecting the traffic of one bus.
 *
 * @param onFrame called with each complete frame
 * @param isRtu false if the frames have a different header, in which case they get no description
 */
export function startWireLog(onFrame: (frame: WireFrame) => void, isRtu: boolean): WireLog {
  const startedAtMs = performance.now();
  let pending: WireBytes | null = null;
  let timer: NodeJS.Timeout | undefined;
  const end = (): void => {
    clearTimeout(timer);
    const frame = pending;
    pending = null;
    if (frame !== null) onFrame({ ...frame, says: isRtu ? frameText(frame.bytes) : null });
  };
  return {
    note: ({ direction, bytes }) => {
      const isSame = pending?.direction === direction && pending.bytes.length < MOST_BYTES;
      if (!isSame) end();
      pending =
        pending === null
          ? { direction, bytes, atMs: performance.now() - startedAtMs }
          : { ...pending, bytes: Uint8Array.from([...pending.bytes, ...bytes]) };
      clearTimeout(timer);
      timer = setTimeout(end, PAUSE_MS);
    },
    end,
  };
}

/** Describes RTU bytes that arrived together, which are one frame or an echo followed by more data. */
export function frameText(bytes: Uint8Array): string {
  const long = longWrite(bytes);
  if (long !== null) return long;
  const request = bytes.slice(0, REQUEST_BYTES);
  const isRequest =
    READ_FUNCTION_CODES.includes(request[1] ?? 0) && hasValidCrc(request) && !isCoilAnswer(request);
  const first = isRequest && request.length === REQUEST_BYTES ? request : leadingFrame(bytes);
  if (first === null) return `${bytes.length} bytes, no valid frame`;
  const rest = bytes.slice(first.length);
  const text = first === request ? requestText(first) : answerText(first);
  return rest.length === 0 ? text : `${text}; ${frameText(rest)}`;
}

/**
 * Describes a request with function code 16, whose length is given in the frame, and any data that follows
 * its echo. Returns null for other frames.
 */
function longWrite(bytes: Uint8Array): string | null {
  const [, functionCode, , , , count = 0, byteCount = 0] = bytes;
  if (functionCode !== 16 || byteCount !== 2 * count) return null;
  const frame = bytes.slice(0, LONG_WRITE_OVERHEAD_BYTES + byteCount);
  if (frame.length < LONG_WRITE_OVERHEAD_BYTES + byteCount || !hasValidCrc(frame)) return null;
  const rest = bytes.slice(frame.length);
  return rest.length === 0 ? answerText(frame) : `${answerText(frame)}; ${frameText(rest)}`;
}

/**
 * Detects a response with three bytes of coils, which is as long as a request. Read as a request, it would
 * have an impossible count.
 */
function isCoilAnswer([, functionCode, byteCount, , countHigh = 0, countLow = 0]: Uint8Array): boolean {
  const count = (countHigh << 8) | countLow;
  return functionCode === COIL_FUNCTION_CODE && byteCount === 3 && (count < 1 || count > MOST_COILS);
}

function requestText(request: Uint8Array): string {
  const view = new DataView(request.buffer);
  const address = view.getUint16(2);
  const count = view.getUint16(4);
  if (request[1] === COIL_FUNCTION_CODE)
    return `request to unit ${request[0]}: read ${count} coils from ${address}`;
  const table = request[1] === INPUT_FUNCTION_CODE ? "input" : "holding";
  return `request to unit ${request[0]}: read ${count} ${table} registers from ${address}`;
}

function answerText(frame: Uint8Array): string {
  const [unitId = 0, functionCode = 0, code = 0] = frame;
  if ((functionCode & EXCEPTION_FLAG) !== 0) return `response from unit ${unitId}: exception ${code}`;
  if (functionCode === COIL_FUNCTION_CODE) return `response from unit ${unitId}: ${code} bytes of coils`;
  if (!WRITE_FUNCTION_CODES.includes(functionCode))
    return `response from unit ${unitId}: ${code / 2} registers`;
  const view = new DataView(frame.buffer, frame.byteOffset);
  const address = view.getUint16(2);
  const value = view.getUint16(4);
  const what = functionCode === 5 ? "coil" : functionCode === 6 ? "register" : "registers from";
  return `unit ${unitId}: write of ${what} ${address}, ${functionCode === 16 ? "count" : "value"} ${value}`;
}
