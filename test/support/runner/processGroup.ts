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
 * the group's processes since the previous call. A short process takes its wait with it when it ends. So if the group
 * wants a core at the time of the call, the call adds at least the time in which the group had none.
 */
export function coreDelayOf(groupId: number): () => number {
  let totalMs = 0;
  let before = { atMs: performance.now(), cpuMs: 0, waits: new Map<number, number>() };
  return () => {
    const pids = livingProcesses(groupId);
    const stats = pids.map(readStat);
    const waits = new Map(pids.map((pid) => [pid, waitedForCoreMs(pid)]));
    const now = { atMs: performance.now(), cpuMs: stats.reduce((sum, { cpuMs }) => sum + cpuMs, 0), waits };
    const withoutCoreMs = now.atMs - before.atMs - Math.max(0, now.cpuMs - before.cpuMs);
    totalMs += Math.max(
      0,
      stats.some(({ wantsCore }) => wantsCore) ? withoutCoreMs : 0,
      ...[...waits].map(([pid, ms]) => ms - (before.waits.get(pid) ?? 0)),
    );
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

/** @source proc_pid_stat(5): fields 14 to 17 are the CPU time in ticks of 10 ms, with that of the reaped children */
function readStat(pid: number) {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const [state, parent, group, ...rest] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return {
      isLiving: state !== "Z" && state !== "X",
      wantsCore: state === "R",
      parent: Number(parent),
      group: Number(group),
      cpuMs: rest.slice(8, 12).reduce((sum, ticks) => sum + 10 * Number(ticks), 0),
    };
  } catch {
    return { isLiving: false, wantsCore: false, parent: 0, group: 0, cpuMs: 0 };
  }
}

/** Returns the CPU time of this process and of the children that it has waited for. */
export function ownCpuMs(): number {
  return readStat(process.pid).cpuMs;
}
