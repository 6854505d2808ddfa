/**
 * Validates the value of each setting in edso.toml. Every value arrives as the text in the file, or as a list
 * of such texts.
 */

import { isIP } from "node:net";
import { isLineAddress } from "../../agent/config/settings/lineAddress.ts";
import { isUnitOn, unitForm } from "../../agent/config/settings/lineSettings.ts";
import { settingAt } from "../../agent/config/settings/schema.ts";
import { FUELS, MEMBER_NAME, METER_ROLES, METER_SERIAL } from "../../agent/core/membership/enrolment.ts";
import { RECORD_DAYS } from "../../agent/core/membership/recordTerms.ts";
import { readShortCode, type ShortCode } from "../../agent/core/membership/shortCode.ts";
import { nearest } from "../../agent/input/nearest.ts";
import { BOARDS } from "../../firmware-config/boards.ts";
import { countryMeant, isCountry } from "./country.ts";
import type { Written } from "./entries.ts";
import type { Fault } from "./refusal.ts";

/** A valid value, or the reason why it is invalid. */
export type Validated<T> = { readonly value: T } | { readonly fault: Fault };

/** A Wi-Fi password. It is a new one, the one stored at an earlier boot, or none for an open network. */
export type Password = { readonly kind: "new"; readonly text: string } | { readonly kind: "kept" | "none" };

/** The mask that replaces a secret in edso.toml once the gateway has stored it. */
export const MASK = "****";
/** The keyword for an open network, no time server or no update URL. It is too short to be a real password or URL. */
const NONE = "none";
/**
 * Excludes quotes, spaces and backslashes, which have a special meaning in the environment file that systemd
 * reads the URL from.
 */
const WEB_ADDRESS = /^https?:\/\/[\w.~:/?@!&()*+,;=%[\]-]{1,500}$/i;
/** @source RFC 2606, sections 2 and 3 */
const EXAMPLE_HOST = /(^|\.)example(\.(com|net|org))?\.?$/;
/** @source IEEE 802.11-2020, 9.4.2.2 */
const MAX_SSID_BYTES = 32;
/**
 * Matches a passphrase, or a key of 64 hex digits.
 *
 * @source IEEE 802.11-2020, J.4
 */
const PASSWORD = /^([\x20-\x7e]{8,63}|[0-9a-fA-F]{64})$/;
/** The maximum number of SSH keys. A longer list is assumed to be a mistake. */
const MAX_SSH_KEYS = 20;
const SSH_KEY =
  /^(ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521)|sk-ssh-ed25519@openssh\.com|sk-ecdsa-sha2-nistp256@openssh\.com) +([A-Za-z0-9+/]{40,2800}={0,2})(?: +([\x21-\x7e][\x20-\x7e]{0,200}))?$/;
/** The minimum number of different characters in a setup code, which rules out codes such as AAAA-AAAA. */
const MIN_DIFFERENT = 5;
/** chrony needs three servers to outvote a wrong one. A much longer list is assumed to be a mistake. */
const MAX_TIME_SERVERS = 8;
/** Matches a host name. Its last label starts with a letter, unlike that of a mistyped IP address. */
const HOST_NAME = /^(?=.{1,253}$)([a-z0-9][a-z0-9-]{0,62}\.)*[a-z][a-z0-9-]{0,62}\.?$/i;
const MAX_UNIT = 247;
const LENGTH_BYTES = 4;

const choicesOf = (key: string) => (settingAt(["lines", 0, key])?.enum ?? []).map(String);

/** Validates the text of one value. */
type Reader<T> = (text: string) => Validated<T>;

/** Adapts a reader to a value as it was written. A list with one text is treated as that text. */
export function single<T>(read: Reader<T>): (value: Written) => Validated<T> {
  return (value) => {
    const one = Array.isArray(value) && value.length === 1 ? value[0] : value;
    return typeof one === "string"
      ? read(one.trim())
      : invalid("it is not a single value", "enter exactly one value");
  };
}

export const gatewayName: Reader<string> = (text) => {
  const name = text.toLowerCase();
  if (MEMBER_NAME.test(name) && name !== "localhost") return { value: name };
  const meant = plain(text)
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, 32)
    .replace(/^-+|-+$/g, "");
  return invalid(
    "a name must have 1 to 32 letters from a to z, digits and hyphens, with no hyphen at the start or end",
    MEMBER_NAME.test(meant) && meant !== "localhost"
      ? `write name = "${meant}"`
      : "enter a name in that format",
  );
};

