/** What stands beside the raw image in the end: to flash it, or to start it in qemu. */
import { copyFileSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { writeSums } from "../release/signedSums.ts";
import { runTool } from "../runTool.ts";
import { BLOCK_BYTES, blockMapText, freeBlocks, mappedBlocks } from "./blockMap.ts";

/** All that `-M virt` gets beside the card's own parameters. */
const SERIAL_CONSOLE = "console=ttyAMA0";

/**
 * @param image raw
 * @param partitions first bytes of those with ext4, ascending
 * @returns path of the compressed image, with its block map and the checksums beside it; the raw one is gone
 */
export async function publishToFlash(image: string, partitions: readonly number[]): Promise<string> {
  const free = [];
  for (const start of partitions)
    free.push(...freeBlocks(await runTool("dumpe2fs", [`${image}?offset=${start}`]), start / BLOCK_BYTES));
  const bytes = statSync(image).size;
  const mapped = mappedBlocks(bytes / BLOCK_BYTES, free);
  writeFileSync(`${image}.bmap`, blockMapText(image, mapped, bytes));
  const packed = `${image}.zst`;
  await runTool("zstd", ["-12", "--threads=0", "--quiet", "--force", "--rm", image, "-o", packed]);
  const folder = join(packed, "..");
  const names = readdirSync(folder).filter((name) => name.startsWith(basename(image, ".img")));
  writeSums(folder, names);
  return packed;
}

/** @param image raw @param boot folder with kernel and initrd @param root folder of the system, which goes beside it as an archive */
export async function publishToTest(image: string, boot: string, root: string): Promise<void> {
  const folder = join(image, "..");
  for (const name of ["vmlinuz", "initrd"]) copyFileSync(join(boot, name), join(folder, name));
  const append = `${readFileSync(join(boot, "cmdline.txt"), "utf8").trim()} ${SERIAL_CONSOLE}`;
  const start = { disk: basename(image), kernel: "vmlinuz", initrd: "initrd", append };
  writeFileSync(join(folder, "boot.json"), `${JSON.stringify(start, null, 2)}\n`);
  await runTool("tar", [
    "--create",
    "--sort=name",
    "--numeric-owner",
    "--file",
    join(folder, "root.tar"),
    "--directory",
    root,
    ".",
  ]);
}
