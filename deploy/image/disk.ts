/** The card as a file: partition table, boot partition, root and data; without mounting anything. */
import { closeSync, ftruncateSync, openSync, readdirSync, statSync, writeSync } from "node:fs";
import { join } from "node:path";
import { runTool } from "../runTool.ts";
import {
  imageBytes,
  masterBootRecord,
  type Partition,
  type Partitions,
  partitionsFor,
  ROOT_LABEL,
  SECTOR_BYTES,
} from "./partitions.ts";
import { clampTimes, settleInodes } from "./sameTimes.ts";

const KIBIBYTE = 1024;
/** ext4's own tables and its journal, above what `du` counts. */
const ROOT_OVERHEAD = 1.06;
const ROOT_SPARE_BYTES = 32 * KIBIBYTE * KIBIBYTE;
/** Fixed, so that two builds are equal. The root's is read-only, the data's is no secret. */
const IDS = { root: "ed500001-0000-4000-8000-000000000002", data: "ed500001-0000-4000-8000-000000000003" };
/** A card of 32 GB, too, gets blocks of 4 KiB; ext4 would choose smaller ones for so small a beginning. */
const EXT4 = ["-q", "-F", "-t", "ext4", "-b", "4096", "-I", "256", "-i", "16384", "-m", "1"];

/** A FAT with fewer than 65,525 clusters is no FAT32 for some who read it; at an offset mkfs.vfat would make so few. */
const SECTORS_PER_CLUSTER = "2";

type Run = (program: string, args: readonly string[]) => Promise<void>;

/** What lies on it. */
export type DiskContent = {
  readonly boot: string;
  readonly root: string;
  readonly epochSeconds: number;
};

/** @param content folders of the partitions @param path of the file to write @returns where everything lies on it @throws DeployError `DEPLOY_TOOL` */
export async function writeDisk(
  { boot, root, epochSeconds }: DiskContent,
  path: string,
): Promise<Partitions> {
  for (const folder of [boot, root]) await clampTimes(folder, epochSeconds);
  const usage = await runTool("du", ["--summarize", "--block-size=1K", root]);
  const partitions = partitionsFor(Number.parseInt(usage, 10) * KIBIBYTE * ROOT_OVERHEAD + ROOT_SPARE_BYTES);
  const file = openSync(path, "w");
  ftruncateSync(file, imageBytes(partitions));
  writeSync(file, masterBootRecord(partitions), 0, SECTOR_BYTES, 0);
  closeSync(file);
  const time = String(epochSeconds);
  const env = { ...process.env, TZ: "UTC", SOURCE_DATE_EPOCH: time, E2FSPROGS_FAKE_TIME: time };
  const run: Run = async (program, args) => void (await runTool(program, args, { env }));
  await makeBoot(run, path, partitions.boot, boot);
  await makeExt4(run, path, partitions.root, [
    "-L",
    ROOT_LABEL,
    "-U",
    IDS.root,
    "-O",
    "^has_journal",
    "-d",
    root,
  ]);
  await settleInodes(`${path}?offset=${partitions.root.start}`, epochSeconds, `${path}.inodes`);
  await makeExt4(run, path, partitions.data, ["-L", "edso-data", "-U", IDS.data, "-J", "size=16"]);
  return partitions;
}

async function makeBoot(run: Run, path: string, { start, bytes }: Partition, folder: string): Promise<void> {
  const place = ["--offset", String(start / SECTOR_BYTES), path, String(bytes / KIBIBYTE)];
  await run("mkfs.vfat", ["-F", "32", "-s", SECTORS_PER_CLUSTER, "-n", "EDSO", "--invariant", ...place]);
  const image = ["-i", `${path}@@${start}`];
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" }).sort()) {
    if (statSync(join(folder, name)).isDirectory()) await run("mmd", [...image, `::${name}`]);
    else await run("mcopy", [...image, "-m", join(folder, name), `::${name}`]);
  }
}

async function makeExt4(
  run: Run,
  path: string,
  { start, bytes }: Partition,
  options: readonly string[],
): Promise<void> {
  const place = `offset=${start},hash_seed=${IDS.root},lazy_itable_init=1,nodiscard`;
  await run("mke2fs", [...EXT4, ...options, "-E", place, path, `${bytes / KIBIBYTE}k`]);
}
