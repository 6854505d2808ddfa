/** Mounts ext4 on a recorded disk, through a FUSE file and a loop device. It needs root. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, openSync } from "node:fs";
import { mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { isRunning } from "../../support/processes/isRunning.ts";
import type { CutOrder, DeviceReport, DeviceSpec } from "./device.ts";

const run = promisify(execFile);
const DEVICE_MODULE = join(import.meta.dirname, "device.ts");
/** This holds three gateways with their preallocated journals, plus the free space that they need to vote. */
const DISK_BYTES = 268_435_456;
/** The time allowed for a cut in addition to its own limit. */
const CUT_LIMIT_MS = 30_000;
/**
 * The options of mount(8) for a file system whose root is one file.
 *
 * @source kernel documentation, filesystems/fuse
 */
const FUSE_OPTIONS = "fd=3,rootmode=100600,user_id=0,group_id=0,default_permissions";

/** The device's report of a cut. */
export type MadeCut = Extract<DeviceReport, { kind: "cut" }>;

/** Owns one mounted recorded disk. */
export class RecordedDevice {
  readonly mountPoint: string;
  readonly #child: ChildProcess;
  readonly #file: string;
  readonly #loop: string;

  private constructor(child: ChildProcess, file: string, loop: string, mountPoint: string) {
    this.#child = child;
    this.#file = file;
    this.#loop = loop;
    this.mountPoint = mountPoint;
  }

  /**
   * Mounts a recorded disk.
   *
   * @param directory holds the mount points, and is created if absent
   * @param imagePath the initial content, or null for a new file system
   * @param seed determines how long flushes take
   */
  static async start(directory: string, imagePath: string | null, seed: number): Promise<RecordedDevice> {
    const file = join(directory, "disk");
    const mountPoint = join(directory, "mnt");
    await mkdir(mountPoint, { recursive: true });
    await writeFile(file, "");
    const child = await serve(file, { sizeBytes: DISK_BYTES, imagePath, seed });
    const loop = (await run("losetup", ["--find", "--show", file])).stdout.trim();
    if (imagePath === null)
      await run("mkfs.ext4", [
        "-q",
        "-b",
        "4096",
        "-E",
        "lazy_itable_init=0,lazy_journal_init=0,nodiscard",
        loop,
      ]);
    await run("mount", ["-t", "ext4", loop, mountPoint]);
    return new RecordedDevice(child, file, loop, mountPoint);
  }

  /** Requests a cut, and returns its report once the image is written. The device keeps running. */
  cut(order: Omit<CutOrder, "kind">): Promise<MadeCut> {
    return new Promise((resolve, reject) => {
      const limitMs = order.latestMs + CUT_LIMIT_MS;
      const timer = setTimeout(() => reject(new Error(`no cut within ${limitMs} ms`)), limitMs);
      this.#child.once("message", (report: DeviceReport) => {
        clearTimeout(timer);
        if (report.kind === "cut") resolve(report);
        else reject(new Error(`the device told ${report.kind}`));
      });
      this.#child.send({ kind: "cut", ...order } satisfies CutOrder);
    });
  }

  /** Unmounts everything. No process may have a file open on the disk. */
  async stop(): Promise<void> {
    const ended = isRunning(this.#child) ? once(this.#child, "exit") : Promise.resolve();
    await quietly("umount", [this.mountPoint]);
    await quietly("losetup", ["--detach", this.#loop]);
    // A loop device may release its file a moment after it was detached.
    await quietly("umount", ["--lazy", this.#file]);
    const killer = setTimeout(() => this.#child.kill("SIGKILL"), 5_000);
    await ended;
    clearTimeout(killer);
  }
}

/** Runs a cleanup step and ignores its failure, so that the remaining steps still run. */
async function quietly(command: string, args: readonly string[]): Promise<void> {
  await run(command, [...args]).catch((error: Error) => {
    process.stderr.write(`powercut: ${command}: ${error.message.trim()}\n`);
  });
}

async function serve(file: string, spec: DeviceSpec): Promise<ChildProcess> {
  const fuse = openSync("/dev/fuse", "r+");
  try {
    const mounting = spawn("mount", ["-i", "-t", "fuse", "-o", FUSE_OPTIONS, "edso-powercut", file], {
      stdio: ["ignore", "ignore", "inherit", fuse],
    });
    const child = spawn(process.execPath, ["--import", "tsx", DEVICE_MODULE, JSON.stringify(spec)], {
      stdio: ["ignore", "inherit", "inherit", fuse, "ipc"],
      detached: true,
    });
    const [[code], [report]] = (await Promise.all([once(mounting, "exit"), once(child, "message")])) as [
      [number | null],
      [DeviceReport],
    ];
    if (code !== 0) throw new Error(`mounting a FUSE file failed with ${code}`);
    if (report.kind !== "serving") throw new Error(`the device told ${report.kind}`);
    return child;
  } finally {
    closeSync(fuse);
  }
}
