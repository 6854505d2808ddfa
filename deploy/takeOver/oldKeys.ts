/** Deletes the keys that a take-over has copied, and explains what to do with keys that remain. */
import { existsSync, readdirSync } from "node:fs";
import { rename, rm } from "node:fs/promises";
import { join } from "node:path";
import { DeployError } from "../deployError.ts";
import { type Folders, isCopy } from "./refusals.ts";

const REMOVED_KEYS = "removed-keys";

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

/** @throws DeployError `TAKE_OVER_NO_GATEWAY` if an earlier take-over has renamed the keys and not deleted them */
export function refuseRenamedKeys({ oldData, state }: Folders): void {
  const removed = join(oldData, REMOVED_KEYS);
  if (!existsSync(removed) || readdirSync(removed).length === 0) return;
  throw new DeployError("TAKE_OVER_NO_GATEWAY", {
    what: `${oldData} has already been moved`,
    why: "the take-over did not finish deleting the old keys",
    next: isCopy(removed, join(state, "keys"))
      ? `start the service, and delete ${removed} once it is running`
      : `keep ${removed}, because ${state} lacks these keys, and check --root; if no system has the gateway, rename that folder to keys and run the command again`,
  });
}
