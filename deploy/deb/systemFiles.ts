/** Defines which files from the repository the package installs, and where. */
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";

/** A file's path in the repository, and its path on the target system without the leading slash. */
export type SystemFile = { readonly from: string; readonly to: string; readonly mode: number };

const FILE = 0o644;
const PROGRAM = 0o755;
const UNIT = /\.(service|socket|timer|path|target)$/;

/**
 * The units that installing the package enables: the agent, the path unit that waits for a street, the
 * rollback of an interrupted update, and the units that run only on a Raspberry Pi.
 */
const ENABLED: ReadonlySet<string> = new Set([
  "edso.service",
  "edso.path",
  "edso-return.service",
  "edso-name.timer",
  "edso-pi-settings.service",
  "edso-wifi.timer",
]);

/** The units of the web UI, in the order in which they start. Only a fresh installation enables them. */
const WEB: readonly string[] = ["edso-page.socket", "edso-page.service"];

/** This folder has the layout of the target system. */
const FIRMWARE = "firmware-config/system/usr/lib";

/**
 * The settings for a Raspberry Pi, in the layout of /etc. The package also runs on other computers, so it
 * installs them where they have no effect, and `libexec/pi-settings` links them into /etc.
 */
const SETTINGS = { from: "firmware-config/settings", to: "usr/share/edso/raspberry-pi" };

/** For each folder of the repository, the files to install and their destination. */
const FOLDERS: readonly { from: string; names: RegExp; to: string; mode: number }[] = [
  { from: "systemd", names: UNIT, to: "usr/lib/systemd/system", mode: FILE },
  { from: "systemd/sysusers.d", names: /\.conf$/, to: "usr/lib/sysusers.d", mode: FILE },
  { from: "systemd/tmpfiles.d", names: /\.conf$/, to: "usr/lib/tmpfiles.d", mode: FILE },
  { from: "systemd/bin", names: /^[^.]/, to: "usr/lib/edso/libexec", mode: PROGRAM },
  { from: "deploy/monitoring", names: /\.(yml|json)$/, to: "usr/share/edso/monitoring", mode: FILE },
  { from: `${FIRMWARE}/udev/rules.d`, names: /\.rules$/, to: "usr/lib/udev/rules.d", mode: FILE },
  { from: `${FIRMWARE}/modules-load.d`, names: /\.conf$/, to: "usr/lib/modules-load.d", mode: FILE },
  { from: "deploy/deb/files/avahi", names: /\.service$/, to: "usr/share/edso/avahi", mode: FILE },
  {
    from: "deploy/deb/files/NetworkManager",
    names: /\.conf$/,
    to: "usr/share/edso/NetworkManager",
    mode: FILE,
  },
  settingsIn("NetworkManager/dispatcher.d", PROGRAM),
  settingsIn("sysctl.d", FILE),
  settingsIn("systemd/journald.conf.d", FILE),
  settingsIn("systemd/system.conf.d", FILE),
];

/** Returns the files to install, sorted within each folder. */
export function systemFiles(root: string): readonly SystemFile[] {
  return FOLDERS.flatMap(({ from, names, to, mode }) => {
    const found = existsSync(join(root, from)) ? readdirSync(join(root, from)).sort() : [];
    return found
      .filter((name) => names.test(name))
      .map((name) => ({ from: `${from}/${name}`, to: `${to}/${name}`, mode }));
  });
}

/** Returns the paths below /etc at which `libexec/pi-settings` creates its links. */
export function settingsOf(root: string): readonly string[] {
  const prefix = `${SETTINGS.to}/`;
  return systemFiles(root).flatMap(({ to }) => (to.startsWith(prefix) ? [to.slice(prefix.length)] : []));
}

/** The names of the package's systemd units. */
export type Units = {
  /** Every unit except templates, which systemctl refuses to stop. */
  readonly all: readonly string[];
  /** The units that installing the package enables. */
  readonly enabled: readonly string[];
  /** The enabled units that are started on installation and restarted on upgrade. */
  readonly started: readonly string[];
  /** The units of the web UI, which an upgrade leaves enabled or disabled as they are. */
  readonly web: readonly string[];
};

/** Returns the units, grouped by how the maintainer scripts treat them. */
export function unitsOf(root: string): Units {
  const units = systemFiles(root)
    .filter(({ to }) => to.startsWith("usr/lib/systemd/system/") && !to.includes("@."))
    .map(({ from, to }) => ({ name: basename(to), text: readFileSync(join(root, from), "utf8") }));
  const all = units.map(({ name }) => name);
  // One-shot units run at boot, and an upgrade must not run them again.
  const lasting = units.filter(({ text }) => !/^Type=oneshot$/m.test(text)).map(({ name }) => name);
  return {
    all,
    enabled: all.filter((name) => ENABLED.has(name)),
    started: lasting.filter((name) => ENABLED.has(name)),
    web: WEB.filter((name) => all.includes(name)),
  };
}

function settingsIn(folder: string, mode: number) {
  return { from: `${SETTINGS.from}/${folder}`, names: /^[^.]/, to: `${SETTINGS.to}/${folder}`, mode };
}
