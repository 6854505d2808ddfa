/**
 * A copy of this machine's system that dpkg may change. It is an overlay that is discarded when the test ends, and it
 * needs root.
 */
import { type ChildProcess, type StdioOptions, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";

const SIZE_MIB = 512;
/** The rig `debian-13` names the root of another system here. */
const COPIED = process.env.EDSO_TEST_SYSTEM ?? "/";
/** Node may be on a separate filesystem, which an overlay does not include. */
export const NODE_IN_COPY = "/opt/edso-test-node";
const MOUNT = `set -e
mount -t tmpfs -o size=${SIZE_MIB}m tmpfs "$1"
mkdir "$1/upper" "$1/work" "$1/root"
mount -t overlay overlay -o "lowerdir=$3,upperdir=$1/upper,workdir=$1/work" "$1/root"
mount -t proc proc "$1/root/proc"
mount -t tmpfs tmpfs "$1/root/run"
mount --rbind /dev "$1/root/dev"
touch "$1/root${NODE_IN_COPY}"
mount --bind "$2" "$1/root${NODE_IN_COPY}"
echo ready
exec cat`;

/** The result of a command in the copy. */
export type Ended = { readonly exit: number | null; readonly out: string; readonly error: string };

/** A running copy. */
export class SystemCopy {
  readonly #folder: string;
  readonly #holder: ChildProcess;

  private constructor(folder: string, holder: ChildProcess) {
    this.#folder = folder;
    this.#holder = holder;
  }

  /** Starts a copy, or returns what this machine lacks for one. */
  static async start(): Promise<SystemCopy | string> {
    if (process.getuid?.() !== 0) return "mounting an overlay needs root";
    const folder = await mkdtemp(join(tmpdir(), "edso-system-"));
    const args = ["--mount", "--propagation", "private", "sh", "-c", MOUNT, "sh", folder];
    const holder = spawn("unshare", [...args, process.execPath, COPIED], { stdio: ["pipe", "pipe", "pipe"] });
    let why = "";
    holder.stderr.on("data", (text) => {
      why += text;
    });
    const isReady = await Promise.race([
      once(holder.stdout, "data").then(() => true),
      once(holder, "close").then(() => false),
    ]);
    if (isReady) return new SystemCopy(folder, holder);
    await rm(folder, { recursive: true, force: true });
    return `an overlay cannot be mounted: ${why.trim()}`;
  }

  /** Converts a path in the copy to the path by which this process reaches the file. */
  path(path: string): string {
    return `/proc/${this.#holder.pid}/root${this.#folder}/root${path}`;
  }

  has(path: string): boolean {
    return existsSync(this.path(path));
  }

  /** Starts a command in the copy, as the leader of a process group. */
  spawn(...command: readonly string[]): ChildProcess {
    return this.spawnWith(["ignore", "pipe", "pipe"], command);
  }

  spawnWith(stdio: StdioOptions, command: readonly string[]): ChildProcess {
    const inside = [`--mount=/proc/${this.#holder.pid}/ns/mnt`, "chroot", `${this.#folder}/root`, ...command];
    return spawn("nsenter", inside, { stdio, detached: true });
  }

  /** Runs a command in the copy and returns its result. */
  async run(...command: readonly string[]): Promise<Ended> {
    const child = this.spawn(...command);
    const [out, error] = [child.stdout, child.stderr].map((stream) => {
      const chunks: string[] = [];
      stream?.setEncoding("utf8").on("data", (text: string) => void chunks.push(text));
      return chunks;
    });
    const [exit] = await once(child, "close");
    return { exit, out: out?.join("") ?? "", error: error?.join("") ?? "" };
  }

  async stop(): Promise<void> {
    const ended = once(this.#holder, "close");
    this.#holder.stdin?.end();
    await ended;
    await rm(this.#folder, { recursive: true, force: true });
  }
}
