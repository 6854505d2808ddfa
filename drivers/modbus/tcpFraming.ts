/**
 * Modbus TCP framing, which has a header with a transaction id and no CRC.
 *
 * @source MODBUS Messaging on TCP/IP Implementation Guide V1.0b, section 3.1.3 (MBAP header)
 */
import { type AwaitedAnswer, EXCEPTION_FLAG, type SearchResult } from "./answerSearch.ts";
import { withCrc } from "./crc16.ts";
import type { Framing } from "./framing.ts";
import { leadingMessage, type SentRequests } from "./tcpMessage.ts";

const CRC_BYTES = 2;
const PROTOCOL = 0;
const NUMBERS = 0x10000;
/** How many requests are remembered. The bus replaces a connection before this many go unanswered. */
const REMEMBERED_REQUESTS = 64;

/** Returns the framing for one connection, with its own sequence of transaction ids. */
export function tcpFraming(): Framing {
  let number = 0;
  const sent = new Map<number, Uint8Array>();
  return {
    isNumbered: true,
    wrap: (request) => {
      number = (number + 1) % NUMBERS;
      sent.set(number, request);
      sent.delete((number + NUMBERS - REMEMBERED_REQUESTS) % NUMBERS);
      return withHeader(number, request.subarray(0, -CRC_BYTES));
    },
    search: (bytes, awaited, isQuiet = false) => searchMessage(bytes, awaited, { number, sent, isQuiet }),
    leading: (bytes) => {
      const message = leadingMessage(bytes, sent, false);
      return typeof message === "string" ? null : { frame: withCrc(message.body), rest: message.rest };
    },
  };
}

function withHeader(number: number, body: Uint8Array): Uint8Array {
  const header = [number >> 8, number & 0xff, PROTOCOL >> 8, PROTOCOL, body.length >> 8, body.length & 0xff];
  return Uint8Array.from([...header, ...body]);
}

function searchMessage(
  bytes: Uint8Array,
  { unitId, functionCode }: AwaitedAnswer,
  { number, sent, isQuiet }: { number: number; sent: SentRequests; isQuiet: boolean },
): SearchResult {
  const message = leadingMessage(bytes, sent, isQuiet);
  if (typeof message === "string") return { kind: message };

  // What follows the content of a late response may be the first bytes of the awaited one.
  if (message.number !== number && message.surplus !== "none" && message.rest.length === 0)
    return { kind: "incomplete" };

  // The rest of the driver handles only RTU frames, so each message gets the CRC that TCP leaves out.
  const { body, rest } = message;
  const [answeredBy, answeredCode = 0, exceptionCode = 0] = body;
  if (message.number !== number || answeredBy !== unitId)
    return { kind: "foreign", frame: withCrc(body), rest };
  if (message.surplus === "ambiguous") return { kind: "ambiguous", rest };

  // The transaction id shows which request was refused, whatever function code the exception names.
  const isException = (answeredCode & EXCEPTION_FLAG) !== 0;
  const answer = isException ? Uint8Array.of(unitId, functionCode | EXCEPTION_FLAG, exceptionCode) : body;
  return { kind: "answer", frame: withCrc(answer), rest };
}
