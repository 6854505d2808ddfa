/** The parsers of everything that a meter sends, with valid input for each and a way to repair its checksums. */
import { unixMs } from "../../../agent/core/units.ts";
import { describeFrames, findLongFrame } from "../../../drivers/mbus/frame.ts";
import { meterValuesOf } from "../../../drivers/mbus/meterValues.ts";
import { parseResponse } from "../../../drivers/mbus/response.ts";
import { awaitedAnswer } from "../../../drivers/modbus/answerSearch.ts";
import { crc16, withCrc } from "../../../drivers/modbus/crc16.ts";
import { type Framing, rtuFraming } from "../../../drivers/modbus/framing.ts";
import { tcpFraming } from "../../../drivers/modbus/tcpFraming.ts";
import { findDlms } from "../../../drivers/telegram/dlms/dlmsTelegram.ts";
import { findEncrypted } from "../../../drivers/telegram/encryptedTelegram.ts";
import { findTelegram } from "../../../drivers/telegram/formats.ts";
import { findLinky } from "../../../drivers/telegram/linkyTelegram.ts";
import { chooseReadOut } from "../../../drivers/telegram/readOutRequest.ts";
import { findSml } from "../../../drivers/telegram/smlTelegram.ts";
import type { FoundTelegram, TelegramFinder } from "../../../drivers/telegram/telegram.ts";
import { readOutOf } from "../../../drivers/telegram/telegramMeter.ts";
import { findText } from "../../../drivers/telegram/textTelegram.ts";
import { unreadFormatOf } from "../../../drivers/telegram/unreadFormats.ts";
import { validateTelegram } from "../../../drivers/telegram/validateTelegram.ts";
import {
  blockFrames,
  DLMS_KEY,
  DLMS_KEYS,
  DLMS_LISTS,
  DLMS_METERS,
  hdlcFrames,
  mbusFrames,
  notification,
  sealed,
} from "../../support/devices/dlmsFrames.ts";
import { linkyHistoric, linkyStandard, withEvenParity } from "../../support/devices/linkyFrames.ts";
import { longFrame, MBUS_LAYOUTS, responseFrame } from "../../support/devices/mbusFrames.ts";
import { TELEGRAMS } from "../../vectors/telegrams.ts";

/** Valid content, and the function that gives any content its framing, checksums and encryption. */
export type Seed = { readonly content: Buffer; readonly wrap: (content: Buffer) => Buffer };

/** `outer` means that the framing or a checksum refused the input, and `inner` that the content was refused. */
export type Outcome = "outer" | "inner" | "read";

/** One parser. */
export type Target = {
  readonly name: string;
  readonly seeds: readonly Seed[];
  /**
   * Parses any bytes. It throws if the parser does, or if the parser's result is impossible.
   *
   * @param isThorough whether to go on from a telegram to its read-out, which costs several times as much
   */
  readonly parse: (bytes: Buffer, isThorough: boolean) => Outcome;
};

/** A telegram with a CRC, a sum or a tag, and a test for whether a changed copy would be used. */
export type Protected = {
  readonly name: string;
  readonly bytes: Buffer;
  readonly isAccepted: (bytes: Buffer) => boolean;
};

