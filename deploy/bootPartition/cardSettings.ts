/** Converts edso.toml to the Wi-Fi settings that can be applied, and an error for each line that cannot. */

import { nearest } from "../../agent/input/nearest.ts";
import { type Entry, readEntries, type Written } from "./entries.ts";
import type { Refusal } from "./refusal.ts";
import * as values from "./values.ts";

/** The settings of edso.toml, which are all under `[wifi]`. */
export const SETTINGS: readonly string[] = ["ssid", "password", "country"];
/** The maximum size of edso.toml. */
export const MAX_CARD_BYTES = 65_536;
/** An error message repeats at most this many characters of a value. */
const MAX_SHOWN = 60;

/** A value with its line number in edso.toml. */
export type Placed<T> = { readonly value: T; readonly line: number };

/** A Wi-Fi network to join. */
export type WifiSettings = {
  readonly ssid: string;
  /** Null for an open network. */
  readonly password: string | null;
  readonly country: string | null;
};

export type CardSettings = {
  /** Null if the file names no network, or if its name or its password is invalid. */
  readonly wifi: Placed<WifiSettings> | null;
  readonly refusals: readonly Refusal[];
};

type Fields = ReadonlyMap<string, Entry>;

/** Parses and validates the text of edso.toml. */
export function readCardSettings(text: string): CardSettings {
  const read = readEntries(text);
  const refusals = [...read.refusals];
  const wifi = wifiSettings(fieldsByName(read.entries, refusals), refusals);
  return { wifi, refusals: refusals.sort((one, other) => (one.line ?? 0) - (other.line ?? 0)) };
}

/** Ignores case, spaces and hyphens in a name. An empty value counts as not set. */
function fieldsByName(entries: readonly Entry[], refusals: Refusal[]): Fields {
  const fields = new Map<string, Entry>();
  for (const entry of entries.filter(({ value }) => value !== "")) {
    const bare = entry.key.toLowerCase().replace(/[\s_-]/g, "");
    const name = SETTINGS.find((known) => bare === known || bare === `${known}s`);
    const earlier = fields.get(name ?? "");

    if (name === undefined) refusals.push(unknownKey(entry));
    else if (earlier === undefined) fields.set(name, entry);
    else refusals.push(repeated(entry, earlier));
  }
  return fields;
}

function wifiSettings(fields: Fields, refusals: Refusal[]): Placed<WifiSettings> | null {
  const [first] = fields.values();
  if (first === undefined) return null;

  const ssid = validValue(fields, "ssid", values.ssid, refusals);
  const password = validValue(fields, "password", values.password, refusals);
  const country = validValue(fields, "country", values.country, refusals)?.value ?? null;

  const missing = { code: "CARD_MISSING", what: "Wi-Fi was not set up" } as const;
  if (!fields.has("ssid")) {
    const next = 'write ssid = "..." under [wifi]';
    refusals.push({ ...missing, line: first.line, why: "the network name is missing", next });
  } else if (ssid !== null && !fields.has("password")) {
    const next = 'write password = "..." under [wifi], or password = "none" for an open network';
    refusals.push({ ...missing, line: ssid.line, why: "the password is missing", next });
  }

  if (ssid === null || password === null) return null;
  return { value: { ssid: ssid.value, password: password.value, country }, line: ssid.line };
}

/** Returns null if the setting is not set or is invalid. The error never repeats a password. */
function validValue<T>(
  fields: Fields,
  key: string,
  read: (text: string) => values.Validated<T>,
  refusals: Refusal[],
): Placed<T> | null {
  const entry = fields.get(key);
  if (entry === undefined) return null;

  const validated = values.single(read)(entry.value);
  if ("value" in validated) return { value: validated.value, line: entry.line };

  const what = key === "password" ? key : `${key} = ${shown(entry.value)}`;
  refusals.push({ line: entry.line, what, ...validated.fault });
  return null;
}

function unknownKey({ key, line }: Entry): Refusal {
  const meant = nearest(key, SETTINGS);
  return {
    line,
    code: "CARD_UNKNOWN_KEY",
    what: `${key} was not applied`,
    why: "this gateway reads only [wifi] from edso.toml, with ssid, password and country",
    next: meant === undefined ? "remove the line, and use the web UI" : `write ${meant}`,
  };
}

function repeated({ key, line }: Entry, earlier: Entry): Refusal {
  return {
    line,
    code: "CARD_DUPLICATE",
    what: `${key} appears twice`,
    why: `line ${earlier.line} already sets it, and that line is used`,
    next: "remove one of the two lines",
  };
}

function shown(value: Written): string {
  if (typeof value !== "string") return "...";
  return JSON.stringify(value.length > MAX_SHOWN ? `${value.slice(0, MAX_SHOWN)}...` : value);
}