export const timeZone: Reader<string> = (text) => {
  const zones = [...Intl.supportedValuesOf("timeZone"), "UTC"];
  const known = zones.find((zone) => zone.toLowerCase() === text.toLowerCase());
  if (known !== undefined) return { value: known };
  const isAlias = /^[A-Za-z][\w+-]*(\/[\w+-]+){0,2}$/.test(text) && isTimeZone(text);
  if (isAlias) return { value: text };
  const meant = nearest(text, zones);
  return invalid(
    "there is no such time zone",
    `write timezone = "${meant ?? "Europe/Berlin"}", or your own time zone`,
  );
};

/** Validates time servers, given as a list or separated by commas or spaces. `none` is the empty list. */
export function timeServers(value: Written): Validated<readonly string[]> {
  const texts = (Array.isArray(value) ? value : [value]).map((one) => (typeof one === "string" ? one : "?"));
  const servers = texts.flatMap((text) => text.split(/[\s,;]+/)).filter((text) => text !== "");
  if (servers.join().toLowerCase() === NONE) return { value: [] };
  if (servers.length > MAX_TIME_SERVERS)
    return invalid(`there are more than ${MAX_TIME_SERVERS} time servers`, "remove some servers");
  if (servers.every((server) => isIP(server) !== 0 || HOST_NAME.test(server))) return { value: servers };
  return invalid(
    "a time server must be a host name or an IP address",
    'write the router\'s address, such as ntp = "192.168.1.1"',
  );
}

export const ssid: Reader<string> = (text) =>
  Buffer.byteLength(text) <= MAX_SSID_BYTES && !/\p{Cc}/u.test(text)
    ? { value: text }
    : invalid(
        `a network name can have at most ${MAX_SSID_BYTES} bytes`,
        "copy the name from a phone that is connected to the network",
      );

/** Validates a Wi-Fi password. The error message never repeats the password. */
export const password: Reader<Password> = (text) => {
  if (isMasked(text)) return { value: { kind: "kept" } };
  if (text.toLowerCase() === NONE) return { value: { kind: "none" } };
  if (PASSWORD.test(text)) return { value: { kind: "new", text } };
  if (/[^\x20-\x7e]/.test(text)) {
    const why = "it contains a character that is not allowed in a Wi-Fi password";
    return invalid(why, "type it by hand, in single quotes: password = '...'");
  }
  return invalid(
    "a Wi-Fi password must have 8 to 63 characters",
    "enter it exactly as it is printed on the router's label",
  );
};

/**
 * Validates the setup code, which opens the gateway's setup wizard. The value is null if the code is masked
 * because it is already stored.
 */
export const code: Reader<ShortCode | null> = (text) => {
  if (isMasked(text)) return { value: null };
  const read = readShortCode(text);
  if (read !== null && new Set(read).size >= MIN_DIFFERENT) return { value: read };
  const next = 'write code = "" to have one generated, or enter eight characters that are hard to guess';
  return invalid(
    "a setup code must have eight letters and digits, with at least five different ones and no U",
    next,
  );
};

export const country: Reader<string> = (text) => {
  const code = text.normalize("NFKC").replace(/[\s.]/g, "").toUpperCase();
  if (isCountry(code)) return { value: code };
  const meant = countryMeant(text);
  const next =
    meant === undefined ? "enter your two-letter country code, such as DE" : `write country = "${meant}"`;
  return invalid("this is not a valid country code", next);
};

export const port: Reader<string> = (text) =>
  isLineAddress(text) && (text.includes("://") || text.startsWith("/dev/"))
    ? { value: text }
    : invalid(
        "this is not a valid port",
        'write port = "" to detect it automatically, or enter a device such as /dev/ttyUSB0',
      );

export const board = oneOf(BOARDS.map(({ id }) => id));
export const baud = oneOf(choicesOf("baudRate"));
export const parity = oneOf(choicesOf("parity"));
export const role = oneOf(METER_ROLES);
export const fuel = oneOf(FUELS);

/**
 * Checks only the format of a meter definition's id, because only the agent knows which definitions exist.
 */
export const definition: Reader<string> = (text) =>
  /^[\w.-]{1,64}$/.test(text)
    ? { value: text.toLowerCase() }
    : invalid(
        "this is not a valid meter definition",
        'enter a definition from docs/reference/supported-meters.md, such as "eastron-sdm120"',
      );

export const unit: Reader<number> = (text) => {
  const value = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (value >= 1 && value <= MAX_UNIT) return { value };
  return invalid(
    `a unit id must be a whole number from 1 to ${MAX_UNIT}`,
    "enter the Modbus unit id that is set on the meter",
  );
};

