/** Writes the files that accompany the raw image, either for flashing it or for booting it in qemu. */
import { copyFileSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { writeSums } from "../release/signedSums.ts";
import { runTool } from "../runTool.ts";
import { BLOCK_BYTES, blockMapText, freeBlocks, mappedBlocks } from "./blockMap.ts";
import { digestOf, type Publication, writeOsList } from "./osList.ts";

/** The only kernel parameter that qemu's `-M virt` needs in addition to those on the card. */
const SERIAL_CONSOLE = "console=ttyAMA0";

/**
 * Compresses the raw image, deletes the original, and writes the block map and checksums next to it. Returns
 * the path of the compressed image.
 *
 * @param partitions the byte offsets of the ext4 partitions, in ascending order
 * @param publication where the files will be published, or null to write no list for Raspberry Pi Imager
 */
export async function publishToFlash(
  image: string,
  partitions: readonly number[],
  publication: Publication | null,
): Promise<string> {
  const free = [];
  for (const start of partitions)
    free.push(...freeBlocks(await runTool("dumpe2fs", [`${image}?offset=${start}`]), start / BLOCK_BYTES));
  const raw = await digestOf(image);
  const { bytes } = raw;
  const mapped = mappedBlocks(bytes / BLOCK_BYTES, free);
  writeFileSync(`${image}.bmap`, blockMapText(image, mapped, bytes));
  const packed = `${image}.zst`;
  await runTool("zstd", ["-12", "--threads=0", "--quiet", "--force", "--rm", image, "-o", packed]);
  const folder = join(packed, "..");
  const names = readdirSync(folder).filter((name) => name.startsWith(basename(image, ".img")));
  const listed = publication === null ? [] : await writeOsList(packed, raw, publication);
  writeSums(folder, [...names, ...listed]);
  return packed;
}

/**
 * Writes the kernel, the initrd, the boot parameters and an archive of the root file system next to the raw
 * image.
 *
 * @param boot the folder with the kernel and the initrd
 * @param root the folder with the root file system
 */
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
