/** The checks that stop a take-over before it can do harm. */
import { accessSync, constants, existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { connect } from "node:net";
import { join, relative } from "node:path";
import { CODES } from "../../agent/codes/codes.ts";
import type { Config } from "../../agent/config/settings/schema.ts";
import { UNCONFIGURED_ENTRIES } from "../../agent/config/stored/unconfiguredEntries.ts";
import { DeployError } from "../deployError.ts";
import { brokenLinkIn, isWithin, realPlace } from "./paths.ts";

/** The gateway's present data folder, and the real path of the service's. */
export type Folders = { readonly oldData: string; readonly state: string };

/** @source proc_pid_mountinfo(5) */
const MOUNT_POINT_FIELD = 4;
const USE_BACKUP = "move the gateway with `edso backup --full` and `edso restore` instead";

/**
 * Refuses to overwrite an existing gateway. A `configFile` that already has the new `text` is accepted, because a
 * take-over that a power cut interrupted may have written it.
 *
 * @param start the command that starts the moved gateway
 * @throws DeployError `TAKE_OVER_TAKEN`
 */
export function refuseTaken(
  { oldData, state }: Folders,
  configFile: string,
  text: string,
  start: string,
): void {
  const hasState =
    existsSync(state) && readdirSync(state).some((name) => !UNCONFIGURED_ENTRIES.includes(name));
  if (!hasState && (!existsSync(configFile) || readFileSync(configFile, "utf8") === text)) return;
  const { what, next } = CODES.TAKE_OVER_TAKEN;
  if (isCopy(join(oldData, "keys"), join(state, "keys"))) {
    throw new DeployError("TAKE_OVER_TAKEN", {
      what,
      why: `${state} has the same keys, perhaps because an earlier take-over was interrupted`,
      next: `start the service with \`${start}\`, or the old copy if it has run since then, and delete the other copy's keys once it is running`,
    });
  }
  const why = hasState ? `${state} is not empty` : `${configFile} already exists`;
  throw new DeployError("TAKE_OVER_TAKEN", { what, why, next });
}

/**
 * Refuses to delete keys that the service lacks. The lock does not keep out a run in another network namespace.
 *
 * @throws DeployError `TAKE_OVER_FILE`
 */
export function refuseUncopiedKeys({ oldData, state }: Folders): void {
  if (isCopy(join(oldData, "keys"), join(state, "keys"))) return;
  throw new DeployError("TAKE_OVER_FILE", {
    what: `the keys in ${state} differ from those in ${oldData}, which is unchanged`,
    why: "another program wrote to one of the folders during the take-over",
    next: `move the files of ${state} elsewhere, and run the command again`,
  });
}

/** Returns true if `copy` has its own copy of every file of `folder`. */
export function isCopy(folder: string, copy: string): boolean {
  const files = filesIn(folder);
  return files.length > 0 && files.every((file) => isCopiedFile(file, join(copy, relative(folder, file))));
}

/** Returns the paths of all files below `folder`, and none if it is not a folder. */
export function filesIn(folder: string): readonly string[] {
  if (!statSync(folder, { throwIfNoEntry: false })?.isDirectory()) return [];

  // A recursive `readdir` would follow links.
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    const path = join(folder, entry.name);
    if (entry.isDirectory()) return filesIn(path);
    return entry.isFile() ? [path] : [];
  });
}

/** A link or a bind mount can give one file two paths, and deleting one of them would then lose it. */
function isCopiedFile(file: string, copy: string): boolean {
  if (!existsSync(copy)) return false;
  const one = statSync(file);
  const other = statSync(copy);
  const isOneFile = one.dev === other.dev && one.ino === other.ino;
  return !isOneFile && readFileSync(file).equals(readFileSync(copy));
}

/**
 * Refuses `folders`, given by their real paths, that the system at `root` would not see when it runs.
 *
 * @throws DeployError `TAKE_OVER_FILE`
 */
export function refuseUnseen(folders: readonly string[], root: string): void {
  const what = `the service in ${root} would not find the gateway`;
  const broken = folders.map(brokenLinkIn).find((link) => link !== null);
  if (broken !== undefined) {
    const why = `${broken} is a link to a folder that does not exist here`;
    throw new DeployError("TAKE_OVER_FILE", { what, why, next: USE_BACKUP });
  }
  const outside = folders.find((folder) => !isWithin(folder, realPlace(root)));
  if (outside !== undefined) {
    const why = `a link leads to ${outside}, which is outside that system`;
    throw new DeployError("TAKE_OVER_FILE", { what, why, next: USE_BACKUP });
  }
}

/**
 * Refuses keys that cannot be removed afterwards, a folder of the service that a rename cannot replace, and a gateway
 * that the copy in `staged` would overwrite.
 *
 * @throws DeployError `TAKE_OVER_FILE`
 */
export function refuseImmovable({ oldData, state }: Folders, staged: string): void {
  try {
    for (const folder of [oldData, join(oldData, "keys")]) accessSync(folder, constants.W_OK);
  } catch {
    throw new DeployError("TAKE_OVER_FILE", {
      what: `the keys cannot be removed from ${oldData}`,
      why: "they are on a read-only disk",
      next: "mount the disk for writing, and run the command again",
    });
  }
  const source = realPlace(oldData);
  if (isWithin(source, realPlace(staged))) {
    throw new DeployError("TAKE_OVER_FILE", {
      what: `${oldData} cannot be moved`,
      why: `the command replaces ${staged} with its own copy`,
      next: "move the gateway's folder elsewhere, and run the command again",
    });
  }
  const mounted = [state, join(source, "keys")].find(isMountPoint);
  if (mounted === undefined) return;
  throw new DeployError("TAKE_OVER_FILE", {
    what: `${mounted} cannot be removed`,
    why: "it is a mount point",
    next: USE_BACKUP,
  });
}

/** The kernel writes white space and backslashes in a mount point's path as octal numbers. */
function isMountPoint(path: string): boolean {
  const escaped = path.replace(
    /[ \t\n\\]/g,
    (sign) => `\\${sign.charCodeAt(0).toString(8).padStart(3, "0")}`,
  );
  const mounts = readFileSync("/proc/self/mountinfo", "utf8").split("\n");
  return mounts.some((line) => line.split(" ")[MOUNT_POINT_FIELD] === escaped);
}

/** @throws DeployError `TAKE_OVER_RUNNING` if the gateway's agent responds */
export async function refuseRunning({ api }: Config, folder: string): Promise<void> {
  const isRunning = await new Promise<boolean>((resolved) => {
    const socket = connect(api.socket);
    socket.once("connect", () => resolved(true)).once("error", () => resolved(false));
    socket.once("connect", () => socket.destroy());
  });
  if (!isRunning) return;
  throw new DeployError("TAKE_OVER_RUNNING", {
    what: `an agent is still running from ${folder}`,
    why: `it responds on ${api.socket}, and two agents with the same keys would sign contradictory messages`,
    next: CODES.TAKE_OVER_RUNNING.next,
  });
}
