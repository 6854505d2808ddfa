/** Reads the CPU time and the memory of other processes. @source proc_pid_stat(5), proc_pid_status(5) */
import { readFileSync } from "node:fs";

/** Linux reports CPU time in hundredths of a second. */
const MS_PER_TICK = 10;

/** Returns the CPU time of a process and of all its children, including those that have ended. */
export function cpuMsOf(pid: number): number {
  for (;;) {
    const children = childrenOf(pid);
    try {
      const total = [`${pid}`, ...children].reduce((sum, one) => sum + ownMs(one), 0);
      if (childrenOf(pid).join() === children.join()) return total;
    } catch (error) {
      // A child has ended in between, so its time has moved to the parent.
      if (childrenOf(pid).join() === children.join()) throw error;
    }
  }
}

/** Returns the most resident memory that a process has had. */
export function peakMiBOf(pid: number): number {
  return Number(/^VmHWM:\s+(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1]) / 1024;
}

function childrenOf(pid: number): readonly string[] {
  return readFileSync(`/proc/${pid}/task/${pid}/children`, "utf8").split(" ").filter(Boolean);
}

/** Adds up utime, stime, cutime and cstime. */
function ownMs(pid: string): number {
  const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
  const fields = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
  return fields.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks) * MS_PER_TICK, 0);
}
