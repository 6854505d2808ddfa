/**
 * Builds the messages that DLMS meters push, from IEC 62056-46, -5-3 and -6-2 and the makers' descriptions of
 * their lists. It shares no code with the parser.
 */
import { createCipheriv } from "node:crypto";

/** What a simulated meter reports. A negative power is export. */
export type DlmsValues = {
  readonly importWh: number;
  readonly exportWh: number;
  readonly powerW: number;
  /** Digits. Lists that have a shorter serial number take its last eight. */
  readonly serial?: string;
};

/** The keys with which a message is sealed. Without an authentication key it gets no tag. */
export type SealingKeys = { readonly encryption: Uint8Array; readonly authentication: Uint8Array | null };

/** The serial number of a list that is built without one. */
export const DLMS_SERIAL = "7359992812345678";
/** A key for meters that only encrypt. */
export const DLMS_KEY = { encryption: Buffer.alloc(16, 0x3c), authentication: null };
/** The keys for meters that also authenticate. */
export const DLMS_KEYS = { ...DLMS_KEY, authentication: Buffer.alloc(16, 0xa5) };

const UNIT = { w: 27, wh: 30, a: 33, v: 35 } as const;
/** 15 January 2026, 09:30:00. */
const TIME = Buffer.from("07ea010f04091e00ff800000", "hex");

/** The encoders of A-XDR. */
export const axdr = {
  array: (...items: Buffer[]) => bytesOf(1, lengthOf(items.length), ...items),
  structure: (...items: Buffer[]) => bytesOf(2, lengthOf(items.length), ...items),
  octets: (content: string | Buffer) => bytesOf(9, lengthOf(content.length), Buffer.from(content)),
  text: (content: string) => bytesOf(10, lengthOf(content.length), Buffer.from(content)),
  u32: (value: number) => integer(6, 4, value),
  i8: (value: number) => integer(15, 1, value),
  i16: (value: number) => integer(16, 2, value),
  u8: (value: number) => integer(17, 1, value),
  u16: (value: number) => integer(18, 2, value),
  u64: (value: number) => integer(21, 8, value),
  enum: (value: number) => integer(22, 1, value),
  obis: (code: string) => bytesOf(9, 6, ...code.split(/\D/).map(Number), 255),
  scale: (exponent: number, unit: keyof typeof UNIT): Buffer =>
    bytesOf(2, 2, integer(15, 1, exponent), integer(22, 1, UNIT[unit])),
};
const { array, structure, octets, text, u8, u16, u32, obis, scale } = axdr;
const CLOCK = octets(TIME);

