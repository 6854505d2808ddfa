/** Finds the keys that a gateway accepts updates from. The updater, the agent and the web UI must agree on them. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

/** The folder for the keys that come with the package. */
export const PACKAGED_KEYS = "usr/lib/edso/update-keys";
/** The folder for the administrator's keys. */
export const OWN_KEYS = "etc/edso/update-keys";
/**
 * While this file exists, the package's keys are not trusted. Deleting them would not last, because dpkg installs them
 * again. An earlier release takes the file for a damaged key, and so refuses every update.
 */
export const REMOVED_KEYS = `${OWN_KEYS}/removed.pub`;

/** Returns the paths of the trusted keys. `root` is the folder that stands for `/`. */
export function updateKeyFiles(root: string): readonly string[] {
  const marker = join(root, REMOVED_KEYS);
  const folders = existsSync(marker) ? [OWN_KEYS] : [PACKAGED_KEYS, OWN_KEYS];
  return folders.flatMap((folder) => keysIn(join(root, folder))).filter((path) => path !== marker);
}

function keysIn(folder: string): readonly string[] {
  // The folder also counts as missing for a user who may not enter /etc/edso.
  const names = existsSync(folder) ? readdirSync(folder) : [];
  return names
    .filter((name) => name.endsWith(".pub"))
    .sort()
    .map((name) => join(folder, name));
}
