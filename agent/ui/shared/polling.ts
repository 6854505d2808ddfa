/** Repeats a request while the page is visible. A hidden page asks for nothing, so that the server can exit. */

import { useEffect, useRef } from "preact/hooks";

/**
 * Calls `run` at once, after each pause, and when the page becomes visible again. Calls never overlap.
 *
 * @param pauseMs is read after each call, so it can depend on the result
 * @returns the function that stops the polling
 */
export function poll(run: () => unknown, pauseMs: () => number): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let isRunning = false;
  let isStopped = false;
  const next = async () => {
    clearTimeout(timer);
    if (isRunning || document.hidden) return;
    isRunning = true;
    try {
      await run();
    } finally {
      isRunning = false;
      if (!isStopped) timer = setTimeout(next, pauseMs());
    }
  };
  document.addEventListener("visibilitychange", next);
  void next();
  return () => {
    isStopped = true;
    clearTimeout(timer);
    document.removeEventListener("visibilitychange", next);
  };
}

/** Polls for as long as the component is shown, with the arguments of its latest render. */
export function usePolling(run: () => unknown, pauseMs: number | (() => number)): void {
  const given = { run, pauseMs: typeof pauseMs === "number" ? () => pauseMs : pauseMs };
  const latest = useRef(given);
  latest.current = given;
  useEffect(
    () =>
      poll(
        () => latest.current.run(),
        () => latest.current.pauseMs(),
      ),
    [],
  );
}
