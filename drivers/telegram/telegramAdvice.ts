/**
 * Explains why a port gives no usable telegram. The connection is blamed only if bytes are missing or damaged,
 * and a key only if a telegram is encrypted. Each text states the cause, and after a colon what to do.
 */
import type { TelegramFormat } from "../definition/telegramDefinition.ts";
import { DriverError, type DriverErrorCode } from "../driverError.ts";
import { FORMAT_NAMES } from "./formats.ts";
import { isUnread, UNREAD_FORMATS, type UnreadFormat } from "./unreadFormats.ts";

const CHECK_READ_HEAD = "centre the infrared read head and shield it from light";
const CHECK_TIC = "check the TIC adapter and its wires to the terminals I1 and I2";
/** What to check if the bytes of a format are missing or damaged. */
const CHECK_CONNECTION: Readonly<Record<TelegramFormat, string>> = {
  dlms: "check the adapter or read head on the meter's customer port",
  "linky-historic": CHECK_TIC,
  "linky-standard": CHECK_TIC,
  p1: "check the P1 cable, which must invert the signal",
  sml: CHECK_READ_HEAD,
  text: `${CHECK_READ_HEAD}, or check the P1 cable`,
};
/** The error code and the text of each failure. CONNECTION and FORMAT are placeholders. */
const FAILURES = {
  silent: ["DRIVER_TIMEOUT", "no data was received: CONNECTION; the utility may have to enable the port"],
  noise: [
    "DRIVER_CRC",
    "data was received, but no telegram: run `edso meter scan` to find the format and its settings; if it finds none, CONNECTION",
  ],
  checksum: ["DRIVER_CRC", "the telegrams have an invalid checksum: CONNECTION"],
  unconfirmed: ["DRIVER_CRC", "consecutive telegrams contradict each other: CONNECTION"],
  malformed: [
    "DRIVER_BAD_ANSWER",
    "the telegrams contain no readable energy counter: inspect them with `edso meter monitor --raw`",
  ],
  standby: [
    "DRIVER_BAD_ANSWER",
    "the meter's customer port is in standby and sends only its address: ask the supplier to enable the TIC",
  ],
  "long-read-out": [
    "DRIVER_BAD_ANSWER",
    "the meter's read-out did not end in time: use the definition obis-text-asked-fast on a serial port, or increase timeoutMs",
  ],
  "other-format": [
    "DRIVER_BAD_ANSWER",
    "the meter sends FORMAT telegrams, which this definition does not read: run `edso meter scan` to find the right one",
  ],
  "no-key": [
    "DRIVER_BAD_VALUE",
    "the telegrams are encrypted: ask the utility for the key, and specify the key file with keyFile or --key-file",
  ],
  "wrong-key": [
    "DRIVER_BAD_VALUE",
    "the key does not decrypt the telegrams: compare it with the key that the utility sent you; of two keys, the encryption key (GUEK) comes first",
  ],
  "no-authentication-key": [
    "DRIVER_BAD_VALUE",
    "the key decrypts the telegrams, but they also need an authentication key (GAK): ask the utility for it, and add it to the key file as a second line",
  ],
  "wrong-authentication-key": [
    "DRIVER_BAD_VALUE",
    "the first key decrypts the telegrams, but their authentication fails: compare the second key in the key file with the utility's authentication key (GAK)",
  ],
  unencrypted: [
    "DRIVER_BAD_VALUE",
    "a key is given, but the telegrams are not encrypted: if this meter needs no key, remove keyFile or --key-file",
  ],
  unauthenticated: [
    "DRIVER_BAD_VALUE",
    "an authentication key is given, but the telegrams have no authentication tag: if this meter sends none, remove the second key from the key file",
  ],
  "no-counter": [
    "DRIVER_BAD_ANSWER",
    "the meter sends DLMS lists, but none with an energy counter arrived: ask the utility to add 1.8.0 and 2.8.0 to the list that the meter sends most often",
  ],
  "unknown-message": [
    "DRIVER_BAD_ANSWER",
    "the meter sends intact DLMS frames, but their content is not a data notification that edso reads: see docs/reference/telegram-formats.md",
  ],
  "unknown-list": [
    "DRIVER_BAD_ANSWER",
    "the meter sends a DLMS list without OBIS codes in a layout that edso does not know, and edso does not guess what its values mean: ask the utility for a list with OBIS codes, or install another meter",
  ],
  "unknown-scale": [
    "DRIVER_BAD_ANSWER",
    "the meter's DLMS list does not state the scale of its counters, and edso does not guess it: ask the utility for a P1 module or a list with scalers, or install another meter",
  ],
} as const satisfies Record<string, readonly [DriverErrorCode, string]>;

/** The reason why no usable telegram was received. */
export type NoTelegram = keyof typeof FAILURES | UnreadFormat;

/** The format that a port's definition reads, and the format of the last telegram that was refused. */
export type PortFormats = { readonly expected: TelegramFormat; readonly heard: TelegramFormat | null };

/** Returns the error for a port without usable telegrams. Its `hint` holds advice for the user. */
export function telegramFailure(why: NoTelegram, path: string, formats: PortFormats): DriverError {
  const code = isUnread(why) ? "DRIVER_BAD_ANSWER" : FAILURES[why][0];
  return new DriverError(code, { path, why, hint: telegramAdvice(why, formats) });
}

/** States why a port gives no usable telegram, and what to do. */
export function telegramAdvice(why: NoTelegram, { expected, heard }: PortFormats): string {
  if (isUnread(why)) {
    const { name, next } = UNREAD_FORMATS[why];
    return `the port carries ${name}, which edso does not read as a utility meter's telegrams: ${next}`;
  }
  return FAILURES[why][1]
    .replace("CONNECTION", CHECK_CONNECTION[expected])
    .replace("FORMAT", heard === null ? "other" : FORMAT_NAMES[heard]);
}
