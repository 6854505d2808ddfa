/**
 * The entry point of a test file's process. It imports the file, runs the registered tests, and reports to the runner.
 * Its arguments are the bundled test file, its source and the report file.
 */
// Node 20 lacks a function that libp2p needs, and tests do not start through `agent/main.ts`, which adds it.
import "../../../agent/base/compat.ts";
import { pathToFileURL } from "node:url";
import { ownCpuMs } from "./processGroup.ts";
import { CODES_FILE, codesTo } from "./reachedCodes.ts";
import { recordTo } from "./testEvents.ts";

/** How long the process may live on after its last test. */
const OPEN_HANDLE_GRACE_MS = 5_000;

declare global {
  var UVU_DEFER: number | undefined;
  var UVU_QUEUE: unknown[][] | undefined;
}

const [program, file, reportPath] = process.argv.slice(2);
if (program === undefined || file === undefined || reportPath === undefined)
  throw new Error("usage: runInChild PROGRAM FILE REPORT");
const record = recordTo(reportPath);
process.env.EDSO_TEST_REPORT = reportPath;
process.argv = [process.argv0, file];
process.on("uncaughtExceptionMonitor", (error) => record({ kind: "uncaught", message: String(error) }));
const codesFile = process.env[CODES_FILE];
if (codesFile !== undefined) globalThis.noteCodes = codesTo(codesFile);
globalThis.UVU_DEFER = 1;
globalThis.UVU_QUEUE = [[null]];

await importFile(program);
await runSuites();
record({ kind: "finished", cpuMs: ownCpuMs() });
setTimeout(reportOpenHandles, OPEN_HANDLE_GRACE_MS).unref();

async function importFile(path: string): Promise<void> {
  try {
    await import(pathToFileURL(path).href);
  } catch (error) {
    console.error(error);
    record({ kind: "importFailed", message: String(error) });
    process.exit(1);
  }
}

async function runSuites(): Promise<void> {
  const { exec } = await import("uvu");
  try {
    await exec();
  } catch (error) {
    console.error(error);
    record({ kind: "uncaught", message: String(error) });
    process.exit(1);
  }
}

function reportOpenHandles(): void {
  record({ kind: "openHandle", handles: process.getActiveResourcesInfo() });
  process.exit(1);
}
