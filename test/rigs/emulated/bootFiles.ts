/** Reads `boot.json` beside an image, which says how to boot the image without its own firmware. */
import { readFile } from "node:fs/promises";
import { join, resolve } from "node:path";

/** The file paths and the kernel's command line. */
export type BootFiles = {
  readonly disk: string;
  readonly kernel: string;
  readonly initrd: string;
  readonly append: string;
};

const NAMES = ["disk", "kernel", "initrd", "append"] as const;

/** Reads `boot.json` in the directory of a built image. @throws Error when an entry is missing */
export async function readBootFiles(directory: string): Promise<BootFiles> {
  return bootFilesOf(resolve(directory), await readFile(join(directory, "boot.json"), "utf8"));
}

/**
 * Parses the text of `boot.json`, and resolves its file names in `directory`.
 *
 * @throws Error when an entry is missing
 */
export function bootFilesOf(directory: string, text: string): BootFiles {
  const told = JSON.parse(text) as Readonly<Record<string, unknown>>;
  const [disk, kernel, initrd, append] = NAMES.map((name) => {
    const value = told[name];
    if (typeof value !== "string" || value === "") throw new Error(`boot.json names no ${name}`);
    return name === "append" ? value : join(directory, value);
  }) as [string, string, string, string];
  return { disk, kernel, initrd, append };
}
