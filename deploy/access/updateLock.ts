/** Keeps a change of the logins and a system update apart, because undoing the update would undo that change too. */
import { spawnSync } from "node:child_process";
import { existsSync, openSync } from "node:fs";
import { join } from "node:path";

/** deploy/deb/files/libexec/system-update locks this folder while it runs dpkg. */
export const UPDATE_HOME = "var/lib/edso-update";

/** Shares the update's lock until this process ends. Returns false if an update holds it. */
export function keepUpdatesOut(root: string): boolean {
  const path = join(root, UPDATE_HOME);
  if (!existsSync(path)) return true;

  // The lock belongs to the open folder, and so outlasts the program that has taken it.
  const folder = openSync(path, "r");
  return (
    spawnSync("flock", ["--shared", "--nonblock", "0"], { stdio: [folder, "ignore", "inherit"] }).status === 0
  );
}