/** The bodies of the lists, by the maker or utility that defines them. */
export const DLMS_LISTS = {
  aidonBrief: (values: DlmsValues) => array(structure(obis("1-0:1.7.0"), powers(values)[0], scale(0, "w"))),
  aidonPower: (values: DlmsValues) => array(...aidon(values)),
  aidonCounters: (values: DlmsValues) =>
    array(
      ...aidon(values),
      structure(obis("0-0:1.0.0"), CLOCK),
      structure(obis("1-0:1.8.0"), u32(values.importWh / 10), scale(1, "wh")),
      structure(obis("1-0:2.8.0"), u32(values.exportWh / 10), scale(1, "wh")),
    ),
  kaifaBrief: (values: DlmsValues) => structure(powers(values)[0]),
  kaifaPower: (values: DlmsValues) => structure(...kaifa(values)),
  kaifaCounters: (values: DlmsValues) =>
    structure(...kaifa(values), CLOCK, ...energies(values), ...others(2)),
  kamstrupPower: (values: DlmsValues, type = "6841131BN243101040") => structure(...kamstrup(values, type)),
  kamstrupCounters: (values: DlmsValues, type = "6841131BN243101040") =>
    structure(...kamstrup(values, type), obis("0-1:1.0.0"), CLOCK, ...kamstrupEnergies(values)),
  kamstrupDenmark: (values: DlmsValues) =>
    structure(
      text("Kamstrup_V0001"),
      ...kamstrupEnergies(values),
      ...[obis("1-1:0.0.1"), u32(Number(shortSerial(values)))],
      ...labelled(["1-1:1.7.0", "1-1:2.7.0"], powers(values)),
    ),
  lowerAustria: (values: DlmsValues) =>
    structure(CLOCK, ...registers(values).flat(), octets(serialOf(values))),
  tyrol: (values: DlmsValues) =>
    structure(
      ...[obis("0-0:1.0.0"), CLOCK, structure(obis("0-0:96.1.0"), octets(serialOf(values)))],
      ...registers(values).map((register) => structure(...register)),
    ),
  vienna: (values: DlmsValues) =>
    structure(CLOCK, ...energies(values), ...others(2), ...powers(values), ...others(2)),
  carinthia: (values: DlmsValues) =>
    structure(
      ...[
        obis("0-6:25.9.0"),
        octets(serialOf(values)),
        octets(TIME.subarray(5, 9)),
        octets(TIME.subarray(0, 5)),
      ],
      ...[...energies(values), ...others(2), ...powers(values), octets(""), octets("")],
    ),
  burgenland: (values: DlmsValues) =>
    structure(
      ...[231, 232, 233, 41, 42, 43].map(u16),
      ...[...powers(values), ...energies(values), ...[10, 20, 30].map(u16), octets(shortSerial(values))],
    ),
  styria: (values: DlmsValues) =>
    structure(
      CLOCK,
      ...labelled(
        ["1-0:1.8.0", "1-0:2.8.0", "1-0:1.7.0", "1-0:2.7.0"],
        [...energies(values), ...powers(values)],
      ),
    ),
  switzerland: (values: DlmsValues) =>
    pushObjects(
      ["0-0:96.1.0", "1-1:1.8.0", "1-1:2.8.0", "1-0:1.7.0", "1-0:2.7.0", "1-0:32.7.0"],
      [octets(shortSerial(values)), ...energies(values), ...powers(values), u16(231)],
    ),
  sloveniaPower: (values: DlmsValues) =>
    structure(
      ...[...iskraNames(values), ...powers(values), ...others(2)],
      ...[...[2310, 2320, 2330, 41, 42, 43].map(u16), ...others(6)],
    ),
  sloveniaCounters: (values: DlmsValues) =>
    structure(
      ...[...iskraNames(values), axdr.enum(1), octets(Buffer.from([0, 1]))],
      ...[values.importWh, values.exportWh].flatMap((total) => [total, total, 0].map(u32)),
      ...others(2),
    ),
  sloveniaShortCounters: (values: DlmsValues) =>
    structure(octets(shortSerial(values)), u8(0), ...energies(values)),
};

/** Complete telegrams with counters as they are on the wire, with their definition and keys. */
export const DLMS_METERS = {
  aidon: meter("dlms", null, (values) => hdlcFrames(notification(DLMS_LISTS.aidonCounters(values), "none"))),
  kaifa: meter("dlms", null, (values) => hdlcFrames(notification(DLMS_LISTS.kaifaCounters(values), "typed"))),
  kamstrupNorway: meter("dlms-8n1", null, (values) =>
    hdlcFrames(notification(DLMS_LISTS.kamstrupCounters(values))),
  ),
  kamstrupDenmark: meter("dlms-8n1", DLMS_KEYS, (values) =>
    hdlcFrames(sealed(notification(DLMS_LISTS.kamstrupDenmark(values)), DLMS_KEYS, "KAM")),
  ),
  lowerAustria: meter("dlms", DLMS_KEY, (values) =>
    mbusFrames(sealed(notification(DLMS_LISTS.lowerAustria(values)), DLMS_KEY, "SAG"), 100),
  ),
  tyrol: meter("dlms", DLMS_KEY, (values) =>
    mbusFrames(sealed(notification(DLMS_LISTS.tyrol(values)), DLMS_KEY, "KFM", 1), 100),
  ),
  vienna: meter("dlms-9600", DLMS_KEY, (values) =>
    hdlcFrames(sealed(notification(DLMS_LISTS.vienna(values)), DLMS_KEY, "ISK")),
  ),
  carinthia: meter("dlms-115200", DLMS_KEY, (values) =>
    hdlcFrames(sealed(notification(DLMS_LISTS.carinthia(values)), DLMS_KEY, "SMS")),
  ),
  burgenland: meter("dlms", DLMS_KEYS, (values) =>
    hdlcFrames(sealed(notification(DLMS_LISTS.burgenland(values)), DLMS_KEYS, "LGZ")),
  ),
  styria: meter("dlms", DLMS_KEYS, (values) =>
    blockFrames(sealed(notification(DLMS_LISTS.styria(values)), DLMS_KEYS, "LGZ"), 50),
  ),
  swissBlocks: meter("dlms", null, (values) => blockFrames(notification(DLMS_LISTS.switzerland(values)), 80)),
  swissSegments: meter("dlms-115200", null, (values) =>
    hdlcFrames(notification(DLMS_LISTS.switzerland(values)), 80),
  ),
  slovenia: meter("dlms-115200", null, (values) =>
    hdlcFrames(notification(DLMS_LISTS.sloveniaCounters(values))),
  ),
};

