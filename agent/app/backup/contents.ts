/**
 * The first part of every backup: the files that define a gateway, and the settings of its accounts.
 */

import { readdir } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import { CONFIG_FILE_NAME } from "../../config/settings/configPath.ts";
import type { Config } from "../../config/settings/schema.ts";
import {
  DEFINITIONS_DIRECTORY,
  GENESIS_FILE_NAME,
  selfContainedConfig,
} from "../../config/settings/selfContainedConfig.ts";
import { REVISIONS_FILE } from "../../config/stored/accountsFiles.ts";
import { MAX_ACCOUNTS_JSON_BYTES } from "../../config/stored/accountsJsonFile.ts";
import { BANK_DETAILS_FILE } from "../../config/stored/bankDetailsFile.ts";
import { BANK_IMPORTS_FILE } from "../../config/stored/bankImportsFile.ts";
import { BILL_TEXTS_FILE } from "../../config/stored/billTextsFile.ts";
import { notedHeight } from "../../config/stored/neighboursNoteFile.ts";
import { ENROLMENT_FILE_NAME } from "../../config/stored/ownEnrolment.ts";
import { keepsProfile, NO_PROFILE_PATH } from "../../config/stored/ownerFiles.ts";
import { TENANTS_FILE } from "../../config/stored/tenantsFile.ts";
import { bytes, decode, encode, list, text, tuple } from "../../core/codec.ts";
import { MAX_ENROLMENT_BYTES } from "../../core/membership/enrolment.ts";
import { MAX_GENESIS_FILE_BYTES } from "../../core/membership/genesisFile.ts";
import type { Height } from "../../core/units.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { MAX_CONFIG_BYTES } from "../../input/configError.ts";
import { MAX_PEM_BYTES } from "../access/certificates.ts";
import { OWNER_PATHS } from "./ownerPaths.ts";
import { MAX_SEALED_BYTES } from "./sealedFile.ts";
import { damaged } from "./sealing.ts";

/** The name of the key directory inside a data directory. */
export const KEYS_DIRECTORY = "keys";
/**
 * The small files of the accounts. The others follow as records. The list of revisions is read first, so that the
 * other files are at least as new as it says.
 */
export const SETTINGS_FILES = [
  REVISIONS_FILE,
  BILL_FILE_NAME,
  TENANTS_FILE,
  BANK_DETAILS_FILE,
  BANK_IMPORTS_FILE,
  BILL_TEXTS_FILE,
];
const KEY_FILE = /^[a-z]+(-\d+)?\.key$/;
/** The longest key file is the login of an HTTP device, whose token has up to 2,048 characters. */
const MAX_KEY_BYTES = 16_384;
/** Enough for the fixed files, three keys and a definition for each of 32 meters. */
const MAX_FILES = 64;
const MAX_PATH_CHARACTERS = 300;
const MAX_NAME_CHARACTERS = 64;
const AT = " at ";
/** The only paths that a backup may contain, so that a restore cannot write anywhere else. */
const PATH = new RegExp(
  `^((edso|bill)\\.yaml|accounts/(revisions|tenants|bank-details|bank-imports|bill-texts)\\.json|genesis\\.cbor|enrolment\\.cbor|owner/((gateway|certificate)\\.pem|reports|no-profile)|${KEYS_DIRECTORY}/[a-z]+(-\\d+)?\\.key|${DEFINITIONS_DIRECTORY}/[^/\\0]+\\.[yY][aA]?[mM][lL])$`,
);

/** One file, with its path relative to the data directory. */
export type StoredFile = readonly [path: string, content: Uint8Array];

/** The data that is encrypted in a backup. */
export type BackupContents = {
  /** Name of the gateway. */
  readonly name: string;
  /** Version of edso that created the backup. */
  readonly version: string;
  /** Absent in the backups of earlier releases. */
  readonly madeAtMs?: number;
  /** The height of a block that names another gateway, if the gateway had noted one. */
  readonly neighboursAt?: Height;
  readonly files: readonly StoredFile[];
};

const contentsDecoder = tuple(
  text(MAX_NAME_CHARACTERS),
  text(MAX_NAME_CHARACTERS),
  list(tuple(text(MAX_PATH_CHARACTERS, PATH), bytes(0, MAX_GENESIS_FILE_BYTES)), MAX_FILES),
);

/**
 * Reads every file that is needed to rebuild the gateway on a new disk. The genesis, the enrolment and the
 * owner's files are included if they exist.
 *
 * @throws FileError, ConfigError
 */
