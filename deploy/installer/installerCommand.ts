/** The steps that `npm run package` and `npm run sign` have in common. */
import { existsSync } from "node:fs";
import { readdir, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { CODES } from "../../agent/codes/codes.ts";
import { replaceDurably } from "../../agent/files/durableFile.ts";
import { ROOT } from "../build/outputFiles.ts";
import { buildDeb, bundlePrograms } from "../deb/buildDeb.ts";
import { sourceEpoch } from "../deb/sourceEpoch.ts";
import { DeployError, runProgram, usageError } from "../deployError.ts";
import { refuseInRepository } from "../release/releaseKey.ts";
import { keyId } from "../update/bundle.ts";
import { isSameBuild } from "./acceptance.ts";
import { type BuildRecord, DEFAULT_FOLDER, RECORD, VERSION } from "./installerFolder.ts";
import { refuseKeptOptions } from "./keptOptions.ts";
import { keyFiles, publicKeys } from "./keys.ts";
import { shownReportsUrl } from "./reportsUrl.ts";
import { publicSupportKey } from "./supportKey.ts";
import { carriedUrl } from "./updateUrl.ts";

/** Matches the temporary files that an interrupted write leaves in the folder. One may be a copy of a key. */
const LEFT_OVER = /^((update|reserve|support)-key\.|edso_|builds\.).*\.\d+-\d+\.new$/;
const BYTES_PER_MEGABYTE = 1e6;

/** The values of a command's options. */
export type Flags = Readonly<Record<string, string | undefined>>;

/**
 * Parses the command line, and runs `command` with the installer's folder, which may not exist yet.
 *
 * @param names the options besides `--folder`
 */
export function runInFolder(
  usage: string,
  names: readonly string[],
  command: (folder: string, flags: Flags) => Promise<void>,
): Promise<void> {
  return runProgram(async () => {
    const flags = flagsOf(usage, ["folder", ...names]);
    const folder = resolve(flags.folder ?? DEFAULT_FOLDER);
    refuseInRepository(folder, ROOT);
    try {
      for (const name of existsSync(folder) ? await readdir(folder) : [])
        if (LEFT_OVER.test(name)) await rm(join(folder, name), { force: true });
      await command(folder, flags);
    } catch (error) {
      if (!(error instanceof Error && "syscall" in error)) throw error;
      const { what, next } = CODES.INSTALLER_FOLDER;
      throw new DeployError("INSTALLER_FOLDER", { what, why: error.message, next }, error);
    }
  });
}

/** Returns the version, or throws `DEPLOY_USAGE` if the folder cannot record it. */
export function validVersion(version: string, usage: string): string {
  if (VERSION.test(version)) return version;
  throw usageError(`the version ${JSON.stringify(version)} is not three or four numbers with dots`, usage);
}

/** Builds the arm64 package with the folder's public keys, records it for new cards, and returns its path. */
export async function buildInFolder(folder: string, version: string, record: BuildRecord): Promise<string> {
  const trust = publicKeys(folder);
  const supportKey = await publicSupportKey(folder);
  const epochSeconds = await sourceEpoch(process.env, ROOT);
  console.log(`Building edso ${version} for the Raspberry Pi. This takes a minute or two.`);
  await bundlePrograms();
  const request = { architecture: "arm64", compression: "gzip", epochSeconds, version, trust } as const;
  const addresses = { updateUrl: carriedUrl(record), reportsUrl: record.reportsUrl };
  const { path, bytes, sha256 } = await buildDeb({ ...request, ...addresses, supportKey, out: folder });
  const build = { version, bytes, sha256, keyIds: trust.map(keyId) };
  const builds = [...record.builds.filter((earlier) => !isSameBuild(earlier, build)), build];
  await replaceDurably(join(folder, RECORD), `${JSON.stringify({ ...record, builds }, null, 2)}\n`);
  console.log(`
  package      ${path} (${(bytes / BYTES_PER_MEGABYTE).toFixed(0)} MB)
  update key   ${build.keyIds[0]}
  reserve key  ${build.keyIds[1]}
  update URL   ${record.updateUrl ?? "none"}
  reports      ${shownReportsUrl(record)}
`);
  return path;
}

/** Prints what the installer must still do about the private keys. */
export function printKeyAdvice(folder: string): void {
  const [update, reserve] = keyFiles(folder);
  if (!existsSync(update.pem))
    console.log(`Warning: ${update.pem} is missing.
You need it to sign updates. If it is lost, \`npm run sign\` says what to do.`);
  if (existsSync(reserve.pem))
    console.log(`Move ${reserve.pem} to a safe place
away from this computer, and leave reserve-key.pub here. You need that key and
its passphrase if the update key is lost. Either key gives root on every gateway.`);
}

function flagsOf(usage: string, names: readonly string[]): Flags {
  const options = Object.fromEntries(names.map((name) => [name, { type: "string" } as const]));
  try {
    refuseKeptOptions(["folder", "url", "reports", "key-file"]);
    return parseArgs({ options }).values;
  } catch (error) {
    throw usageError(error, usage);
  }
}
