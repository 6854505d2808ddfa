/** Generates the package's control files for dpkg. */
import { join } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import type { Architecture } from "./architectures.ts";
import type { PackageTree } from "./packageTree.ts";
import { sourceText } from "./sourceText.ts";
import { settingsOf, unitsOf } from "./systemFiles.ts";

/**
 * The minimum library versions that Node.js and the native modules of every gateway were linked against. Debian 10 has
 * them.
 */
const LIBRARIES = ["libatomic1", "libc6 (>= 2.28)", "libgcc-s1", "libstdc++6 (>= 6)"];
/**
 * Automatic connections need libc6 2.33 for sodium-native, and simulated meters need 2.34 for node-pty on arm64. Both
 * modules are loaded only on demand, so an older system may still update. Debian 12 has this version.
 */
const OPTIONAL_LIBRARIES = ["libc6 (>= 2.34)"];
/** The dependencies of the maintainer scripts. */
const TOOLS = [
  "init-system-helpers (>= 1.54)",
  "systemd | systemd-standalone-sysusers",
  "systemd | systemd-standalone-tmpfiles",
];
/**
 * Names under `.local`, and the time. They are only recommended, because `edso update` installs
 * with dpkg, which cannot fetch a missing dependency.
 */
const SERVICES = ["avahi-daemon", "libnss-mdns", "systemd-timesyncd | time-daemon"];
/** The package's maintainer. A fork should put its own address in `author` in package.json. */
const MAINTAINER = manifest.author;
const SCRIPTS = ["postinst", "prerm", "postrm"];
const PROGRAM = 0o755;
const GATEWAY: Described = {
  name: "edso",
  depends: ["passwd"],
  recommends: [...SERVICES, ...OPTIONAL_LIBRARIES],
  description: `peer-to-peer energy sharing for neighbourhoods
 edso runs on a gateway in each home. It reads the electricity meters over
 RS-485 or Modbus TCP, signs the energy generated and consumed in each
 interval, and settles it with the neighbours' gateways.`,
};

/** The fields of `control` that differ between the gateway's package and the regional service's. */
export type Described = {
  readonly name: string;
  /** The dependencies besides those of Node.js and of the systemd unit. */
  readonly depends: readonly string[];
  readonly recommends: readonly string[];
  readonly description: string;
};

/** The version, architecture and timestamp of a package. */
export type Release = {
  readonly version: string;
  readonly architecture: Architecture;
  readonly epochSeconds: number;
};

/**
 * Writes the gateway's maintainer scripts, `md5sums` and `control`.
 *
 * @param tree must already contain all other files of the package
 * @param root the root of the repository
 */
export async function writeControl(tree: PackageTree, release: Release, root: string): Promise<void> {
  const lists = Object.entries({ ...unitsOf(root), settings: settingsOf(root) });
  for (const name of SCRIPTS) {
    const script = sourceText(join(import.meta.dirname, "files", name));
    const filled = lists.reduce(
      (text, [kind, names]) => text.replace(`@${kind.toUpperCase()}@`, names.join(" ")),
      script,
    );
    await tree.putControl(name, filled, PROGRAM);
  }
  await describePackage(tree, GATEWAY, release);
}

/** Writes `md5sums` and `control`, after all other files of the package. */
export async function describePackage(
  tree: PackageTree,
  described: Described,
  release: Release,
): Promise<void> {
  const control = `Package: ${described.name}
Version: ${release.version}
Architecture: ${release.architecture}
Maintainer: ${MAINTAINER}
Installed-Size: ${tree.installedKibibytes}
Depends: ${[...LIBRARIES, ...TOOLS, ...described.depends].join(", ")}
Recommends: ${described.recommends.join(", ")}
Section: net
Priority: optional
Description: ${described.description}
 .
 This package includes its own copy of Node.js.
`;
  await tree.putControl("md5sums", tree.md5sums);
  await tree.putControl("control", control);
}

/**
 * Returns the release's changelog entry in Debian's format.
 *
 * @source Debian Policy 4.4
 */
export function changelogText(name: string, { version, epochSeconds }: Release): string {
  const date = new Date(epochSeconds * 1000).toUTCString().replace("GMT", "+0000");
  return `${name} (${version}) stable; urgency=medium\n\n  * Release ${version}; see NEWS.gz in this directory for the changes.\n\n -- ${MAINTAINER}  ${date}\n`;
}
