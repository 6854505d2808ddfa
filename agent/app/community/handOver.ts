/**
 * Closes a community's accounts for a move, and opens their copy. Two open copies would use the same bill numbers.
 *
 * @source docs/guides/community.md, "Move the accounts to a gateway"
 */

import { createHash } from "node:crypto";
import { createReadStream, statSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { BILL_FILE_NAME } from "../../config/policy/billFileName.ts";
import { listAccountsFiles } from "../../config/stored/accountsFiles.ts";
import { HANDED_OVER_FILE, isHandedOver } from "../../config/stored/communityFile.ts";
import { removeDurably, replaceDurably, syncDirectory, syncFile } from "../../files/durableFile.ts";
import { FileError } from "../../files/fileError.ts";
import type { Community } from "./community.ts";
import { CommunityError } from "./communityError.ts";

/** @throws FileError */
export async function handOver({ dataDirectory }: Community): Promise<void> {
  const path = join(dataDirectory, HANDED_OVER_FILE);
  const write = (digest: string) => replaceDurably(path, digest).catch(failed("CLI_FILE_UNWRITABLE", path));
  // The accounts close first, so that nothing changes them while they are read.
  await write("");
  await write(await digestOf(dataDirectory, await pathsOf(dataDirectory)));
}

/**
 * Checks that a copy is complete, and opens it.
 *
 * @returns false if it is open already
 * @throws CommunityError `COMMUNITY_COPY_DIFFERS`; FileError
 */
export async function takeOver({ dataDirectory }: Community): Promise<boolean> {
  if (!isHandedOver(dataDirectory)) return false;
  const path = join(dataDirectory, HANDED_OVER_FILE);
  const paths = await pathsOf(dataDirectory);
  const stated = await readFile(path, "utf8").catch(failed("CLI_FILE_UNREADABLE", path));
  const hasSettings = Boolean(statSync(join(dataDirectory, BILL_FILE_NAME), { throwIfNoEntry: false })?.size);
  if (!hasSettings || stated !== (await digestOf(dataDirectory, paths)))
    throw new CommunityError("COMMUNITY_COPY_DIFFERS");
  // The program that made the copy has not flushed it.
  const places = [BILL_FILE_NAME, ...paths].map((one) => join(dataDirectory, one));
  for (const place of places) await syncFile(place);
  for (const folder of new Set([dirname(dataDirectory), ...places.map(dirname)])) await syncDirectory(folder);
  await removeDurably(path).catch(failed("CLI_FILE_UNWRITABLE", path));
  return true;
}

/** The settings are left out, because the treasurer may edit them at any time. */
async function pathsOf(dataDirectory: string): Promise<readonly string[]> {
  const paths = (await listAccountsFiles(dataDirectory)).map(({ path }) => path);
  return paths.filter((path) => path !== BILL_FILE_NAME && path !== HANDED_OVER_FILE).sort();
}

async function digestOf(dataDirectory: string, paths: readonly string[]): Promise<string> {
  const digest = createHash("sha256");
  for (const path of paths) {
    const place = join(dataDirectory, path);
    digest.update(`\0${path}\0`);
    await createReadStream(place)
      .forEach((piece) => void digest.update(piece))
      .catch(failed("CLI_FILE_UNREADABLE", place));
  }
  return digest.digest("hex");
}

function failed(code: "CLI_FILE_UNREADABLE" | "CLI_FILE_UNWRITABLE", path: string) {
  return (cause: NodeJS.ErrnoException): never => {
    throw new FileError(code, { path, errno: cause.code ?? "" }, cause);
  };
}
