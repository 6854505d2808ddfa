/** Copies a gateway's data folder, and the files that its configuration names elsewhere, for a take-over. */
import { existsSync } from "node:fs";
import { cp, lstat, readlink, realpath, rm } from "node:fs/promises";
import { dirname, isAbsolute, join, relative, sep } from "node:path";
import { DeployError } from "../deployError.ts";
import type { MovedConfig } from "./movedConfig.ts";

/**
 * Makes the copy in the folder `staged`. If `dataDirectory` is a link, it copies the folder that the link names.
 *
 * @param left the names of the files that stay behind
 * @throws DeployError `TAKE_OVER_FILE`
 */
export async function copyState(
  dataDirectory: string,
  left: readonly string[],
  { others }: MovedConfig,
  staged: string,
): Promise<void> {
  const source = await realpath(dataDirectory);
  await rm(staged, { recursive: true, force: true });
  await cp(source, staged, {
    recursive: true,
    preserveTimestamps: true,
    verbatimSymlinks: true,
    filter: async (path) => {
      const name = relative(source, path);
      if (left.includes(name)) return false;
      const stats = await lstat(path);
      if (stats.isSymbolicLink()) checkLink(source, name, await readlink(path));
      return !stats.isSocket();
    },
  });
  for (const [path, name] of others) {
    const target = join(staged, name);
    if (!existsSync(path)) continue;
    if (existsSync(target)) {
      throw new DeployError("TAKE_OVER_FILE", {
        what: `${path} cannot be copied to the new data folder`,
        why: `${dataDirectory} already has a file with that name`,
        next: "rename one of the two files, and update its name in edso.yaml",
      });
    }
    await cp(path, target, { dereference: true });
  }
}

/** Refuses a link to keys, which would stay behind, and a link that would lead elsewhere after the move. */
function checkLink(source: string, name: string, target: string): void {
  const startsWith = (path: string, first: string) => path.split(sep)[0] === first;
  const leavesFolder = !isAbsolute(target) && startsWith(join(dirname(name), target), "..");
  if (!startsWith(name, "keys") && !leavesFolder) return;
  throw new DeployError("TAKE_OVER_FILE", {
    what: `${join(source, name)} cannot be moved to the new data folder`,
    why: `it is a link to ${target}`,
    next: "move the link's target into its place, and run the command again",
  });
}
