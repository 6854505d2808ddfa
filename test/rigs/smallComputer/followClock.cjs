/**
 * Preloaded into a process, so that its clocks follow the file that sharedClock.ts writes. The file has the offset of
 * the wall clock in ms, and SIGWINCH says that it has grown. Both clocks then advance, as if the time had passed.
 */
const { readFileSync } = require("node:fs");

/** Shorter timers keep their real duration, so that a skip makes no request or consensus round time out. */
const LONG_MS = 120_000;

const readOffsetMs = () => Number(readFileSync(process.env.SHARED_CLOCK_FILE, "latin1"));
const wallMs = Date.now;
const monotonicMs = performance.now.bind(performance);
const startTimer = setTimeout;
const firstOffsetMs = readOffsetMs();
let offsetMs = firstOffsetMs;
const longTimers = new Map();

Date.now = () => wallMs() + offsetMs;
performance.now = () => monotonicMs() + offsetMs - firstOffsetMs;
globalThis.setTimeout = Object.assign((callback, delayMs, ...args) => {
  const timer = startTimer(callback, delayMs, ...args);
  if (delayMs > LONG_MS) longTimers.set(timer, performance.now() + delayMs);
  return timer;
}, startTimer);

process.on("SIGWINCH", () => {
  offsetMs = readOffsetMs();
  for (const [timer, dueMs] of longTimers) {
    // Node has no public way to change a timer's delay, or to ask whether the timer has ended.
    if (timer._destroyed) longTimers.delete(timer);
    else Object.assign(timer, { _idleTimeout: Math.max(1, Math.ceil(dueMs - performance.now())) }).refresh();
  }
});
