/**
 * Finds or creates the database of a data directory. The directory holds either the embedded database or the URL of a
 * server. The URL may contain a password, so no message repeats it and no option takes it.
 */
import { existsSync } from "node:fs";
import { readdir, rm, stat, statfs } from "node:fs/promises";
import { join, resolve } from "node:path";
import { usageError } from "../../app/failures/appError.ts";
import type { Environment } from "../../config/settings/environment.ts";
import { createDurably, makeDirectoryDurably, renameDurably, syncFile } from "../../files/durableFile.ts";
import { readInputFile } from "../../files/inputFile.ts";
import { decodeText } from "../../files/textEncoding.ts";
import type { Database } from "../database/database.ts";
import { requireEmbeddedVersion } from "../database/embeddedVersion.ts";
import { RegionError } from "../regionError.ts";
import { lockDirectory } from "./directoryLock.ts";

export const DEFAULT_DATA = "/var/lib/edso-region";
const EMBEDDED = "database";
const URL_FILE = "database-url";
const URL_VARIABLE = "EDSO_REGION_DATABASE_URL";
const MAX_URL_BYTES = 4_096;
/** One file of PostgreSQL's write-ahead log. With less free space, a failed start is attributed to the disk. */
const MIN_FREE_BYTES = 16 * 2 ** 20;

/** Where a region is stored. */
export type Storage = {
  readonly directory: string;
  /** If so, only the holder of the directory's lock may open the database. */
  readonly isEmbedded: boolean;
  readonly open: () => Promise<Database>;
};

/** Returns the data directory that the option or the environment names. */
export function dataDirectoryOf({ data }: { readonly data?: string }, env: Environment): string {
  if (data === "") throw usageError("--data is empty", "name a directory");
  return resolve(data ?? (env.EDSO_REGION_DATA || DEFAULT_DATA));
}

/**
 * Finds the one database that the directory or the environment names, without opening it.
 *
 * @throws RegionError `REGION_NOT_CREATED`, `REGION_DATA_OWNER`, AppError `CLI_USAGE`
 */
export async function existingStorage(directory: string, env: Environment): Promise<Storage> {
  await requireOwner(directory);
  const [found, ...more] = sourcesIn(directory, env);
  if (found === undefined)
    throw new RegionError("REGION_NOT_CREATED", { why: `${directory} has no database` });
  if (more.length > 0) throw twoDatabases([found, ...more]);
  if (found === join(directory, EMBEDDED))
    return { directory, isEmbedded: true, open: () => openEmbedded(found) };
  const url = found === URL_VARIABLE ? checkedUrl(env[URL_VARIABLE] ?? "", found) : await urlIn(found);
  return { directory, isEmbedded: false, open: () => openServer(url) };
}

/**
 * Creates the storage of a new region, which `fill` writes into. After a failure, the directory has no database.
 *
 * @throws RegionError `REGION_EXISTS`, `REGION_DATA_OWNER`, `REGION_DATA_BUSY`, and the errors of `fill`
 */
export async function createStorage<Result>(
  directory: string,
  { urlFile, env }: { readonly urlFile: string | undefined; readonly env: Environment },
  fill: (database: Database) => Promise<Result>,
): Promise<Result> {
  await requireOwner(directory);
  refuseExisting(directory);
  const variable = env[URL_VARIABLE] || undefined;
  if (urlFile !== undefined && variable !== undefined) throw twoDatabases([urlFile, URL_VARIABLE]);
  if (variable !== undefined) return using(await openServer(checkedUrl(variable, URL_VARIABLE)), fill);
  const url = urlFile === undefined ? null : await urlIn(urlFile);
  await makeDirectoryDurably(directory);
  if (url === null) return createEmbedded(directory, fill);
  const result = await using(await openServer(url), fill);
  await createDurably(join(directory, URL_FILE), `${url}\n`);
  return result;
}

