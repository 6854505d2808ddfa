/** Builds the initrd, the small system that the kernel starts first, with its drivers and without an init. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runTool } from "../../../deploy/runTool.ts";
import { type CpioEntry, cpioArchive } from "./cpio.ts";
import { modulesFor } from "./kernelModules.ts";

/** The mount points that init uses, and the folders where the kernel looks for modprobe. */
const FOLDERS = "data dev image proc run sys usr usr/bin usr/lib usr/sbin whole".split(" ");
const LINKS = [
  ["bin", "usr/bin"],
  ["lib", "usr/lib"],
  ["sbin", "usr/sbin"],
];
/** The commands that init runs, apart from shell built-ins. */
const COMMANDS =
  "cat chroot find findfs mkdir modprobe mount reboot sh sleep sort switch_root umount xargs".split(" ");

/** The inputs for the initrd. */
export type InitrdSource = {
  /** The folder with Debian's kernel, busybox and e2fsck, after depmod has run. */
  readonly kernel: string;
  /** The kernel version, which is also the name of its modules folder. */
  readonly version: string;
  /** An empty folder for intermediate files. */
  readonly work: string;
};

/**
 * Builds the initrd and writes it to `path`.
 *
 * @throws DeployError `DEPLOY_TOOL`
 */
export async function writeInitrd({ kernel, version, work }: InitrdSource, path: string): Promise<void> {
  const modules = `usr/lib/modules/${version}`;
  const paths = modulesFor(readFileSync(join(kernel, modules, "modules.dep"), "utf8"));
  for (const name of [...paths, "modules.order", "modules.builtin", "modules.builtin.modinfo"]) {
    mkdirSync(dirname(join(work, modules, name)), { recursive: true });
    cpSync(join(kernel, modules, name), join(work, modules, name));
  }
  // busybox cannot load compressed modules.
  const packed = paths.filter((name) => name.endsWith(".xz"));
  if (packed.length > 0) await runTool("xz", ["--decompress", ...packed], { cwd: join(work, modules) });
  await runTool("depmod", ["--basedir", join(work, "usr"), version]);
  const archive = `${path}.cpio`;
  writeFileSync(archive, cpioArchive([...programs(kernel), ...treeBelow(work, "usr/lib/modules")]));
  await runTool("zstd", ["-19", "--single-thread", "--quiet", "--force", "--rm", archive, "-o", path]);
}

function programs(kernel: string): readonly CpioEntry[] {
  const file = (name: string, from: string): CpioEntry => ({
    name,
    kind: "file",
    content: readFileSync(from),
  });
  return [
    ...FOLDERS.map((name): CpioEntry => ({ name, kind: "folder" })),
    ...LINKS.map(([name = "", content = ""]): CpioEntry => ({ name, kind: "link", content })),
    ...COMMANDS.map((name): CpioEntry => ({ name: `usr/bin/${name}`, kind: "link", content: "busybox" })),
    { name: "usr/sbin/modprobe", kind: "link", content: "../bin/busybox" },
    file("usr/bin/busybox", join(kernel, "usr/bin/busybox")),
    file("usr/sbin/e2fsck", join(kernel, "usr/sbin/e2fsck.static")),
  ];
}

function treeBelow(root: string, name: string): readonly CpioEntry[] {
  const entries = readdirSync(join(root, name), { withFileTypes: true });
  const sorted = entries.sort((left, right) => (left.name < right.name ? -1 : 1));
  return [
    { name, kind: "folder" },
    ...sorted.flatMap((entry) => {
      const path = `${name}/${entry.name}`;
      return entry.isDirectory()
        ? treeBelow(root, path)
        : [{ name: path, kind: "file" as const, content: readFileSync(join(root, path)) }];
    }),
  ];
}
