/**
 * The entry point of a test process. It imports each file in turn, runs its tests, and reports to the runner. Its
 * argument is a {@link ChildOrder} as JSON.
 */
import { once } from "node:events";
import { setImmediate as nextTurn } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { livingProcesses, ownCpuMs } from "./processGroup.ts";
import { CODES_FILE, codesTo } from "./reachedCodes.ts";
import { NEXT_FILE, REPORT_VARIABLE, record } from "./testEvents.ts";

export type ChildOrder = {
  /** For each file: its source, its bundle, and the file that receives its events. */
  readonly files: readonly Readonly<Record<"file" | "program" | "report", string>>[];
  /** How long a file's timers and sockets may live on after its last test. */
  readonly openHandleMs: number;
};

declare global {
  var UVU_DEFER: number | undefined;
  var UVU_QUEUE: unknown[][] | undefined;
}

const order: ChildOrder = JSON.parse(process.argv[2] ?? "");
process.on("uncaughtExceptionMonitor", (error) => record({ kind: "uncaught", message: String(error) }));
const codesFile = process.env[CODES_FILE];
if (codesFile !== undefined) globalThis.noteCodes = codesTo(codesFile);
// uvu reads this when it loads, and then leaves the start of the tests to its caller.
globalThis.UVU_DEFER = 1;
const { beginFile, exec } = await import("./countedUvu.ts");

let cpuMsBefore = 0;
for (const [index, { file, program, report }] of order.files.entries()) {
  if (index > 0) for (const stream of [process.stdout, process.stderr]) stream.write(NEXT_FILE);
  process.env[REPORT_VARIABLE] = report;
  process.argv = [process.argv0, file];
  globalThis.UVU_QUEUE = [[null]];
  const globals = globalState();
  record({ kind: "began", atMs: performance.now() });
  beginFile();
  await orExit("importFailed", () => import(pathToFileURL(program).href));
  await orExit("uncaught", exec);
  const cpuMs = ownCpuMs();
  record({ kind: "finished", atMs: performance.now(), cpuMs: cpuMs - cpuMsBefore });
  cpuMsBefore = cpuMs;
  await untilIdle();
  // uvu sets the code when a test has failed, and the events already say so.
  process.exitCode = 0;
  // The runner starts a new process for the remaining files.
  if (globalState().some((value, place) => value !== globals[place])) break;
  // The runner blames the last file for the processes that outlive this one.
  if (livingProcesses(process.pid).length > 1) break;
}

async function orExit(kind: "importFailed" | "uncaught", work: () => Promise<unknown>): Promise<void> {
  try {
    await work();
  } catch (error) {
    console.error(error);
    record({ kind, message: String(error) });
    process.exit(1);
  }
}

/** Waits until the process would exit, so that nothing of one file runs during the next. */
async function untilIdle(): Promise<void> {
  const limit = setTimeout(() => {
    record({ kind: "openHandle", handles: process.getActiveResourcesInfo() });
    process.exit(1);
  }, order.openHandleMs).unref();
  await once(process, "beforeExit");
  clearTimeout(limit);
  await nextTurn();
}

/** Returns what a file could leave changed for the next one. */
function globalState(): readonly unknown[] {
  const { env, cwd, geteuid, getegid } = process;
  const clocks = [Date, Date.now, performance.now, setTimeout];
  const handlers = ["unhandledRejection", "uncaughtException"].map((event) => process.listenerCount(event));
  return [...clocks, ...handlers, Math.random, JSON.stringify(env), cwd(), geteuid?.(), getegid?.()];
}
