/** Copies a gateway's data folder, and the files that its configuration names elsewhere, for a take-over. */
import { existsSync, realpathSync } from "node:fs";
import { cp, lstat, readlink, realpath, rm, stat, symlink } from "node:fs/promises";
import { dirname, join, relative, resolve, sep } from "node:path";
import { SITE_ADMIN_KEYS } from "../../agent/config/stored/siteFiles.ts";
import { DeployError } from "../deployError.ts";
import type { MovedConfig } from "./movedConfig.ts";
import { isWithin, realPlace } from "./paths.ts";

type Source = Pick<MovedConfig, "others"> & {
  readonly dataDirectory: string;
  /** The names of the files that stay behind. */
  readonly left: readonly string[];
};

/**
 * Makes the copy in the folder `staged`. It copies linked files and folders in place of their links, because the service can
 * write only to its own folder.
 *
 * @throws DeployError `TAKE_OVER_FILE`
 */
export async function copyState({ dataDirectory, left, others }: Source, staged: string): Promise<void> {
  const source = await realpath(dataDirectory);
  await rm(staged, { recursive: true, force: true });
  await cp(source, staged, {
    recursive: true,
    preserveTimestamps: true,
    dereference: true,
    filter: async (path, copy) => {
      const name = relative(source, path);
      if (left.includes(name)) return false;
      const stats = await lstat(path);
      if (!stats.isSymbolicLink()) return !stats.isSocket();
      const [top] = name.split(sep);
      if (top === "keys") await refuseLinkedKey(path);
      const written = await readlink(path);
      const target = realPlace(resolve(dirname(path), written));
      // A GridAdmin who has put the keys elsewhere keeps them off the gateway on purpose.
      if (top === SITE_ADMIN_KEYS && !isWithin(target, source)) await symlink(target, copy);
      else if (await leadsToData(path, source)) return true;
      else await symlink(written, copy);
      return false;
    },
  });
  for (const [path, name] of others) {
    const namesake = join(source, name);
    const exists = existsSync(path);
    if (exists && existsSync(namesake) && realpathSync(namesake) === realpathSync(path)) continue;
    if (existsSync(join(staged, name))) {
      throw new DeployError("TAKE_OVER_FILE", {
        what: `${path} cannot be copied to the new data folder`,
        why: "the gateway has another file with that name",
        next: "rename one of the two files, and update its name in edso.yaml",
      });
    }
    if (exists) await cp(path, join(staged, name), { dereference: true });
  }
}

/** Returns false for a link to nothing, to a device or a socket, or to a folder through which the copy has come. */
async function leadsToData(link: string, source: string): Promise<boolean> {
  if (!existsSync(link)) return false;
  const stats = await stat(link);
  if (!stats.isDirectory()) return stats.isFile();
  const target = await realpath(link);
  for (let passed = link; passed !== source; passed = dirname(passed))
    if (isWithin(await realpath(dirname(passed)), target)) return false;
  return true;
}

/** Removing the link would leave a second copy of the key behind. */
async function refuseLinkedKey(path: string): Promise<never> {
  throw new DeployError("TAKE_OVER_FILE", {
    what: `${path} cannot be moved to the new data folder`,
    why: `it is a link to ${await readlink(path)}`,
    next: "move the link's target into its place, and run the command again",
  });
}
