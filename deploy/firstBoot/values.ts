/** What each setting of edso.toml may be. Every value comes as the text that stands there, or as a list of such texts. */
import { isLineAddress } from "../../agent/config/lineAddress.ts";
import { nearest } from "../../agent/config/nearest.ts";
import { settingAt } from "../../agent/config/schema.ts";
import { type ClaimCode, readClaimCode } from "../../agent/core/membership/claimCode.ts";
import { FUELS, MEMBER_NAME, METER_ROLES, METER_SERIAL } from "../../agent/core/membership/enrolment.ts";
import { BOARDS } from "../../firmware-config/boards.ts";
import { countryMeant, isCountry } from "./country.ts";
import type { Written } from "./entries.ts";
import type { Fault } from "./refusal.ts";

/** A value, or why it is none. */
export type Judged<T> = { readonly value: T } | { readonly fault: Fault };

/** A Wi-Fi password: a new one, the one of an earlier boot, or none for an open network. */
export type Password = { readonly kind: "new"; readonly text: string } | { readonly kind: "kept" | "none" };

/** Stands in edso.toml where a secret stood that was taken over. */
export const TAKEN = "****";
/** Of an open network's password, and of the address of updates; too short to be either. */
const NONE = "none";
/** Without quotes, blanks and backslashes, which mean something in the file that systemd reads it from. */
const WEB_ADDRESS = /^https?:\/\/[\w.~:/?@!&()*+,;=%[\]-]{1,500}$/i;
/** @source IEEE 802.11-2020, 9.4.2.2 */
const MAX_SSID_BYTES = 32;
/** A passphrase, or the 64 digits of a key. @source IEEE 802.11-2020, J.4 */
const PASSWORD = /^([\x20-\x7e]{8,63}|[0-9a-fA-F]{64})$/;
/** Keys that may log in; more are a mistake. */
const MAX_SSH_KEYS = 20;
const SSH_KEY =
  /^(ssh-ed25519|ssh-rsa|ecdsa-sha2-nistp(?:256|384|521)|sk-ssh-ed25519@openssh\.com|sk-ecdsa-sha2-nistp256@openssh\.com) +([A-Za-z0-9+/]{40,2800}={0,2})(?: +([\x21-\x7e][\x20-\x7e]{0,200}))?$/;
/** Characters of a code, so that nobody writes AAAA-AAAA. */
const MIN_DIFFERENT = 5;
const MAX_UNIT = 247;
const LENGTH_BYTES = 4;

const choicesOf = (key: string) => (settingAt(["lines", 0, key])?.enum ?? []).map(String);

/** Every value is a text; a list of one text is that text. */
type Reader<T> = (text: string) => Judged<T>;

