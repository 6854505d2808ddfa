/**
 * The directory `differences/`, with one gzipped file for each block with late energy. Only the agent writes it.
 *
 * @source docs/reference/protocol/final-settlement.md, "Storage"
 */
import { readdir, rm } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { gunzipSync, gzip } from "node:zlib";
import { MAX_DIFFERENCES_BYTES } from "../../core/ledger/reports/differenceCodec.ts";
import { makeDirectoryDurably, replaceDurably } from "../../files/durableFile.ts";
import { readSmallFile } from "../../files/smallFile.ts";
import type { DifferenceStore } from "../../ports/differenceStore.ts";
import { TotalsError } from "./totalsError.ts";

/** Returns the store of a data directory. */
export function differenceFiles(dataDirectory: string): DifferenceStore {
  const directory = join(dataDirectory, "differences");
  const writing = (act: () => Promise<void>) =>
    act().catch((cause: unknown) => {
      throw new TotalsError("TOTALS_WRITE", { directory }, cause);
    });

  return {
    names: () => readdir(directory).catch(() => []),
    read: (name) => {
      const packed = readSmallFile(join(directory, name), MAX_DIFFERENCES_BYTES);
      try {
        // gzip's own checksum finds a damaged file.
        return packed && gunzipSync(packed, { maxOutputLength: MAX_DIFFERENCES_BYTES });
      } catch {
        return null;
      }
    },
    keep: (name, content) =>
      writing(async () => {
        await makeDirectoryDurably(directory);
        await replaceDurably(join(directory, name), await promisify(gzip)(content));
      }),
    remove: (name) => writing(() => rm(join(directory, name), { recursive: true, force: true })),
  };
}
