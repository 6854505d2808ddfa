/**
 * Parses text telegrams, which run from `/` to `!`. P1 telegrams have a CRC, and IEC 62056-21 telegrams may
 * have a block check character.
 *
 * @source P1 Companion Standard, as quoted at https://gathering.tweakers.net/forum/list_messages/1704755
 *   (CRC); ndokter/dsmr_parser, issue 91 (Holley); esphome/issues, issue 3042 (Hungary); the tests of
 *   volkszaehler/vzlogger and Apollon77/smartmeter-obis
 */
import { crc16 } from "../modbus/crc16.ts";
import { hasParity, PARITY_BIT } from "./characterParity.ts";
import { labelOf, serialOfBytes } from "./serialNumber.ts";
import { type FoundTelegram, type ObisValue, obisValue } from "./telegram.ts";

/** Matches what follows a slash that is part of a value, such as `(500*imp/kWh)`. */
const REST_OF_VALUE = String.raw`[^()/\r\n]{0,32}\)`;

/** Matches the first line of a telegram. That of Holley meters contains a second slash. */
export const IDENTIFICATION = new RegExp(
  String.raw`/(?!${REST_OF_VALUE})[A-Za-z]{3}(?:\d/)?[^/!\r\n]{0,96}\r\n`,
);

const STX = "\x02";
/** The ETX byte and the block check character after it. */
const BLOCK_END_BYTES = 2;
/** Matches a whole telegram. A slash either starts one or is part of a value, which keeps the search linear. */
const TELEGRAM = new RegExp(
  String.raw`${IDENTIFICATION.source}[^/!]*(?:/(?=${REST_OF_VALUE})[^/!]*)*!([0-9A-Fa-f]{0,4})\r\n`,
);
const CCITT_REVERSED = 0x8408;
/**
 * Matches a current value of the meter itself. Gas and water use other channels, and past months have a group
 * F other than 255. Group E may be missing.
 */
