/** What the rigs share that run the Debian package in a guest without a network card. */
import { mkdir, mkdtemp, rm } from "node:fs/promises";
import { homedir, tmpdir } from "node:os";
import { join } from "node:path";
import type { Architecture } from "../../../deploy/deb/architectures.ts";
import { buildDeb, bundlePrograms } from "../../../deploy/deb/buildDeb.ts";
import { runTool } from "../../../deploy/runTool.ts";
import { leftOut, parseFlags, type Totals } from "../rig.ts";
import { debianPart } from "./debianPart.ts";
import { Notes } from "./notes.ts";
import { endOnSignal } from "./ownProcesses.ts";
import type { DebianPart } from "./recipe.ts";

/** The files of one run. `system` is the folder that the Debian packages were unpacked to. */
export type Workbench = {
  readonly directory: string;
  readonly system: string;
  readonly deb: string;
  /** Unpacks further packages to a folder of their own, and returns it. */
  unpack(part: DebianPart): Promise<string>;
};

/** One such rig. */
export type PackageRig = {
  readonly name: string;
  readonly architecture: Architecture;
  readonly part: DebianPart;
  readonly check: (workbench: Workbench, notes: Notes) => Promise<void>;
};

type Options = { readonly deb?: string; readonly cache: string; readonly mirror: string };

const FLAGS = {
  deb: { type: "string" },
  cache: { type: "string", default: join(homedir(), ".cache/edso/image") },
  mirror: { type: "string", default: "http://deb.debian.org" },
} as const;

/** Returns the rig's command line and its run, for `runRig`. */
export function packageRig(rig: PackageRig) {
  const usage = `npm run rig -- ${rig.name}
  --deb FILE     the package for ${rig.architecture}; by default it is built
  --cache DIR    of Debian's packages; default ~/.cache/edso/image
  --mirror URL   of Debian, if its packages are not in the cache`;
  const read = (args: readonly string[]): Options => parseFlags({ args: [...args], options: FLAGS }).values;
  return { name: rig.name, usage, read, run: (options: Options) => run(rig, options) };
}

/** Writes a folder to a new ext4 disk, and returns qemu's arguments for it. It keeps every acknowledged write. */
export async function diskOf(folder: string, sizeMib: number): Promise<readonly string[]> {
  const path = `${folder}.img`;
  await runTool("mke2fs", ["-q", "-t", "ext4", "-b", "4096", "-d", folder, path, `${sizeMib}m`]);
  return ["-drive", `if=none,id=card,format=raw,file=${path}`, "-device", "virtio-blk-pci,drive=card"];
}

async function run(rig: PackageRig, options: Options): Promise<Totals | number> {
  if (process.getuid?.() !== 0) return leftOut(`the rig ${rig.name}`, "it needs root to unpack Debian");
  endOnSignal();
  const directory = await mkdtemp(join(tmpdir(), `edso-${rig.name}-`));
  const notes = new Notes((line) => console.log(line));
  notes.begin(rig.name);
  try {
    const common = { architecture: rig.architecture, epochSeconds: Math.floor(Date.now() / 1000) };
    const unpack = async (part: DebianPart) => {
      const archive = await debianPart(part, { ...common, cache: options.cache, mirror: options.mirror });
      const folder = join(directory, part.name);
      await mkdir(folder);
      await runTool("tar", ["--extract", "--numeric-owner", "--file", archive, "--directory", folder]);
      return folder;
    };
    const system = await unpack(rig.part);
    if (options.deb === undefined) await bundlePrograms();
    const deb = options.deb ?? (await buildDeb({ ...common, compression: "gzip", out: directory })).path;
    await rig.check({ directory, system, deb, unpack }, notes);
  } finally {
    await rm(directory, { recursive: true, force: true });
  }
  return notes.totals;
}
