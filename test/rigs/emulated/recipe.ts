/** Lists the Debian packages of the emulated systems, and derives the cache keys of their archives. */
import { createHash } from "node:crypto";

/** A tar archive that mmdebstrap builds from Debian packages. It is cached between builds. */
export type DebianPart = {
  readonly name: string;
  /**
   * `apt` installs the packages and runs their scripts, while `extract` only unpacks them.
   *
   * @source mmdebstrap(1), VARIANTS
   */
  readonly variant: "apt" | "extract";
  readonly components: string;
  readonly packages: readonly string[];
  readonly options: readonly string[];
};

const SUITE = "trixie";
/** Security updates are under a different path on the same host. */
const SUITES = [
  { folder: "debian", suite: SUITE },
  { folder: "debian", suite: `${SUITE}-updates` },
  { folder: "debian-security", suite: `${SUITE}-security` },
];
/** Excludes documentation to save space, but keeps the licences and edso's own manual. */
const WITHOUT_MANUALS = [
  "path-exclude=/usr/share/man/*",
  "path-exclude=/usr/share/info/*",
  "path-exclude=/usr/share/locale/*",
  "path-exclude=/usr/share/lintian/*",
  "path-exclude=/usr/share/doc/*",
  "path-include=/usr/share/doc/*/copyright",
  "path-include=/usr/share/doc/edso/*",
  "path-include=/usr/share/man/man*/edso*",
].map((option) => `--dpkgopt=${option}`);

/** The base system, without edso. */
export const SYSTEM: DebianPart = {
  name: "system",
  variant: "apt",
  components: "main",
  packages: [
    // Boot, device management, time and logging.
    ...["systemd-sysv", "udev", "kmod", "dbus", "libpam-systemd", "chrony", "tzdata"],
    // Networking, name resolution and the firewall.
    ...["systemd-resolved", "libnss-resolve", "avahi-daemon", "libnss-mdns", "nftables", "iproute2"],
    ...["wpasupplicant", "wireless-regdb", "iw"],
    // Tools for the SD card's partitions and file systems.
    ...["e2fsprogs", "dosfstools", "fdisk"],
    // Maintenance.
    ...["openssh-server", "sudo", "unattended-upgrades", "ca-certificates"],
    ...["iputils-ping", "less", "nano", "procps", "usbutils"],
    // Dependencies of edso's package.
    "libstdc++6",
    "libatomic1",
  ],
  options: WITHOUT_MANUALS,
};

/**
 * The kernel and the programs that the initrd needs. They are only unpacked, because their install scripts
 * would take ten minutes and build an initrd that the rigs do not use.
 */
export const KERNEL: DebianPart = {
  name: "kernel",
  variant: "extract",
  components: "main",
  packages: ["linux-image-arm64", "busybox-static", "e2fsck-static"],
  options: [],
};

/**
 * Returns the file name of a part's archive. It includes a hash of the recipe, so that a changed recipe is
 * rebuilt.
 *
 * @param architecture the Debian architecture name
 */
export function cacheName(part: DebianPart, architecture: string): string {
  const recipe = JSON.stringify([architecture, SUITES, part]);
  return `${part.name}-${createHash("sha256").update(recipe).digest("hex").slice(0, 16)}.tar`;
}

/**
 * Returns the mmdebstrap arguments that build `part` into `archive`.
 *
 * @param architecture the Debian architecture name
 * @param mirror the base URL under which `debian` and `debian-security` are found
 */
export function mmdebstrapArguments(
  part: DebianPart,
  architecture: string,
  mirror: string,
  archive: string,
): readonly string[] {
  return [
    `--architectures=${architecture}`,
    `--variant=${part.variant}`,
    "--mode=root",
    "--format=tar",
    `--include=${part.packages.join(",")}`,
    ...part.options,
    SUITE,
    archive,
    ...SUITES.map(({ folder, suite }) => `deb ${mirror}/${folder} ${suite} ${part.components}`),
  ];
}
