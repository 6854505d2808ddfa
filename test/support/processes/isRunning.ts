import type { ChildProcess } from "node:child_process";

/** A process that a signal has ended has no exit code, so the exit code alone does not show whether it runs. */
export function isRunning({ exitCode, signalCode }: ChildProcess): boolean {
  return exitCode === null && signalCode === null;
}
