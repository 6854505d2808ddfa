/**
 * Sets the V8 flags for the agent and the web UI, which run for a long time on a small board.
 *
 * @source docs/contributing/resource-use.md, "Memory"
 */

/** The commands that get these flags. Without them, a community's large import takes 140 MiB more. */
export const LONG_RUNNING: readonly string[] = ["start", "page", "community"];

/** The young generation is so small that one thread collects it as fast as several that must be woken first. */
const ONE_THREAD = "--no-parallel-scavenge --no-concurrent-array-buffer-sweeping";
/**
 * Skips compiling to machine code for functions that run only once an interval, and collects the heap before
 * growing it.
 */
const SMALL = {
  on: "--no-sparkplug --optimize-for-size",
  // `--optimize-for-size` also sets the size of the young generation.
  off: "--sparkplug --no-optimize-for-size --max-semi-space-size=0",
};
/**
 * Maglev's output is almost as fast as Turbofan's, and Turbofan alone pages in 6 MiB of the Node.js binary.
 * The threshold is raised because, at the default of 400 calls, Maglev compiles a lot of code that only runs
 * at startup or in idle checks. Each job wakes the threads that may take it, so Maglev gets only one.
 */
const MAGLEV_ONLY = {
  on: `${SMALL.on} --no-turbofan --invocation-count-for-maglev=4000 --concurrent-maglev-max-threads=1`,
  off: `${SMALL.off} --turbofan --invocation-count-for-maglev=400 --concurrent-maglev-max-threads=2`,
};
/**
 * Frees the bytecode and the type feedback of a function that has not run during two major collections. These
 * processes collect so seldom that the default of six would keep the code of their start for a long time. A
 * function also gets type feedback only after 64 calls, because most functions never become hot enough to use it.
 */
const EARLY_FLUSH = {
  on: `${MAGLEV_ONLY.on} --bytecode-old-age=2 --invocation-count-for-feedback-allocation=64`,
  off: `${MAGLEV_ONLY.off} --bytecode-old-age=6 --invocation-count-for-feedback-allocation=8`,
};
/** A small Buffer keeps the whole pool alive from which it was cut. Node makes pools of 64 KiB. */
const BUFFER_POOL_BYTES = 8_192;

/**
 * How far the heap may grow beyond its live objects before the next major collection. V8's own choice is 30 %, which an
 * idle process fills with garbage. A busy process keeps that choice, because it would otherwise collect too often.
 */
const GROWTH = { idle: "--heap-growing-percent=10", busy: "--heap-growing-percent=0" } as const;
/** A process is busy while it collects this often. V8 collects up to three times in a row when a process becomes idle. */
const BUSY = { collections: 4, withinMs: 30_000 } as const;

let growth: string = GROWTH.idle;
/** The times of the latest major collections. */
let collectedAtMs: readonly number[] = [];
/** Only a major collection finalises a registered object, so the callback runs once after each of them. */
const collections = new FinalizationRegistry<null>(() => {
  const nowMs = process.uptime() * 1000;
  collectedAtMs = [...collectedAtMs, nowMs]
    .filter((atMs) => nowMs - atMs < BUSY.withinMs)
    .slice(-BUSY.collections);
  growth = collectedAtMs.length < BUSY.collections ? GROWTH.idle : GROWTH.busy;
  process.getBuiltinModule("node:v8").setFlagsFromString(growth);
  collections.register({}, null);
});

/** Runs a function that loads bytecode. */
export type Loading = <Loaded>(load: () => Loaded) => Loaded;

/**
 * Sets the flags. They must be set before the program loads, because loading alone makes some functions hot.
 *
 * @returns a function that clears the flags for one call, because V8 rejects bytecode that was created with
 *   different flags
 */
export function keepHeapSmall(): Loading {
  const { cachedDataVersionTag, setFlagsFromString } = process.getBuiltinModule("node:v8");
  const { on, off } = hasMaglev() ? EARLY_FLUSH : SMALL;
  const lifted: Loading = (load) => {
    setFlagsFromString(`${off} ${GROWTH.busy}`);
    try {
      return load();
    } finally {
      setFlagsFromString(`${on} ${growth}`);
    }
  };
  Buffer.poolSize = BUFFER_POOL_BYTES;
  collections.register({}, null);
  setFlagsFromString(ONE_THREAD);
  const tag = cachedDataVersionTag();
  // If Node.js was started with one of these flags, or with one that implies them, clearing them does not
  // restore the original state. In that case they stay set.
  return lifted(cachedDataVersionTag) === tag ? lifted : (load) => load();
}

function hasMaglev(): boolean {
  return Boolean(Reflect.get(process.config.variables, "v8_enable_maglev"));
}
