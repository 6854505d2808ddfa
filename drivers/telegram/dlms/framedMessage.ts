/**
 * Assembles a DLMS message from its frames. A message may be split into segments by the link layer, and into
 * numbered blocks by a general block transfer.
 *
 * @source IEC 62056-5-3, "General block transfer"
 */
import type { BegunTelegram } from "../telegram.ts";
import { decodeLength } from "./axdr.ts";
import { HDLC_FLAG, type LinkFrame, LLC_HEADER, nextFrame } from "./linkFrame.ts";

const BLOCK = { tag: 0xe0, last: 0x80, numberAt: 2, lengthAt: 6 } as const;
/** The longest header of a frame. If this many bytes contain none, the next frame is lost. */
const MAX_HEADER_BYTES = 14;
/** The longest published message has five frames. */
const MAX_FRAMES = 32;

/** A message in the received bytes, from `start` up to but not including `end`. */
export type FramedMessage = {
  readonly link: LinkFrame["link"];
  readonly start: number;
  readonly end: number;
  /** Null if a frame is damaged or lost. */
  readonly apdu: Buffer | null;
};

type Block = { readonly number: number; readonly isLast: boolean; readonly data: Buffer };

/** Returns the first message in `bytes`. It skips the frames of a message whose beginning was missed. */
export function findFramedMessage(bytes: Buffer): FramedMessage | BegunTelegram | null {
  let first = nextFrame(bytes, 0);
  while (first?.payload && !beginsMessage(first, first.payload)) first = nextFrame(bytes, first.end);
  return first && assemble(bytes, first);
}

function beginsMessage({ segment }: LinkFrame, payload: Buffer): boolean {
  if (segment === null ? !hasLlcHeader(payload) : segment !== 0) return false;
  return (blockNumberOf(withoutLlcHeader(payload)) ?? 1) === 1;
}

function assemble(bytes: Buffer, first: LinkFrame): FramedMessage | BegunTelegram {
  const { link, start } = first;
  const ended = (end: number, apdu: Buffer | null = null) => ({ link, start, end, apdu });
  const blocks: Buffer[] = [];
  let segments: Buffer[] = [];

  // A result with only `start` asks for more bytes. One without an APDU lets the caller discard a damaged message.
  for (let frame = first, count = 1; ; count++) {
    if (frame.end > bytes.length) return { start };
    if (frame.payload === null) return ended(endOfDamaged(bytes, frame));

    // Only the first segment has the LLC header. The same bytes at the start of a later one are data.
    segments.push(segments.length === 0 ? withoutLlcHeader(frame.payload) : frame.payload);
    if (frame.isLastSegment) {
      const apdu = Buffer.concat(segments);
      if (blocks.length === 0 && apdu[0] !== BLOCK.tag) return ended(frame.end, apdu);

      // The joined segments are one block. A gap in the numbers means that a block is lost, and the rest is useless.
      const block = blockOf(apdu);
      if (block?.number !== blocks.length + 1) return ended(frame.end);
      blocks.push(block.data);
      if (block.isLast) return ended(frame.end, Buffer.concat(blocks));
      segments = [];
    }

    // The message ends before a frame that does not continue it, so that this frame can begin the next message.
    const next = adjoiningFrame(bytes, frame.end);
    if (next === "awaited") return { start };
    if (next === null || count === MAX_FRAMES || !continues(next, link, segments.length))
      return ended(frame.end);
    frame = next;
  }
}

/** HDLC does not number its segments, so any other byte between two frames means that one may be lost. */
function adjoiningFrame(bytes: Buffer, end: number): LinkFrame | "awaited" | null {
  let at = end;
  while (bytes[at] === HDLC_FLAG && bytes[at + 1] === HDLC_FLAG) at++;
  const frame = nextFrame(bytes, at);
  if (frame === null) return bytes.length - at < MAX_HEADER_BYTES ? "awaited" : null;
  return frame.start === at ? frame : null;
}

function continues(frame: LinkFrame, link: LinkFrame["link"], segment: number): boolean {
  if (frame.link !== link || (frame.segment ?? segment) !== segment) return false;
  return frame.payload === null || !beginsMessage(frame, frame.payload);
}

/** A frame that has lost bytes extends into the next one, which must not be discarded with it. */
function endOfDamaged(bytes: Buffer, { start, end }: LinkFrame): number {
  return Math.min(end, nextFrame(bytes, start + 2)?.start ?? end);
}

function blockOf(apdu: Buffer): Block | null {
  const number = blockNumberOf(apdu);
  const length = decodeLength(apdu, BLOCK.lengthAt);
  if (number === null || length === null || length.end + length.value !== apdu.length) return null;
  return { number, isLast: apdu.readUInt8(1) >= BLOCK.last, data: apdu.subarray(length.end) };
}

function blockNumberOf(apdu: Buffer): number | null {
  return apdu[0] === BLOCK.tag && apdu.length > BLOCK.lengthAt ? apdu.readUInt16BE(BLOCK.numberAt) : null;
}

function hasLlcHeader(payload: Buffer): boolean {
  return payload.subarray(0, LLC_HEADER.length).equals(LLC_HEADER);
}

function withoutLlcHeader(payload: Buffer): Buffer {
  return hasLlcHeader(payload) ? payload.subarray(LLC_HEADER.length) : payload;
}
