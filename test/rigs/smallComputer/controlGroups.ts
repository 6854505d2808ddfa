/**
 * Enforces a small computer's memory, and the limits of edso's systemd units, with control groups of version 1. All
 * groups are below those of this process.
 *
 * @source Linux, Documentation/admin-guide/cgroup-v1/memory.rst and pids.rst
 */
import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readFileSync,
  rmdirSync,
  writeFileSync,
} from "node:fs";
import { join, resolve } from "node:path";
import { onSmallMachine } from "../../bench/targets/smallMachine.ts";

export const MIB = 1_048_576;
/** The agent and the web UI have the limits of their units. A login shell has none of its own. */
const UNITS = { agent: "edso.service", page: "edso-page.service", shell: null } as const;
const CONTROLLERS = ["memory", "pids"] as const;
const ENTER = 'echo $$ >"$1/cgroup.procs" && echo $$ >"$2/cgroup.procs" && shift 2 && exec "$@"';
const SAMPLE_EVERY_MS = 20;

export type Part = keyof typeof UNITS;
const PARTS = Object.keys(UNITS) as readonly Part[];

export type Usage = {
  /** The highest sample of anonymous memory, of the whole computer and of each part. */
  readonly anonymousMiB: Readonly<Record<Part | "all", number>>;
  /** The kernel's own peak, which includes the page cache and the kernel's memory. */
  readonly peakMiB: number;
  /** How often a process had to wait for the disk to supply a page. */
  readonly majorFaults: number;
  readonly killed: number;
  readonly refusedTasks: number;
};

/** Returns what this machine lacks for {@link SmallComputer}, or null. */
export function controlGroupsLack(): string | null {
  try {
    for (const controller of CONTROLLERS) accessSync(ownGroup(controller), constants.W_OK);
    return null;
  } catch {
    return "it needs to create control groups of version 1 for memory and pids";
  }
}

/** One control group for the computer, with a child for each part. */
export class SmallComputer {
  readonly #memory = join(ownGroup("memory"), `edso-small-${process.pid}`);
  readonly #pids = join(ownGroup("pids"), `edso-small-${process.pid}`);
  readonly #created: string[] = [];
  readonly #anonymousMiB = { all: 0, agent: 0, page: 0, shell: 0 };
  #sampler: NodeJS.Timeout | undefined;

  /** Runs `use` with a new computer. It must end its processes, so that the groups can be removed. */
  static async run<Result>(limitMiB: number, use: (computer: SmallComputer) => Promise<Result>) {
    const computer = new SmallComputer();
    try {
      computer.#start(limitMiB);
      return await use(computer);
    } finally {
      clearInterval(computer.#sampler);
      for (const group of computer.#created.toReversed()) rmdirSync(group);
    }
  }

  /** Wraps a command so that it runs in a part, with the environment of its unit. The process keeps its id. */
  inside(part: Part, command: readonly string[]): readonly [string, ...string[]] {
    const environment = settingsOf(part, "Environment").flatMap((line) =>
      [...line.matchAll(/"([^"]*)"|\S+/g)].map(([word, quoted]) => quoted ?? word),
    );
    const groups = [join(this.#memory, part), join(this.#pids, part)];
    return onSmallMachine(["sh", "-c", ENTER, "sh", ...groups, "env", ...environment, ...command]);
  }

  get usage(): Usage {
    const sum = (group: string, file: string, name: string) =>
      PARTS.reduce((all, part) => all + counterOf(join(group, part), file, name), 0);
    return {
      anonymousMiB: { ...this.#anonymousMiB },
      peakMiB: Number(readFileSync(join(this.#memory, "memory.max_usage_in_bytes"), "latin1")) / MIB,
      majorFaults: counterOf(this.#memory, "memory.stat", "total_pgmajfault"),
      killed: sum(this.#memory, "memory.oom_control", "oom_kill"),
      refusedTasks: sum(this.#pids, "pids.events", "max"),
    };
  }

  #start(limitMiB: number): void {
    this.#create(this.#memory, { "memory.limit_in_bytes": `${limitMiB}M`, "memory.swappiness": "0" });
    // This file limits memory and swap together. It is missing if the kernel does not account for swap.
    const withSwap = join(this.#memory, "memory.memsw.limit_in_bytes");
    if (existsSync(withSwap)) writeFileSync(withSwap, `${limitMiB}M`);
    this.#create(this.#pids, {});
    for (const part of PARTS) {
      const [memoryMax = "-1"] = settingsOf(part, "MemoryMax");
      const [tasksMax = "max"] = settingsOf(part, "TasksMax");
      this.#create(join(this.#memory, part), { "memory.limit_in_bytes": memoryMax });
      this.#create(join(this.#pids, part), { "pids.max": tasksMax });
    }
    this.#sampler = setInterval(() => this.#sample(), SAMPLE_EVERY_MS);
  }

  #create(group: string, settings: Readonly<Record<string, string>>): void {
    mkdirSync(group);
    this.#created.push(group);
    for (const [file, value] of Object.entries(settings)) writeFileSync(join(group, file), value);
  }

  #sample(): void {
    const peaks = this.#anonymousMiB;
    let allMiB = 0;
    for (const part of PARTS) {
      const usedMiB = counterOf(join(this.#memory, part), "memory.stat", "total_rss") / MIB;
      peaks[part] = Math.max(peaks[part], usedMiB);
      allMiB += usedMiB;
    }
    peaks.all = Math.max(peaks.all, allMiB);
  }
}

function ownGroup(controller: string): string {
  const path = new RegExp(`^\\d+:${controller}:(.*)$`, "m").exec(
    readFileSync("/proc/self/cgroup", "utf8"),
  )?.[1];
  if (path === undefined) throw new Error(`the controller ${controller} has no hierarchy of version 1`);
  return join("/sys/fs/cgroup", controller, path);
}

function settingsOf(part: Part, name: string): readonly string[] {
  const unit = UNITS[part];
  if (unit === null) return [];
  const text = readFileSync(resolve(import.meta.dirname, "../../../systemd", unit), "utf8");
  return [...text.matchAll(new RegExp(`^${name}=(.*)$`, "gm"))].map(([, value = ""]) => value);
}

/** A counter that the kernel lacks gives NaN, which fails every check. */
function counterOf(group: string, file: string, name: string): number {
  return Number(new RegExp(`^${name} (\\d+)$`, "m").exec(readFileSync(join(group, file), "latin1"))?.[1]);
}
