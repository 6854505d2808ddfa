/** Stores the publisher's queue of market prices in a file in the data directory. */
import { readFile, stat } from "node:fs/promises";
import { replaceDurably } from "../../files/durableFile.ts";
import type { PriceQueueStore } from "../../ports/prices.ts";

/** A full queue of the largest prices takes 1.2 MB. */
const MAX_FILE_BYTES = 2 * 1_048_576;

/** Returns a store that uses the file at `path`, which need not exist. */
export function priceQueueFile(path: string): PriceQueueStore {
  return {
    load: async () => {
      const found = await stat(path).catch((error: NodeJS.ErrnoException) => {
        if (error.code === "ENOENT") return null;
        throw error;
      });
      if (found === null) return null;
      if (!found.isFile() || found.size > MAX_FILE_BYTES)
        throw new RangeError(`${path} is not a price queue`);
      return readFile(path);
    },
    keep: (bytes) => replaceDurably(path, bytes, { temporary: `${path}.new` }),
  };
}