/** @param read what reads a single text @returns what reads a value as written */
export function single<T>(read: Reader<T>): (value: Written) => Judged<T> {
  return (value) => {
    const one = Array.isArray(value) && value.length === 1 ? value[0] : value;
    return typeof one === "string" ? read(one.trim()) : wrong("it is not a single value", "write one value");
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
  return wrong(
    "a name has 1 to 32 letters from a to z, digits and inner hyphens",
    MEMBER_NAME.test(meant) && meant !== "localhost" ? `write name = "${meant}"` : "write such a name",
  );
};

export const timeZone: Reader<string> = (text) => {
  const zones = [...Intl.supportedValuesOf("timeZone"), "UTC"];
  const known = zones.find((zone) => zone.toLowerCase() === text.toLowerCase());
  if (known !== undefined) return { value: known };
  const isAlias = /^[A-Za-z][\w+-]*(\/[\w+-]+){0,2}$/.test(text) && isTimeZone(text);
  if (isAlias) return { value: text };
  const meant = nearest(text, zones);
  return wrong("there is no such time zone", `write timezone = "${meant ?? "Europe/Berlin"}", or your own`);
};

export const ssid: Reader<string> = (text) =>
  Buffer.byteLength(text) <= MAX_SSID_BYTES && !/\p{Cc}/u.test(text)
    ? { value: text }
    : wrong(`a network's name has at most ${MAX_SSID_BYTES} bytes`, "copy it from a phone that is connected");

/** The refusal does not repeat the password. */
export const password: Reader<Password> = (text) => {
  if (isTaken(text)) return { value: { kind: "kept" } };
  if (text.toLowerCase() === NONE) return { value: { kind: "none" } };
  if (PASSWORD.test(text)) return { value: { kind: "new", text } };
  if (/[^\x20-\x7e]/.test(text)) {
    const why = "it has a character that no Wi-Fi password has";
    return wrong(why, "write it in single quotes, from the keyboard: password = '...'");
  }
  return wrong("a Wi-Fi password has 8 to 63 characters", "write it as the router's label has it");
};

/** The code that opens the gateway's page; null for one that was taken over. */
export const code: Reader<ClaimCode | null> = (text) => {
  if (isTaken(text)) return { value: null };
  const read = readClaimCode(text);
  if (read !== null && new Set(read).size >= MIN_DIFFERENT) return { value: read };
  const next = 'write code = "" to have one drawn, or eight that nobody guesses';
  return wrong("a code has eight letters and digits, five different ones at least, and no U", next);
};

export const country: Reader<string> = (text) => {
  const code = text.normalize("NFKC").replace(/[\s.]/g, "").toUpperCase();
  if (isCountry(code)) return { value: code };
  const meant = countryMeant(text);
  const next =
    meant === undefined ? "write the two letters of yours, such as DE" : `write country = "${meant}"`;
  return wrong("no country has this code", next);
};

export const port: Reader<string> = (text) =>
  isLineAddress(text) && (text.includes("://") || text.startsWith("/dev/"))
    ? { value: text }
    : wrong(
        "it is no port of this gateway",
        'write port = "" to have it found, or a name such as /dev/ttyUSB0',
      );

export const board = oneOf(BOARDS.map(({ id }) => id));
export const baud = oneOf(choicesOf("baudRate"));
export const parity = oneOf(choicesOf("parity"));
export const role = oneOf(METER_ROLES);
export const fuel = oneOf(FUELS);

/** Which kinds there are is known to the agent. */
export const definition: Reader<string> = (text) =>
  /^[\w.-]{1,64}$/.test(text)
    ? { value: text.toLowerCase() }
    : wrong("it is no kind of meter", 'write one of docs/meters.md, such as "eastron-sdm120"');

export const unit: Reader<number> = (text) => {
  const value = /^\d{1,3}$/.test(text) ? Number(text) : 0;
  if (value >= 1 && value <= MAX_UNIT) return { value };
  return wrong(`a unit is a whole number from 1 to ${MAX_UNIT}`, "write the number that is set on the meter");
};

export const serial: Reader<string> = (text) =>
  METER_SERIAL.test(text) && !text.includes(":")
    ? { value: text }
    : wrong(
        "it has a character that no serial number has",
        "write it as on the meter's label, without blanks",
      );

/** Null for `none`: the gateway looks for no updates. */
export const updateUrl: Reader<string | null> = (text) => {
  if (text.toLowerCase() === NONE) return { value: null };
  if (WEB_ADDRESS.test(text) && URL.canParse(text)) return { value: text };
  return wrong("it is no address of the web", 'copy it from whoever makes your releases, or write "none"');
};

/**
 * @param value one key or a list of them, also several lines of one text
 * @returns each as it goes into the file of those who may log in, and what is wrong with each other
 */
export function sshKeys(value: Written): readonly Judged<string>[] {
  const texts = (Array.isArray(value) ? value : [value]).flatMap((one) =>
    typeof one === "string" ? one.split(/\r\n|\r|\n/) : [""],
  );
  const lines = texts.map((text) => text.trim()).filter((text) => text !== "");
  if (lines.length > MAX_SSH_KEYS) return [wrong(`there are more than ${MAX_SSH_KEYS}`, "leave some out")];
  return lines.map(sshKey);
}

function sshKey(text: string): Judged<string> {
  const next = "copy the one line of the file that ends in .pub";
  if (/PRIVATE KEY/.test(text)) return wrong("it is a private key, which must not leave its computer", next);
  const [, type = "", blob = "", comment = ""] = SSH_KEY.exec(text) ?? [];
  const bytes = Buffer.from(blob, "base64");
  const isWhole = blob !== "" && bytes.readUInt32BE(0) === type.length;
  if (!isWhole || bytes.toString("latin1", LENGTH_BYTES, LENGTH_BYTES + type.length) !== type)
    return wrong("it is not a whole public key", next);
  return { value: [type, blob, comment].join(" ").trim() };
}

function oneOf<const T extends string>(choices: readonly T[]): Reader<T> {
  return (text) => {
    const chosen = choices.find((choice) => choice === text.toLowerCase());
    if (chosen !== undefined) return { value: chosen };
    const meant = nearest(text, choices);
    return wrong(
      `it is none of ${choices.join(", ")}`,
      meant === undefined ? "write one of them" : `write ${meant}`,
    );
  };
}

function isTaken(text: string): boolean {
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

function wrong(why: string, next: string): { readonly fault: Fault } {
  return { fault: { code: "CARD_VALUE", why, next } };
}
