/** The steps that a rig with containers takes before it leaves the machine's network. */
import { spawnSync } from "node:child_process";
import { rmSync, symlinkSync } from "node:fs";
import { homedir } from "node:os";
import { join } from "node:path";
import { debianPart } from "../emulated/debianPart.ts";

export const BUILD = {
  architecture: process.arch === "arm64" ? "arm64" : "amd64",
  epochSeconds: 1_700_000_000,
} as const;
const MIRROR = "http://deb.debian.org";

/** Makes `link` point to the archive of a Debian system with systemd and these further packages. */
export async function placeSystem(link: string, more: readonly string[] = []): Promise<void> {
  const packages = ["systemd", "systemd-sysv", "dbus", "passwd", ...more];
  const archive = await debianPart(
    { name: "container", variant: "apt", components: "main", packages, options: [] },
    { ...BUILD, cache: join(homedir(), ".cache/edso/image"), mirror: MIRROR },
  );
  rmSync(link, { force: true });
  symlinkSync(archive, link);
}

/** Runs the rig again with `--inside`, in a network namespace that has only loopback. Returns its exit code. */
export function runInOwnNetwork(args: readonly string[]): number {
  const own = [process.execPath, ...process.execArgv, process.argv[1] ?? "", "--inside", ...args];
  const words = ["--net", "sh", "-c", 'ip link set lo up && exec "$@"', "sh", ...own];
  return spawnSync("unshare", words, { stdio: "inherit" }).status ?? 1;
}
