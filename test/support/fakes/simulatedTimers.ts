/**
 * Puts the global timers and `performance.now` on a fake clock, for drivers whose devices are in the same process.
 *
 * The clock advances by only one short step between two polls for input. It stops while a file operation, an
 * operation on a serial port or a child process is pending. A stall of the process therefore cannot make a timeout
 * expire before an answer that is due earlier. `Date`, `AbortSignal.timeout` and `node:timers` stay real.
 */
import { createHook } from "node:async_hooks";
import * as real from "node:timers";
import { type UnixMs, unixMs } from "../../../agent/core/units.ts";
import { FakeClock } from "./fakeClock.ts";

const MAX_TIMER_MS = 2 ** 31 - 1;
/** A step is 1 ms. Once no timer has been set or has fired for this long, longer steps save CPU time. */
const QUIET_MS = 20;
const LONG_STEP_MS = 10;
const PENDING_WORK = /^(FSReq|CloseReq|GetAddrInfoReq|ProcessWrap)/;
/** Matches serialport's work in the thread pool, which `getActiveResourcesInfo` does not list. */
const SERIAL_WORK = /^node-serialport:\w+Baton$/;

type Suite = { before(hook: () => void): void; after(hook: () => void): void };

/** Simulates the timers during all tests of a suite. A child process that keeps running must be unreferenced. */
export function simulateTimers(test: Suite): void {
  let restore = () => {};
  test.before(() => {
    restore = replaceTimers();
  });
  test.after(() => restore());
}

/** Waits for a duration of simulated time. */
export function elapse(durationMs: number): Promise<void> {
  return new Promise((resolve) => setTimeout(resolve, durationMs));
}

/** Returns a wall clock time that advances with the timers, whether they are simulated or real. */
export function timersNowMs(): UnixMs {
  return unixMs(Math.floor(performance.timeOrigin + performance.now()));
}

function replaceTimers(): () => void {
  const clock = new FakeClock();
  const cancels = new Map<NodeJS.Timeout, () => void>();
  let activeAtMs = 0;
  const clear = (timer: NodeJS.Timeout) => {
    cancels.get(timer)?.();
    cancels.delete(timer);
    real.clearTimeout(timer);
  };
  const setter =
    (repeats: boolean) =>
    (callback: (...args: unknown[]) => void, delayMs = 1, ...args: unknown[]) => {
      // This timer never fires. It keeps the process alive, unless the caller unreferences it.
      const timer = real.setTimeout(() => {}, MAX_TIMER_MS);
      const schedule = () => cancels.set(timer, clock.after(Math.max(1, Math.ceil(delayMs)), fire));
      const fire = () => {
        activeAtMs = clock.monotonicMs();
        if (repeats) schedule();
        else clear(timer);
        callback(...args);
      };
      // Unlike Node's own method, this one restarts only a timer that is still pending.
      timer.refresh = () => {
        cancels.get(timer)?.();
        if (cancels.has(timer)) schedule();
        return timer;
      };
      activeAtMs = clock.monotonicMs();
      schedule();
      return timer;
    };
  const original = { setTimeout, setInterval, clearTimeout, clearInterval };
  const { now } = performance;
  const startMs = Math.ceil(performance.now());
  performance.now = () => startMs + clock.monotonicMs();
  Object.assign(globalThis, {
    setTimeout: setter(false),
    setInterval: setter(true),
    clearTimeout: clear,
    clearInterval: clear,
  });
  const stop = keepAdvancing(clock, () => (clock.monotonicMs() - activeAtMs < QUIET_MS ? 1 : LONG_STEP_MS));
  return () => {
    stop();
    performance.now = now;
    Object.assign(globalThis, original);
  };
}

function keepAdvancing(clock: FakeClock, stepMs: () => number): () => void {
  const serialWork = new Set<number>();
  const hook = createHook({
    init: (id, type) => void (SERIAL_WORK.test(type) && serialWork.add(id)),
    before: (id) => void serialWork.delete(id),
  }).enable();
  const isIdle = () =>
    serialWork.size === 0 && !process.getActiveResourcesInfo().some((type) => PENDING_WORK.test(type));
  let isStopped = false;
  const step = async () => {
    if (isStopped) return;
    // The step ends at the first timer, so that what its callback sends is read before the next timer fires.
    if (isIdle()) await clock.advance(stepMs(), () => true);
    real.setTimeout(step, stepMs()).unref();
  };
  void step();
  return () => {
    isStopped = true;
    hook.disable();
  };
}
