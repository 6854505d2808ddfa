/** Runs one test file in its own process group under a time limit, and decides whether it passed. */
import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { boundedText } from "./boundedText.ts";
import type { TestBundle } from "./bundleTests.ts";
import { type FileVerdict, fileVerdict, type ProcessEnd } from "./fileVerdict.ts";
import {
  environmentOf,
  IN_OWN_NETWORK,
  needsRegistry,
  PACKAGE_NICENESS,
  raisePriority,
} from "./isolation.ts";
import { coreDelayOf, detachedChildren, killGroup, livingProcesses } from "./processGroup.ts";
import { readEvents } from "./testEvents.ts";
import { timeLimitSeconds } from "./timeLimit.ts";

/** The verdict on one file, with its output. */
export type FileResult = FileVerdict & {
  readonly file: string;
  readonly durationMs: number;
  /** The CPU time of the file and of its processes, or 0 if the file did not finish. */
  readonly cpuMs: number;
  readonly output: string;
};

/** How to run a file; `limitSeconds` overrides what the file declares. */
export type RunOptions = {
  readonly limitSeconds?: number;
  readonly signal?: AbortSignal;
  /** Runs the file in a network namespace of its own, with a raised priority. */
  readonly isIsolated?: boolean;
};

type LeftBehind = Pick<ProcessEnd, "leftRunning" | "isOutputHeld">;

const REPO = fileURLToPath(new URL("../../..", import.meta.url));
/** This much is kept of the beginning of a file's output, and as much of its end. */
const MAX_OUTPUT_CHARACTERS = 64 * 1024;
/**
 * How often the runner checks whether the children of a test file have ended, and how long it waits before each check.
 * It counts checks and not seconds, because the children get no CPU time when the runner gets none.
 */
const FOLLOW_LOOKS = 100;
const LOOK_EVERY_MS = 20;
/** How often the runner checks the time limit and the new processes of a running file. */
const SUPERVISE_EVERY_MS = 1_000;

/** Runs a test file from the bundle, and returns its result. A failure of the file never makes this function throw. */
export async function runTestFile(
  file: string,
  bundle: TestBundle,
  options: RunOptions = {},
): Promise<FileResult> {
  const startedAt = performance.now();
  const workDir = mkdtempSync(join(tmpdir(), "edso-test-"));
  const report = join(workDir, "events.jsonl");
  const output = boundedText(MAX_OUTPUT_CHARACTERS);
  try {
    writeFileSync(report, "");
    const source = readFileSync(file, "utf8");
    const limitSeconds = options.limitSeconds ?? timeLimitSeconds(source);
    const command = [process.execPath, ...(await bundle.programOf(file)), file, report];
    const end = await runProcess(command, environmentOf(source), limitSeconds, output.append, {
      ...options,
      isPackageTest: needsRegistry(source),
    });
    const events = readEvents(report);
    return {
      ...fileVerdict(events, end),
      file,
      cpuMs: events.find((event) => event.kind === "finished")?.cpuMs ?? 0,
      durationMs: performance.now() - startedAt,
      output: bundle.withSources(output.read()),
    };
  } catch (error) {
    return {
      ...unrunnable(error),
      file,
      cpuMs: 0,
      durationMs: performance.now() - startedAt,
      output: output.read(),
    };
  } finally {
    rmSync(workDir, { recursive: true, force: true });
  }
}

async function runProcess(
  command: readonly string[],
  env: NodeJS.ProcessEnv,
  limitSeconds: number,
  append: (text: string) => void,
  { signal, isIsolated = false, isPackageTest }: RunOptions & { readonly isPackageTest: boolean },
): Promise<ProcessEnd> {
  const [program = "", ...args] = isIsolated ? [...IN_OWN_NETWORK, ...command] : command;
  const child = spawn(program, args, {
    cwd: REPO,
    env,
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
  });
  if (isIsolated && child.pid !== undefined) raisePriority(child.pid);
  else if (isPackageTest && child.pid !== undefined) raisePriority(child.pid, PACKAGE_NICENESS);
  const closed = new Promise<void>((resolve) => child.once("close", () => resolve()));
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding("utf8").on("data", append);
  let timeLimit: number | null = null;
  const startedMs = performance.now();
  const delayMs = coreDelayOf(child.pid ?? 0);
  const timer = setInterval(() => {
    if (child.pid === undefined) return;
    // The demo starts each gateway in a new session, which does not inherit the priority of the file's session.
    if (isIsolated) for (const pid of detachedChildren(child.pid)) raisePriority(pid);
    // The limit is meant to catch a hang, so the time in which other files had the cores does not count.
    if (performance.now() - startedMs - delayMs() < limitSeconds * 1000) return;
    timeLimit = limitSeconds;
    kill(child);
  }, SUPERVISE_EVERY_MS);
  child.once("exit", () => clearInterval(timer));
  const abort = (): void => kill(child);
  signal?.addEventListener("abort", abort);
  try {
    const end = await exited(child);
    return { ...end, ...(await leftBehind(child, closed)), timeLimitSeconds: timeLimit };
  } finally {
    clearInterval(timer);
    signal?.removeEventListener("abort", abort);
    kill(child);
    child.stdout.destroy();
    child.stderr.destroy();
  }
}

function exited(child: ChildProcess): Promise<{ exitCode: number | null; signal: string | null }> {
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("exit", (exitCode, signal) => resolve({ exitCode, signal }));
  });
}

/** Waits a limited time until the process group is empty and the output is closed, and returns what is left. */
async function leftBehind(child: ChildProcess, closed: Promise<void>): Promise<LeftBehind> {
  const groupId = child.pid ?? 0;
  let isOutputHeld = true;
  void closed.then(() => {
    isOutputHeld = false;
  });
  let leftRunning = livingProcesses(groupId);
  for (let look = 0; look < FOLLOW_LOOKS && (leftRunning.length > 0 || isOutputHeld); look++) {
    await sleep(LOOK_EVERY_MS);
    leftRunning = livingProcesses(groupId);
  }
  return { leftRunning, isOutputHeld };
}

function kill(child: ChildProcess): void {
  if (child.pid !== undefined) killGroup(child.pid);
}

function unrunnable(error: unknown): FileVerdict {
  return { passed: 0, failed: 1, failedTests: [], problems: [String(error)], leftOut: [] };
}
