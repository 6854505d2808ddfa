/**
 * The process that runs tests. It evaluates the bundle again for each job, so every job begins with fresh modules and
 * a mutated constant takes effect. Only the packages stay loaded.
 */
import { pathToFileURL } from "node:url";
import type { MutantBundle } from "./bundleMutants.ts";
import { callAll, collectingUvu, type Suite } from "./collectedSuites.ts";

/** Runs some tests of one file, and stops at the first failure. */
export type Job = {
  readonly file: string;
  /** The number of the active mutation, or null for the unchanged code. */
  readonly mutation: number | null;
  /** The indices of the tests within the file, or null for all. */
  readonly tests: readonly number[] | null;
};

/** The cost of one part of a job, and the mutations whose code it executed. */
export type Step = { readonly cpuMs: number; readonly reached: readonly number[] };

export type JobResult = {
  /** `test` is null when the file failed while loading or in a hook of a whole suite. */
  readonly failure: { readonly test: number | null; readonly message: string } | null;
  /** Loading the file, and the hooks of whole suites. */
  readonly setup: readonly Step[];
  readonly tests: readonly Step[];
};

/** The worker sends `ready` once it has loaded the bundle, and then one result for each job. */
export type WorkerMessage = "ready" | JobResult;

type Loaders = Record<string, () => Promise<unknown>>;

const reached = new Set<number>();
let active: number | null = null;

process.once("message", async ({ path, packages }: MutantBundle) => {
  const loaded = new Map<string, unknown>();
  for (const name of packages) loaded.set(name, await import(name));
  const { default: evaluate } = await import(pathToFileURL(path).href);
  const load = async (file: string): Promise<readonly Suite[]> => {
    const suites: Suite[] = [];
    const module: { exports: Loaders } = { exports: {} };
    const uvu = collectingUvu(suites);
    evaluate(module, (name: string) => (name === "uvu" ? uvu : loaded.get(name)), isMutated);
    await module.exports[file]?.();
    return suites;
  };
  process.on("message", async (job: Job) => {
    // A test that waits for a promise which never settles must let the process exit.
    process.channel?.unref();
    process.send?.(await runJob(job, load));
    process.channel?.ref();
  });
  process.send?.("ready");
});

function isMutated(mutation: number): boolean {
  if (active === null) reached.add(mutation);
  return mutation === active;
}

async function runJob(job: Job, load: (file: string) => Promise<readonly Suite[]>): Promise<JobResult> {
  const setup: Step[] = [];
  const tests: Step[] = [];
  let running: { readonly index: number; readonly name: string } | null = null;
  let count = 0;
  active = job.mutation;
  try {
    for (const suite of await measured(setup, () => load(job.file))) {
      const { before, after } = suite;
      const numbered = suite.tests.map((test) => ({ ...test, index: count++ }));
      await measured(setup, () => callAll(suite, before.all));
      for (const test of numbered.filter(({ index }) => job.tests?.includes(index) ?? true)) {
        running = test;
        await measured(tests, () => callAll(suite, [...before.each, test.handler, ...after.each]));
        running = null;
      }
      await measured(setup, () => callAll(suite, after.all));
    }
    return { failure: null, setup, tests };
  } catch (error) {
    const message = `${running?.name ?? "setup"}: ${String(error)}`;
    return { failure: { test: running?.index ?? null, message }, setup, tests };
  }
}

async function measured<T>(steps: Step[], work: () => Promise<T>): Promise<T> {
  reached.clear();
  const before = process.cpuUsage();
  const result = await work();
  const { user, system } = process.cpuUsage(before);
  steps.push({ cpuMs: (user + system) / 1_000, reached: [...reached] });
  return result;
}
