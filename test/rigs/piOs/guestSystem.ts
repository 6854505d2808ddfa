/**
 * Turns a Debian base system into one that resembles Raspberry Pi OS Lite before its first
 * start: cloud-init that reads the boot partition, NetworkManager, systemd-timesyncd, Avahi, a journal in memory, and
 * neither a user nor edso.
 *
 * @source RPi-Distro/pi-gen, stage1 and stage2 (commit ca8aeed0)
 */
import { chmodSync, mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runTool } from "../../../deploy/runTool.ts";

export const HOST_NAME = "oak-1";
export const PASSWORD = "rig-password";
const ASKPASS = "usr/local/bin/rig-askpass";
/** Gives sudo the password in the rig's own commands, which have no terminal. */
export const SUDO_WITH_PASSWORD = `sudo() { SUDO_ASKPASS=/${ASKPASS} command sudo --askpass "$@"; }\n`;

const CLOUD_INIT = `datasource_list: [NoCloud, None]
datasource: { NoCloud: { seedfrom: "file:///boot/firmware" } }
growpart: { mode: "off" }
resize_rootfs: false
ssh_genkeytypes: [ed25519]
system_info:
  network: { renderers: [network-manager], activators: [network-manager] }
`;

/** Everything that determines the system. The name of the cached disk is derived from it. */
export const RECIPE = {
  added: ["cloud-init", "netplan.io", "network-manager", "systemd-timesyncd"],
  purged: ["chrony", "libnss-resolve", "systemd-resolved", "unattended-upgrades"],
  /** These only cost emulated time. */
  masked: [
    ...[
      "apt-daily.timer",
      "apt-daily-upgrade.timer",
      "dpkg-db-backup.timer",
      "e2scrub_all.timer",
      "fstrim.timer",
    ],
    ...[
      "e2scrub_reap.service",
      "serial-getty@ttyAMA0.service",
      "systemd-binfmt.service",
      "wpa_supplicant.service",
    ],
    ...[
      "modprobe@drm.service",
      "modprobe@efi_pstore.service",
      "sshd-keygen.service",
      "systemd-networkd.service",
    ],
  ],
  files: {
    "etc/hostname": "raspberrypi\n",
    "etc/hosts": "127.0.0.1 localhost\n127.0.1.1 raspberrypi\n",
    "etc/cloud/cloud.cfg.d/99_raspberry-pi.cfg": CLOUD_INIT,
    "etc/systemd/system/cloud-init-main.service.d/boot.conf": "[Unit]\nRequiresMountsFor=/boot/firmware\n",
    "etc/fstab": "/dev/vda1 /boot/firmware vfat defaults 0 0\n/dev/vda2 / ext4 defaults,noatime 0 0\n",
    "etc/machine-id": "",
    // The rig's network has no route out, and no name but those of time servers.
    "etc/apt/sources.list": "deb http://archive.invalid/debian trixie main\n",
    [ASKPASS]: `#!/bin/sh\necho ${PASSWORD}\n`,
    "usr/lib/systemd/journald.conf.d/40-rpi-volatile-storage.conf": "[Journal]\nStorage=volatile\n",
  },
} as const;

const ARCHIVES = "var/cache/apt/archives";
/** Runs a command in the system, without a network. The mounts disappear with the namespace. */
const IN_CHROOT = 'mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" && exec chroot "$@"';

/** Changes the base system that was unpacked to `root`. This downloads packages. */
export async function resembleRaspberryPiOs(root: string): Promise<void> {
  await changePackages(root);
  for (const [name, text] of Object.entries(RECIPE.files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  }
  for (const name of [
    "var/lib/apt/lists",
    ARCHIVES,
    "etc/apt/sources.list.d",
    "etc/resolv.conf",
    "var/log/journal",
  ])
    rmSync(join(root, name), { recursive: true, force: true });
  for (const name of ["boot/firmware", "etc/apt/sources.list.d"])
    mkdirSync(join(root, name), { recursive: true });
  chmodSync(join(root, ASKPASS), 0o755);
  await runTool("systemctl", [`--root=${root}`, "mask", ...RECIPE.masked]);
  // These files tell systemd that no catalogue or cache has to be rebuilt at the first boot.
  for (const folder of ["etc", "var"]) writeFileSync(join(root, folder, ".updated"), "");
}

/** This machine's apt downloads the packages, because reading Debian's index takes an emulated apt minutes. */
async function changePackages(root: string): Promise<void> {
  const settings = [
    `Dir=${root}`,
    `Dir::State::status=${join(root, "var/lib/dpkg/status")}`,
    "APT::Architecture=arm64",
    "APT::Architectures=arm64",
    "APT::Sandbox::User=root",
    "Acquire::Languages=none",
  ].flatMap((setting) => ["-o", setting]);
  const download = ["install", "--yes", "--download-only", "--no-install-recommends", ...RECIPE.added];
  for (const args of [["update"], download]) await runTool("apt-get", [...settings, ...args]);
  const debs = readdirSync(join(root, ARCHIVES)).filter((name) => name.endsWith(".deb"));
  const env = { PATH: "/usr/sbin:/usr/bin:/sbin:/bin", DEBIAN_FRONTEND: "noninteractive" };
  const dpkg = (...args: readonly string[]) =>
    runTool(
      "unshare",
      ["--mount", "--net", "sh", "-c", IN_CHROOT, "sh", root, "dpkg", "--force-unsafe-io", ...args],
      { env },
    );
  await dpkg("--purge", ...RECIPE.purged);
  await dpkg("--install", ...debs.map((name) => `/${ARCHIVES}/${name}`));
}