const VALUES = { importWh: 4_321_980, exportWh: 1_234_560, powerW: -750 };
const LISTS = Object.values(DLMS_LISTS).map((list) => notification(list(VALUES)));
const P1 = Buffer.from(
  "/ABC5meter\r\n\r\n0-0:96.1.1(4B3845)\r\n1-0:1.8.1(004426.1*kWh)\r\n1-0:1.8.2(2.3*kWh)\r\n1-0:2.8.0(02.444*kWh)\r\n1-0:1.7.0(00.244*kW)\r\n0-1:24.2.1(170102161005W)(0.107*m3)\r\n!",
);
const OBIS_TEXT = Buffer.from(
  "/EMH5----eHZ\r\n\x021-0:0.0.0*255(331200)\r\n1.8.1*255(032942.0231)\r\n2.8(12*MWh)1.8.0*12(1.0*kWh)\r\n0-0:98.1.0(\r\n1.8.0(1*kWh)\r\n)\r\nC.1.0(500*imp/kWh)\r\n!\r\n\x03",
);
/** One list with a counter and a power: that of a DZG meter, and that of an older meter without a sign. */
const SML = [
  ["445a47", "65001c0104", "10"],
  ["454d48", "630182", "0f"],
].map(([maker, status, power]) =>
  Buffer.from(
    `1b1b1b1b01010101 760162006200726307017701 0b0a01${maker}0002345678 0101 72 77070100010800ff${status}01621e52ff550001e24001 77070100${power}0700ff0101621b520053fe5c01 0101 63000000 1b1b1b1b1a00`.replaceAll(
      " ",
      "",
    ),
    "hex",
  ),
);
const MBUS = Object.values(MBUS_LAYOUTS).flatMap((layout) =>
  layout.telegrams(VALUES).map((records) => responseFrame({ ...layout, id: "12345678" }, records)),
);
const MODBUS_READ = awaitedAnswer(withCrc(Uint8Array.of(1, 4, 0, 72, 0, 2)));
const MODBUS_RESPONSES = ["010404435c8000", "018402", "011000480002"].map((hex) => Buffer.from(hex, "hex"));
const RTU = rtuFraming();
const TCP = tcpFraming();
const TCP_HEADER = Buffer.from(TCP.wrap(MODBUS_READ.request).subarray(0, 5));
/** A connection on which request 0 has timed out and request 1 is awaited. */
const AFTER_TIMEOUT = tcpFraming();
for (let number = 1; number <= 0x1_0001; number++) AFTER_TIMEOUT.wrap(MODBUS_READ.request);

const SEEDS = {
  dlms: [
    ...seeds(LISTS, hdlcFrames),
    ...seeds(LISTS, (content) => hdlcFrames(content, 90)),
    ...seeds(LISTS, (content) => blockFrames(content, 100)),
    ...seeds(LISTS, (content) => mbusFrames(content, 100)),
    ...seeds(LISTS, (content) => content),
    // These frame any bytes, so that the headers of blocks and envelopes are changed too.
    ...seeds(LISTS.slice(0, 5), (content) => hdlcFrames(content)).map(({ content, wrap }) => ({
      content: blockFrames(sealed(content, DLMS_KEY), 2_000).subarray(12, -3),
      wrap,
    })),
    ...(["vienna", "carinthia", "burgenland", "styria"] as const).map((name) => ({
      content: notification(DLMS_LISTS[name](VALUES)),
      wrap: (content: Buffer) => hdlcFrames(sealed(content, DLMS_KEYS, name === "carinthia" ? "ISK" : "LGZ")),
    })),
  ],
  // The other parsers cover the content in depth, so it is short here.
  encrypted: seeds([Buffer.from("/ABC5\r\n1.8.0(1.5*kWh)\r\n!"), LISTS[0] as Buffer], (content) =>
    sealed(content, DLMS_KEYS),
  ),
  text: [...seeds([P1], withP1Crc), ...seeds([OBIS_TEXT], withBlockCheck)],
  sml: seeds(SML, withSmlCrc),
  linky: seeds(
    [linkyStandard(VALUES), linkyHistoric(VALUES, "offPeak")].map((bytes) =>
      Buffer.from(bytes.toString("ascii")),
    ),
    withLinkySums,
  ),
  mbus: seeds(
    MBUS.map((frame) => frame.subarray(4, -2)),
    (body) => longFrame([...body.subarray(0, 255)]),
  ),
};

