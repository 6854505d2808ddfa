/** Reads the installer's folder, which holds the keys, the packages and a record of the finished builds. */
import { createHash } from "node:crypto";
import { readFile, stat } from "node:fs/promises";
import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { CODES } from "../../agent/codes/codes.ts";
import { textIfAny } from "../bootPartition/smallFiles.ts";
import { DeployError } from "../deployError.ts";

/** The folder that the installer's commands use without `--folder`. */
export const DEFAULT_FOLDER = join(homedir(), "edso-installer");
/** The name of the record in the folder. */
export const RECORD = "builds.json";
/** Matches the versions that the installer's commands build. */
export const VERSION = /^(0|[1-9]\d{0,8})(\.(0|[1-9]\d{0,8})){2,3}$/;
const SHA256 = /^[0-9a-f]{64}$/;
const KEY_ID = /^[0-9a-f]{16}$/;

/** A finished build. */
export type Build = {
  readonly version: string;
  readonly bytes: number;
  readonly sha256: string;
  /** The ids of the keys that the package trusts. */
  readonly keyIds: readonly string[];
};

/** The contents of {@link RECORD}. */
export type BuildRecord = {
  readonly updateUrl: string | null;
  /** The URLs of earlier builds, which gateways may still check. */
  readonly formerUrls?: readonly string[];
  /** The address for health reports, with its login. */
  readonly reportsUrl?: string;
  /** The latest build is the last. Gateways may still run any of the others. */
  readonly builds: readonly Build[];
};

/** The package for new cards. */
export type CardPackage = Build & { readonly path: string; readonly updateUrl: string | null };

/**
 * Returns the package that the folder's last finished build made, after checking it against the record.
 *
 * @throws DeployError `INSTALLER_NO_PACKAGE`, `INSTALLER_FOLDER`
 */
export async function readCardPackage(folder: string): Promise<CardPackage> {
  const { builds, updateUrl } = readRecord(folder);
  const build = builds.at(-1);
  if (build === undefined) throw noPackage(folder);
  const path = resolve(folder, `edso_${build.version}_arm64.deb`);
  const isSame = await isPackageOf(build, path).catch((error: Error) => {
    throw noPackage(folder, error.message);
  });
  if (!isSame) throw noPackage(folder, `${path} has changed since the last finished build`);
  return { ...build, path, updateUrl };
}

/** Compares the size first, so that a large file under the package's name is never read. */
async function isPackageOf(build: Build, path: string): Promise<boolean> {
  if ((await stat(path)).size !== build.bytes) return false;
  const bytes = await readFile(path);
  return createHash("sha256").update(bytes).digest("hex") === build.sha256;
}

/**
 * Reads the folder's record, which is empty before the first build.
 *
 * @throws DeployError `INSTALLER_FOLDER`
 */
export function readRecord(folder: string): BuildRecord {
  const path = resolve(folder, RECORD);
  try {
    const text = textIfAny(path);
    if (text === undefined) return { updateUrl: null, builds: [] };
    const record: BuildRecord = JSON.parse(text);
    const { updateUrl, reportsUrl = "", formerUrls = [], builds } = record;
    const urls = [...(updateUrl === null ? [] : [updateUrl]), reportsUrl, ...formerUrls];
    if (urls.every((url) => typeof url === "string") && builds.every(isBuild)) return record;
    throw new Error("it is not a list of builds");
  } catch (error) {
    const { message } = error as Error;
    const next = "restore the file from a backup, or remove it and run `npm run package`";
    throw new DeployError("INSTALLER_FOLDER", { what: `${path} cannot be read`, why: message, next }, error);
  }
}

function isBuild({ version, bytes, sha256, keyIds }: Build): boolean {
  return (
    VERSION.test(version) &&
    Number.isSafeInteger(bytes) &&
    SHA256.test(sha256) &&
    keyIds.every((id) => KEY_ID.test(id))
  );
}

/** Creates the error for a folder without a usable package. */
export function noPackage(folder: string, why = "no build has finished in this folder"): DeployError {
  const what = `${resolve(folder)} has no finished package`;
  return new DeployError("INSTALLER_NO_PACKAGE", { what, why, next: CODES.INSTALLER_NO_PACKAGE.next });
}
