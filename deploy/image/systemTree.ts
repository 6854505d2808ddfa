/**
 * Assembles the root file system in a folder, from Debian's base system, the kernel modules, edso and the
 * gateway's configuration files.
 */
import {
  chmodSync,
  cpSync,
  existsSync,
  mkdirSync,
  readdirSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { runTool } from "../runTool.ts";
import { refuseSecrets } from "./refuseSecrets.ts";
import { gatewayUnits } from "./units.ts";

/** The first folder configures Debian, and the second has the files for this image's card, kernel and boot. */
const OVERLAYS = ["overlay", "card"].map((name) => join(import.meta.dirname, name));
/** Drivers for hardware that no gateway uses. */
const NEEDLESS_DRIVERS = ["drivers/gpu", "drivers/infiniband", "drivers/media", "sound"];
/**
 * Files that the installation leaves behind: keys and identifiers that each card must generate itself, and
 * caches that are rebuilt.
 */
const LEFTOVERS: readonly (readonly [string, RegExp])[] = [
  ["etc", /^(\.pwd\.lock|\.?resolv\.conf.*|(passwd|group|shadow|gshadow|subuid|subgid)-)$/],
  ["etc/ssh", /^ssh_host_/],
  ["etc/apt", /^sources\.list$/],
  ["etc/apt/sources.list.d", /^0000/],
  ["var/lib/dbus", /^machine-id$/],
  ["var/lib/systemd", /^(random-seed|credential\.secret)$/],
  ["var/lib/apt/lists", /./],
  ["var/cache/apt", /./],
  ["var/cache/ldconfig", /./],
  ["var/cache/debconf", /-old$/],
  ["var/tmp", /./],
  ["tmp", /./],
  ["run", /./],
];
const ONLY_READ = 0o440;

/** The inputs for the root file system. */
export type SystemParts = {
  /** The archive of Debian's base system. */
  readonly system: string;
  /** The folders that the kernel and the firmware were unpacked to. */
  readonly kernel: string;
  readonly firmware: string;
  /** The path of edso's Debian package. */
  readonly deb: string;
};

/**
 * Assembles the root file system in `root`, which must be an empty folder.
 *
 * @throws DeployError `DEPLOY_TOOL`, `DEPLOY_FILE`
 */
export async function buildSystemTree(parts: SystemParts, root: string): Promise<void> {
  await runTool("tar", ["--extract", "--numeric-owner", "--file", parts.system, "--directory", root]);
  putDrivers(parts, root);
  await installPackage(parts.deb, root);
  for (const overlay of OVERLAYS) cpSync(overlay, root, { recursive: true, verbatimSymlinks: true });
  await runTool("systemd-sysusers", [`--root=${root}`, "edso-image.conf"]);
  await runTool("systemctl", [`--root=${root}`, "enable", ...gatewayUnits(root)]);
  clean(root);
  await runTool("find", [join(root, "var/log"), "-type", "f", "-delete"]);
  finalise(root);
  refuseSecrets(root);
}

/**
 * Installs the package with the build machine's dpkg, which is fast. That dpkg would look up the owners in
 * `statoverride` among the build machine's users, so the file is moved away during the installation.
 */
async function installPackage(deb: string, root: string): Promise<void> {
  const owners = join(root, "var/lib/dpkg/statoverride");
  renameSync(owners, `${owners}.kept`);
  const install = ["--force-script-chrootless", "--force-architecture", "--install", deb];
  await runTool("dpkg", [`--root=${root}`, ...install]);
  renameSync(`${owners}.kept`, owners);
  // The package recognises a Raspberry Pi by its boot partition, which is not part of this folder.
  await runTool(join(root, "usr/lib/edso/libexec/pi-settings"), [], {
    env: { ...process.env, DPKG_ROOT: root },
  });
}

function putDrivers({ kernel, firmware }: SystemParts, root: string): void {
  const modules = "usr/lib/modules";
  cpSync(join(kernel, modules), join(root, modules), { recursive: true });
  for (const version of readdirSync(join(root, modules)))
    for (const folder of NEEDLESS_DRIVERS)
      rmSync(join(root, modules, version, "kernel", folder), { recursive: true, force: true });
  for (const maker of ["brcm", "cypress"]) {
    const folder = `usr/lib/firmware/${maker}`;
    cpSync(join(firmware, folder), join(root, folder), { recursive: true, verbatimSymlinks: true });
  }
}

function clean(root: string): void {
  for (const [folder, names] of LEFTOVERS)
    for (const name of existsSync(join(root, folder)) ? readdirSync(join(root, folder)) : [])
      if (names.test(name)) rmSync(join(root, folder, name), { recursive: true });
}

/** Adds the files that only this image needs, and recreates required files that the cleanup removed. */
function finalise(root: string): void {
  chmodSync(join(root, "etc/sudoers.d/edso-installer"), ONLY_READ);
  // The file must be empty, not missing. systemd then fills it in at the first boot without running its
  // first-boot setup.
  writeFileSync(join(root, "etc/machine-id"), "");
  symlinkSync("../run/systemd/resolve/stub-resolv.conf", join(root, "etc/resolv.conf"));
  // These files mark users, libraries and catalogues as up to date. Without them, the first boot would spend
  // a minute rebuilding those.
  for (const folder of ["etc", "var"]) writeFileSync(join(root, folder, ".updated"), "");
  for (const folder of ["boot/firmware", "data", "var/log/journal"])
    mkdirSync(join(root, folder), { recursive: true });
}
