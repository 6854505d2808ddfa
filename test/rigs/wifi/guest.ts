/**
 * Builds and starts a guest with four simulated radios. The gateway has the first. Two routers and a phone have the
 * others, each in a network namespace of its own, so that they reach the gateway only through the air.
 */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runTool } from "../../../deploy/runTool.ts";
import { CONSOLE_SHELL, ConsoleGuest } from "../emulated/consoleGuest.ts";
import { modulesFor } from "../emulated/kernelModules.ts";
import { diskOf, type Workbench } from "../emulated/packageRig.ts";
import { plainInit, writePlainInitrd } from "../piOs/plainInitrd.ts";
import { WIFI_KERNEL } from "./guestParts.ts";

/** The radios, and the ciphers that mac80211 loads on demand. */
const MODULES = "mac80211_hwsim ccm ctr cmac gcm ghash_generic aes_generic libarc4 autofs4".split(" ");
const RADIOS = `#!/bin/sh -e
modprobe mac80211_hwsim radios=4
number=0
for place in router1 router2 phone; do
  number=$((number + 1))
  ip netns add $place
  iw phy phy$number set netns name $place
done
`;
const FILES = {
  "usr/local/bin/rig-shell": CONSOLE_SHELL,
  "usr/local/bin/rig-radios": RADIOS,
  "usr/local/bin/rig-address": '#!/bin/sh\n[ "$1" != bound ] || ip address add "$ip/24" dev "$interface"\n',
  "etc/systemd/system/rig.service": `[Unit]
Before=NetworkManager.service
[Service]
ExecStartPre=/usr/local/bin/rig-radios
ExecStart=/usr/local/bin/rig-shell
StandardInput=tty
TTYPath=/dev/ttyS0
[Install]
WantedBy=multi-user.target
`,
  // The manual's steps for a PC's serial port.
  "etc/udev/rules.d/99-rig.rules": 'KERNEL=="ttyS1", GROUP="edso"\n',
  "etc/systemd/system/edso.service.d/rig.conf":
    "[Service]\nDeviceAllow=/dev/ttyS1 rw\nEnvironment=EDSO_CLOCK_TRUST=assume\n",
  // The rig starts each check itself, so that it need not wait for the timer.
  "etc/systemd/system/edso-wifi.timer.d/rig.conf": "[Timer]\nOnActiveSec=\nOnActiveSec=1d\n",
  "etc/hostname": "oak-1\n",
  "etc/machine-id": `${"1".repeat(32)}\n`,
  "etc/fstab": "/dev/vda / ext4 defaults,noatime 0 0\n",
  "boot/firmware/config.txt": "",
  "var/lib/edso-card/begun": "",
  "var/lib/edso-card/installed": "",
};
/** These only cost emulated time, or would take the console or a radio. */
const MASKED = [
  ...["serial-getty@ttyS0.service", "getty@tty1.service", "hostapd.service", "systemd-logind.service"],
  ...["apt-daily.timer", "apt-daily-upgrade.timer", "dpkg-db-backup.timer", "edso-pi-settings.service"],
  ...[
    "NetworkManager-wait-online.service",
    "NetworkManager-dispatcher.service",
    "ldconfig.service",
    "edso-name.timer",
    "edso-access.service",
  ],
];

/**
 * Installs the package as a prepared card's first start does. Returns a function that switches the guest on.
 *
 * @param files further files of the system, by path
 */
export async function buildGuest(
  { directory, system, deb, unpack }: Workbench,
  files: Readonly<Record<string, string>>,
): Promise<(meterPort: number | string) => ConsoleGuest> {
  const kernel = await unpack(WIFI_KERNEL);
  const [version = ""] = readdirSync(join(kernel, "usr/lib/modules"));
  const initrd = join(directory, "initrd");
  await runTool("depmod", ["--basedir", join(kernel, "usr"), version]);
  await writePlainInitrd({ kernel, version, work: join(directory, "work") }, plainInit("/dev/vda"), initrd);

  const modules = `usr/lib/modules/${version}`;
  const wanted = modulesFor(readFileSync(join(kernel, modules, "modules.dep"), "utf8"), MODULES);
  for (const name of [...wanted, "modules.order", "modules.builtin", "modules.builtin.modinfo"])
    cpSync(join(kernel, modules, name), join(system, modules, name));
  await runTool("depmod", ["--basedir", join(system, "usr"), version]);

  for (const [name, text] of Object.entries({ ...FILES, ...files })) {
    mkdirSync(dirname(join(system, name)), { recursive: true });
    const mode = text.startsWith("#!") ? 0o755 : 0o644;
    writeFileSync(join(system, name), text, { mode: name.endsWith(".nmconnection") ? 0o600 : mode });
  }
  await install(system, deb);

  const machine = [
    ...["-M", "q35", "-cpu", "qemu64", "-m", "1024", ...(await diskOf(system, 1_024))],
    ...["-kernel", join(kernel, `boot/vmlinuz-${version}`), "-initrd", initrd, "-serial", "stdio"],
    ...["-append", "console=ttyS0 quiet loglevel=1 panic=-1 mitigations=off net.ifnames=0 cryptomgr.notests"],
  ];
  return (meterPort) =>
    new ConsoleGuest("qemu-system-x86_64", [...machine, "-serial", `tcp:127.0.0.1:${meterPort},nodelay=on`]);
}

async function install(system: string, deb: string): Promise<void> {
  cpSync(deb, join(system, "root/edso.deb"));
  const script = `dpkg --install /root/edso.deb && rm /root/edso.deb
systemctl enable rig.service && systemctl mask ${MASKED.join(" ")}
touch /etc/.updated /var/.updated`;

  // The mounts disappear with the namespace.
  const inChroot =
    'mount -t proc proc "$1/proc" && mount --rbind /dev "$1/dev" && exec chroot "$1" sh -ec "$2"';
  const env = { PATH: "/usr/sbin:/usr/bin:/sbin:/bin" };
  await runTool("unshare", ["--mount", "--net", "sh", "-c", inChroot, "sh", system, script], { env });
}
