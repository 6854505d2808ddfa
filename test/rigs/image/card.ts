/** A card written from an image: a copy of its own, whose boot partition is read and written as a PC does it. */
import { execFile } from "node:child_process";
import { stat, truncate, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";

const run = promisify(execFile);
const SECTOR_BYTES = 512;
/** Smaller than any card that is sold; what the image leaves of it is for the data. */
const CARD_BYTES = 3 * 2 ** 30;
/** As mtools reads names and texts without asking. */
const MTOOLS = { env: { ...process.env, MTOOLS_SKIP_CHECK: "1" }, encoding: "buffer" } as const;

/** One partition. */
export type Partition = { readonly startBytes: number; readonly sizeBytes: number };

/** Owns one copy of an image. */
export class Card {
  readonly path: string;
  readonly #boot: string;

  private constructor(path: string, boot: Partition) {
    this.path = path;
    this.#boot = `${path}@@${boot.startBytes}`;
  }

  /** @param image to copy @param directory for the copy @param name of the card @returns the card */
  static async flash(image: string, directory: string, name: string): Promise<Card> {
    const path = join(directory, `${name}.img`);
    await copyImage(image, path);
    const [boot] = await readPartitions(path);
    if (boot === undefined) throw new Error(`${image} has no partition`);
    return new Card(path, boot);
  }

  /** @param image that it was flashed with; nothing else stays on it */
  flashAnew(image: string): Promise<void> {
    return copyImage(image, this.path);
  }

  /** @param name of a file on the boot partition @param content of it */
  async write(name: string, content: Uint8Array | string): Promise<void> {
    const file = `${this.path}.file`;
    await writeFile(file, content);
    await run("mcopy", ["-o", "-i", this.#boot, file, `::${name}`], MTOOLS);
  }

  /** @param name of a file on the boot partition @returns its bytes; null when it is not there */
  async read(name: string): Promise<Buffer | null> {
    return run("mtype", ["-i", this.#boot, `::${name}`], MTOOLS).then(
      ({ stdout }) => stdout,
      () => null,
    );
  }
}

/** @param image of a disk @returns its partitions, in order */
export async function readPartitions(image: string): Promise<readonly Partition[]> {
  return partitionsOf((await run("sfdisk", ["--json", image])).stdout);
}

/** @param told by `sfdisk --json` @returns partitions in bytes */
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
