/** Checks the old keys before a take-over, deletes them afterwards, and explains what to do with keys that remain. */
import { existsSync, readdirSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { KEY_FILES } from "../../agent/adapters/signer/keyFiles.ts";
import { DeployError } from "../deployError.ts";
import { type Folders, isCopy } from "./refusals.ts";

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
  // The user may have copied the keys of an interrupted take-over back.
  if (existsSync(removed) && isCopy(removed, keys)) await deleteKeys(removed, start);
  const folder = await rename(keys, removed).then(
    () => removed,
    () => keys,
  );
  await deleteKeys(folder, start);
}

async function deleteKeys(folder: string, start: string): Promise<void> {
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
 * @throws DeployError `TAKE_OVER_NO_GATEWAY` unless the old folder has all of a gateway's keys
 */
export function refuseMissingKeys({ oldData, state }: Folders, start: string): void {
  const keys = join(oldData, "keys");
  const missing = KEY_FILES.filter((name) => !existsSync(join(keys, name)));
  if (missing.length === 0) return;
  const removed = join(oldData, REMOVED_KEYS);
  const left = [keys, removed].find((folder) => existsSync(folder) && readdirSync(folder).length > 0);
  const refuse = (why: string, next: string) =>
    new DeployError("TAKE_OVER_NO_GATEWAY", { what: `${oldData} does not contain a gateway`, why, next });
  if (left === undefined) {
    throw refuse(
      "it has no keys, perhaps because it has already been moved",
      `if so, run \`${start}\`; otherwise specify the folder that was passed to \`edso init\` as --data`,
    );
  }
  const interrupted = "an earlier take-over did not finish deleting the old keys";
  if (isCopy(left, join(state, "keys")))
    throw refuse(interrupted, `run \`${start}\`, and delete ${left} once the service is running`);
  if (left === keys) {
    throw refuse(
      `${keys} lacks ${missing.join(" and ")}`,
      "keep the folder, and restore a backup of the gateway with `edso restore`",
    );
  }
  throw refuse(
    interrupted,
    `keep ${removed}, because ${state} lacks these keys, and check --root; if no system has the gateway, rename that folder to keys and run the command again`,
  );
}
