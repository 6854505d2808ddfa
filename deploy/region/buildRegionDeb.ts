/** Builds the regional service's Debian package for one architecture. The build is reproducible. */
import { readdir, readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { PLATFORMS } from "../deb/architectures.ts";
import { assembleDeb, type BuiltDeb, type Contents, type PackageRequest } from "../deb/assembleDeb.ts";
import { ANY_NODE, withVersion } from "../deb/buildDeb.ts";
import { bundledFolders, nodePart } from "../deb/components.ts";
import { type Described, describePackage } from "../deb/control.ts";
import { withOwnLicence } from "../deb/copyright.ts";
import { readLockFile } from "../deb/lockFile.ts";
import { putManPages } from "../deb/manuals.ts";
import type { PackageTree } from "../deb/packageTree.ts";
import { sourceText } from "../deb/sourceText.ts";

const ROOT = resolve(import.meta.dirname, "../..");
const BUILT = join(ROOT, "dist/region");
const FILES = join(import.meta.dirname, "files");
const HOME = "usr/lib/edso-region";
const MAIN = "edso-region.mjs";
const PROGRAM = 0o755;
const SCRIPTS = ["preinst", "postinst", "prerm", "postrm"];
/** The destinations of the other files in {@link FILES}. */
const PLACES = {
  "service.env": "usr/share/edso-region/service.env",
  "sysusers.conf": "usr/lib/sysusers.d/edso-region.conf",
  "tmpfiles.conf": "usr/lib/tmpfiles.d/edso-region.conf",
  "lintian-overrides": "usr/share/lintian/overrides/edso-region",
};
const DESCRIBED: Described = {
  name: "edso-region",
  depends: [],
  recommends: ["systemd-timesyncd | time-daemon"],
  description: `regional service for streets that share energy with edso
 The service verifies the totals of many streets, reports them to a regulator
 and a supplier, and delivers prices and feed-in requests. The package also has
 the commands with which these parties use the service.`,
};

/**
 * Builds the package and its SBOM from dist/region, which the build must have written.
 *
 * @throws DeployError `DEPLOY_FETCH`, `DEPLOY_INTEGRITY`, `DEPLOY_FILE`, `DEPLOY_TOOL`
 */
export function buildRegionDeb(request: PackageRequest): Promise<BuiltDeb> {
  const stage: Contents["stage"] = async (tree, { version, architecture }, { scratch, nodeLicence }) => {
    await putProgram(tree, version);
    await putManPages(tree, join(BUILT, MAIN), join(scratch, "man"));
    for (const [name, place] of Object.entries(PLACES)) await tree.put(place, sourceText(join(FILES, name)));
    const locked = readLockFile(ROOT);
    const libraries = bundledFolders(ROOT, "dist/region-metafile.json").map(
      (folder) => ({ ...locked(folder), kind: "library" }) as const,
    );
    return {
      parts: [...libraries, nodePart(PLATFORMS[architecture])],
      copyright: withOwnLicence(nodeLicence, [sourceText(join(BUILT, "THIRD-PARTY-NOTICES"))]),
    };
  };
  const writeControl: Contents["writeControl"] = async (tree, release) => {
    for (const name of SCRIPTS) await tree.putControl(name, sourceText(join(FILES, name)), PROGRAM);
    // dpkg runs postinst when the gateway's package adds or removes this file.
    await tree.putControl("triggers", "interest-noawait /usr/bin/edso\n");
    await describePackage(tree, DESCRIBED, release);
  };
  return assembleDeb({ name: DESCRIBED.name, stage, writeControl }, request);
}

async function putProgram(tree: PackageTree, version: string): Promise<void> {
  const program = await readFile(join(BUILT, MAIN), "utf8");
  await tree.put(`${HOME}/${MAIN}`, withVersion(program.replace(ANY_NODE, ""), version));
  for (const name of (await readdir(BUILT)).filter((name) => /\.(wasm|data)$/.test(name)))
    await tree.put(`${HOME}/${name}`, await readFile(join(BUILT, name)));
  await tree.put("usr/bin/edso-region", sourceText(join(FILES, "edso-region")), PROGRAM);
  const unit = sourceText(join(import.meta.dirname, "edso-region.service"));
  const packaged = unit.replace(`/opt/edso-region/${MAIN}`, "/usr/bin/edso-region");
  await tree.put("usr/lib/systemd/system/edso-region.service", packaged);
}