/** Builds a list that begins with its own table of contents. */
export function pushObjects(codes: readonly string[], values: readonly Buffer[]): Buffer {
  const row = (classId: number, code: string) => structure(u16(classId), obis(code), axdr.i8(2), u16(0));
  const rows = codes.map((code) => row(code.startsWith("0") ? 1 : 3, code));
  return structure(array(row(40, "0-8:25.9.0"), ...rows), ...values);
}

/** Wraps a list in a data notification. Kaifa meters put a type before the time. */
export function notification(list: Buffer, time: "none" | "plain" | "typed" = "plain"): Buffer {
  const stamp = { none: bytesOf(0), plain: bytesOf(12, TIME), typed: CLOCK }[time];
  return bytesOf(0x0f, 0x40, 0, 0, 0, stamp, list);
}

/** Encrypts a notification or a P1 telegram in a general-glo-ciphering envelope. */
export function sealed(plaintext: Buffer, keys: SealingKeys, maker = "SAG", suite = 0): Buffer {
  const title = bytesOf(Buffer.from(maker), 0x67, 1, 2, 3, 4);
  const counter = bytesOf(0, 0, 0x12, 0x34);
  const security = (keys.authentication === null ? 0x20 : 0x30) + suite;
  const cipher = createCipheriv("aes-128-gcm", keys.encryption, bytesOf(title, counter), {
    authTagLength: 12,
  });
  if (keys.authentication !== null) cipher.setAAD(bytesOf(security, keys.authentication));
  const ciphertext = bytesOf(cipher.update(plaintext), cipher.final());
  const body = bytesOf(security, counter, ciphertext, ...(keys.authentication ? [cipher.getAuthTag()] : []));
  return bytesOf(0xdb, 8, title, lengthOf(body.length), body);
}

/** Puts a message into one HDLC frame, or into segments of `segmentBytes`. */
export function hdlcFrames(message: Buffer, segmentBytes = 2_000): Buffer {
  const parts = split(bytesOf(0xe6, 0xe7, 0, message), segmentBytes);
  return Buffer.concat(parts.map((part, at) => hdlcFrame(part, at < parts.length - 1)));
}

/** Sends a message by general block transfer, with each block in its own HDLC frame. */
export function blockFrames(message: Buffer, blockBytes: number): Buffer {
  const [first = Buffer.alloc(0), ...rest] = blocksOf(message, blockBytes);
  return Buffer.concat([hdlcFrames(first), ...rest.map((block) => hdlcFrame(block, false))]);
}

/** Splits a message into the numbered blocks of a general block transfer. */
export function blocksOf(message: Buffer, blockBytes: number): Buffer[] {
  return split(message, blockBytes).map((part, at, { length }) =>
    bytesOf(0xe0, at === length - 1 ? 0xc0 : 0x40, 0, at + 1, 0, 0, lengthOf(part.length), part),
  );
}

/** Builds one unnumbered HDLC frame of format type 3. */
export function hdlcFrame(payload: Buffer, isSegmented: boolean): Buffer {
  const length = payload.length + 10;
  const header = bytesOf((isSegmented ? 0xa8 : 0xa0) + (length >> 8), length % 256, 0xcf, 0x02, 0x23, 0x13);
  return bytesOf(0x7e, withCheckSequence(bytesOf(withCheckSequence(header), payload)), 0x7e);
}

/** Puts a message into M-Bus long frames. Sagemcom meters exceed the length field with `segmentBytes` 252. */
export function mbusFrames(message: Buffer, segmentBytes = 245): Buffer {
  const frames = split(message, segmentBytes).map((part, at, { length }) => {
    const counted = bytesOf(0x53, 0xff, at + (at === length - 1 ? 0x10 : 0), 0x01, 0x67, part);
    const size = counted.length % 256;
    const sum = counted.reduce((all, byte) => all + byte, 0) % 256;
    return bytesOf(0x68, size, size, 0x68, counted, sum, 0x16);
  });
  return Buffer.concat(frames);
}

/** Returns the text of a key file. */
export function keyFileText({ encryption, authentication }: SealingKeys): string {
  return [encryption, authentication]
    .flatMap((key) => (key ? `${Buffer.from(key).toString("hex")}\n` : []))
    .join("");
}

