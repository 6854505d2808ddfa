/** Validates the values that an installer gives a gateway: its Wi-Fi, its update URL and its SSH keys. */

import { countryMeant, isCountry } from "./country.ts";
import type { Written } from "./entries.ts";
import type { Fault } from "./refusal.ts";

/** A valid value, or the reason why it is invalid. */
export type Validated<T> = { readonly value: T } | { readonly fault: Fault };

/** The keyword for an open network or no update URL. It is too short to be a real password or URL. */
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
const LENGTH_BYTES = 4;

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

export const ssid: Reader<string> = (text) =>
  Buffer.byteLength(text) <= MAX_SSID_BYTES && !/\p{Cc}/u.test(text)
    ? { value: text }
    : invalid(
        `a network name can have at most ${MAX_SSID_BYTES} bytes`,
        "copy the name from a phone that is connected to the network",
      );

/** Validates a Wi-Fi password, which is null for an open network. The error message never repeats the password. */
export const password: Reader<string | null> = (text) => {
  if (text.toLowerCase() === NONE) return { value: null };
  if (PASSWORD.test(text)) return { value: text };
  if (/[^\x20-\x7e]/.test(text)) {
    const why = "it contains a character that is not allowed in a Wi-Fi password";
    return invalid(why, "type it by hand, in single quotes: password = '...'");
  }
  return invalid(
    "a Wi-Fi password must have 8 to 63 characters",
    "enter it exactly as it is printed on the router's label",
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

function invalid(why: string, next: string): { readonly fault: Fault } {
  return { fault: { code: "CARD_VALUE", why, next } };
}
