/** Builds and caches the guest's disk, and its kernel and initrd. The first of the disk's two partitions is empty. */
import { createHash } from "node:crypto";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  truncateSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";
import { runTool } from "../../../deploy/runTool.ts";
import type { BootFiles } from "../emulated/bootFiles.ts";
import { debianPart, type PartStore } from "../emulated/debianPart.ts";
import { KERNEL, SYSTEM } from "../emulated/recipe.ts";
import { RECIPE, resembleRaspberryPiOs } from "./guestSystem.ts";
import { plainInit, writePlainInitrd } from "./plainInitrd.ts";

const MIB = 2 ** 20;
const BOOT = { startMib: 4, sizeMib: 128 };
const ROOT = { startMib: BOOT.startMib + BOOT.sizeMib, sizeMib: 2048 };
const INIT = plainInit("/dev/vda2");
/** qemu runs no Raspberry Pi firmware, so the kernel gets this line in place of most of cmdline.txt. */
const APPEND = "root=/dev/vda2 rw console=ttyAMA0 loglevel=6";
const LARGE_DRIVERS = /\/kernel\/(sound|drivers\/(gpu|infiniband|media|net\/(ethernet|wireless)))$/;

/** Returns the guest's files, and builds them first unless they are in the cache. */
export async function guestDisk(store: PartStore): Promise<BootFiles> {
  const recipe = JSON.stringify([RECIPE, INIT, APPEND, BOOT, ROOT]);
  const folder = join(store.cache, `pi-os-${createHash("sha256").update(recipe).digest("hex").slice(0, 16)}`);
  if (!existsSync(folder)) {
    console.log(`building ${folder}`);
    mkdirSync(store.cache, { recursive: true });
    const work = mkdtempSync(`${folder}.`);
    try {
      renameSync(await build(store, work), folder);
    } finally {
      rmSync(work, { recursive: true, force: true });
    }
  }
  return {
    disk: join(folder, "disk.img"),
    kernel: join(folder, "vmlinuz"),
    initrd: join(folder, "initrd"),
    append: APPEND,
  };
}

async function build(store: PartStore, work: string): Promise<string> {
  const folderOf = (name: string) => mkdirSync(join(work, name), { recursive: true }) ?? join(work, name);
  const root = folderOf("root");
  const kernel = folderOf("kernel");
  const out = folderOf("out");
  for (const [part, folder] of [
    [SYSTEM, root],
    [KERNEL, kernel],
  ] as const)
    await runTool("tar", [
      "--extract",
      "--numeric-owner",
      "--file",
      await debianPart(part, store),
      "--directory",
      folder,
    ]);
  await resembleRaspberryPiOs(root);
  const modules = "usr/lib/modules";
  const [version = ""] = readdirSync(join(kernel, modules));
  await runTool("depmod", ["--basedir", join(kernel, "usr"), version]);
  cpSync(join(kernel, modules), join(root, modules), {
    recursive: true,
    filter: (path) => !LARGE_DRIVERS.test(path),
  });
  cpSync(join(kernel, `boot/vmlinuz-${version}`), join(out, "vmlinuz"));
  await writePlainInitrd({ kernel, version, work: folderOf("initrd") }, INIT, join(out, "initrd"));
  await writePartitions(join(out, "disk.img"), root);
  return out;
}

async function writePartitions(disk: string, root: string): Promise<void> {
  writeFileSync(disk, "");
  truncateSync(disk, (ROOT.startMib + ROOT.sizeMib) * MIB);
  const table = `${BOOT.startMib}MiB,${BOOT.sizeMib}MiB,c\n${ROOT.startMib}MiB,,83\n`;
  await runTool("sh", ["-c", 'printf %s "$1" | sfdisk --quiet "$2"', "sh", table, disk]);
  const place = ["--offset", String(BOOT.startMib * 2048), disk, String(BOOT.sizeMib * 1024)];
  await runTool("mkfs.vfat", ["-F", "32", "-s", "2", "-n", "bootfs", ...place]);
  const options = [
    "-q",
    "-F",
    "-t",
    "ext4",
    "-L",
    "rootfs",
    "-d",
    root,
    "-E",
    `offset=${ROOT.startMib * MIB},nodiscard`,
  ];
  await runTool("mke2fs", [...options, disk, `${ROOT.sizeMib}m`]);
}
