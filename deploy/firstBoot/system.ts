/** Applies the operating system settings in edso.toml. Every function is idempotent. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readlinkSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { WifiSettings } from "./cardSettings.ts";
import { syncFolder, textIfAny, writeWhole } from "./durableFile.ts";
import type { Fault } from "./refusal.ts";
import { SUPPLICANT, supplicantText } from "./wifi.ts";

/** The account for maintaining the gateway. The SSH keys in edso.toml log in to it. */
export const INSTALLER = "installer";

/** The default host name in the image. */
const UNNAMED = "edso";
const NAME_DIGITS = 4;
/**
 * The folder of authorised keys that sshd is configured to read. Root owns it, so nothing is written to a
 * user's home directory.
 */
export const SSH_KEYS = "etc/ssh/authorized_keys.d";
const ZONES = "usr/share/zoneinfo";
/** Debian's chrony.conf reads the files in this folder. */
const TIME_SOURCES = "etc/chrony/sources.d";
export const UPDATE_TIMER = "edso-update.timer";
const UPDATE_SETTINGS = "etc/edso/update.conf";
const SECRET_MODE = 0o600;
const PLAIN_MODE = 0o644;

/** The result of applying one setting. It is undefined on success. */
type Outcome = Fault | undefined;

/**
 * Sets the host name.
 *
 * @param root the root of the file system, which is `/` for the running system
 */
export function applyName(root: string, name: string): Outcome {
  writeWhole(join(root, "etc/hostname"), `${name}\n`, PLAIN_MODE);
  const hosts = textIfAny(join(root, "etc/hosts")) ?? "127.0.0.1\tlocalhost\n";
  const own = `127.0.1.1\t${name}`;
  const isNamed = /^127\.0\.1\.1\s.*$/m;
  const named = isNamed.test(hosts) ? hosts.replace(isNamed, own) : `${hosts.trimEnd()}\n${own}\n`;
  writeWhole(join(root, "etc/hosts"), named, PLAIN_MODE);
  // Unlike sethostname(2), writing to this file needs no capability.
  if (root === "/") writeFileSync("/proc/sys/kernel/hostname", name);
  return undefined;
}

/**
 * Gives an unnamed gateway a unique host name, because two of them would otherwise both be edso.local. A
 * gateway that already has a name keeps it.
 */
export function nameUnnamed(root: string): Outcome {
  const isNamed = textIfAny(join(root, "etc/hostname"))?.trim() !== UNNAMED;
  const machine = textIfAny(join(root, "etc/machine-id"))?.trim() ?? "";
  if (isNamed || machine === "") return undefined;
  // The machine id is confidential, so only a hash of it is used.
  const digits = createHash("sha256").update(`edso host name ${machine}`).digest("hex").slice(0, NAME_DIGITS);
  return applyName(root, `${UNNAMED}-${digits}`);
}

/** Sets the system's time zone to a zone such as `Europe/Berlin`. */
export function applyTimeZone(root: string, zone: string): Outcome {
  if (!existsSync(join(root, ZONES, zone)))
    return notApplied(
      "this system has no data for that time zone",
      "install the package tzdata-legacy or tzdata",
    );
  const link = join(root, "etc/localtime");
  const target = `../${ZONES}/${zone}`;
  if (linkAt(link) === target) return undefined;
  rmSync(`${link}.new`, { force: true });
  symlinkSync(target, `${link}.new`);
  renameSync(`${link}.new`, link);
  syncFolder(join(root, "etc"));
  return undefined;
}

/**
 * Sets the time servers that chrony uses in addition to Debian's pool and those from DHCP. They take effect
 * the next time that chrony starts.
 *
 * @source chrony.conf(5), sourcedir
 */
export function applyTimeServers(root: string, servers: readonly string[]): Outcome {
  if (!existsSync(join(root, TIME_SOURCES)))
    return notApplied("this system does not use chrony", "set the servers in the system's own time service");
  const lines = servers.map((server) => `server ${server} iburst\n`).join("");
  const text = `# Generated at every boot from edso.toml on the boot partition.\n${lines}`;
  writeWhole(join(root, TIME_SOURCES, "edso.sources"), text, PLAIN_MODE);
  return undefined;
}

/** Configures the Wi-Fi network. It takes effect the next time that Wi-Fi starts. */
export function applyWifi(root: string, wifi: WifiSettings): Outcome {
  const path = join(root, SUPPLICANT);
  const text = supplicantText(wifi, textIfAny(path));
  if (text === undefined) {
    const fault = notApplied(
      "**** stands for the stored password, which belongs to a different network",
      "enter the password for this network",
    );
    return { ...fault, code: "CARD_MISSING" };
  }
  writeWhole(path, text, SECRET_MODE);
  return undefined;
}

/** Sets the SSH keys that can log in, replacing those from an earlier edso.toml. */
export function applySshKeys(root: string, keys: readonly string[]): Outcome {
  if (keys.length === 0 && !existsSync(join(root, SSH_KEYS, INSTALLER))) return undefined;
  const text = `# Generated at every boot from edso.toml on the boot partition.\n${keys.join("\n")}\n`;
  writeWhole(join(root, SSH_KEYS, INSTALLER), text, PLAIN_MODE);
  return undefined;
}

/**
 * Enables or disables automatic updates.
 *
 * @param url the URL of the latest release, which is checked daily, or null to disable updates
 */
export function applyUpdateUrl(root: string, url: string | null): Outcome {
  const unit = join(root, "usr/lib/systemd/system", UPDATE_TIMER);
  if (!existsSync(unit))
    return notApplied("this system does not support automatic updates", "install updates with `edso update`");
  const isOn = url !== null;
  if (isOn) writeWhole(join(root, UPDATE_SETTINGS), `EDSO_UPDATE_URL=${url}\n`, PLAIN_MODE);
  const where = root === "/" ? [] : [`--root=${root}`];
  execFileSync("systemctl", [...where, "--no-reload", isOn ? "enable" : "disable", UPDATE_TIMER], {
    stdio: "ignore",
  });
  if (root === "/") execFileSync("systemctl", ["--no-block", isOn ? "start" : "stop", UPDATE_TIMER]);
  return undefined;
}

function linkAt(path: string): string | undefined {
  try {
    return readlinkSync(path);
  } catch {
    return undefined;
  }
}

function notApplied(why: string, next: string): Fault {
  return { code: "CARD_NOT_APPLIED", why, next };
}
