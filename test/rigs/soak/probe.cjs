/** Node preloads this into a gateway. On SIGUSR2 it collects all garbage, and logs the remaining resource use. */
const { readdirSync } = require("node:fs");
const { monitorEventLoopDelay } = require("node:perf_hooks");
const { getHeapCodeStatistics } = require("node:v8");

const TICK_MS = 50;

const delay = monitorEventLoopDelay({ resolution: TICK_MS });
delay.enable();
process.on("SIGUSR2", () => {
  // The probe itself causes this pause, which affects one tick in 600.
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
});
