/** Carries out a request of the web UI, which has no privileges. No request can add a login or a key. */

import { rmSync } from "node:fs";
import { basename, join } from "node:path";
import { OWN_KEYS, REMOVED_KEYS, updateKeyFiles } from "../../agent/adapters/systemd/updateKeyFiles.ts";
import { syncDirectory } from "../../agent/files/durableFile.ts";
import type { RemoteAccessRequest, RemoteAccessView } from "../../agent/ports/remoteAccess.ts";
import { isPreparedCard } from "../bootPartition/preparedCard.ts";
import { writeWhole } from "../bootPartition/smallFiles.ts";
import { retireCloudInit } from "./bootPartition.ts";
import { listLogins, removeLogins } from "./logins.ts";
import { applyLoginTimes, endOpening, loginTimes, storeLoginTimes } from "./loginTimes.ts";
import { controlUnit, setEnabled } from "./system.ts";
import { removeTunnelKey, tunnelView } from "./tunnel.ts";
import { keepUpdatesOut } from "./updateLock.ts";

type Change = Exclude<RemoteAccessRequest, "list">;

export const REQUESTS: readonly RemoteAccessRequest[] = [
  "list",
  "always",
  "open",
  "closed",
  "remove-logins",
  "remove-all",
];

/** deploy/deb/files/postinst looks for the words "removed by the household". */
const REMOVED_NOTE =
  "The package's update keys were removed by the household. Delete this file to trust them again.\n";
const UPDATE_TIMER = "edso-update.timer";
const PUBLIC_MODE = 0o644;

/** Returns the access that remains after the request. `root` is the folder that stands for `/`. */
export async function answerRequest(
  root: string,
  request: RemoteAccessRequest,
  nowMs: number,
): Promise<RemoteAccessView> {
  if (request !== "list") await (keepUpdatesOut(root) ? change : changeDuringUpdate)(root, request, nowMs);

  return {
    logins: await listLogins(root, nowMs),
    loginTimes: loginTimes(root, nowMs),
    tunnel: tunnelView(root),
    canRemoveLogins: isPreparedCard(root),
    updateKeys: updateKeyFiles(root).map((path) => basename(path, ".pub")),
  };
}

async function change(root: string, request: Change, nowMs: number): Promise<void> {
  if (isPreparedCard(root)) {
    // cloud-init could otherwise create the account's password and keys again.
    await retireCloudInit(root);

    if (request === "remove-logins" || request === "remove-all") await removeAccess(root, nowMs);
    else await storeLoginTimes(root, request, nowMs).then(() => applyLoginTimes(root, nowMs));
  }
  if (request === "remove-all") await removeUpdateKeys(root);
}

/** Every request but `open` ends support at once. Whatever else it asks for is refused. */
async function changeDuringUpdate(root: string, request: Change, nowMs: number): Promise<void> {
  if (request !== "open" && loginTimes(root, nowMs).untilMs !== undefined) await endOpening(root, nowMs);
  if (request !== "open" && request === loginTimes(root, nowMs).kind) return;

  throw new Error("the logins cannot be changed while a system update installs packages");
}

async function removeAccess(root: string, nowMs: number): Promise<void> {
  // Support ends first, so that no session is left to undo the next steps.
  await storeLoginTimes(root, loginTimes(root, nowMs).kind === "always" ? "always" : "closed", nowMs);
  await applyLoginTimes(root, nowMs);

  await removeTunnelKey(root);
  await removeLogins(root, nowMs);
}

async function removeUpdateKeys(root: string): Promise<void> {
  await writeWhole(join(root, REMOVED_KEYS), REMOVED_NOTE, PUBLIC_MODE);
  for (const path of updateKeyFiles(root)) rmSync(path);
  await syncDirectory(join(root, OWN_KEYS));

  // The gateway would otherwise call the installer's server every day, and report that it trusts no key.
  setEnabled(root, "disable", UPDATE_TIMER);
  controlUnit(root, "stop", UPDATE_TIMER);
}
