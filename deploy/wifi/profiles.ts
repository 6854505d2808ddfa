/**
 * Reads and writes NetworkManager's Wi-Fi profiles as files. No password then appears in a command line, and the
 * profiles stay out of netplan. A profile below /run is gone after a power cut.
 *
 * @source nm-settings-keyfile(5), and GLib's syntax of key files
 */

import { randomUUID } from "node:crypto";
import { existsSync, readdirSync, rmSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { HOTSPOT_ADDRESS, type Hotspot, type WifiChoice } from "../../agent/core/installation/wifi.ts";
import { syncDirectory } from "../../agent/files/durableFile.ts";
import { textIfAny, writeWhole } from "../bootPartition/smallFiles.ts";

/** A network that the gateway joins by itself. */
export type Profile = WifiChoice & {
  readonly path: string;
  readonly isHidden: boolean;
  readonly priority: number;
};

/** A network, with what its profile must say about it. */
export type NewProfile = WifiChoice & {
  readonly uuid: string;
  readonly isHidden: boolean;
  readonly isWpa3Only: boolean;
};

const STORED = "etc/NetworkManager/system-connections";
const VOLATILE = "run/NetworkManager/system-connections";
/** The profile of a network that is on trial. */
export const TRIAL = `${VOLATILE}/edso-trial.nmconnection`;
/** The profile of the gateway's own network. */
export const HOTSPOT = `${VOLATILE}/edso-hotspot.nmconnection`;

/** NetworkManager ignores a profile that other users can read. */
const PRIVATE = 0o600;
/**
 * Below /etc, NetworkManager loads every file whose name does not match, with or without an extension.
 *
 * @source NetworkManager, src/libnm-core-impl/nm-keyfile.c, nm_keyfile_utils_ignore_filename
 */
const IGNORED_NAME = /^\.|~$|\.([a-z0-9]{6}|pem|der)$/i;
const MAX_PROFILE_BYTES = 65_536;
/** @source nm-settings-nmcli(5), connection.autoconnect-priority */
const MAX_PRIORITY = 999;
const ESCAPED: Readonly<Record<string, string>> = { s: " ", n: "\n", r: "\r", t: "\t" };

/** Returns the networks that the gateway joins by itself, with the preferred one first. */
export function knownProfiles(root: string): readonly Profile[] {
  const filesIn = (folder: string) =>
    existsSync(folder) ? readdirSync(folder).map((name) => join(folder, name)) : [];
  const paths = [
    ...filesIn(join(root, STORED)).filter((path) => !IGNORED_NAME.test(basename(path))),
    ...filesIn(join(root, VOLATILE)).filter((path) => path.endsWith(".nmconnection")),
  ].sort();

  return paths.flatMap((path) => profileAt(path) ?? []).sort((one, other) => other.priority - one.priority);
}

/** Returns the name of a profile's network, or null if the file has none. */
export function networkNameAt(path: string): string | null {
  const written = settingsAt(path).get("wifi.ssid");
  if (written === undefined) return null;

  // NetworkManager writes a name that is not plain ASCII as a list of bytes.
  if (!/^(\d{1,3};)+$/.test(written)) return unescaped(written).replaceAll("\\;", ";");
  return Buffer.from(written.split(";").slice(0, -1).map(Number)).toString("utf8");
}

/** Writes the profile for a trial, which NetworkManager never activates by itself. Returns its path. */
export async function writeTrial(root: string, profile: NewProfile): Promise<string> {
  return write(join(root, TRIAL), clientLines(profile, "autoconnect=false"));
}

/** Stores a network durably, as the first or the last choice. Returns the path of its profile. */
export async function storeProfile(
  root: string,
  profile: NewProfile,
  rank: "preferred" | "fallback",
): Promise<string> {
  const highest = Math.max(0, ...knownProfiles(root).map(({ priority }) => priority));
  const priority = rank === "preferred" ? Math.min(highest + 1, MAX_PRIORITY) : -1;

  const path = join(root, STORED, `wifi-${profile.uuid}.nmconnection`);
  return write(path, clientLines(profile, `autoconnect-priority=${priority}`));
}

/** Removes the other stored profiles of a network, once the one at `kept` has been shown to work. */
export async function removeOtherProfiles(root: string, name: string, kept: string): Promise<void> {
  const folder = join(root, STORED);
  for (const profile of knownProfiles(root))
    if (profile.name === name && profile.path !== kept && dirname(profile.path) === folder)
      rmSync(profile.path);

  await syncDirectory(folder);
}

/** Writes the profile of the gateway's own network, and returns its path. */
export async function writeHotspot(root: string, { name, password }: Hotspot): Promise<string> {
  return write(join(root, HOTSPOT), [
    ...["[connection]", "id=edso-hotspot", `uuid=${randomUUID()}`, "type=wifi", "autoconnect=false"],
    // Every country permits channel 6, and every phone and Raspberry Pi has it.
    ...["[wifi]", "mode=ap", "band=bg", "channel=6", `ssid=${byteList(name)}`],
    ...["[wifi-security]", "key-mgmt=wpa-psk", "proto=rsn;", "pairwise=ccmp;", "group=ccmp;"],
    // A Raspberry Pi's radio cannot protect management frames as an access point (raspberrypi/linux#3619 and #7247).
    ...["pmf=1", `psk=${escaped(password)}`],
    ...["[ipv4]", "method=shared", `address1=${HOTSPOT_ADDRESS}/24`, "[ipv6]", "method=disabled"],
  ]);
}

function clientLines({ name, password, uuid, isHidden, isWpa3Only }: NewProfile, rank: string): string[] {
  const keyManagement = `key-mgmt=${isWpa3Only ? "sae" : "wpa-psk"}`;
  return [
    ...["[connection]", `id=${escaped(name)}`, `uuid=${uuid}`, "type=wifi", rank],
    ...["[wifi]", "mode=infrastructure", `ssid=${byteList(name)}`, `hidden=${isHidden}`],
    ...(password === null ? [] : ["[wifi-security]", keyManagement, `psk=${escaped(password)}`]),
    // Neighbours and phones find the gateway by IPv4, so a network without it does not work.
    ...["[ipv4]", "method=auto", "may-fail=false", "[ipv6]", "method=auto"],
  ];
}

async function write(path: string, lines: readonly string[]): Promise<string> {
  // NetworkManager would load an unfinished file below /etc, unless its name ends with a tilde.
  await writeWhole(path, `${lines.join("\n")}\n`, PRIVATE, `${path}~`);
  return path;
}

function profileAt(path: string): Profile | null {
  const settings = settingsAt(path);
  const name = networkNameAt(path);
  const isClient = (settings.get("wifi.mode") ?? "infrastructure") === "infrastructure";
  if (name === null || !isClient || settings.get("connection.autoconnect") === "false") return null;

  const password = settings.get("wifi-security.psk");
  return {
    path,
    name,
    password: password === undefined ? null : unescaped(password),
    isHidden: settings.get("wifi.hidden") === "true",
    priority: Number(settings.get("connection.autoconnect-priority")) || 0,
  };
}

/** Returns a file's values by `section.key`. A file that cannot be read has none, as it has for NetworkManager. */
function settingsAt(path: string): ReadonlyMap<string, string> {
  const settings = new Map<string, string>();
  let section = "";
  for (const line of readableText(path).split("\n")) {
    const [, heading, key, value = ""] = /^\s*(?:\[(.+)\]|([\w-]+)\s*=\s*(.*))/.exec(line) ?? [];
    if (heading !== undefined) section = heading.replace("802-11-wireless", "wifi");
    if (key !== undefined) settings.set(`${section}.${key}`, value);
  }
  return settings;
}

function readableText(path: string): string {
  try {
    return textIfAny(path, MAX_PROFILE_BYTES) ?? "";
  } catch {
    return "";
  }
}

function byteList(name: string): string {
  return `${Buffer.from(name).join(";")};`;
}

function escaped(text: string): string {
  return text.replaceAll("\\", "\\\\").replaceAll(" ", "\\s");
}

function unescaped(text: string): string {
  return text.replace(/\\([snrt\\])/g, (_, letter: string) => ESCAPED[letter] ?? letter);
}
