/** Copies a gateway's data folder, and the files that its configuration names elsewhere, for a take-over. */
import { existsSync, realpathSync } from "node:fs";
import { cp, lstat, readlink, realpath, rm } from "node:fs/promises";
import { join, relative, sep } from "node:path";
import { DeployError } from "../deployError.ts";
import type { MovedConfig } from "./movedConfig.ts";

type Source = Pick<MovedConfig, "others"> & {
  readonly dataDirectory: string;
  /** The names of the files that stay behind. */
  readonly left: readonly string[];
};

/**
 * Makes the copy in the folder `staged`. It copies a link's target in place of the link, because the service can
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
    filter: async (path) => {
      const name = relative(source, path);
      if (left.includes(name)) return false;
      const stats = await lstat(path);
      if (stats.isSymbolicLink() && name.split(sep)[0] === "keys") await refuseLinkedKey(path);
      return !stats.isSocket();
    },
  });
  for (const [path, name] of others) {
    const namesake = join(source, name);
    if (!existsSync(path)) continue;
    if (existsSync(namesake) && realpathSync(namesake) === realpathSync(path)) continue;
    if (existsSync(join(staged, name))) {
      throw new DeployError("TAKE_OVER_FILE", {
        what: `${path} cannot be copied to the new data folder`,
        why: "the gateway has another file with that name",
        next: "rename one of the two files, and update its name in edso.yaml",
      });
    }
    await cp(path, join(staged, name), { dereference: true });
  }
}

/** Removing the link would leave a second copy of the key behind. */
async function refuseLinkedKey(path: string): Promise<never> {
  throw new DeployError("TAKE_OVER_FILE", {
    what: `${path} cannot be moved to the new data folder`,
    why: `it is a link to ${await readlink(path)}`,
    next: "move the link's target into its place, and run the command again",
  });
}
