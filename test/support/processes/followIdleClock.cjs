/**
 * Node preloads this file into a process, so that its clocks follow the test's idle clock. Node's timers stay real, but
 * a gateway's own timers wait again if they fire before their time.
 */
const { fstatSync, openSync } = require("node:fs");

const { path, startMs } = JSON.parse(process.env.IDLE_CLOCK);
const file = openSync(path, "r");
const elapsedMs = () => fstatSync(file).size;
const firstMs = elapsedMs();

Date.now = () => startMs + elapsedMs();
performance.now = () => elapsedMs() - firstMs;
