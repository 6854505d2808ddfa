/** Changes the files and units of a system. `root` is the folder that stands for `/`. */

import { execFileSync } from "node:child_process";
import { lstatSync, readFileSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { syncDirectory } from "../../agent/files/durableFile.ts";

/** Decides whether a unit starts at boot. */
export function setEnabled(root: string, verb: "enable" | "disable", unit: string): void {
  execFileSync("systemctl", [...(root === "/" ? [] : [`--root=${root}`]), verb, unit], { stdio: "pipe" });
}

/** Starts, stops or reloads a unit, without waiting for it. It does nothing where systemd is not running. */
export function controlUnit(root: string, verb: string, unit: string): void {
  if (exists(join(root, "run/systemd/system")))
    execFileSync("systemctl", ["--no-block", verb, unit], { stdio: "pipe" });
}

/** `existsSync` would check with root's rights, which do not reach into a home directory without capabilities. */
export function exists(path: string): boolean {
  try {
    return Boolean(lstatSync(path));
  } catch {
    return false;
  }
}

/** Removes a file or a folder durably, if it exists. */
export async function removePath(path: string): Promise<void> {
  if (!exists(path)) return;

  rmSync(path, { recursive: true });
  await syncDirectory(dirname(path));
}

/** Returns the id that the kernel has drawn for this boot. */
export function bootId(): string {
  return readFileSync("/proc/sys/kernel/random/boot_id", "utf8").trim();
}
