/**
 * Installs a restored gateway in the data directory of a running web UI. The gateway is first restored into a folder
 * of its own. Renaming that folder commits the restore, and its entries are then moved up. systemd starts the agent
 * when the genesis appears, so that file is moved last.
 */

import { existsSync } from "node:fs";
import { mkdir, readdir, rename, rm } from "node:fs/promises";
import { join, resolve } from "node:path";
import { OWNER_DIRECTORY } from "../../config/stored/ownerFiles.ts";
import { renameDurably, syncDirectory } from "../../files/durableFile.ts";
import { makeGatewayOwn } from "../access/makeGatewayOwn.ts";
import { OWNER_PATHS } from "./ownerPaths.ts";

/** Holds the uploaded file and the restored gateway. */
export const RESTORING_DIRECTORY = "restoring";
const GENESIS = "genesis.cbor";
const CONFIG = "edso.yaml";
/** What the wizard may have stored for a home that has joined no street. Without the first, the others are unused. */
const UNJOINED_ENTRIES = [
  CONFIG,
  "enrolment.cbor",
  "display-name",
  "founding",
  "offered-terms.cbor",
  "accepted-terms.cbor",
];

export function restoringPaths(
  dataDirectory: string,
): Readonly<Record<"root" | "upload" | "staged" | "ready", string>> {
  const root = resolve(dataDirectory, RESTORING_DIRECTORY);
  return { root, upload: join(root, "upload"), staged: join(root, "staged"), ready: join(root, "ready") };
}

/** Replaces a gateway that has joined no street with the staged one. */
export async function installStaged(dataDirectory: string): Promise<void> {
  const { staged, ready } = restoringPaths(dataDirectory);
  for (const name of UNJOINED_ENTRIES) await rm(join(dataDirectory, name), { recursive: true, force: true });
  await syncDirectory(dataDirectory);
  await renameDurably(staged, ready);
  await finishRestore(dataDirectory);
}

/** Completes a restore that was committed, and deletes whatever else a restore has left. It can be repeated. */
export async function finishRestore(dataDirectory: string): Promise<void> {
  const { root, ready } = restoringPaths(dataDirectory);
  if (!existsSync(root)) return;
  if (existsSync(ready) && !existsSync(join(dataDirectory, GENESIS))) {
    // The old setup code ends before the keys appear, which it could download.
    await makeGatewayOwn(dataDirectory);

    // The owner's folder also holds the sessions and the audit log, which stay.
    for (const path of OWNER_PATHS.filter((one) => existsSync(join(ready, one)))) {
      await mkdir(join(dataDirectory, OWNER_DIRECTORY), { recursive: true, mode: 0o700 });
      await renameDurably(join(ready, path), join(dataDirectory, path));
    }

    const names = (await readdir(ready)).filter((name) => name !== OWNER_DIRECTORY);
    const last = [CONFIG, GENESIS].filter((name) => names.includes(name));
    for (const name of [...names.filter((one) => !last.includes(one)), ...last]) {
      await rm(join(dataDirectory, name), { recursive: true, force: true });
      await rename(join(ready, name), join(dataDirectory, name));
      await syncDirectory(dataDirectory);
    }
  }
  await rm(root, { recursive: true, force: true });
}
