/** Builds the gateway's Debian package for one architecture. The build is reproducible. */
import type { KeyObject } from "node:crypto";
import { readdir, readFile } from "node:fs/promises";
import { join, resolve } from "node:path";
import { REPORTS_URL_FILE } from "../../agent/adapters/systemd/reportsUrl.ts";
import { PACKAGED_KEYS } from "../../agent/adapters/systemd/updateKeyFiles.ts";
import { PACKAGED_SUPPORT_KEY } from "../../agent/app/support/supportKeys.ts";
import manifest from "../../package.json" with { type: "json" };
import { DeployError } from "../deployError.ts";
import { pemOf } from "../release/releaseKey.ts";
import { runTool } from "../runTool.ts";
import { keyId } from "../update/bundle.ts";
import { PLATFORMS, type Platform } from "./architectures.ts";
import { assembleDeb, type BuiltDeb, type Contents, type PackageRequest } from "./assembleDeb.ts";
import { partsOf, ptyBinaryFolder } from "./components.ts";
import { writeControl } from "./control.ts";
import { copyrightText } from "./copyright.ts";
import { readLockFile } from "./lockFile.ts";
import { putManuals, putServedManual } from "./manuals.ts";
import { nativeModuleFiles, type RuntimeFile } from "./nativeModules.ts";
import { unpackNpmPackage } from "./npmPackage.ts";
import type { PackageTree } from "./packageTree.ts";
import { packagesInRootPrograms, ROOT_PROGRAMS } from "./rootPrograms.ts";
import { sourceText } from "./sourceText.ts";
import { systemFiles } from "./systemFiles.ts";
import { withoutSymbols } from "./withoutSymbols.ts";

const ROOT = resolve(import.meta.dirname, "../..");
const FILES = join(import.meta.dirname, "files");
const HOME = "usr/lib/edso";
const PROGRAM = 0o755;
/**
 * Matches a bundle's shebang line, which selects any installed Node.js. In the package, a wrapper script
 * starts the bundle with the included Node.js instead.
 */
export const ANY_NODE = /^#!.*/;
/** The options for a build of the gateway's package. */
export type DebRequest = PackageRequest & {
  /** The public keys that a gateway with this package accepts updates from. By default there are none. */
  readonly trust?: readonly KeyObject[];
  /** The update URL that the package gives a gateway, or `none`. By default the gateway keeps its own. */
  readonly updateUrl?: string | undefined;
  /** The address for health reports, with its login. By default the gateway sends none. */
  readonly reportsUrl?: string | undefined;
  /** The installer's public key for the support tunnel. By default the gateway opens no tunnel. */
  readonly supportKey?: string;
};

/**
 * Bundles the programs into dist/, from where every package build copies them.
 *
 * @throws DeployError `DEPLOY_TOOL`
 */
export async function bundlePrograms(): Promise<void> {
  await runTool(process.execPath, ["build.js"], { cwd: ROOT });
  for (const { entry, name } of ROOT_PROGRAMS)
    await runTool(process.execPath, ["build.js", entry, `dist/${name}`], { cwd: ROOT });
}

/**
 * Builds the package and its SBOM. Call {@link bundlePrograms} first.
 *
 * @throws DeployError `DEPLOY_FETCH`, `DEPLOY_INTEGRITY`, `DEPLOY_FILE`, `DEPLOY_TOOL`
 */
export function buildDeb(request: DebRequest): Promise<BuiltDeb> {
  const stage: Contents["stage"] = async (tree, release, { scratch, nodeLicence }) => {
    const platform = PLATFORMS[release.architecture];
    const native = await nativeModuleFiles(ROOT, platform);
    await putNativeModules(tree, native, platform, scratch);
    await putPrograms(tree, release.version);
    await putManuals(tree, join(ROOT, "dist/edso.js"), join(scratch, "man"));
    for (const key of request.trust ?? []) await tree.put(`${PACKAGED_KEYS}/${keyId(key)}.pub`, pemOf(key));
    if (request.updateUrl !== undefined) await tree.put(`${HOME}/update-url`, `${request.updateUrl}\n`);
    if (request.reportsUrl !== undefined) await tree.put(REPORTS_URL_FILE, `${request.reportsUrl}\n`);
    if (request.supportKey !== undefined) await tree.put(PACKAGED_SUPPORT_KEY, `${request.supportKey}\n`);
    for (const { from, to, mode } of systemFiles(ROOT))
      await tree.put(to, sourceText(join(ROOT, from)), mode);
    const described = [...native, ...(await packagesInRootPrograms(ROOT))];
    return {
      parts: partsOf(ROOT, described, platform),
      copyright: copyrightText(ROOT, described, nodeLicence),
    };
  };
  return assembleDeb(
    { name: "edso", stage, writeControl: (tree, release) => writeControl(tree, release, ROOT) },
    request,
  );
}

async function putNativeModules(
  tree: PackageTree,
  files: readonly RuntimeFile[],
  platform: Platform,
  scratch: string,
): Promise<void> {
  for (const file of files)
    await tree.put(`${HOME}/${file}`, withoutSymbols(await readFile(join(ROOT, file))));
  const pty = ptyBinaryFolder(platform);
  const unpacked = await unpackNpmPackage(readLockFile(ROOT)(pty), ["package.json", "pty.node"], scratch);
  for (const [name, bytes] of Object.entries(unpacked))
    await tree.put(`${HOME}/${pty}/${name}`, withoutSymbols(bytes));
}

async function putPrograms(tree: PackageTree, version: string): Promise<void> {
  const bundled = async (name: string) =>
    (await readFile(join(ROOT, "dist", name), "utf8")).replace(ANY_NODE, "");
  await tree.put(`${HOME}/edso.js`, withVersion(await bundled("edso.js"), version));
  await tree.put(`${HOME}/edso.js.parts`, await bundled("edso.js.parts"));
  await putServedManual(tree, join(ROOT, "dist/manual"), `${HOME}/manual`);
  for (const { name } of ROOT_PROGRAMS) await tree.put(`${HOME}/${name}`, await bundled(name));
  for (const name of (await readdir(join(FILES, "libexec"))).filter((name) => !name.startsWith(".")))
    await tree.put(`${HOME}/libexec/${name}`, sourceText(join(FILES, "libexec", name)), PROGRAM);
  await tree.put(`${HOME}/package.json`, '{ "type": "module" }\n');
  await tree.put("usr/bin/edso", sourceText(join(FILES, "edso")), PROGRAM);
  await tree.put("usr/sbin/edso-take-over", sourceText(join(FILES, "edso-take-over")), PROGRAM);
  const takeOverPage = sourceText(join(FILES, "edso-take-over.8"));
  await tree.putCompressed("usr/share/man/man8/edso-take-over.8", takeOverPage);
  await tree.put("usr/share/lintian/overrides/edso", sourceText(join(FILES, "lintian-overrides")));
}

/**
 * Replaces the version in the copy of package.json that the bundler embedded. The program reports its version
 * from that copy.
 */
export function withVersion(program: string, version: string): string {
  const own = `version: ${JSON.stringify(manifest.version)},\n  description: `;
  if (program.includes(own)) return program.replace(own, own.replace(manifest.version, version));
  throw new DeployError("DEPLOY_FILE", {
    what: "the version was not found at the expected place in the bundled program",
    why: "the updater checks a new version by the output of `edso --version`",
    next: "fix `withVersion` in deploy/deb/buildDeb.ts",
  });
}
