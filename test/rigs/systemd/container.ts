/** A Debian system whose own systemd runs in a container. It shares the rig's network namespace, or joins a bridge in it. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, readdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import { rm } from "node:fs/promises";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { eventually } from "../../support/base/until.ts";
import { isRunning } from "../../support/processes/isRunning.ts";

/** The container gets a control group below the rig's own, and sees it as the root. */
const BOOT = `echo $$ >"$1/cgroup.procs" && exec unshare --mount-proc --cgroup --pid --fork sh -c '
mount -t cgroup2 none /sys/fs/cgroup && mount -t tmpfs none /run &&
exec systemd-nspawn --quiet --boot --keep-unit --register=no --console=passive --resolv-conf=off --link-journal=no \\
  --capability=CAP_NET_ADMIN --system-call-filter=bpf --directory="$0" $1' "$2" "$3"`;
const BOOT_WAIT = { limitMs: 90_000, everyMs: 500 };
const run = promisify(execFile);

/** A place on a bridge of the rig. The address is in a network of /24. */
export type Link = { readonly bridge: string; readonly address: string };

export class Container {
  readonly #link: Link | undefined;
  readonly #root: string;
  readonly #group: string;
  #nspawn: ChildProcess | null = null;
  #init = "";

  private constructor(root: string, link: Link | undefined) {
    this.#link = link;
    this.#root = root;
    const mount = /^\S+ (\S+) cgroup2 /m.exec(readFileSync("/proc/mounts", "utf8"))?.[1] ?? "/sys/fs/cgroup";
    const own = /^0::(.*)$/m.exec(readFileSync("/proc/self/cgroup", "utf8"))?.[1] ?? "/";
    this.#group = join(mount, own, `edso-rig-${process.pid}-${basename(root)}`);
  }

  /** Unpacks a system into the new folder `root`, and boots it. */
  static async create(archive: string, root: string, link?: Link): Promise<Container> {
    mkdirSync(root);
    await run("tar", ["--extract", "--file", archive, "--directory", root]);
    // This file tells edso that a time server has set the clock, which the container shares with its host.
    writeFileSync(join(root, "etc/tmpfiles.d/clock.conf"), "f /run/systemd/timesync/synchronized\n");
    if (link !== undefined) writeFileSync(join(root, "etc/hostname"), `${basename(root)}\n`);
    const container = new Container(root, link);
    await container.boot().catch(async (error) => {
      await container.destroy();
      throw error;
    });
    return container;
  }

  /** Returns the path by which the rig reaches a file on the container's disk. */
  path(inside: string): string {
    return join(this.#root, inside);
  }

  async boot(): Promise<void> {
    mkdirSync(this.#group);
    const network = this.#link === undefined ? "" : `--network-bridge=${this.#link.bridge}`;
    const nspawn = spawn("sh", ["-c", BOOT, "sh", this.#group, this.#root, network], {
      stdio: ["ignore", "ignore", "inherit"],
    });
    this.#nspawn = nspawn;
    const isUp = async () => {
      if (!isRunning(nspawn)) return true;
      this.#init =
        readFileSync(join(this.#group, "payload/init.scope/cgroup.procs"), "utf8").split("\n")[0] ?? "";
      return /running|degraded/.test(await this.sh("systemctl is-system-running || true").catch(() => ""));
    };
    await eventually("the container has booted", isUp, BOOT_WAIT);
    if (!isRunning(nspawn))
      throw new Error(`systemd-nspawn ended with ${nspawn.exitCode ?? nspawn.signalCode}`);
    if (this.#link === undefined) return;
    const configure =
      'ip address add "$0/24" dev host0 && ip link set host0 up && ip route add default dev host0';
    await run("nsenter", ["--target", this.#init, "--net", "sh", "-c", configure, this.#link.address]);
  }

  /** Runs a script as root, and returns its output. */
  async sh(script: string): Promise<string> {
    const env = { PATH: "/usr/sbin:/usr/bin" };
    // A process whose control group the container cannot see must not talk to its systemd.
    const enter = `echo $$ >"$1/payload/init.scope/cgroup.procs" && exec nsenter --target "$2" --all sh -ec "$3"`;
    return (await run("sh", ["-c", enter, "sh", this.#group, this.#init, script], { env })).stdout.trim();
  }

  /** Ends every process at once. Unlike a power cut, this loses nothing that the kernel has not yet written. */
  async kill(): Promise<void> {
    const nspawn = this.#nspawn;
    if (nspawn === null) return;
    this.#nspawn = null;
    const ended = isRunning(nspawn) ? once(nspawn, "exit") : null;
    writeFileSync(join(this.#group, "cgroup.kill"), "1");
    await ended;
    const isEmpty = async () =>
      readFileSync(join(this.#group, "cgroup.events"), "utf8").includes("populated 0");
    await eventually("the container has stopped", isEmpty, BOOT_WAIT);
    removeGroup(this.#group);
  }

  async destroy(): Promise<void> {
    await this.kill();
    await rm(this.#root, { recursive: true, force: true });
  }
}

function removeGroup(group: string): void {
  for (const entry of readdirSync(group, { withFileTypes: true }))
    if (entry.isDirectory()) removeGroup(join(group, entry.name));
  rmdirSync(group);
}