export const mbusAddress: Reader<number> = (text) =>
  /^\d+$/.test(text) && isUnitOn("", Number(text), "mbus")
    ? { value: Number(text) }
    : invalid("this is not an M-Bus address", `enter ${unitForm("mbus")}`);

export const serial: Reader<string> = (text) =>
  METER_SERIAL.test(text) && !text.includes(":")
    ? { value: text }
    : invalid(
        "it contains a character that is not allowed in a serial number",
        "enter it as it is printed on the meter's label, without spaces",
      );

/** Returns true for a URL whose host is reserved for documentation, as in the manual's commands. */
export function isExampleUrl(text: string): boolean {
  return URL.canParse(text) && EXAMPLE_HOST.test(new URL(text).hostname);
}

/** Validates the update URL. The value is null for `none`, which disables automatic updates. */
export const updateUrl: Reader<string | null> = (text) => {
  if (text.toLowerCase() === NONE) return { value: null };
  if (isExampleUrl(text))
    return invalid(
      "this URL is only an example",
      'copy the URL from the publisher of your releases, or write "none"',
    );
  if (WEB_ADDRESS.test(text) && URL.canParse(text)) return { value: text };
  return invalid(
    "this is not a valid http or https URL",
    'copy the URL from the publisher of your releases, or write "none"',
  );
};

/**
 * Validates SSH public keys. Returns, for each key, its line for the authorised keys file or the reason why
 * it is invalid.
 *
 * @param value one key, a list of keys, or a text with one key per line
 */
export function sshKeys(value: Written): readonly Validated<string>[] {
  const texts = (Array.isArray(value) ? value : [value]).flatMap((one) =>
    typeof one === "string" ? one.split(/\r\n|\r|\n/) : [""],
  );
  const lines = texts.map((text) => text.trim()).filter((text) => text !== "");
  if (lines.length > MAX_SSH_KEYS)
    return [invalid(`there are more than ${MAX_SSH_KEYS} keys`, "remove some keys")];
  return lines.map(sshKey);
}

function sshKey(text: string): Validated<string> {
  const next = "copy the single line from the key file that ends in .pub";
  if (/PRIVATE KEY/.test(text))
    return invalid("this is a private key, which must never leave its computer", next);
  const [, type = "", blob = "", comment = ""] = SSH_KEY.exec(text) ?? [];
  const bytes = Buffer.from(blob, "base64");
  const isWhole = blob !== "" && bytes.readUInt32BE(0) === type.length;
  if (!isWhole || bytes.toString("latin1", LENGTH_BYTES, LENGTH_BYTES + type.length) !== type)
    return invalid("this is not a complete public key", next);
  return { value: [type, blob, comment].join(" ").trim() };
}

function oneOf<const T extends string>(choices: readonly T[]): Reader<T> {
  return (text) => {
    const chosen = choices.find((choice) => choice === text.toLowerCase());
    if (chosen !== undefined) return { value: chosen };
    const meant = nearest(text, choices);
    return invalid(
      `it must be one of ${choices.join(", ")}`,
      meant === undefined ? "enter one of these values" : `write ${meant}`,
    );
  };
}

function isMasked(text: string): boolean {
  return /^\*+$/.test(text);
}

function isTimeZone(text: string): boolean {
  try {
    return new Intl.DateTimeFormat("en", { timeZone: text }).resolvedOptions().timeZone !== "";
  } catch {
    return false;
  }
}

function plain(text: string): string {
  return text.normalize("NFKD").replace(/\p{M}/gu, "").replaceAll("ß", "ss");
}

function invalid(why: string, next: string): { readonly fault: Fault } {
  return { fault: { code: "CARD_VALUE", why, next } };
}

/** Validates a setting that is either yes or no. */
export function yesOrNo(text: string): Validated<boolean> {
  const answer = text.trim().toLowerCase();
  if (answer === "yes" || answer === "no") return { value: answer === "yes" };
  return { fault: { code: "CARD_VALUE", why: "it is neither yes nor no", next: 'write "yes" or "no"' } };
}

/** Validates how many days back a household lets the Regulator read. */
export function inquiryDays(text: string): Validated<number> {
  if (/^\d{1,3}$/.test(text) && Number(text) <= RECORD_DAYS) return { value: Number(text) };
  const next = `write a number from 0 to ${RECORD_DAYS}, such as "30"`;
  return { fault: { code: "CARD_VALUE", why: "it is not a valid number of days", next } };
}
