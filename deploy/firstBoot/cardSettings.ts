/** Converts edso.toml to the settings that can be applied, and an error for each setting that cannot. */

import { isMbus } from "../../agent/config/settings/lineSettings.ts";
import { canShareUnit } from "../../agent/config/settings/sharedUnit.ts";
import {
  type Fuel,
  isRoleSet,
  MAX_METERS,
  type MeterRole,
  ROLE_SETS,
} from "../../agent/core/membership/enrolment.ts";
import type { ShortCode } from "../../agent/core/membership/shortCode.ts";
import type { Entry, Written } from "./entries.ts";
import { readEntries } from "./entries.ts";
import type { Fault, Refusal } from "./refusal.ts";
import { type Fields, sortEntries } from "./sortedEntries.ts";
import * as values from "./values.ts";

/** A value with its line number in edso.toml. */
export type Placed<T> = { readonly value: T; readonly line: number };

/** A Wi-Fi network to join. */
export type WifiSettings = {
  readonly ssid: string;
  readonly password: Placed<values.Password>;
  readonly country: string | null;
};

/** One meter, with the fields that `edso init --meter` takes. */
export type CardMeter = {
  readonly role: MeterRole;
  readonly definition: string;
  readonly unit: number;
  readonly serial: string;
  readonly fuel: Fuel | null;
  readonly line: number;
};

/** The settings of the RS-485 bus. Those that are not set have defaults. */
export type BusSettings = {
  readonly port: Placed<string> | null;
  readonly board: Placed<string> | null;
  readonly baud: Placed<string> | null;
  readonly parity: Placed<string> | null;
};

/** All settings from edso.toml. A setting is null if it is not set or is invalid. */
export type CardSettings = {
  readonly name: Placed<string> | null;
  /** The setup code. Its value is null once the gateway has stored it. */
  readonly code: Placed<ShortCode | null> | null;
  readonly timezone: Placed<string> | null;
  readonly timeServers: Placed<readonly string[]> | null;
  /** The line that asks for a real-time clock. */
  readonly rtcLine: number | null;
  readonly wifi: Placed<WifiSettings> | null;
  readonly sshKeys: Placed<readonly string[]> | null;
  /** The URL that is checked for updates daily. Its value is null if automatic updates are disabled. */
  readonly updateUrl: Placed<string | null> | null;
  /** The most days of inquiry that the household accepts with records. Its value is null if it accepts no records. */
  readonly recordConsent: Placed<number | null> | null;
  readonly rs485: BusSettings;
  /** The meters. If the list is empty, the setup wizard searches for them. */
  readonly meters: readonly CardMeter[];
  readonly refusals: readonly Refusal[];
};

/** The settings whose values are never repeated in an error message. */
const SECRETS: readonly string[] = ["password", "code"];
/** The maximum size of edso.toml. */
export const MAX_CARD_BYTES = 65_536;

/** Parses and validates the text of edso.toml. */
export function readCardSettings(text: string): CardSettings {
  const { entries, refusals } = readEntries(text);
  const sorted = sortEntries(entries);
  const reading = new SettingsReader([...refusals, ...sorted.refusals]);
  const { "": own, wifi, ssh, line, records, update } = sorted.tables;
  const wanted = {
    name: reading.placed(own, "name", values.gatewayName),
    code: reading.placed(own, "code", values.code),
    timezone: reading.placed(own, "timezone", values.timeZone),
    timeServers: timeServersOf(own.get("ntp"), reading),
    rtcLine: own.get("rtc")?.line ?? null,
    wifi: wifiOf(wifi, reading),
    sshKeys: sshKeysOf(ssh.get("keys"), reading),
    updateUrl: reading.placed(update, "url", values.updateUrl),
    recordConsent: recordConsentOf(records, reading),
    rs485: {
      port: reading.placed(line, "port", values.port),
      board: reading.placed(line, "board", values.board),
      baud: reading.placed(line, "baud", values.baud),
      parity: reading.placed(line, "parity", values.parity),
    },
    meters: metersOf(sorted.meters, own.get("meters"), reading),
  };
  return { ...wanted, refusals: reading.refusals.sort((one, other) => (one.line ?? 0) - (other.line ?? 0)) };
}

/** Validates values and collects the errors. */
class SettingsReader {
  readonly refusals: Refusal[];

  constructor(refusals: Refusal[]) {
    this.refusals = refusals;
  }

  placed<T>(fields: Fields, key: string, read: (text: string) => values.Validated<T>): Placed<T> | null {
    const entry = fields.get(key);
    if (entry === undefined) return null;
    const validated = values.single(read)(entry.value);
    if ("value" in validated) return { value: validated.value, line: entry.line };
    this.refuse(entry.line, SECRETS.includes(key) ? key : `${key} = ${shown(entry.value)}`, validated.fault);
    return null;
  }

  refuse(line: number, what: string, fault: Fault): void {
    this.refusals.push({ line, what, ...fault });
  }

  missing(line: number, what: string, why: string, next: string): void {
    this.refuse(line, what, { code: "CARD_MISSING", why, next });
  }
}

function timeServersOf(entry: Entry | undefined, reading: SettingsReader): Placed<readonly string[]> | null {
  if (entry === undefined) return null;
  const validated = values.timeServers(entry.value);
  if ("value" in validated) return { value: validated.value, line: entry.line };
  reading.refuse(entry.line, `ntp = ${shown(entry.value)}`, validated.fault);
  return null;
}

