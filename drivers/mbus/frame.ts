/**
 * The link layer of wired M-Bus: builds the three requests that edso sends, and finds frames in received
 * bytes. None of the requests changes a meter's settings.
 *
 * @source EN 13757-2; The M-Bus: A Documentation, Rev. 4.8, sections 5.2, 5.3 and 7.1
 */

/** The single byte with which a meter acknowledges a request. */
export const ACKNOWLEDGEMENT = 0xe5;
export const MAX_PRIMARY_ADDRESS = 250;
/** The address of the meter that was selected by its secondary address. */
export const SELECTED_ADDRESS = 253;
/** Every meter responds to this address. */
export const TEST_ADDRESS = 254;
/** A number above this is a secondary address. */
export const MAX_LINK_ADDRESS = 255;
/** A long frame has at most 255 bytes between its four-byte header and its checksum and stop byte. */
export const MAX_FRAME_BYTES = 261;
/** The number of digits in the identification number of a secondary address. */
export const ID_DIGITS = 8;

const SHORT_START = 0x10;
const LONG_START = 0x68;
const STOP = 0x16;
const SHORT_BYTES = 5;
const LONG_OVERHEAD_BYTES = 6;
/** The C, A and CI fields. */
const LEAST_BODY_BYTES = 3;
const SND_NKE = 0x40;
const SND_UD = 0x53;
const REQ_UD2 = 0x5b;
const FRAME_COUNT_BIT = 0x20;
const SELECTION = 0x52;
const ANY = 0xff;

/** Builds SND_NKE, which returns a meter to its first telegram. */
export function resetRequest(address: number): Uint8Array {
  return shortFrame(SND_NKE, address);
}

/** Builds REQ_UD2. A meter sends its next telegram if the bit has changed, and otherwise repeats the last. */
export function dataRequest(address: number, frameCountBit: boolean): Uint8Array {
  return shortFrame(frameCountBit ? REQ_UD2 | FRAME_COUNT_BIT : REQ_UD2, address);
}

/**
 * Builds the request that selects the matching meters of any manufacturer, and deselects all others.
 *
 * @param leadingDigits the start of the identification number; the remaining digits match anything
 */
export function selectRequest(leadingDigits: string, medium = ANY): Uint8Array {
  const id = Buffer.from(leadingDigits.padEnd(ID_DIGITS, "F"), "hex").reverse();
  const body = [SND_UD, SELECTED_ADDRESS, SELECTION, ...id, ANY, ANY, ANY, medium];
  return Uint8Array.of(LONG_START, body.length, body.length, LONG_START, ...body, checksum(body), STOP);
}

/** Returns the first long frame in `bytes` if it is complete and its checksum is right, and otherwise null. */
export function findLongFrame(bytes: Uint8Array): Uint8Array | null {
  const span = longFrameSpan(bytes);
  if (span === null || span.end > bytes.length) return null;
  const frame = bytes.subarray(span.start, span.end);
  return frame.at(-1) === STOP && frame.at(-2) === checksum(bodyOf(frame)) ? frame : null;
}

/** Returns true if a long frame has begun and its end has not arrived. */
export function isFrameOpen(bytes: Uint8Array): boolean {
  return (longFrameSpan(bytes)?.end ?? 0) > bytes.length;
}

/** Returns the C, A and CI fields and the user data of a long frame. */
export function bodyOf(frame: Uint8Array): Uint8Array {
  return frame.subarray(4, -2);
}

/** Returns the identification number in four bytes, least significant first. It can contain A to F. */
export function idOf(bytes: Uint8Array): string {
  return Buffer.from(bytes.subarray(0, 4)).reverse().toString("hex").toUpperCase();
}

/** Describes bytes that arrived together, which may be the echo of a request followed by its response. */
export function describeFrames(bytes: Uint8Array): string {
  const texts: string[] = [];
  for (let rest = bytes; rest.length > 0;) {
    const [length, text] = leadingFrame(rest) ?? [rest.length, `${rest.length} bytes, no valid frame`];
    texts.push(text);
    rest = rest.subarray(length);
  }
  return texts.join("; ");
}

function leadingFrame(bytes: Uint8Array): readonly [number, string] | null {
  const [start, control = 0, address = 0, sum, stop] = bytes;
  if (start === ACKNOWLEDGEMENT) return [1, "acknowledgement"];
  if (start === SHORT_START && sum === checksum([control, address]) && stop === STOP)
    return [SHORT_BYTES, `${control === SND_NKE ? "reset of" : "data request to"} address ${address}`];
  const frame = findLongFrame(bytes);
  if (frame === null || frame.byteOffset !== bytes.byteOffset) return null;
  const body = bodyOf(frame);
  if (body[2] === SELECTION) return [frame.length, `selection of ${idOf(body.subarray(3))}`];
  return [frame.length, `response from address ${body[1]}: ${frame.length} bytes`];
}

function longFrameSpan(bytes: Uint8Array): { readonly start: number; readonly end: number } | null {
  for (let start = bytes.indexOf(LONG_START); start >= 0; start = bytes.indexOf(LONG_START, start + 1)) {
    const length = bytes[start + 1] ?? 0;
    if (length >= LEAST_BODY_BYTES && bytes[start + 2] === length && bytes[start + 3] === LONG_START)
      return { start, end: start + length + LONG_OVERHEAD_BYTES };
  }
  return null;
}

function shortFrame(control: number, address: number): Uint8Array {
  return Uint8Array.of(SHORT_START, control, address, checksum([control, address]), STOP);
}

function checksum(bytes: Iterable<number>): number {
  let sum = 0;
  for (const byte of bytes) sum += byte;
  return sum & 0xff;
}
