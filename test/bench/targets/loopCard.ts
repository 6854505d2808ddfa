/** An ext4 file system on a loop device, which stands for an SD card and counts what is written to it. */

import { execFile } from "node:child_process";
import { cpSync, mkdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { promisify } from "node:util";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";

/** With these arguments, `dd` makes the kernel write a file's dirty pages and drop the others from the cache. */
const OUT_OF_CACHE = ["iflag=nocache", "count=0", "status=none"];

export type Written = { readonly bytes: number; readonly flushes: number };

export type Card = {
  /** The directory at which the file system is mounted. */
  readonly data: string;
  /** The path of the block device. */
  readonly device: string;
  /** Returns what has been written to the device so far. */
  readonly written: () => Written;
  readonly sync: () => Promise<unknown>;
};

/**
 * Runs `use` with a card that holds a copy of the directory `source`. None of it is in the page cache, as after a boot.
 * @source Linux, Documentation/block/stat.rst
 */
export function withCard<Result>(
  source: string,
  mountOptions: string,
  use: (card: Card) => Promise<Result>,
): Promise<Result> {
  return withTemporaryDirectory(async (directory) => {
    const image = join(directory, "card");
    const data = join(directory, "data");
    mkdirSync(data);
    await run("mkfs.ext4", "-q", "-b", "4096", "-E", "lazy_itable_init=0,lazy_journal_init=0", image, "256M");
    await run("mount", "-o", `loop,${mountOptions}`, image, data);
    try {
      const device = await run("findmnt", "--noheadings", "--output=SOURCE", data);
      const sync = () => run("sync", "--file-system", data);
      const written = () => {
        const fields = readFileSync(`/sys/block/${basename(device)}/stat`, "latin1")
          .trim()
          .split(/ +/);
        return { bytes: Number(fields[6]) * 512, flushes: Number(fields[15]) };
      };
      cpSync(source, data, { recursive: true });
      await sync();
      await writeBack(data);
      return await use({ data, device, written, sync });
    } finally {
      await run("umount", "--lazy", data);
    }
  });
}

/**
 * Writes dirty pages without a flush, as the kernel's write-back does. A file that disappears meanwhile is skipped.
 * @param selection A path for `find`, followed by any tests.
 */
export async function writeBack(...selection: readonly string[]): Promise<void> {
  await run("find", ...selection, "-type", "f,b", "-exec", "dd", "if={}", ...OUT_OF_CACHE, ";").catch(
    () => {},
  );
}

async function run(program: string, ...args: readonly string[]): Promise<string> {
  return (await promisify(execFile)(program, args)).stdout.trim();
}
