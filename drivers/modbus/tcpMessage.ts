/**
 * Finds the end of a Modbus TCP message. A message states its length twice: in its header, and through its
 * function code and byte count. Some devices write a wrong length into the header. Such a message ends where
 * the next one begins or the device falls silent, and its values are used only if its byte count ends there too.
 *
 * @source https://github.com/marcelblijleven/goodwe, commit bbbbcbb (GoodWe's header has the length 6)
 * @source https://github.com/pymodbus-dev/pymodbus/issues/2151 (Sungrow's exceptions have the length 2)
 * @source https://github.com/wlcrs/tmodbus/pull/146 (Marstek's exceptions have the length 4)
 * @source https://github.com/emelianov/modbus-esp8266/issues/268 (an exception without its code)
 * @source https://github.com/grid-x/modbus/issues/52 (more data than the byte count states)
 */
import { awaitedAnswer, bodyLength, EXCEPTION_FLAG } from "./answerSearch.ts";
import { hasValidCrc } from "./crc16.ts";
import { dataBytes, isWriteCode } from "./lineRequest.ts";

const HEADER_BYTES = 6;
const CRC_BYTES = 2;
/** The shortest message body: unit id, function code and at least one more byte. */
const LEAST_BYTES = 3;
/** The body of an exception that lacks its code. */
const BARE_EXCEPTION_BYTES = 2;
/**
 * The longest message body: unit id and the longest PDU.
 *
 * @source Modbus Application Protocol V1.1b3, section 4.1
 */
const MOST_BYTES = 254;
/** The last position at which the message after the longest one can begin. */
const LAST_START = HEADER_BYTES + MOST_BYTES + CRC_BYTES;

/** The recent requests of a connection as RTU frames, by transaction id. */
export type SentRequests = ReadonlyMap<number, Uint8Array>;

/** One message and the bytes after it. */
export type TcpMessage = {
  /** The transaction id. */
  readonly number: number;
  /** The unit id and the PDU. */
  readonly body: Uint8Array;
  /** Whether the message has more bytes than its content states, and whether they make its values unknown. */
  readonly surplus: "none" | "harmless" | "ambiguous";
  readonly rest: Uint8Array;
};

/**
 * Parses the first message. The result `unconfirmed` means that the message is complete if no more bytes
 * follow, and `broken` that the bytes are not Modbus TCP.
 *
 * @param isQuiet true if the device has sent nothing for a while after the last of `bytes`
 */
export function leadingMessage(
  bytes: Uint8Array,
  sent: SentRequests,
  isQuiet: boolean,
): TcpMessage | "incomplete" | "unconfirmed" | "broken" {
  if (bytes.length < HEADER_BYTES) return "incomplete";

  // The protocol id of Modbus is 0 (MODBUS Messaging on TCP/IP V1.0b, section 3.1.3). An impossible length is tolerated
  // only with a transaction id that this connection has sent.
  const number = wordAt(bytes, 0);
  const stated = wordAt(bytes, 4);
  const isPossible = stated >= LEAST_BYTES && stated <= MOST_BYTES;
  if (wordAt(bytes, 2) !== 0 || !(isPossible || sent.has(number))) return "broken";

  if (bytes.length < HEADER_BYTES + BARE_EXCEPTION_BYTES) return "incomplete";
  const content = bodyLength(bytes.subarray(HEADER_BYTES));
  // Only the response to a request of this connection is measured by its content.
  if (content === null || content === stated || !sent.has(number)) {
    if (!isPossible) return "broken";
    const end = HEADER_BYTES + stated;
    if (bytes.length < end) return "incomplete";
    return { number, body: bytes.slice(HEADER_BYTES, end), surplus: "none", rest: bytes.slice(end) };
  }

  // The two lengths disagree, so neither can say where the message ends.
  const end = nextStart(bytes, sent) ?? endAtSilence(bytes, content, isQuiet);
  if (typeof end === "string") return end;
  const body = bytes.slice(HEADER_BYTES, end);

  // Either this message was cut off or its values only look like a header, so what follows cannot be trusted.
  if (body.length < content && !isException(body)) return "broken";
  return {
    number,
    body: body.slice(0, content),
    surplus: surplusOf(body, content),
    rest: bytes.slice(end),
  };
}

/** Returns where the second message begins, or null if none has begun. */
function nextStart(bytes: Uint8Array, sent: SentRequests): number | null {
  const statedEnd = HEADER_BYTES + wordAt(bytes, 4);
  for (let at = HEADER_BYTES + BARE_EXCEPTION_BYTES; at <= LAST_START && at < bytes.length; at++) {
    if (wordAt(bytes, at + 2) !== 0) continue;
    const body = bytes.subarray(at + HEADER_BYTES);
    const request = sent.get(wordAt(bytes, at));
    if (request !== undefined && beginsResponse(body, request)) return at;
    // Some data loggers also pass on the responses to their own requests.
    if (at === statedEnd && bodyLength(body) === wordAt(bytes, at + 4)) return at;
  }
  return null;
}

function beginsResponse([answeredBy, code = 0, third]: Uint8Array, request: Uint8Array): boolean {
  const { unitId, functionCode, count } = awaitedAnswer(request);
  if (answeredBy !== unitId) return false;
  if (code === EXCEPTION_FLAG || code === (functionCode | EXCEPTION_FLAG)) return true;
  return code === functionCode && third === (isWriteCode(code) ? request[2] : dataBytes(code, count));
}

function endAtSilence(
  bytes: Uint8Array,
  content: number,
  isQuiet: boolean,
): number | "incomplete" | "unconfirmed" | "broken" {
  if (bytes.length > LAST_START + HEADER_BYTES + LEAST_BYTES) return "broken";
  const isBare = isException(bytes.subarray(HEADER_BYTES)) && wordAt(bytes, 4) === BARE_EXCEPTION_BYTES;
  if (bytes.length < HEADER_BYTES + content && !isBare) return "incomplete";
  return isQuiet ? bytes.length : "unconfirmed";
}

/**
 * Surplus bytes in the response to a read could be before, between or after the values, unless they are the
 * CRC of an RTU frame. An exception and the acknowledgement of a write carry no values.
 */
function surplusOf(body: Uint8Array, content: number): TcpMessage["surplus"] {
  if (body.length <= content) return "none";
  const isCrc = body.length === content + CRC_BYTES && hasValidCrc(body);
  return isCrc || isException(body) || isWriteCode(body[1] ?? 0) ? "harmless" : "ambiguous";
}

function isException([, functionCode = 0]: Uint8Array): boolean {
  return (functionCode & EXCEPTION_FLAG) !== 0;
}

/** Returns -1 for a word that has not arrived. */
function wordAt(bytes: Uint8Array, at: number): number {
  const high = bytes[at];
  const low = bytes[at + 1];
  return high === undefined || low === undefined ? -1 : (high << 8) | low;
}
