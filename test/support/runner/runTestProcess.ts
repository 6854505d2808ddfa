/** Runs test files in one process with a process group of its own, and decides whether each passed. */

import { type ChildProcess, spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { boundedText } from "./boundedText.ts";
import type { TestBundle } from "./bundleTests.ts";
import { type FileVerdict, fileVerdict, type ProcessEnd } from "./fileVerdict.ts";
import { IN_OWN_NETWORK } from "./isolation.ts";
import { activityOf, killGroup, livingProcesses } from "./processGroup.ts";
import type { ChildOrder } from "./runInChild.ts";
import { NEXT_FILE, readEvents, type TestEvent } from "./testEvents.ts";
import type { Job } from "./testPlan.ts";
import { watchSilence } from "./watchSilence.ts";

/** The verdict on one file, with its output. */
export type FileResult = FileVerdict & {
  readonly file: string;
  readonly durationMs: number;
  /** The CPU time of the file and of its processes, or 0 if the file did not finish. */
  readonly cpuMs: number;
  readonly output: string;
};

export type RunOptions = {
  readonly signal?: AbortSignal;
  /** The runner's own tests shorten the limits. */
  readonly limits?: Partial<typeof LIMITS>;
};

type LeftBehind = Pick<ProcessEnd, "leftRunning" | "isOutputHeld">;

/** These limits only end a hang. No sound test comes near them, however busy the machine is. */
const LIMITS = {
  /** The longest time without output. uvu prints a mark for each test. */
  silenceMs: 5 * 60_000,
  /** The longest run of a process, which ends a hang that keeps printing. */
  totalMs: 60 * 60_000,
  /** How long a file's handles and processes may live on after its last test. */
  leftoverMs: 30_000,
};
const REPO = fileURLToPath(new URL("../../..", import.meta.url));
/** This much is kept of the beginning of a file's output, and as much of its end. */
const MAX_OUTPUT_CHARACTERS = 64 * 1024;
const LOOK_EVERY_MS = 20;
/** The end of a file after which the process began another one. */
const WENT_ON: ProcessEnd = { exitCode: 0, signal: null, hang: null, leftRunning: [], isOutputHeld: false };

/**
 * Runs the files of a job, and returns a result for each that began, and always for the first. The process ends early
 * if a file hangs, crashes, or leaves a changed global or a process. A file's failure never makes this function throw.
 */
export async function runTestProcess(
  job: Job,
  bundle: TestBundle,
  options: RunOptions = {},
): Promise<readonly FileResult[]> {
  const workDir = mkdtempSync(join(tmpdir(), "edso-test-"));
  const limits = { ...LIMITS, ...options.limits };
  try {
    const { entry, files } = await bundled(job.files, bundle, workDir);
    const order: ChildOrder = { files, openHandleMs: limits.leftoverMs };
    const child = start(job, [process.execPath, entry, JSON.stringify(order)], workDir);
    const outputs = outputsOf(child, files.length);
    const end = await supervise(child, limits, options.signal);
    const begun = files
      .map(({ file, report }) => ({ file, events: readEvents(report) }))
      .filter(({ events }, index) => index === 0 || events.length > 0);
    return begun.map(({ file, events }, index) => ({
      ...fileVerdict(events, index === begun.length - 1 ? end : WENT_ON),
      ...timesOf(events),
      file,
      output: bundle.withSources(outputs[index]?.read() ?? ""),
    }));
  } catch (error) {
    return [unrunnable(job.files[0] ?? "", error)];
  } finally {
    rmSync(workDir, { recursive: true, force: true });
  }
}

/**
 * Returns the programs of the files. If some file of the run has an error, each file has a bundle of its own, and only
 * the first is returned.
 * @throws BuildFailure
 */
async function bundled(sources: readonly string[], bundle: TestBundle, workDir: string) {
  const taken = bundle.isWhole ? sources : sources.slice(0, 1);
  const programs = await Promise.all(taken.map(bundle.programOf));
  const files = taken.map((file, index) => ({
    file,
    program: programs[index]?.[1] ?? "",
    report: join(workDir, `${index}.jsonl`),
  }));
  for (const { report } of files) writeFileSync(report, "");
  return { entry: programs[0]?.[0] ?? "", files };
}

function start({ isIsolated, needs }: Job, command: readonly string[], workDir: string): ChildProcess {
  const [program = "", ...args] = isIsolated ? [...IN_OWN_NETWORK, ...command] : command;
  // Reading the machine's extra certificates adds about 60 ms to the start of every Node process.
  const { NODE_EXTRA_CA_CERTS: _, ...withoutCertificates } = process.env;
  // Commands must not leave their records in the home of whoever runs the tests.
  const env = { ...(needs === "registry" ? process.env : withoutCertificates), XDG_STATE_HOME: workDir };
  return spawn(program, args, { cwd: REPO, env, detached: true, stdio: ["ignore", "pipe", "pipe"] });
}

/** Collects the output of each file. */
function outputsOf(child: ChildProcess, count: number): readonly ReturnType<typeof boundedText>[] {
  const outputs = Array.from({ length: count }, () => boundedText(MAX_OUTPUT_CHARACTERS));
  for (const stream of [child.stdout, child.stderr]) {
    let index = 0;
    stream?.setEncoding("utf8").on("data", (text: string) => {
      for (const [place, piece] of text.split(NEXT_FILE).entries()) {
        if (place > 0) index = Math.min(index + 1, count - 1);
        outputs[index]?.append(piece);
      }
    });
  }
  return outputs;
}

async function supervise(
  child: ChildProcess,
  { silenceMs, totalMs, leftoverMs }: typeof LIMITS,
  signal: AbortSignal | undefined,
): Promise<ProcessEnd> {
  const closed = new Promise<void>((resolve) => child.once("close", () => resolve()));
  const kill = () => void (child.pid !== undefined && killGroup(child.pid));
  let hang: string | null = null;
  const endHang = (limitMs: number, what: string) => () => {
    hang = `${limitMs / 1000} s ${what}`;
    kill();
  };
  const silence = watchSilence(
    silenceMs,
    () => activityOf(child.pid ?? 0),
    endHang(silenceMs, "without output"),
  );
  const total = setTimeout(endHang(totalMs, "in all"), totalMs);
  for (const stream of [child.stdout, child.stderr]) stream?.on("data", silence.restart);
  signal?.addEventListener("abort", kill);
  if (signal?.aborted) kill();
  try {
    const end = await exited(child);
    return { ...end, hang, ...(await leftBehind(child, closed, leftoverMs)) };
  } finally {
    silence.stop();
    clearTimeout(total);
    signal?.removeEventListener("abort", kill);
    kill();
    child.stdout?.destroy();
    child.stderr?.destroy();
  }
}

function exited(child: ChildProcess): Promise<{ exitCode: number | null; signal: string | null }> {
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("exit", (exitCode, signal) => resolve({ exitCode, signal }));
  });
}