/** Runs `work`, and closes the database. */
export function using<Result>(
  database: Database,
  work: (database: Database) => Promise<Result>,
): Promise<Result> {
  return work(database).then(
    async (result) => {
      await database.close();
      return result;
    },
    async (failure) => {
      await database.close().catch(() => {});
      throw failure;
    },
  );
}

export function directoryBusy(directory: string): RegionError {
  return new RegionError("REGION_DATA_BUSY", { why: `another process has opened ${directory}` });
}

async function createEmbedded<Result>(
  directory: string,
  fill: (database: Database) => Promise<Result>,
): Promise<Result> {
  const lock = await lockDirectory(directory, () => new Response(null, { status: 423 }));
  const unfinished = join(directory, `${EMBEDDED}.new`);
  try {
    if (lock.holder !== null) throw directoryBusy(directory);
    refuseExisting(directory);
    await rm(unfinished, { recursive: true, force: true });
    await makeDirectoryDurably(unfinished);
    const result = await using(await openEmbedded(unfinished, { isDurable: false }), fill);
    for (const name of ["", ...(await readdir(unfinished, { recursive: true }))])
      await syncFile(join(unfinished, name));
    await renameDurably(unfinished, join(directory, EMBEDDED));
    return result;
  } finally {
    if (lock.holder === null) await rm(unfinished, { recursive: true, force: true });
    await lock.release();
  }
}

function refuseExisting(directory: string): void {
  const [found] = sourcesIn(directory, {});
  if (found !== undefined) throw new RegionError("REGION_EXISTS", { why: `${found} exists` });
}

function sourcesIn(directory: string, env: Environment): readonly string[] {
  const files = [EMBEDDED, URL_FILE].map((name) => join(directory, name)).filter((path) => existsSync(path));
  return env[URL_VARIABLE] ? [...files, URL_VARIABLE] : files;
}

/** Files that root created in the service's directory would stop the service from starting. */
async function requireOwner(directory: string): Promise<void> {
  const found = await stat(directory).catch(() => null);
  if (found?.isDirectory() === false) throw usageError(`${directory} is not a directory`, "correct --data");
  if (found !== null && found.uid !== process.getuid?.())
    throw new RegionError("REGION_DATA_OWNER", {
      why: `${directory} belongs to the user with id ${found.uid}`,
    });
}

async function urlIn(file: string): Promise<string> {
  if (/^postgres(ql)?:/.test(file))
    throw usageError(
      "the option takes a file, because other users can see a command line",
      "put the URL in a file",
    );
  return checkedUrl(decodeText(await readInputFile(file, MAX_URL_BYTES)), file);
}

function checkedUrl(text: string, source: string): string {
  const url = text.trim();
  // The URL of a Unix socket has no host, which `URL` does not accept after a user name.
  if (/^postgres(ql)?:\/\/[^\s#]+$/.test(url) && URL.canParse(url.replace("@/", "@socket/"))) return url;
  throw usageError(
    `${source} does not contain a PostgreSQL URL`,
    "write postgresql://USER:PASSWORD@HOST/DATABASE, and percent-encode special characters in the password",
  );
}

function twoDatabases(sources: readonly string[]): Error {
  return usageError(`${sources.join(" and ")} each name a database`, "remove one of them");
}

/** PGlite does not say why it cannot start. */
async function openEmbedded(path: string, options?: { readonly isDurable: boolean }): Promise<Database> {
  requireEmbeddedVersion(path);
  const { openPglite } = await import("../database/pglite.ts");
  return openPglite(path, options).catch(async (cause) => {
    const { bavail, bsize } = await statfs(path).catch(() => Promise.reject(cause));
    const code = bavail * bsize < MIN_FREE_BYTES ? "REGION_DATABASE_FULL" : "REGION_DATABASE_DAMAGED";
    throw new RegionError(code, { why: `the embedded database in ${path} does not start` }, cause);
  });
}

async function openServer(url: string): Promise<Database> {
  return (await import("../database/postgres.ts")).openPostgres(url);
}
