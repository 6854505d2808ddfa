/** Divides test files among processes, and puts those in the order in which they start. */
import { relative } from "node:path";
import { GROUPS, type Group, groupOf } from "./tiers.ts";

/** The files that one process runs, one after another. */
export type Job = {
  readonly files: readonly string[];
  readonly needs: Group["needs"];
  /** True if the process gets a network namespace of its own. */
  readonly isIsolated: boolean;
  /** Jobs of the same queue never run at the same time. */
  readonly queue: string | null;
};

/** What the plan depends on besides the files' paths. */
export type PlanFacts = {
  readonly sourceOf: (file: string) => string;
  /** Returns the recorded CPU time of a file in seconds, by its path from the test directory. */
  readonly costOf: (path: string) => number;
  readonly canIsolate: boolean;
  /** False if every file must have a process of its own. */
  readonly mayShare: boolean;
};

/** The recorded cost of the files in one process. With more, one core would finish long after the others. */
const SHARED_SECONDS = 40;
/** Such a file must not meet modules that have already read the global, as a date format reads the time zone. */
const SETS_GLOBAL = /\bglobalThis\b|\bprocess\.env\.\w+ = /;

/** Returns the jobs for these files. Those that wait start first, and among them the most expensive. */
export function planOf(testDir: string, files: readonly string[], facts: PlanFacts): readonly Job[] {
  const pathOf = (file: string) => relative(testDir, file);
  const costOf = (file: string) => facts.costOf(pathOf(file));
  const sharing = facts.mayShare ? files.filter((file) => !SETS_GLOBAL.test(facts.sourceOf(file))) : [];
  const shared = GROUPS.filter(({ isShared }) => isShared).flatMap((group) =>
    batches(
      sharing.filter((file) => groupOf(pathOf(file)) === group),
      costOf,
    ),
  );
  const single = files.filter((file) => !shared.some((batch) => batch.includes(file))).map((file) => [file]);
  const costOfJob = (job: Job) => job.files.reduce((sum, file) => sum + costOf(file), 0);
  const isComputing = (job: Job) => Number(job.needs === "nothing");
  return [...shared, ...single]
    .map((own) => jobOf(own, pathOf(own[0] ?? ""), facts.canIsolate))
    .sort((left, right) => isComputing(left) - isComputing(right) || costOfJob(right) - costOfJob(left));
}

/** Keeps the order of the files, because neighbours import the same modules. */
function batches(files: readonly string[], costOf: (file: string) => number): readonly (readonly string[])[] {
  const all: { files: string[]; seconds: number }[] = [];
  for (const file of files) {
    const last = all.at(-1);
    if (last === undefined || last.seconds + costOf(file) > SHARED_SECONDS) {
      all.push({ files: [file], seconds: costOf(file) });
    } else {
      last.files.push(file);
      last.seconds += costOf(file);
    }
  }
  return all.map((batch) => batch.files);
}

function jobOf(files: readonly string[], path: string, canIsolate: boolean): Job {
  const { needs } = groupOf(path);
  if (needs === "nothing") return { files, needs, isIsolated: false, queue: null };
  if (needs === "loopback" && canIsolate) return { files, needs, isIsolated: true, queue: null };
  // Files in the machine's network would take each other's fixed ports. The end-to-end files use other ports
  // than the rest, so two queues can run side by side.
  return { files, needs, isIsolated: false, queue: path.startsWith("e2e/") ? "end to end" : "integration" };
}
