/** Tracks child processes that must not outlive this process, however it exits. */
import type { ChildProcess } from "node:child_process";

const owned = new Set<ChildProcess>();

/** Registers a child to be killed when this process exits, and returns it. */
export function endsWithUs<Child extends ChildProcess>(child: Child): Child {
  owned.add(child);
  child.once("exit", () => owned.delete(child));
  return child;
}

/** Installs signal handlers that end this process and all its registered children. */
export function endOnSignal(): void {
  process.on("exit", () => {
    for (const child of owned) child.kill("SIGKILL");
  });
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => process.exit(1));
}
