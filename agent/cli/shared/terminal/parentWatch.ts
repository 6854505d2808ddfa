/**
 * Stops a gateway when the demo that started it has ended. The demo opens an IPC channel to each gateway. The
 * kernel closes that channel however the demo ends, even by SIGKILL.
 */

/** The demo sets this environment variable to `1` to make a gateway exit with it. */
export const EXIT_WITH_PARENT = "EDSO_EXIT_WITH_PARENT";

/** How long an orderly shutdown may take before the process exits regardless. */
const STOP_LIMIT_MS = 5_000;

/** Calls `onGone` once when the parent process has ended, if the parent asked to be watched. */
export function watchParent(env: Readonly<Record<string, string | undefined>>, onGone: () => void): void {
  if (!hasWatchedParent(env)) return;
  const end = () => {
    setTimeout(() => process.exit(0), STOP_LIMIT_MS).unref();
    onGone();
  };
  if (!process.connected) {
    queueMicrotask(end);
    return;
  }
  process.once("disconnect", end);
  process.channel?.unref();
}

/** Returns true if another edso process started this one with an IPC channel and asked to be watched. */
export function hasWatchedParent(env: Readonly<Record<string, string | undefined>>): boolean {
  return env[EXIT_WITH_PARENT] === "1" && process.connected !== undefined;
}
