/** Finds the processes that a test file has started, which are those in its process group. */
import { readdirSync, readFileSync } from "node:fs";

/**
 * Returns the ids of the running processes of a group, without zombies. The list is empty if there is no /proc.
 * @param groupId The id of the process that leads the group.
 * @source proc_pid_stat(5): pid (comm) state ppid pgrp
 */
export function livingProcesses(groupId: number): readonly number[] {
  return processIds().filter((pid) => {
    const { isLiving, group } = readStat(pid);
    return isLiving && group === groupId;
  });
}

/** Returns the ids of the processes that members of a group have started in groups of their own. */
export function detachedChildren(groupId: number): readonly number[] {
  const stats = new Map(processIds().map((pid) => [pid, readStat(pid)]));
  return [...stats]
    .filter(([pid, { parent, group }]) => group === pid && stats.get(parent)?.group === groupId)
    .map(([pid]) => pid);
}

/**
 * Returns a function that tells for how long busy cores have delayed a group. Each call adds the longest wait of any of
 * the group's processes since the previous call.
 */
export function coreDelayOf(groupId: number): () => number {
  let [totalMs, before] = [0, new Map<number, number>()];
  return () => {
    const now = new Map(livingProcesses(groupId).map((pid) => [pid, waitedForCoreMs(pid)]));
    totalMs += Math.max(0, ...[...now].map(([pid, ms]) => ms - (before.get(pid) ?? 0)));
    before = now;
    return totalMs;
  };
}

/**
 * Returns how long the main thread of a process has waited for a free core, or 0 if the kernel does not say.
 * @source /proc/PID/schedstat, field 2, in nanoseconds
 */
function waitedForCoreMs(pid: number): number {
  try {
    return Number(readFileSync(`/proc/${pid}/schedstat`, "utf8").split(" ")[1]) / 1e6;
  } catch {
    return 0;
  }
}

/** Returns true until the process has ended, whether or not its parent has reaped it. */
export function isLiving(pid: number): boolean {
  return readStat(pid).isLiving;
}

/** Kills every process in the group that `groupId` leads. An empty group is not an error. */
export function killGroup(groupId: number): void {
  try {
    process.kill(-groupId, "SIGKILL");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}

function processIds(): readonly number[] {
  try {
    return readdirSync("/proc")
      .filter((name) => /^\d+$/.test(name))
      .map(Number);
  } catch {
    return [];
  }
}

function readStat(pid: number): {
  readonly isLiving: boolean;
  readonly parent: number;
  readonly group: number;
} {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const [state, parent, group] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return { isLiving: state !== "Z" && state !== "X", parent: Number(parent), group: Number(group) };
  } catch {
    return { isLiving: false, parent: 0, group: 0 };
  }
}

/**
 * Returns the CPU time of this process and of the children that it has waited for.
 *
 * @source proc_pid_stat(5), fields 14 to 17, in ticks of 10 ms
 */
export function ownCpuMs(): number {
  const stat = readFileSync("/proc/self/stat", "utf8");
  const fromThirdField = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fromThirdField.slice(11, 15).reduce((sum, ticks) => sum + 10 * Number(ticks), 0);
}
