/** Finds the processes that a test file has started, which are those in its process group. */

import { readdirSync, readFileSync } from "node:fs";
import type { Activity } from "./watchSilence.ts";

/**
 * Returns the ids of the running processes of a group, without zombies. The list is empty if there is no /proc.
 * @param groupId The id of the process that leads the group.
 * @source proc_pid_stat(5): pid (comm) state ppid pgrp
 */
export function livingProcesses(groupId: number): readonly number[] {
  return idsIn("/proc").filter((pid) => {
    const { isLiving, group } = readStat(pid);
    return isLiving && group === groupId;
  });
}

/** Returns true until the process has ended, whether or not its parent has reaped it. */
export function isLiving(pid: number): boolean {
  return readStat(pid).isLiving;
}

/** Returns true if any thread of a child of this process runs, or waits for a core or the disk. */
export function hasBusyChild(): boolean {
  const children = readFileSync(`/proc/self/task/${process.pid}/children`, "latin1").match(/\d+/g) ?? [];
  return children.map(Number).some(hasBusyThread);
}

/** Returns whether any process of a group is busy in that way, and the CPU time of all. */
export function activityOf(groupId: number): Activity {
  const pids = livingProcesses(groupId);
  return { isBusy: pids.some(hasBusyThread), cpuMs: pids.reduce((sum, pid) => sum + readStat(pid).cpuMs, 0) };
}

/** Kills every process in the group that `groupId` leads. An empty group is not an error. */
export function killGroup(groupId: number): void {
  try {
    process.kill(-groupId, "SIGKILL");
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
  }
}

function hasBusyThread(pid: number): boolean {
  return idsIn(`/proc/${pid}/task`).some((thread) => readStat(thread).isBusy);
}

function idsIn(directory: string): readonly number[] {
  try {
    return readdirSync(directory)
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
    const [state, _parent, group, ...rest] = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return {
      isLiving: state !== "Z" && state !== "X",
      isBusy: state === "R" || state === "D",
      group: Number(group),
      cpuMs: rest.slice(8, 12).reduce((sum, ticks) => sum + 10 * Number(ticks), 0),
    };
  } catch {
    return { isLiving: false, isBusy: false, group: 0, cpuMs: 0 };
  }
}

/** Returns the CPU time of this process and of the children that it has waited for. */
export function ownCpuMs(): number {
  return readStat(process.pid).cpuMs;
}
