/** Loaded into a gateway before its program: now and then it collects all garbage, and logs what is left. */
const { readdirSync } = require("node:fs");
const { monitorEventLoopDelay } = require("node:perf_hooks");
const { getHeapCodeStatistics } = require("node:v8");

const EVERY_MS = 30_000;
const TICK_MS = 50;

const delay = monitorEventLoopDelay({ resolution: TICK_MS });
delay.enable();
setInterval(() => {
  // The collection is the probe's own pause, and shows in one tick of 600.
  globalThis.gc();
  const { heapUsed, external, rss } = process.memoryUsage();
  const code = getHeapCodeStatistics();
  const sample = {
    event: "soak.sample",
    atMs: Date.now(),
    heapBytes: heapUsed,
    codeBytes: code.code_and_metadata_size + code.bytecode_and_metadata_size,
    externalBytes: external,
    residentBytes: rss,
    descriptors: readdirSync("/proc/self/fd").length,
    delayP99Ms: delay.percentile(99) / 1e6 - TICK_MS,
  };
  console.log(JSON.stringify(sample));
}, EVERY_MS).unref();
