/** A real filesystem of a few MiB in memory, for tests of what happens when it is full or read-only; needs root. */
import { execFileSync } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** A mounted filesystem. */
export type SmallDisk = {
  readonly directory: string;
  /** Remounts the filesystem as read-only or writable, and keeps its content. */
  readonly setReadOnly: (isReadOnly: boolean) => void;
};

/** Returns the reason why this machine cannot mount a filesystem, or null if it can. */
export async function mountLack(): Promise<string | null> {
  if (process.platform !== "linux") return "tmpfs needs Linux";
  try {
    await withSmallDisk(1, async () => {});
    return null;
  } catch (error) {
    return `mounting a tmpfs needs root and CAP_SYS_ADMIN: ${error instanceof Error ? error.message : error}`;
  }
}

/** Mounts a filesystem, runs `use` on it and unmounts it. */
export async function withSmallDisk<T>(sizeMib: number, use: (disk: SmallDisk) => Promise<T>): Promise<T> {
  const directory = await mkdtemp(join(tmpdir(), "edso-disk-"));
  const run = (command: string, ...given: string[]) => execFileSync(command, given, { stdio: "pipe" });
  try {
    run("mount", "-t", "tmpfs", "-o", `size=${sizeMib}m,mode=0700`, "tmpfs", directory);
    try {
      return await use({
        directory,
        setReadOnly: (isReadOnly) =>
          void run("mount", "-o", `remount,${isReadOnly ? "ro" : "rw"}`, directory),
      });
    } finally {
      run("umount", "-l", directory);
    }
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
}