/** Waits a limited time until the process group is empty and the output is closed, and returns what is left. */
async function leftBehind(child: ChildProcess, closed: Promise<void>, limitMs: number): Promise<LeftBehind> {
  const groupId = child.pid ?? 0;
  let isOutputHeld = true;
  void closed.then(() => {
    isOutputHeld = false;
  });
  const endMs = performance.now() + limitMs;
  let leftRunning = livingProcesses(groupId);
  while ((leftRunning.length > 0 || isOutputHeld) && performance.now() < endMs) {
    await sleep(LOOK_EVERY_MS);
    leftRunning = livingProcesses(groupId);
  }
  return { leftRunning, isOutputHeld };
}

function timesOf(events: readonly TestEvent[]): Pick<FileResult, "durationMs" | "cpuMs"> {
  const began = events.find((event) => event.kind === "began");
  const finished = events.find((event) => event.kind === "finished");
  if (began === undefined || finished === undefined) return { durationMs: 0, cpuMs: 0 };
  return { durationMs: finished.atMs - began.atMs, cpuMs: finished.cpuMs };
}

function unrunnable(file: string, error: unknown): FileResult {
  const verdict = { passed: 0, failed: 1, failedTests: [], problems: [String(error)], leftOut: [] };
  return { ...verdict, file, durationMs: 0, cpuMs: 0, output: "" };
}
