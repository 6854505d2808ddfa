/** Performs the steps that the gateway's package and the regional service's have in common. */
import { createHash } from "node:crypto";
import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import manifest from "../../package.json" with { type: "json" };
import { runTool } from "../runTool.ts";
import { type Part, sbomText } from "../sbom/sbom.ts";
import { type Architecture, PLATFORMS } from "./architectures.ts";
import { changelogText, type Release } from "./control.ts";
import { putPages } from "./manuals.ts";
import { unpackNpmPackage } from "./npmPackage.ts";
import { PackageTree } from "./packageTree.ts";
import { withoutSymbols } from "./withoutSymbols.ts";

const ROOT = resolve(import.meta.dirname, "../..");
const PROGRAM = 0o755;
/**
 * The `dpkg-deb` options for each compression. zstd takes seconds, while xz takes a minute and produces 60 %
 * of the size. One thread is used because the output depends on the number of threads.
 */
const COMPRESSION = {
  zstd: ["-Zzstd", "-z3", "--threads-max=1"],
  xz: ["-Zxz", "-z6", "--threads-max=1"],
} as const;

/** A compression method for the package. */
export type Compression = keyof typeof COMPRESSION;

/** The options for a package build. */
export type PackageRequest = {
  readonly architecture: Architecture;
  /**
   * The output folder for the package and its software bill of materials (SBOM). It is created if necessary.
   */
  readonly out: string;
  readonly compression: Compression;
  /** The timestamp of every file in the package, in Unix seconds. */
  readonly epochSeconds: number;
  /** Overrides the version in package.json, in order to test an update. */
  readonly version?: string;
};

/** The paths, size and hash of a built package. */
export type BuiltDeb = {
  readonly path: string;
  readonly sbom: string;
  readonly bytes: number;
  readonly sha256: string;
};

/** What distinguishes one package. */
export type Contents = {
  readonly name: string;
  /** Adds the package's own files, and describes them. `scratch` is a temporary folder. */
  readonly stage: (
    tree: PackageTree,
    release: Release,
    given: { readonly scratch: string; readonly nodeLicence: string },
  ) => Promise<{ readonly parts: readonly Part[]; readonly copyright: string }>;
  readonly writeControl: (tree: PackageTree, release: Release) => Promise<void>;
};

/**
 * Builds a package and its SBOM. The package gets Node.js in /usr/lib/NAME, and the manual in /usr/share/doc/NAME.
 *
 * @throws DeployError `DEPLOY_FETCH`, `DEPLOY_INTEGRITY`, `DEPLOY_FILE`, `DEPLOY_TOOL`
 */
export async function assembleDeb(contents: Contents, request: PackageRequest): Promise<BuiltDeb> {
  const { architecture, epochSeconds, compression, version = manifest.version } = request;
  const out = resolve(request.out);
  const work = await mkdtemp(join(tmpdir(), "edso-deb-"));
  try {
    const files = join(work, "tree");
    const release = { version, architecture, epochSeconds };
    const sbom = await stageFiles(new PackageTree(files), contents, release, join(work, "fetched"));
    await mkdir(out, { recursive: true });
    const name = join(out, `${contents.name}_${version}_${architecture}`);
    const env = { ...process.env, SOURCE_DATE_EPOCH: String(epochSeconds) };
    const args = ["--root-owner-group", ...COMPRESSION[compression], "--build", files, `${name}.deb`];
    await runTool("dpkg-deb", args, { env });
    await writeFile(`${name}.cdx.json`, sbom);
    const bytes = await readFile(`${name}.deb`);
    const sha256 = createHash("sha256").update(bytes).digest("hex");
    return { path: `${name}.deb`, sbom: `${name}.cdx.json`, bytes: bytes.length, sha256 };
  } finally {
    await rm(work, { recursive: true, force: true });
  }
}

/** Writes all of the package's files into `tree`, and returns the text of the SBOM. */
async function stageFiles(
  tree: PackageTree,
  { name, stage, writeControl }: Contents,
  release: Release,
  scratch: string,
): Promise<string> {
  const node = join(scratch, "node");
  const documents = `usr/share/doc/${name}`;
  await unpackNpmPackage(PLATFORMS[release.architecture].runtime, ["bin/node", "LICENSE"], node);
  await tree.put(`usr/lib/${name}/bin/node`, withoutSymbols(await readFile(join(node, "bin/node"))), PROGRAM);
  const nodeLicence = await readFile(join(node, "LICENSE"), "utf8");
  const { parts, copyright } = await stage(tree, release, { scratch, nodeLicence });
  const sbom = sbomText({ name, ...release }, parts);
  await putPages(tree, ROOT, documents);
  await tree.put(`${documents}/copyright`, copyright);
  await tree.putCompressed(`${documents}/${name}.cdx.json`, sbom);
  await tree.putCompressed(`${documents}/changelog`, changelogText(name, release));
  await tree.putCompressed(`${documents}/NEWS`, await readFile(join(ROOT, "CHANGELOG.md"), "utf8"));
  await writeControl(tree, release);
  await tree.normalise(release.epochSeconds);
  return sbom;
}