/** Every parser. */
export const TARGETS: readonly Target[] = [
  { name: "dlms", seeds: SEEDS.dlms, parse: parserOf(findDlms) },
  { name: "encrypted-p1", seeds: SEEDS.encrypted, parse: parserOf(findEncrypted) },
  { name: "p1-and-text", seeds: SEEDS.text, parse: parserOf(findText) },
  { name: "sml", seeds: SEEDS.sml, parse: parserOf(findSml) },
  { name: "linky", seeds: SEEDS.linky, parse: parserOf(findLinky) },
  { name: "mbus", seeds: SEEDS.mbus, parse: parseMbus },
  {
    name: "modbus-rtu",
    seeds: seeds(MODBUS_RESPONSES, (pdu) => Buffer.from(withCrc(pdu))),
    parse: modbusParser(RTU),
  },
  {
    name: "modbus-tcp",
    seeds: seeds(MODBUS_RESPONSES, (pdu) => Buffer.concat([TCP_HEADER, Buffer.of(pdu.length), pdu])),
    parse: modbusParser(TCP),
  },
  {
    name: "modbus-tcp-lengths",
    // The header is changed too, and a late response or an exception precedes the awaited one.
    seeds: seeds(
      ["", "000000000006010404435c0000", "000000000002018402", "000000000004018402"].map((late) =>
        Buffer.from(`${late}000100000006010404435c8000`, "hex"),
      ),
      (content) => content,
    ),
    parse: parseTcpStream,
  },
  {
    name: "unread-formats",
    seeds: seeds(
      [P1, OBIS_TEXT, Buffer.from(MODBUS_READ.request), ...MBUS.slice(0, 2)],
      (content) => content,
    ),
    parse: (bytes) => ((unreadFormatOf(bytes) ?? chooseReadOut(bytes, true)) === null ? "inner" : "read"),
  },
];

/** Every kind of telegram that has a CRC, a sum or a tag. Each goes through all parsers, as in a receiver. */
export const PROTECTED: readonly Protected[] = [
  ...Object.entries(DLMS_METERS).map(([name, { key, telegram }]) =>
    protectedOf(`dlms ${name}`, telegram(VALUES), key),
  ),
  protectedOf("encrypted p1", sealed(P1, DLMS_KEYS), DLMS_KEYS),
  protectedOf("p1", withP1Crc(P1), null),
  protectedOf("sml", TELEGRAMS.iskraWithoutPin.bytes, null),
  { name: "mbus", bytes: MBUS[0] as Buffer, isAccepted: (bytes) => findLongFrame(bytes) !== null },
  {
    name: "modbus-rtu",
    bytes: Buffer.from(withCrc(MODBUS_RESPONSES[0] as Buffer)),
    isAccepted: (bytes) => RTU.search(bytes, MODBUS_READ).kind === "answer",
  },
];

function seeds(contents: readonly Buffer[], wrap: Seed["wrap"]): Seed[] {
  return contents.map((content) => ({ content, wrap: (changed) => wrap(changed) }));
}

function parserOf(find: TelegramFinder): Target["parse"] {
  return (bytes, isThorough) => {
    const found = find(bytes, DLMS_KEYS);
    if (isThorough) findTelegram(bytes, null);
    if (found?.end === undefined) return "outer";
    // A receiver removes each telegram from its buffer, so an empty one would be found for ever.
    if (!(found.start >= 0 && found.start < found.end && found.end <= bytes.length))
      throw new Error(`the telegram runs from ${found.start} to ${found.end}`);
    if (typeof found.content === "string") return found.content === "checksum" ? "outer" : "inner";
    if (isThorough) checkReadOut(found, bytes);
    return "read";
  };
}

function checkReadOut(found: FoundTelegram, bytes: Buffer): void {
  const valid = validateTelegram(found, found.format);
  if (typeof valid === "string") return;
  for (const { quantity, value, unit } of readOutOf({ ...valid, bytes, atMs: unixMs(0) }, false).values)
    if (unit === "Wh" ? !Number.isSafeInteger(value) || value < 0 : !Number.isFinite(value))
      throw new Error(`${quantity} is ${value}`);
}