function wifiOf(fields: Fields, reading: SettingsReader): Placed<WifiSettings> | null {
  const [first] = fields.values();
  if (first === undefined) return null;
  const ssid = reading.placed(fields, "ssid", values.ssid);
  const password = reading.placed(fields, "password", values.password);
  const country = reading.placed(fields, "country", values.country)?.value ?? null;
  const what = "Wi-Fi was not set up";
  if (!fields.has("ssid"))
    reading.missing(first.line, what, "the network name is missing", 'write ssid = "..." under [wifi]');
  else if (ssid !== null && !fields.has("password")) {
    const next = 'write password = "..." under [wifi], or password = "none" for an open network';
    reading.missing(ssid.line, what, "the password is missing", next);
  }
  if (ssid === null || password === null) return null;
  return { value: { ssid: ssid.value, password, country }, line: ssid.line };
}

function recordConsentOf(fields: Fields, reading: SettingsReader): Placed<number | null> | null {
  const accept = reading.placed(fields, "accept", values.yesOrNo);
  const days = reading.placed(fields, "inquiry", values.inquiryDays);
  if (days !== null && days.value > 0 && accept?.value !== true) {
    const why = "a right of inquiry needs encrypted load profiles";
    reading.missing(days.line, "inquiry was not applied", why, 'write accept = "yes" under [records]');
  }
  return accept && { line: accept.line, value: accept.value ? (days?.value ?? 0) : null };
}

function sshKeysOf(entry: Entry | undefined, reading: SettingsReader): Placed<readonly string[]> | null {
  if (entry === undefined) return null;
  const validated = values.sshKeys(entry.value);
  for (const [index, key] of validated.entries())
    if ("fault" in key) reading.refuse(entry.line, `SSH key ${index + 1} was not added`, key.fault);
  const keys = validated.flatMap((key) => ("value" in key ? [key.value] : []));
  return keys.length === 0 ? null : { value: keys, line: entry.line };
}

/**
 * Validates the meters. An enrolment must list all of a household's meters, so if one is invalid, none is
 * applied and the setup wizard has to set them up.
 */
function metersOf(
  meters: readonly Fields[],
  choice: Entry | undefined,
  reading: SettingsReader,
): readonly CardMeter[] {
  if (choice !== undefined && choice.value !== "auto") {
    const fault: Fault = {
      code: "CARD_VALUE",
      why: 'the only allowed value is "auto"',
      next: "list each meter in its own [[meter]] section",
    };
    reading.refuse(choice.line, `meters = ${shown(choice.value)}`, fault);
  }
  const read = meters.map((fields) => meterOf(fields, reading)).filter((meter) => meter !== null);
  const [first] = read;
  if (first === undefined || read.length < meters.length) return [];
  const why = contradictionOf(read);
  if (why === undefined) return read;
  reading.refuse(first.line, "the meters must be set up in the setup wizard", { code: "CARD_VALUE", ...why });
  return [];
}

function meterOf(fields: Fields, reading: SettingsReader): CardMeter | null {
  const line = Math.min(...[...fields.values()].map((entry) => entry.line));
  const role = reading.placed(fields, "role", values.role)?.value;
  const definition = reading.placed(fields, "definition", values.definition)?.value;
  const unit = reading.placed(fields, "unit", isMbus(definition) ? values.mbusAddress : values.unit)?.value;
  const serial = reading.placed(fields, "serial", values.serial)?.value;
  const fuel = reading.placed(fields, "fuel", values.fuel)?.value;
  const needed = ["role", "definition", "unit", "serial", ...(role === "generation" ? ["fuel"] : [])];
  const missing = needed.filter((key) => !fields.has(key));
  if (missing.length > 0) {
    const next = "complete this [[meter]] section, or remove it and let the setup wizard find the meters";
    reading.missing(
      line,
      "this meter must be set up in the setup wizard",
      `a value is missing for ${missing.join(", ")}`,
      next,
    );
  }
  if (role === undefined || definition === undefined || unit === undefined || serial === undefined)
    return null;
  const isFuelled = role !== "generation" || fuel !== undefined;
  if (!isFuelled || missing.length > 0) return null;
  return { role, definition, unit, serial, fuel: role === "generation" ? (fuel ?? null) : null, line };
}

function contradictionOf(meters: readonly CardMeter[]): Omit<Fault, "code"> | undefined {
  if (meters.length > MAX_METERS)
    return {
      why: `there are more than ${MAX_METERS} meters`,
      next: "remove any sub-meters whose energy another meter already measures",
    };
  if (!isRoleSet(meters.map(({ role }) => role))) {
    const sets = ROLE_SETS.map((set) => set.join(" + ")).join("; ");
    return {
      why: "meters with these roles cannot determine what the household generates and consumes",
      next: `use one of these combinations: ${sets}`,
    };
  }
  const clash = (key: "unit" | "serial", one: CardMeter, other: CardMeter) =>
    one !== other &&
    one[key] === other[key] &&
    !(key === "unit" && canShareUnit(one.definition, other.definition));
  for (const key of ["unit", "serial"] as const)
    if (meters.some((one) => meters.some((other) => clash(key, one, other))))
      return {
        why: `two meters have the same ${key}`,
        next: `give each meter its own ${key}, as shown on its label or display`,
      };
  return undefined;
}

const MAX_SHOWN = 60;

function shown(value: Written): string {
  if (typeof value !== "string") return "...";
  return JSON.stringify(value.length > MAX_SHOWN ? `${value.slice(0, MAX_SHOWN)}...` : value);
}
