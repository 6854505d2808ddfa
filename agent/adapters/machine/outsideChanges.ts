/** Reports the changes that reach a process from its own computer: files, network addresses and steps of the clock. */

import { type FSWatcher, watch } from "node:fs";
import { networkInterfaces } from "node:os";
import { allowIdle, noteChange, onTick } from "../../base/ticks.ts";
import type { Cancel, Clock } from "../../ports/clock.ts";
import type { Logger } from "../../ports/logger.ts";

/** Node.js has no event for a new address or a step of the clock, so both are compared this often. */
const COMPARE_MS = 4_000;
/** A time service corrects a running clock by less than this, and a timer is seldom this late. */
const STEP_MS = 1_000;

/** The dependencies of {@link idleBetweenChanges}. */
export type OutsideModules = {
  readonly clock: Pick<Clock, "nowMs" | "monotonicMs" | "after">;
  readonly logger: Pick<Logger, "warn">;
  /** Returns a text that changes with the network addresses. The default reads those of this computer. */
  readonly addresses?: () => string;
};

/**
 * Lets the process be idle between changes, until the returned function is called. If a folder cannot be watched, the
 * process is never idle.
 *
 * @param folders the folders into which other programs write, each directly inside an earlier one; only the first
 *   must exist already
 */
export function idleBetweenChanges(folders: readonly string[], modules: OutsideModules): Cancel {
  const endIdle = allowIdle(modules.clock);
  const stopComparing = compareRepeatedly(modules);
  const stopWatching = watchFolders(folders, (error) => {
    modules.logger.warn("files.not-watched", { reason: String(error) });
    endIdle();
  });

  return () => {
    stopWatching();
    stopComparing();
    endIdle();
  };
}

function watchFolders(folders: readonly string[], onFailure: (error: unknown) => void): Cancel {
  let watchers: FSWatcher[] = [];
  const close = () => {
    for (const watcher of watchers.splice(0)) watcher.close();
  };
  const fail = (error: unknown) => {
    close();
    onFailure(error);
  };

  const onEvent = (kind: string) => {
    // The programs of edso replace a file as a whole. A file that only grows, such as a log, is no change.
    if (kind !== "rename") return;
    noteChange();
    // The new or removed name may be one of the folders.
    open();
  };
  const open = () => {
    const earlier = watchers;
    watchers = [];
    try {
      for (const folder of folders)
        watchers.push(watch(folder, { persistent: false }, onEvent).on("error", fail));
    } catch (error) {
      // The folder that contains a missing one reports when it is created.
      if (watchers.length === 0 || (error as NodeJS.ErrnoException).code !== "ENOENT") fail(error);
    }
    // The earlier watchers close last, so that no event falls between the two sets.
    for (const watcher of earlier) watcher.close();
  };

  open();
  return close;
}

function compareRepeatedly({ clock, addresses = ownAddresses }: OutsideModules): Cancel {
  const read = () => ({
    addresses: addresses(),
    atMs: clock.monotonicMs(),
    offsetMs: clock.nowMs() - clock.monotonicMs(),
  });
  let before = read();
  const compare = () => {
    cancel = onTick(clock, COMPARE_MS, compare);
    const now = read();
    const hasStepped = Math.abs(now.offsetMs - before.offsetMs) >= STEP_MS;
    // A process that was suspended has missed the checks that follow its last change.
    const wasSuspended = now.atMs - before.atMs >= COMPARE_MS + STEP_MS;
    if (now.addresses !== before.addresses || hasStepped || wasSuspended) noteChange();
    before = now;
  };
  let cancel = onTick(clock, COMPARE_MS, compare);
  return () => cancel();
}

function ownAddresses(): string {
  try {
    return JSON.stringify(networkInterfaces());
  } catch {
    // Some sandboxes refuse the query. The services that need the addresses report that themselves.
    return "";
  }
}
