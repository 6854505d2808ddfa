/** Reads the files of a mounted boot partition that the linter checks. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { basename, join } from "node:path";
import type { BootFiles } from "./lint/lint.ts";

/**
 * The size of the largest file that is read. The list of overlays has 300 kB, and the other files have a few
 * kB.
 */
const MAX_BYTES = 1_048_576;

/**
 * Reads the boot partition that is mounted at `folder`.
 *
 * @throws Error if a file exists and cannot be read
 */
export function readBootPartition(folder: string): BootFiles {
  return {
    configTxt: read(join(folder, "config.txt")),
    cmdlineTxt: read(join(folder, "cmdline.txt")),
    overlaysReadme: read(join(folder, "overlays/README"))?.toString("latin1") ?? null,
    overlayNames: overlaysIn(join(folder, "overlays")),
  };
}

function overlaysIn(folder: string): readonly string[] {
  if (statSync(folder, { throwIfNoEntry: false })?.isDirectory() !== true) return [];
  return readdirSync(folder).flatMap((name) => (name.endsWith(".dtbo") ? [basename(name, ".dtbo")] : []));
}

/** Returns a file's contents, or null if it does not exist. Throws if it cannot be read. */
function read(path: string): Buffer | null {
  const found = statSync(path, { throwIfNoEntry: false });
  if (found === undefined) return null;
  if (found.size > MAX_BYTES)
    throw new Error(`${path} is larger than 1 MiB, which is too large for a boot configuration file`);
  return readFileSync(path);
}
