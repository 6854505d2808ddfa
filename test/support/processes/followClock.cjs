/**
 * Node preloads this file into a process, so that its clocks follow the test's `SteppedClock`. The clocks run at real
 * speed. At a step, the wall clock and the monotonic clock both advance, as if the time had passed.
 */
const { readFileSync } = require("node:fs");
const { connect } = require("node:net");
const { isMainThread } = require("node:worker_threads");

/** Shorter timers keep their real duration, so that a step makes no request or consensus round time out. */
const LONG_MS = 120_000;
const DISK_POLL_MS = 5;
const FILE_OPERATION = /^(FSReq|CloseReq|FileHandleCloseReq)/;

const directory = process.env.STEPPED_CLOCK_DIRECTORY;
const realNowMs = Date.now;
const realMonotonicMs = performance.now.bind(performance);
const startTimer = setTimeout;
/** The time on the monotonic clock at which each long timer is due. */
const longTimers = new Map();

// The process connects before it reads the file, so that it learns of every step in one of the two ways.
if (isMainThread) followRequests(connect(`${directory}/socket`));
const firstOffsetMs = Number(readFileSync(`${directory}/offset`, "latin1"));
let offsetMs = firstOffsetMs;

Date.now = () => realNowMs() + offsetMs;
globalThis.Date = new Proxy(Date, {
  construct: (real, values, target) =>
    Reflect.construct(real, values.length === 0 ? [Date.now()] : values, target),
});
performance.now = () => realMonotonicMs() + offsetMs - firstOffsetMs;
globalThis.setTimeout = Object.assign((callback, delayMs, ...values) => {
  const timer = startTimer(callback, delayMs, ...values);
  if (delayMs > LONG_MS) longTimers.set(timer, performance.now() + delayMs);
  return timer;
}, startTimer);

/** Carries out the test's requests in order, and answers each with one byte. */
function followRequests(socket) {
  let rest = "";
  let done = Promise.resolve();
  // A process that outlives the test's clock keeps its last offset.
  socket.unref().on("error", () => {});
  socket.setEncoding("latin1").on("data", (text) => {
    const lines = (rest + text).split("\n");
    rest = lines.pop();
    for (const line of lines) done = done.then(() => carryOut(line)).then(() => socket.write("."));
  });
}

async function carryOut(request) {
  if (request === "finish-writes") await finishFileOperations();
  else if (request === "move-timers") moveTimers();
  else offsetMs = Math.max(offsetMs, Number(request));
}

async function finishFileOperations() {
  while (process.getActiveResourcesInfo().some((name) => FILE_OPERATION.test(name)))
    await new Promise((resolve) => startTimer(resolve, DISK_POLL_MS));
}

function moveTimers() {
  for (const [timer, dueMs] of longTimers) {
    // Node has no public way to change a timer's delay, or to ask whether the timer has ended.
    if (timer._destroyed) longTimers.delete(timer);
    else Object.assign(timer, { _idleTimeout: Math.max(1, Math.ceil(dueMs - performance.now())) }).refresh();
  }
}
