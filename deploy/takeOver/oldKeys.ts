/** Checks the old keys before a take-over, deletes them afterwards, and explains what to do with keys that remain. */
import { lstatSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { KEY_FILES } from "../../agent/adapters/signer/keyFiles.ts";
import { DeployError } from "../deployError.ts";
import { type Folders, filesIn, isCopy } from "./refusals.ts";

export const REMOVED_KEYS = "removed-keys";

/**
 * Renames the keys first, so that an interruption cannot leave a gateway with only some of them. A full disk or an
 * overlay file system may refuse that.
 *
 * @param start the command that starts the moved gateway
 * @throws DeployError `TAKE_OVER_FILE` if a key cannot be deleted
 */
export async function removeKeys(oldData: string, start: string): Promise<void> {
  const keys = join(oldData, "keys");
  const removed = join(oldData, REMOVED_KEYS);
  const folder = await rename(keys, removed).then(
    () => removed,
    () => keys,
  );
  try {
    await rm(folder, { recursive: true });
  } catch (error) {
    const explanation = {
      what: `the gateway was moved, but old keys remain in ${folder}`,
      why: error instanceof Error ? error.message : String(error),
      next: `remove any mount or attribute that protects that folder, delete it, and run \`${start}\``,
    };
    throw new DeployError("TAKE_OVER_FILE", explanation, error);
  }
}

/**
 * @param start the command that starts the moved gateway
 * @throws DeployError `TAKE_OVER_NO_GATEWAY` if a key is missing, or if an earlier take-over has left renamed keys
 */
export function refuseUnusableKeys({ oldData, state }: Folders, start: string): void {
  const keys = join(oldData, "keys");
  const removed = join(oldData, REMOVED_KEYS);
  const missing = KEY_FILES.filter((name) => !isPresent(join(keys, name)));
  if (missing.length === 0 && filesIn(removed).length === 0) return;
  const refuse = (why: string, next: string) =>
    new DeployError("TAKE_OVER_NO_GATEWAY", { what: `${oldData} cannot be moved`, why, next });
  if (missing.length === 0) {
    throw refuse(
      `an earlier take-over has left keys in ${removed}`,
      `check --root, move that folder elsewhere without changing ${keys}, and run the command again`,
    );
  }
  const remaining = [keys, removed].filter((folder) => filesIn(folder).length > 0);
  if (remaining.length === 0) {
    throw refuse(
      "it has no keys, perhaps because it has already been moved",
      `if so, run \`${start}\`; otherwise specify the folder that was passed to \`edso init\` as --data`,
    );
  }
  if (remaining.every((folder) => isCopy(folder, join(state, "keys")))) {
    throw refuse(
      "an earlier take-over has copied the gateway, but did not finish deleting the old keys",
      `run \`${start}\`, and delete ${remaining.join(" and ")} once the service is running`,
    );
  }
  const ifNowhere = "check --root; if no system has the gateway,";
  if (remaining.includes(removed)) {
    throw refuse(
      `an earlier take-over has left keys in ${removed}, and ${state} does not have all of the old keys`,
      `keep them, and ${ifNowhere} copy the missing keys from there to ${keys}, move ${REMOVED_KEYS} elsewhere, and run the command again`,
    );
  }
  throw refuse(
    `${keys} lacks ${missing.join(" and ")}`,
    `keep the folder, and ${ifNowhere} restore a backup with \`edso restore\`, or set up a new gateway`,
  );
}

/** A link to a disk that is not mounted counts as present, because the copy refuses it and names its target. */
function isPresent(path: string): boolean {
  try {
    lstatSync(path);
    return true;
  } catch {
    return false;
  }
}
