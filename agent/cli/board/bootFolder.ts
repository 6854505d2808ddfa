/** Reads and replaces config.txt and cmdline.txt on a Raspberry Pi's boot partition. */
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { readBootPartition } from "../../../firmware-config/bootPartition.ts";
import type { BootTexts } from "../../../firmware-config/edit/changeBoards.ts";
import type { BootFiles } from "../../../firmware-config/lint/lint.ts";
import { AppError } from "../../app/failures/appError.ts";
import { replaceDurably, syncFile } from "../../files/durableFile.ts";

/** The contents of a boot partition. */
export type BootFolder = { readonly path: string; readonly files: BootFiles; readonly texts: BootTexts };

const PERMISSION_BITS = 0o777;

/**
 * Reads the boot files of a Raspberry Pi.
 *
 * @throws AppError `BOARD_NO_BOOT_FILES`
 */
export function readBootFolder(path: string): BootFolder {
  let files: BootFiles;
  try {
    files = readBootPartition(path);
  } catch (error) {
    throw new AppError("BOARD_NO_BOOT_FILES", { why: (error as Error).message, ...sudoAdvice(error) }, error);
  }
  const textOf = (name: string, bytes: Uint8Array | null) => {
    if (bytes === null)
      throw new AppError("BOARD_NO_BOOT_FILES", { why: `${join(path, name)} does not exist` });
    return Buffer.from(bytes).toString("latin1");
  };
  const texts = {
    config: textOf("config.txt", files.configTxt),
    cmdline: textOf("cmdline.txt", files.cmdlineTxt),
  };
  return { path, files, texts };
}

/** Returns the partition's files as they would be with other texts. */
export function filesWith({ files }: BootFolder, { config, cmdline }: BootTexts): BootFiles {
  return { ...files, configTxt: Buffer.from(config, "latin1"), cmdlineTxt: Buffer.from(cmdline, "latin1") };
}

/**
 * Replaces the files that differ, in the given order, and returns their paths. Each file is complete at any
 * moment.
 *
 * @throws AppError `BOARD_NOT_WRITTEN`
 */
export async function writeBootFolder(
  folder: BootFolder,
  texts: BootTexts,
  order: readonly (keyof BootTexts)[],
): Promise<readonly string[]> {
  const written: string[] = [];
  for (const name of order.filter((one) => texts[one] !== folder.texts[one])) {
    const path = join(folder.path, `${name}.txt`);
    try {
      // FAT has one mode for all files, which the mount options set.
      const mode = (await stat(path)).mode & PERMISSION_BITS;
      const temporary = join(folder.path, `${name}.new`);
      await replaceDurably(path, Buffer.from(texts[name], "latin1"), { mode, temporary });
      // FAT keeps a file's size and first cluster in its directory entry, and writes them with the file.
      await syncFile(path);
    } catch (error) {
      throw new AppError("BOARD_NOT_WRITTEN", { why: (error as Error).message, ...sudoAdvice(error) }, error);
    }
    written.push(path);
  }
  return written;
}

function sudoAdvice(error: unknown): { readonly fix?: string } {
  return (error as NodeJS.ErrnoException).code === "EACCES" ? { fix: "run the same command with sudo" } : {};
}