function parseMbus(bytes: Buffer, isThorough: boolean): Outcome {
  if (isThorough) describeFrames(bytes);
  const frame = findLongFrame(bytes);
  if (frame === null) return "outer";
  return meterValuesOf([parseResponse(frame)], null).kind === "values" ? "read" : "inner";
}

function modbusParser(framing: Framing): Target["parse"] {
  return (bytes) => {
    const isFrame = framing.leading(bytes) !== null;
    return framing.search(bytes, MODBUS_READ).kind === "answer" ? "read" : isFrame ? "inner" : "outer";
  };
}

/** Reads a stream as the port does. Values must be the bytes that directly follow the awaited header. */
function parseTcpStream(bytes: Buffer): Outcome {
  let found = AFTER_TIMEOUT.search(bytes, MODBUS_READ, true);
  let message: Uint8Array = bytes;
  while (found.kind === "foreign") {
    if (found.rest.length >= message.length) throw new Error("a message has no length");
    message = found.rest;
    found = AFTER_TIMEOUT.search(message, MODBUS_READ, true);
  }
  if (found.kind !== "answer") return found.kind === "ambiguous" ? "inner" : "outer";
  const body = Buffer.from(found.frame.subarray(0, -2));
  const sent = Buffer.from(message);
  if (body[1] !== MODBUS_READ.functionCode) return "inner";
  const after = sent.subarray(6 + body.length, sent.length - (found.rest?.length ?? 0));
  const isWhole = after.length === 0 || after.equals(found.frame.subarray(-2));
  const isOwn = sent.readUInt32BE(0) === 0x1_0000 && sent.subarray(6, 6 + body.length).equals(body);
  if (!isOwn || !isWhole) throw new Error(`the values are ${body.toString("hex")}`);
  return "read";
}

function protectedOf(name: string, bytes: Buffer, key: Parameters<TelegramFinder>[1]): Protected {
  const { format } = findTelegram(bytes, key) as FoundTelegram;
  const isAccepted = (changed: Buffer) => {
    for (
      let rest = changed, found = findTelegram(rest, key);
      found !== null;
      found = findTelegram(rest, key)
    ) {
      if (typeof validateTelegram(found, format) !== "string") return true;
      rest = rest.subarray(found.end);
    }
    return false;
  };
  return { name, bytes, isAccepted };
}

function withP1Crc(text: Buffer): Buffer {
  const crc = crc16(text, 0).toString(16).toUpperCase().padStart(4, "0");
  return Buffer.concat([text, Buffer.from(`${crc}\r\n`)]);
}

function withBlockCheck(text: Buffer): Buffer {
  const check = text.subarray(text.indexOf(2) + 1).reduce((sum, byte) => sum ^ byte, 0);
  return Buffer.concat([text, Buffer.of(check)]);
}

function withSmlCrc(body: Buffer): Buffer {
  const crc = crc16(body, 0xffff, 0x8408) ^ 0xffff;
  return Buffer.concat([body, Buffer.of(crc & 0xff, crc >> 8)]);
}

const WITH_PARITY = withEvenParity(Buffer.from(Array.from({ length: 128 }, (_, byte) => byte)));

/** Repairs the checksum before each CR, and the parity. The standard mode also sums its last separator, a tab. */
function withLinkySums(frame: Buffer): Buffer {
  const repaired = Buffer.allocUnsafe(frame.length);
  for (let at = 0, sum = 0; at < frame.length; at++) {
    const byte = (frame[at] ?? 0) & 0x7f;
    const isChecksum = frame[at + 1] === 0x0d;
    const counted = frame[at - 1] === 0x09 ? sum : sum - 0x20;
    repaired[at] = WITH_PARITY[isChecksum ? (counted & 0x3f) + 0x20 : byte] ?? 0;
    sum = byte === 0x0a ? 0 : sum + byte;
  }
  return repaired;
}
