/**
 * Stores undated samples in a file, together with what dates them in another process.
 *
 * The samples of a long outage take tens of megabytes, so each batch is appended as a line. It is flushed, because
 * the next boot may use the samples. Later versions of Node.js can read V8's serialisation.
 */
import { appendFile, open, readFile, rm } from "node:fs/promises";
import { deserialize, serialize } from "node:v8";
import { monotonicMs } from "../../base/timers.ts";
import type { LoadedSamples, StoredSamples, UndatedSampleStore } from "../../ports/undatedSampleStore.ts";
import { isBootId } from "./clockEvidence.ts";
import { BOOT_ID_FILE } from "./clockWatch.ts";

/** An update restarts the agent too, so this must change whenever the content's meaning does. */
const FORMAT = 2;

type Line = {
  readonly format: number;
  readonly bootId: string;
  readonly originMs: number;
  readonly samples: StoredSamples;
};

/** Returns the store in the file at `path`. A system without a boot id never loads anything from it. */
export function undatedSampleFile(path: string, bootIdFile = BOOT_ID_FILE): UndatedSampleStore {
  const bootId = () => readFile(bootIdFile, "utf8").catch(() => "");
  return {
    load: async () => batchesIn(path, await bootId()).catch(() => []),
    add: async (samples) => {
      const line: Line = { format: FORMAT, bootId: await bootId(), originMs: originMs(), samples };
      // The line break comes first, so that a line that a full disk has cut short does not damage the next one.
      await appendFile(path, `\n${serialize(line).toString("base64")}`, { mode: 0o600, flush: true });
    },
    clear: () => rm(path, { force: true }),
  };
}

async function batchesIn(path: string, bootId: string): Promise<readonly LoadedSamples[]> {
  if (!isBootId(bootId)) return [];

  const file = await open(path);
  const batches: LoadedSamples[] = [];
  for await (const text of file.readLines()) {
    const line = lineIn(text);
    if (line?.format !== FORMAT || !isBootId(line.bootId)) continue;

    const boot = line.bootId === bootId ? {} : { earlierBoot: line.bootId };
    batches.push({ ...line.samples, ...boot, shiftMs: line.originMs - originMs() });
  }
  return batches;
}

function lineIn(text: string): Line | null {
  try {
    return deserialize(Buffer.from(text, "base64"));
  } catch {
    return null;
  }
}

/** Returns the time at which this process's monotonic clock showed 0, on the one that all processes of a boot share. */
function originMs(): number {
  return Number(process.hrtime.bigint()) / 1e6 - monotonicMs();
}
