/** Lets a command clean up before a signal ends it. */
import { constants } from "node:os";
import type { Terminal } from "./terminal.ts";

/** A shell reports a process that a signal ended as this plus the signal's number. */
const EXIT_BY_SIGNAL = 128;

/** Runs `work`, which cleans up and throws once its signal is aborted. The process then exits as that signal would end it. */
export async function interruptible<Result>(
  terminal: Pick<Terminal, "onSignal" | "exitNow">,
  work: (interrupted: AbortSignal) => Promise<Result>,
): Promise<Result> {
  const interruption = new AbortController();
  let exit: number | null = null;
  const stopListening = terminal.onSignal((signal) => {
    exit ??= EXIT_BY_SIGNAL + constants.signals[signal];
    interruption.abort();
  });
  try {
    return await work(interruption.signal);
  } catch (error) {
    if (exit !== null) terminal.exitNow(exit);
    throw error;
  } finally {
    stopListening();
  }
}
