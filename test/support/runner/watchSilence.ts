/** Measures how long a test file has printed nothing, without the time in which it waited for a core. */

export type Activity = { readonly isBusy: boolean; readonly cpuMs: number };
export type SilenceWatch = { restart(): void; stop(): void };

const LOOKS_PER_LIMIT = 60;

/** Calls `onHang` once the file has idled or computed for `limitMs` since the last restart. */
export function watchSilence(limitMs: number, activity: () => Activity, onHang: () => void): SilenceWatch {
  const everyMs = limitMs / LOOKS_PER_LIMIT;
  let silentMs = 0;
  let earlierCpuMs = 0;
  const look = () => {
    const { isBusy, cpuMs } = activity();
    // The sum falls when a process ends whose parent has gone.
    silentMs += isBusy ? Math.min(everyMs, Math.max(0, cpuMs - earlierCpuMs)) : everyMs;
    earlierCpuMs = cpuMs;
    if (silentMs >= limitMs) onHang();
    else timer = setTimeout(look, everyMs);
  };
  let timer = setTimeout(look, everyMs);
  return {
    restart() {
      silentMs = 0;
    },
    stop: () => clearTimeout(timer),
  };
}
