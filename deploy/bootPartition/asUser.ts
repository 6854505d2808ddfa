/**
 * Runs file operations with the permissions of the user that owns the folder, so that a symlink placed there
 * cannot make root access other files.
 */
import { join } from "node:path";
import { textIfAny } from "./smallFiles.ts";

/** The ids of a user and its group. */
export type Owner = { readonly uid: number; readonly gid: number };

/** Looks up a user in the passwd file of the system at `root`. Returns undefined if there is no such user. */
export function ownerIn(root: string, name: string): Owner | undefined {
  const users = (textIfAny(join(root, "etc/passwd")) ?? "").split("\n");
  const [, , uid, gid] = users.find((line) => line.startsWith(`${name}:`))?.split(":") ?? [];
  return uid === undefined || gid === undefined ? undefined : { uid: Number(uid), gid: Number(gid) };
}

/**
 * Runs `work` with the effective user and group of `owner`. The change applies to the whole process until
 * `work` finishes. A process that is not root keeps its own permissions.
 */
export async function asUser<T>({ uid, gid }: Owner, work: () => Promise<T>): Promise<T> {
  if (process.getuid?.() !== 0) return work();
  process.setegid?.(gid);
  process.seteuid?.(uid);
  try {
    return await work();
  } finally {
    process.seteuid?.(0);
    process.setegid?.(0);
  }
}
