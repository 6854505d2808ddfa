/**
 * Reads the key of a meter that encrypts its telegrams, or the login of an HTTP device. They have a file of
 * their own because the configuration is not secret.
 */

import { FileError } from "../../files/fileError.ts";
import { readBounded } from "../../input/boundedFile.ts";
import { ConfigError } from "../../input/configError.ts";
import { isHttpAddress } from "./lineAddress.ts";

/** The keys in a key file. */
type MeterKey = { readonly encryption: Uint8Array; readonly authentication: Uint8Array | null };

/** The login in a key file. */
type DeviceLogin = {
  readonly user: string | null;
  readonly secret: string | null;
  readonly certificate: string | null;
};

const LOGIN_LINE = /^(user|password|token|certificate):\s*(.*)$/;

/** Returns whether a password or token can be stored in a key file and sent in a header. */
export function isDeviceSecret(text: string): boolean {
  return /^[^\p{C}\p{Zl}\p{Zp}]{1,2048}$/u.test(text) && text === text.trim();
}

/**
 * Reads the key file of a line in the format that its port needs. Returns null if `path` is undefined.
 *
 * @throws FileError `METER_KEY`
 */
export function readLineKey(port: string, path: string | undefined): MeterKey | DeviceLogin | null {
  return isHttpAddress(port) ? readDeviceLogin(path) : readMeterKey(path);
}

/**
 * Reads lines of the form `password: …`, `token: …`, `user: …` and `certificate: …`. Returns null if `path` is
 * undefined. An error never quotes the file.
 *
 * @throws FileError `METER_KEY`
 */
export function readDeviceLogin(path: string | undefined): DeviceLogin | null {
  if (path === undefined) return null;
  const lines = textOf(path).split("\n");
  const entries = lines.flatMap((line) => (line.trim() === "" ? [] : [LOGIN_LINE.exec(line.trim()) ?? []]));
  const named = new Map(entries.map(([, name, value = ""]) => [name === "token" ? "password" : name, value]));
  const user = named.get("user") ?? null;
  const secret = named.get("password") ?? null;
  const certificate = named.get("certificate")?.replaceAll(":", "").toLowerCase() ?? null;
  const isValid =
    named.size > 0 &&
    named.size === entries.length &&
    [...named.values()].every(isDeviceSecret) &&
    (user === null || /^[\w.@-]+$/.test(user)) &&
    (certificate === null || /^[0-9a-f]{64}$/.test(certificate));
  if (isValid) return { user, secret, certificate };
  throw new FileError("METER_KEY", {
    path,
    why: `${path} does not contain the login of an HTTP device`,
    fix: 'write one line "password: …" or "token: …", and at most one each of "user: …" and "certificate: …" with 64 hex digits',
  });
}

/**
 * Reads the encryption key, and the authentication key if one follows it. Each has 32 hex digits, which may be
 * written in groups. Returns null if `path` is undefined.
 *
 * @throws FileError `METER_KEY`
 */
export function readMeterKey(path: string | undefined): MeterKey | null {
  if (path === undefined) return null;
  const digits = textOf(path).replace(/[\s:-]/g, "");
  const [, first, second] = /^([0-9a-f]{32})([0-9a-f]{32})?$/i.exec(digits) ?? [];
  const authentication = second === undefined ? null : Buffer.from(second, "hex");
  if (first !== undefined) return { encryption: Buffer.from(first, "hex"), authentication };
  throw new FileError("METER_KEY", {
    path,
    why: `${path} does not contain one or two keys of 32 hex digits`,
  });
}

function textOf(path: string): string {
  try {
    return readBounded(path, "CONFIG");
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    throw new FileError("METER_KEY", { path, why: `${path} does not exist or cannot be read` });
  }
}
