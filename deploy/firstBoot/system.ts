/** Applies what edso.toml asks of the system itself. Doing it again changes nothing. */
import { execFileSync } from "node:child_process";
import { createHash } from "node:crypto";
import { existsSync, readlinkSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { syncFolder, textIfAny, writeWhole } from "./durableFile.ts";
import type { Fault } from "./refusal.ts";
import type { WantedWifi } from "./wanted.ts";
import { supplicantText } from "./wifi.ts";

/** Who looks after the gateway, and may log in with the keys of edso.toml. */
export const INSTALLER = "installer";

/** What the image calls each gateway. */
const UNNAMED = "edso";
const NAME_DIGITS = 4;
/** Wi-Fi of every Raspberry Pi. */
const SUPPLICANT = "etc/wpa_supplicant/wpa_supplicant-wlan0.conf";
/** Root's own files: the page of sshd names them, and nobody's home is written to. */
const SSH_KEYS = "etc/ssh/authorized_keys.d";
const ZONES = "usr/share/zoneinfo";
const UPDATE_TIMER = "edso-update.timer";
const UPDATE_SETTINGS = "etc/edso/update.conf";
const SECRET_MODE = 0o600;
const PLAIN_MODE = 0o644;

/** What one setting came to: undefined when it is applied. */
type Outcome = Fault | undefined;

/** @param root of the system, `/` for the running one @param name of the gateway */
export function applyName(root: string, name: string): Outcome {
  writeWhole(join(root, "etc/hostname"), `${name}\n`, PLAIN_MODE);
  const hosts = textIfAny(join(root, "etc/hosts")) ?? "127.0.0.1\tlocalhost\n";
  const own = `127.0.1.1\t${name}`;
  const isNamed = /^127\.0\.1\.1\s.*$/m;
  const named = isNamed.test(hosts) ? hosts.replace(isNamed, own) : `${hosts.trimEnd()}\n${own}\n`;
  writeWhole(join(root, "etc/hosts"), named, PLAIN_MODE);
  // Needs no capability, as sethostname(2) does.
  if (root === "/") writeFileSync("/proc/sys/kernel/hostname", name);
  return undefined;
}

/** Two cards that nobody named would both be edso.local. @param root of the system; one that has a name keeps it */
export function nameUnnamed(root: string): Outcome {
  const isNamed = textIfAny(join(root, "etc/hostname"))?.trim() !== UNNAMED;
  const machine = textIfAny(join(root, "etc/machine-id"))?.trim() ?? "";
  if (isNamed || machine === "") return undefined;
  // The machine's own number is not to be told. @source machine-id(5)
  const digits = createHash("sha256").update(`edso host name ${machine}`).digest("hex").slice(0, NAME_DIGITS);
  return applyName(root, `${UNNAMED}-${digits}`);
}

/** @param root of the system @param zone such as `Europe/Berlin` */
export function applyTimeZone(root: string, zone: string): Outcome {
  if (!existsSync(join(root, ZONES, zone)))
    return notApplied(
      "this system has no rules for that time zone",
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

/** @param root of the system @param wifi network to join from the next start of Wi-Fi on */
export function applyWifi(root: string, wifi: WantedWifi): Outcome {
  const path = join(root, SUPPLICANT);
  const text = supplicantText(wifi, textIfAny(path));
  if (text === undefined) {
    const fault = notApplied("**** stands for the password of another network", "write this one's password");
    return { ...fault, code: "CARD_MISSING" };
  }
  writeWhole(path, text, SECRET_MODE);
  return undefined;
}

/** @param root of the system @param keys that may log in; those of an earlier edso.toml no longer do */
export function applySshKeys(root: string, keys: readonly string[]): Outcome {
  if (keys.length === 0 && !existsSync(join(root, SSH_KEYS, INSTALLER))) return undefined;
  const text = `# Written at each start from edso.toml on the boot partition.\n${keys.join("\n")}\n`;
  writeWhole(join(root, SSH_KEYS, INSTALLER), text, PLAIN_MODE);
  return undefined;
}

/** @param root of the system @param url of the newest release, looked at each day; null for none */
export function applyUpdateUrl(root: string, url: string | null): Outcome {
  const unit = join(root, "usr/lib/systemd/system", UPDATE_TIMER);
  if (!existsSync(unit))
    return notApplied("this system has no updates by itself", "install them with `edso update`");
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
