/**
 * Puts back from a copy the files that outlive their blocks, before a packing would drop or damage them there too.
 *
 * @source docs/reference/protocol/copies.md, "A gateway's copy"
 */

import { dirname, join } from "node:path";
import { PassThrough } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { makeDirectoryDurably, replaceDurably } from "../../files/durableFile.ts";
import { type BlockStore, packedFile } from "./copyBlocks.ts";
import { ARCHIVE_FOLDERS, fileSource } from "./copyContents.ts";
import type { CopiedFile, Manifest } from "./copyManifest.ts";

/** Finds the last block in the name of a statement archive. */
const ARCHIVE_END = /^statements\/\d+-(\d+)\./;

/** Repairs the files of one data directory, from any folder that has a copy of it. */
export class ArchiveRepair {
  readonly #dataDirectory: string;
  /** A missing archive is put back only once, so that a household can still remove it. */
  readonly #returned = new Set<string>();

  constructor(dataDirectory: string) {
    this.#dataDirectory = dataDirectory;
  }

  /** @param height the last block whose missing archive is put back */
  async from(store: BlockStore, copy: Manifest, height: number): Promise<void> {
    for (const file of copy.files) {
      const fault = await this.#faultOf(file, height);
      const content = fault && (await packedFile(store, copy, file));
      if (content === null || (fault === "damaged" && !(await isSound([content])))) continue;

      const path = join(this.#dataDirectory, file.path);
      await makeDirectoryDurably(dirname(path));
      await replaceDurably(path, content, { temporary: `${path}.copy.new` });
      if (fault === "missing") this.#returned.add(file.path);
    }
  }

  async #faultOf({ path, version }: CopiedFile, height: number): Promise<"missing" | "damaged" | null> {
    if (!ARCHIVE_FOLDERS.includes(dirname(path))) return null;

    // The packer does not read a file whose version is the same.
    const [source] = await fileSource(this.#dataDirectory, path);
    if (source) return source.version === version || (await isSound(source.content())) ? null : "damaged";

    // The agent removes the other files on purpose, and a rewind removes the archives of the blocks that it takes back.
    return Number(ARCHIVE_END.exec(path)?.[1]) <= height && !this.#returned.has(path) ? "missing" : null;
  }
}

/** All of these files are gzipped, and so have a checksum. A file that cannot be read counts as damaged. */
function isSound(content: AsyncIterable<Uint8Array> | Iterable<Uint8Array>): Promise<boolean> {
  return pipeline(content, createGunzip(), new PassThrough().resume()).then(
    () => true,
    () => false,
  );
}
