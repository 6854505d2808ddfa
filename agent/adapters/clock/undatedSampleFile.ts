/**
 * Stores undated samples in a file, together with what dates them in another process of the same boot.
 *
 * The samples of a long outage take tens of megabytes. V8's serialisation copies them only once, and later versions of
 * Node.js can read it.
 */
import { readFile, rm } from "node:fs/promises";
import { deserialize, serialize } from "node:v8";
import { monotonicMs } from "../../base/timers.ts";
import { replaceAtomically } from "../../files/durableFile.ts";
import type { StoredSamples, UndatedSampleStore } from "../../ports/undatedSampleStore.ts";
import { wasSetInThisBoot } from "./clockEvidence.ts";
import { BOOT_ID_FILE } from "./clockWatch.ts";

/** An update restarts the agent too, so this must change whenever the content's meaning does. */
const FORMAT = 1;

type Content = {
  readonly format: number;
  readonly bootId: string;
  readonly originMs: number;
  readonly samples: StoredSamples;
};

/** Returns the store in the file at `path`. A system without a boot id never loads anything from it. */
export function undatedSampleFile(path: string, bootIdFile = BOOT_ID_FILE): UndatedSampleStore {
  const bootId = () => readFile(bootIdFile, "utf8").catch(() => "");
  return {
    load: async () => {
      const content: Content | null = await readFile(path)
        .then(deserialize)
        .catch(() => null);
      if (content?.format !== FORMAT || !wasSetInThisBoot(content.bootId, await bootId())) return null;
      return { ...content.samples, shiftMs: content.originMs - originMs() };
    },
    keep: async (samples) => {
      if (samples === null) return rm(path, { force: true });
      const content: Content = { format: FORMAT, bootId: await bootId(), originMs: originMs(), samples };
      await replaceAtomically(path, serialize(content));
    },
  };
}

/** Returns the time at which this process's monotonic clock showed 0, on the one that all processes of a boot share. */
function originMs(): number {
  return Number(process.hrtime.bigint()) / 1e6 - monotonicMs();
}
