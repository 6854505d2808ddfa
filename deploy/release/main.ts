/**
 * The entry point of `npm run release`, which builds both packages for both architectures and the archive of the
 * regional service, signs their checksums and the APT repository, and verifies the result.
 */
import { createPublicKey, type KeyObject } from "node:crypto";
import { basename, resolve } from "node:path";
import { parseArgs } from "node:util";
import { CODES } from "../../agent/codes/codes.ts";
import { buildDeb, bundlePrograms } from "../deb/buildDeb.ts";
import { sourceEpoch } from "../deb/sourceEpoch.ts";
import { DeployError, runProgram, usageError } from "../deployError.ts";
import { packRegion } from "../region/archive.ts";
import { buildRegionDeb } from "../region/buildRegionDeb.ts";
import { runTool } from "../runTool.ts";
import { writeRepository } from "./aptRepository.ts";
import { withArchiveKey } from "./archiveKey.ts";
import { bundleDeb, verifyBundles } from "./bundleDeb.ts";
import { publicKey, releaseKey } from "./releaseKey.ts";
import { signSums, verifySums } from "./signedSums.ts";

const USAGE =
  "npm run release -- --key PRIVATE with --out DIR [--trust PUBLIC …] [--apt-key PRIVATE] or --bundle DEB, or --key PUBLIC --verify DIR";
const ROOT = resolve(import.meta.dirname, "../..");

await runProgram(async () => {
  const { key, out, verify, bundle, trust = [], "apt-key": aptKey } = flagsOf(process.argv.slice(2));
  const works = [out, verify, bundle].filter((given) => given !== undefined);
  if (key === undefined || works.length !== 1)
    throw usageError("--key is required, with exactly one of --out, --verify and --bundle", USAGE);
  if (aptKey !== undefined && out === undefined) throw usageError("--apt-key needs --out", USAGE);
  if (bundle !== undefined) return console.log(await bundleDeb(bundle, privateKey(key)));
  const names =
    out === undefined
      ? verified(verify ?? "", publicKey(key))
      : await withRepository(aptKey, out, () => release(key, out, trust.map(publicKey)));
  console.log(`${names.join("\n")}\nall files match their signatures`);
});

function privateKey(path: string): KeyObject {
  return releaseKey(path, process.env.EDSO_RELEASE_PASSPHRASE, ROOT);
}

/**
 * Verifies a release folder. Bundles are not in the checksum list and have their own signatures, so that
 * someone who rebuilds the packages with a different key gets the same checksums.
 */
function verified(folder: string, key: KeyObject): readonly string[] {
  return [...verifySums(folder, key), ...verifyBundles(folder, key)];
}

/**
 * Builds, signs and verifies a release. The key is loaded first, so that a problem with it is found before a
 * build that takes minutes.
 */
async function release(
  keyPath: string,
  out: string,
  trust: readonly KeyObject[],
): Promise<readonly string[]> {
  const key = privateKey(keyPath);
  if (trust.length === 0)
    console.error(
      "without --trust, gateways on this release cannot install later releases with `edso update`",
    );
  await refuseUncommitted();
  const epochSeconds = await sourceEpoch(process.env, ROOT);
  await bundlePrograms();
  const names = [basename(await packRegion(out, epochSeconds))];
  for (const architecture of ["amd64", "arm64"] as const) {
    const request = { architecture, out, compression: "xz", epochSeconds } as const;
    const gateway = await buildDeb({ ...request, trust });
    await bundleDeb(gateway.path, key);
    for (const { path, sbom } of [gateway, await buildRegionDeb(request)])
      names.push(basename(path), basename(sbom));
  }
  signSums(out, names, key);
  return verified(out, createPublicKey(key));
}

/** Runs `build`, and then makes its folder a signed APT repository. There is no default key for that. */
async function withRepository(
  path: string | undefined,
  out: string,
  build: () => Promise<readonly string[]>,
): Promise<readonly string[]> {
  if (path === undefined) {
    console.error("without --apt-key, this release has no APT repository");
    return build();
  }
  const source = { path, passphrase: process.env.EDSO_RELEASE_PASSPHRASE, repository: ROOT };
  return withArchiveKey(source, async (key) => {
    const names = [
      ...(await build()),
      ...(await writeRepository(out, key, await sourceEpoch(process.env, ROOT))),
    ];
    console.log(`the APT repository is signed by ${key.fingerprint}`);
    return names;
  });
}

async function refuseUncommitted(): Promise<void> {
  const changes = await runTool("git", ["status", "--porcelain", "--untracked-files=normal"], { cwd: ROOT });
  if (changes === "") return;
  throw new DeployError("RELEASE_UNCOMMITTED", {
    what: "the sources differ from the last commit",
    why: `git status lists ${changes.trim().split("\n").slice(0, 3).join(", ")}`,
    next: CODES.RELEASE_UNCOMMITTED.next,
  });
}

function flagsOf(args: readonly string[]) {
  const flag = { type: "string" } as const;
  const flags = { ...flag, multiple: true } as const;
  try {
    return parseArgs({
      args: [...args],
      options: {
        key: flag,
        out: flag,
        verify: flag,
        bundle: flag,
        trust: flags,
        "apt-key": flag,
      },
    }).values;
  } catch (error) {
    throw usageError(error, USAGE);
  }
}
