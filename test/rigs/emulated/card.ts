/** Simulates an SD card as a copy of an image. Its boot partition is read and written as on a PC. */
import { execFile } from "node:child_process";
import { open, readdir, stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";

const run = promisify(execFile);
const SECTOR_BYTES = 512;
/** This is smaller than any SD card on sale. */
const CARD_BYTES = 3 * 2 ** 30;
/** Makes mtools read names and texts without prompting. */
const MTOOLS = { env: { ...process.env, MTOOLS_SKIP_CHECK: "1" }, encoding: "buffer" } as const;

export type Partition = { readonly startBytes: number; readonly sizeBytes: number };

/** Owns one copy of an image. */
export class Card {
  readonly path: string;
  readonly #boot: string;
  readonly #bootPartition: Partition;

  private constructor(path: string, boot: Partition) {
    this.path = path;
    this.#boot = `${path}@@${boot.startBytes}`;
    this.#bootPartition = boot;
  }

  /** Copies an image to a new card in `directory`. */
  static async flash(image: string, directory: string, name: string): Promise<Card> {
    const path = join(directory, `${name}.img`);
    await copyImage(image, path);
    const [boot] = await readPartitions(path);
    if (boot === undefined) throw new Error(`${image} has no partition`);
    return new Card(path, boot);
  }

  /** Writes a file on the boot partition. */
  async write(name: string, content: Uint8Array | string): Promise<void> {
    const file = `${this.path}.file`;
    await writeFile(file, content);
    await run("mcopy", ["-o", "-i", this.#boot, file, `::${name}`], MTOOLS);
  }

  /** Copies the contents of a folder to the boot partition. */
  async copyFolder(folder: string): Promise<void> {
    const paths = (await readdir(folder)).map((name) => join(folder, name));
    await run("mcopy", ["-s", "-o", "-i", this.#boot, ...paths, "::"], MTOOLS);
  }

  /** Returns those of `texts` that occur anywhere in the boot partition, even in its free blocks. */
  async bootPartitionHas(texts: readonly string[]): Promise<readonly string[]> {
    const { startBytes, sizeBytes } = this.#bootPartition;
    const file = await open(this.path);
    const { buffer } = await file
      .read(Buffer.alloc(sizeBytes), 0, sizeBytes, startBytes)
      .finally(() => file.close());
    return texts.filter((text) => buffer.includes(text));
  }

  /** Reads a file on the boot partition. Returns null if it does not exist. */
  async read(name: string): Promise<Buffer | null> {
    return run("mtype", ["-i", this.#boot, `::${name}`], MTOOLS).then(
      ({ stdout }) => stdout,
      () => null,
    );
  }
}

/** Returns the partitions of a disk image, in order. */
export async function readPartitions(image: string): Promise<readonly Partition[]> {
  return partitionsOf((await run("sfdisk", ["--json", image])).stdout);
}

/** Parses the output of `sfdisk --json`, and converts the partitions to bytes. */
export function partitionsOf(told: string): readonly Partition[] {
  const { partitiontable } = JSON.parse(told) as {
    readonly partitiontable: { readonly partitions: readonly { start: number; size: number }[] };
  };
  return partitiontable.partitions.map(({ start, size }) => ({
    startBytes: start * SECTOR_BYTES,
    sizeBytes: size * SECTOR_BYTES,
  }));
}

async function copyImage(image: string, path: string): Promise<void> {
  await run("cp", ["--sparse=always", "--reflink=auto", image, path]);
  await truncate(path, Math.max(CARD_BYTES, (await stat(path)).size));
}
