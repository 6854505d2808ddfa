/** A Debian system in a folder: dpkg installs into it, and programs of either architecture run from it. */
import { execFile } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Architecture } from "../../../deploy/deb/architectures.ts";

const run = promisify(execFile);
/**
 * The maintainer scripts get DPKG_ROOT and run with this machine's tools, because their dependencies are not in the
 * folder.
 */
const DPKG_OPTIONS = ["--force-script-chrootless", "--force-depends", "--force-architecture"];
/** Where Debian's cross packages put the libraries of arm64. */
const ARM64_LIBRARIES = "/usr/aarch64-linux-gnu";
const NODE = "usr/lib/edso/bin/node";

/** Returns the command that runs programs of an architecture on this machine, or null if there is none. */
export function emulatorOf(architecture: Architecture): readonly string[] | null {
  const own = process.arch === "x64" ? "amd64" : process.arch;
  if (architecture === own) return [];
  const emulator = "/usr/bin/qemu-aarch64-static";
  const isComplete =
    existsSync(emulator) &&
    existsSync(join(ARM64_LIBRARIES, "lib/libstdc++.so.6")) &&
    existsSync(join(ARM64_LIBRARIES, "lib/libatomic.so.1"));
  return architecture === "arm64" && isComplete ? [emulator, "-L", ARM64_LIBRARIES] : null;
}

/** A Debian system in a folder. */
export class DebianRoot {
  readonly path: string;

  /** Creates the system in an empty folder. */
  constructor(path: string) {
    this.path = path;
    for (const folder of ["updates", "info", "triggers"])
      mkdirSync(join(path, "var/lib/dpkg", folder), { recursive: true });
    mkdirSync(join(path, "etc"));
    writeFileSync(join(path, "var/lib/dpkg/status"), "");
  }

  /** Runs dpkg on this system, with arguments such as `--install FILE`. */
  async dpkg(...args: readonly string[]): Promise<void> {
    await run("dpkg", [`--root=${this.path}`, ...DPKG_OPTIONS, ...args]);
  }

  /** Runs the installed package's Node, and returns its output. `env` is added to this process's environment. */
  async node(
    architecture: Architecture,
    args: readonly string[],
    env: NodeJS.ProcessEnv = {},
  ): Promise<string> {
    const command = [...(emulatorOf(architecture) ?? []), join(this.path, NODE), ...args];
    const options = { cwd: join(this.path, "usr/lib/edso"), env: { ...process.env, ...env } };
    return (await run(command[0] ?? "", command.slice(1), options)).stdout;
  }

  /** Reads a text file. The path is relative to the system's root. */
  read(path: string): string {
    return readFileSync(join(this.path, path), "utf8");
  }
}