export async function gatherFiles(configFile: string, config: Config): Promise<readonly StoredFile[]> {
  const { dataDirectory, genesisFile } = config;
  const { text: yaml, definitions } = await selfContainedConfig(configFile, config);
  const keys = await keyPaths(dataDirectory);
  const wanted = [
    ...keys.map((name) => [name, join(dataDirectory, name), MAX_KEY_BYTES] as const),
    [GENESIS_FILE_NAME, genesisFile, MAX_GENESIS_FILE_BYTES] as const,
    [ENROLMENT_FILE_NAME, join(dataDirectory, ENROLMENT_FILE_NAME), MAX_ENROLMENT_BYTES] as const,
    ...OWNER_PATHS.map((name) => [name, join(dataDirectory, name), MAX_PEM_BYTES] as const),
    ...SETTINGS_FILES.map((name) => [name, join(dataDirectory, name), MAX_ACCOUNTS_JSON_BYTES] as const),
    ...[...definitions].map(([name, file]) => [name, file, MAX_CONFIG_BYTES] as const),
  ];
  const files: StoredFile[] = [[CONFIG_FILE_NAME, new TextEncoder().encode(yaml)]];
  for (const [name, path, maxBytes] of wanted) {
    const content = await readInputFile(path, maxBytes).catch((error) => absent(error, name));
    if (content !== null) files.push([name, content]);
  }

  // Release 0.5.0 stored this refusal only beside the password.
  if (!keepsProfile(dataDirectory) && !files.some(([name]) => name === NO_PROFILE_PATH))
    files.push([NO_PROFILE_PATH, new Uint8Array()]);
  return files;
}

/** Returns the paths of the key files, relative to the data directory. */
export async function keyPaths(dataDirectory: string): Promise<readonly string[]> {
  const names = await readdir(join(dataDirectory, KEYS_DIRECTORY));
  return names.flatMap((name) => (KEY_FILE.test(name) ? `${KEYS_DIRECTORY}/${name}` : [])).sort();
}

/** Returns true for a path that belongs to the first part of a backup. */
export function isGatewayFile(path: string): boolean {
  return PATH.test(path);
}

/** Returns the text of a backup's `edso.yaml`. */
export function configTextOf({ files }: BackupContents): string {
  return new TextDecoder().decode(files.find(([name]) => name === CONFIG_FILE_NAME)?.[1]);
}

/** Returns the paths of the passwords and certificates for other services. No backup contains these files. */
export function serviceFiles({
  dataDirectory,
  mqtt,
  notify,
  objectStore,
  region,
}: Config): readonly string[] {
  const files = [
    mqtt?.passwordFile,
    mqtt?.caFile,
    notify?.tokenFile,
    objectStore?.secretFile,
    region?.caFile,
  ];
  return files.flatMap((file) => (file === undefined ? [] : [resolve(dataDirectory, file)]));
}

/** The time and the height follow the version in one text. */
export function encodeContents({ name, version, madeAtMs, neighboursAt, files }: BackupContents): Uint8Array {
  const later = madeAtMs === undefined ? [] : [new Date(madeAtMs).toISOString(), neighboursAt ?? []].flat();
  return encode([name, [version, ...later].join(AT), files]);
}

/**
 * Decodes the decrypted contents of a backup. `path` is used only in error messages.
 *
 * @throws AppError `BACKUP_DAMAGED` if the contents are not the files of a gateway
 */
export function readContents(encoded: Uint8Array, path: string): BackupContents {
  const read = decode(encoded, contentsDecoder, MAX_SEALED_BYTES);
  if (read.kind !== "accept") throw damaged(path, `it does not contain a gateway's files (${read.code})`);
  const [name, origin, files] = read.value;
  const [version = "", time = "", noted = ""] = origin.split(AT);
  const neighboursAt = notedHeight(noted);
  const madeAtMs = Date.parse(time);
  const paths = new Set(files.map(([file]) => file));
  const isWhole = paths.size === files.length && paths.has(CONFIG_FILE_NAME);
  if (!isWhole || ![...paths].some((file) => dirname(file) === KEYS_DIRECTORY))
    throw damaged(path, "it lacks the configuration or the keys, or contains a file twice");
  return {
    name,
    version,
    ...(Number.isNaN(madeAtMs) ? {} : { madeAtMs }),
    ...(neighboursAt === null ? {} : { neighboursAt }),
    files,
  };
}

/**
 * Returns null if an optional file is missing, and rethrows any other error. There is no genesis until the
 * GridAdmin has signed one, and a gateway that is listed in the genesis needs no enrolment.
 */
function absent(error: unknown, name: string): null {
  const mayBe = [GENESIS_FILE_NAME, ENROLMENT_FILE_NAME, ...OWNER_PATHS, ...SETTINGS_FILES].includes(name);
  if (mayBe && error instanceof Error && "code" in error && error.code === "CLI_FILE_MISSING") return null;
  throw error;
}