const DATA_LINE = /^(?:1-[01]:|0-0:)?(\w{1,3}\.\w{1,3})(?:\.(\d{1,3}))?(?:\*255)?\(([^()]*)\)/;
/** Matches the groups C and D of the values for which a group E that is missing or 255 means the total. */
const TOTAL = /^(?:\d+\.7|[12]\.8)$/;
/** Matches the lines in which some Hungarian meters repeat last month's values under the current codes. */
const LAST_MONTH = /^0-0:98\.1\.0(?:\r\n)?\(\r\n[^!]*?^\)/m;
/** Splits the text into values. One line may hold several values, each with its own code. */
const BETWEEN_VALUES = /\r\n|(?<=\))(?=\w)/;
const NUMBER = /^ *([+-]?\d{1,15})(?:\.(\d{1,9}))?(?:\*([kKM]?)([A-Za-z]{1,4}))? *$/;
const EXPONENTS: Readonly<Record<string, number>> = { k: 3, K: 3, M: 6 };
const NO_UNIT = "1";
const SETTLED_CODE = /^[12]\.8\.\d$/;
/** The first German eHZ meters of EMH and Hager send their counters in kWh, in this form and without a unit. */
const EHZ = { identification: /^\/(?:EMH|HAG)5-*eHZ/i, counter: /^\d{6}\.\d{4}$/ } as const;
/** Matches a volume, an amount of heat, or the energy counter of a heat meter. */
const OTHER_MEDIUM = /\*(?:m3|GJ)\)|\(m3\)|(?<![\d.])6\.8\(/;
const LOAD_PROFILE = /(?<!\w)P\.0?1\(/;
/** The OBIS codes of the serial number. P1 ports send it in hex, and other meters as plain text. */
const HEX_SERIALS = ["96.1.1", "42.0.0"];
const PLAIN_SERIALS = ["96.1.0", "96.1.255", "C.1.0", "0.0.0"];

/** Returns the first complete text telegram in `bytes`, or null if there is none. */
export function findText(bytes: Buffer): FoundTelegram | null {
  // Decoding as ASCII drops the parity bit.
  const match = TELEGRAM.exec(bytes.toString("ascii"));
  if (match === null) return null;
  const { 0: text, 1: crc = "", index: start } = match;
  const blockAt = crc === "" ? text.indexOf(STX, text.indexOf("\n")) + 1 : 0;
  const end = start + text.length + (blockAt > 0 ? BLOCK_END_BYTES : 0);
  if (end > bytes.length) return null;
  const own = bytes.subarray(start, end);
  const isValid =
    crc === ""
      ? hasParity(own) && (blockAt === 0 || hasBlockCheck(own.subarray(blockAt)))
      : hasCrc(own, text);
  const content = isValid ? readText(text, crc !== "" || blockAt > 0) : "checksum";
  return { format: crc === "" ? "text" : "p1", start, end, content };
}

/**
 * Parses the values and the serial number in a telegram's text.
 *
 * @param isChecked whether the text was verified by a checksum
 */
export function readText(text: string, isChecked: boolean): FoundTelegram["content"] {
  const texts = new Map<string, string>();
  const values = new Map<string, ObisValue>();
  const isEhz = EHZ.identification.test(text);

  // Last month's values are removed first, because they would look like a second copy of each counter.
  for (const line of text.replace(LAST_MONTH, "").replaceAll(STX, "").split(BETWEEN_VALUES)) {
    const [, groups, tariff = "", written = ""] = DATA_LINE.exec(line) ?? [];
    if (groups === undefined) continue;

    // A total has several spellings, which must all become one code before a repetition can be noticed.
    const code = `${groups}.${TOTAL.test(groups) && ["", "255"].includes(tariff) ? 0 : tariff}`;
    const isSettled = SETTLED_CODE.test(code);
    const value = numberOf(isSettled && isEhz && EHZ.counter.test(written) ? `${written}*kWh` : written);

    // A counter that is unreadable or appears twice rejects the telegram, because it would be settled. Any other
    // unreadable value stays as text, which may be the serial number.
    if (isSettled && (value === null || texts.has(code))) return "malformed";
    texts.set(code, written);
    if (value !== null) values.set(code, value);
  }

  // These telegrams are intact but unusable, and each cause has its own remedy. An electricity meter also passes on the
  // values of gas and water, so those count only without a counter.
  const counters = [...values].filter(([code]) => SETTLED_CODE.test(code));
  if (counters.length === 0 && LOAD_PROFILE.test(text)) return "load-profile";
  if (counters.length === 0 && OTHER_MEDIUM.test(text)) return "other-medium";
  if (counters.length > 0 && counters.every(([, { unit }]) => unit === NO_UNIT)) return "no-unit";
  return { values, meterSerial: serialOf(texts), isChecked };
}

function numberOf(text: string): ObisValue | null {
  const [, whole, fraction = "", prefix = "", unit = NO_UNIT] = NUMBER.exec(text) ?? [];
  if (whole === undefined) return null;
  return obisValue(BigInt(whole + fraction), (EXPONENTS[prefix] ?? 0) - fraction.length, unit.toLowerCase());
}

function serialOf(texts: ReadonlyMap<string, string>): string | null {
  const code = [...HEX_SERIALS, ...PLAIN_SERIALS].find((each) => texts.get(each));
  const text = texts.get(code ?? "") ?? "";
  const isHex = HEX_SERIALS.includes(code ?? "") && /^([0-9a-f]{2})+$/i.test(text);
  return isHex ? serialOfBytes(Buffer.from(text, "hex")) : labelOf(text);
}

/**
 * Verifies the CRC of a P1 telegram. Some Holley meters use X-25, which is accepted only from that maker,
 * because a second CRC would let one in 65,536 damaged telegrams of every other meter pass.
 */
function hasCrc(telegram: Buffer, text: string): boolean {
  const crcAt = text.indexOf("!") + 1;
  if (telegram.subarray(crcAt).some((byte) => byte >= PARITY_BIT)) return false;
  const body = telegram.subarray(0, crcAt);
  const stated = Number.parseInt(text.slice(crcAt), 16);
  if (crc16(body, 0) === stated) return true;
  return text.startsWith("/HLY") && (crc16(body, 0xffff, CCITT_REVERSED) ^ 0xffff) === stated;
}

function hasBlockCheck(block: Buffer): boolean {
  return block.reduce((sum, byte) => sum ^ byte, 0) % PARITY_BIT === 0;
}