function meter(definitionId: string, key: SealingKeys | null, telegram: (values: DlmsValues) => Buffer) {
  return { definitionId, key, telegram };
}

function aidon(values: DlmsValues): Buffer[] {
  const [taken, given] = powers(values);
  return [
    structure(obis("1-1:0.2.129"), text("AIDON_V0001")),
    structure(obis("0-0:96.1.0"), text(serialOf(values))),
    structure(obis("1-0:1.7.0"), taken, scale(0, "w")),
    structure(obis("1-0:2.7.0"), given, scale(0, "w")),
    structure(obis("1-0:31.7.0"), axdr.i16(-17), scale(-1, "a")),
    structure(obis("1-0:32.7.0"), u16(2314), scale(-1, "v")),
  ];
}

function kaifa(values: DlmsValues): Buffer[] {
  return [...["KFM_001", serialOf(values), "MA304H3E"].map(octets), ...powers(values), ...others(8)];
}

function kamstrup(values: DlmsValues, type: string): Buffer[] {
  const codes = ["1-1:0.0.5", "1-1:96.1.1", "1-1:1.7.0", "1-1:2.7.0", "1-1:32.7.0"];
  return [
    text("Kamstrup_V0001"),
    ...labelled(codes, [text(serialOf(values)), text(type), ...powers(values), u16(231)]),
  ];
}

function kamstrupEnergies({ importWh, exportWh }: DlmsValues): Buffer[] {
  return labelled(["1-1:1.8.0", "1-1:2.8.0"], [u32(importWh / 10), u32(exportWh / 10)]);
}

function registers(values: DlmsValues): Buffer[][] {
  const [imported, exported] = energies(values);
  const [taken, given] = powers(values);
  return [
    [obis("1-0:1.8.0"), imported, scale(0, "wh")],
    [obis("1-0:2.8.0"), exported, scale(0, "wh")],
    [obis("1-0:1.7.0"), taken, scale(0, "w")],
    [obis("1-0:2.7.0"), given, scale(0, "w")],
    [obis("1-0:32.7.0"), u16(2314), scale(-1, "v")],
  ];
}

function iskraNames(values: DlmsValues): Buffer[] {
  return [octets(`ISK10307${shortSerial(values)}`), octets("16820005")];
}

function labelled(codes: readonly string[], values: readonly Buffer[]): Buffer[] {
  return values.flatMap((value, at) => [obis(codes[at] ?? ""), value]);
}

function energies({ importWh, exportWh }: DlmsValues): [Buffer, Buffer] {
  return [u32(importWh), u32(exportWh)];
}

function powers({ powerW }: DlmsValues): [Buffer, Buffer] {
  return [u32(Math.max(0, powerW)), u32(Math.max(0, -powerW))];
}

/** Returns values that edso does not use. Each differs, so that reading the wrong position is noticed. */
function others(count: number): Buffer[] {
  return Array.from({ length: count }, (_, at) => u32(901 + at));
}

function serialOf({ serial = DLMS_SERIAL }: DlmsValues): string {
  return serial;
}

function shortSerial(values: DlmsValues): string {
  return serialOf(values).slice(-8).padStart(8, "0");
}

/** Appends the frame check sequence of RFC 1662, computed a byte at a time. */
function withCheckSequence(bytes: Buffer): Buffer {
  let crc = 0xffff;
  for (const byte of bytes) {
    const low = (crc ^ byte) & 0xff;
    const mixed = (low ^ (low << 4)) & 0xff;
    crc = (crc >> 8) ^ (mixed << 8) ^ (mixed << 3) ^ (mixed >> 4);
  }
  return bytesOf(bytes, ~crc & 0xff, (~crc >> 8) & 0xff);
}

function integer(tag: number, size: number, value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigInt64BE(BigInt(Math.floor(value)));
  return bytesOf(tag, bytes.subarray(8 - size));
}

function lengthOf(length: number): Buffer {
  if (length < 128) return bytesOf(length);
  return length < 256 ? bytesOf(0x81, length) : bytesOf(0x82, length >> 8, length % 256);
}

function split(bytes: Buffer, size: number): Buffer[] {
  return Array.from({ length: Math.ceil(bytes.length / size) }, (_, at) =>
    bytes.subarray(at * size, (at + 1) * size),
  );
}

function bytesOf(...parts: (number | Uint8Array)[]): Buffer {
  return Buffer.concat(parts.map((part) => (typeof part === "number" ? Uint8Array.of(part) : part)));
}
