/** A small file system that stands for a USB stick. It is mounted in a namespace of its own, so nobody else sees it. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";

export type UsbStick = {
  /** The value for `stickDirectory`. The mount point `sda1` stays in it while the stick is pulled out. */
  readonly stickDirectory: string;
  /** The stick's files, whether it is plugged in or not. */
  readonly contents: string;
  plugIn(): void;
  pullOut(): void;
};

/** Runs `use` with a stick that is plugged in. */
export function withUsbStick(kibibytes: number, use: (stick: UsbStick) => Promise<void>): Promise<void> {
  return withTemporaryDirectory(async (directory) => {
    const medium = join(directory, "medium");
    const port = join(directory, "sticks", "sda1");
    for (const path of [medium, port]) mkdirSync(path, { recursive: true });
    const isRoot = process.getuid?.() === 0;
    const script = `mount -t tmpfs -o size=${kibibytes}k stick "$0" && echo ready && exec cat`;
    const holder = spawn(
      "unshare",
      [...(isRoot ? [] : ["--map-root-user"]), "--mount", "sh", "-c", script, medium],
      {
        stdio: ["pipe", "pipe", "inherit"],
      },
    );
    const closed = once(holder, "close");
    if (!(await Promise.race([once(holder.stdout, "data"), closed.then(() => null)])))
      throw new Error("no mount namespace: run it as root");

    const into = [
      "--target",
      `${holder.pid}`,
      "--mount",
      ...(isRoot ? [] : ["--user", "--preserve-credentials"]),
    ];
    const inside = (...command: string[]) => void execFileSync("nsenter", [...into, ...command]);
    const root = `/proc/${holder.pid}/root`;
    const stick = {
      stickDirectory: join(root, directory, "sticks"),
      contents: join(root, medium),
      plugIn: () => inside("mount", "--bind", medium, port),
      pullOut: () => inside("umount", "--lazy", port),
    };
    try {
      stick.plugIn();
      await use(stick);
    } finally {
      holder.stdin.end();
      await closed;
    }
  });
}
