/** Owns the process that runs the tests, and replaces it after a mutant has hung or crashed it. */
import { type ChildProcess, fork } from "node:child_process";
import { readFileSync } from "node:fs";
import type { MutantBundle } from "./bundleMutants.ts";
import type { Job, JobResult, WorkerMessage } from "./worker.ts";

/** `hang`: the job exceeded its CPU limit, or waited for something that never happened. */
export type JobEnd = JobResult | "hang" | "crash";

const POLL_MS = 100;
/** Ends a job that waits without using the CPU while one of its timers keeps the process alive. */
const MOST_IDLE_MS = 30_000;
/** A loop that allocates without end must not exhaust the machine's memory. */
const NODE_FLAGS = ["--max-old-space-size=512", "--max-semi-space-size=32"];

export class TestProcess {
  readonly #program: string;
  readonly #bundle: MutantBundle;
  readonly #options: { readonly env: NodeJS.ProcessEnv; readonly signal: AbortSignal };
  #child: ChildProcess | null = null;

  /** `program` is the bundled worker.ts, `seed` is for the property tests, and `signal` kills the process. */
  constructor(program: string, bundle: MutantBundle, seed: number, signal: AbortSignal) {
    this.#program = program;
    this.#bundle = bundle;
    this.#options = { env: { ...process.env, EDSO_PROPERTY_SEED: String(seed) }, signal };
  }

  /** The limit counts CPU time, so a busy machine does not turn a survivor into a hang. */
  async run(job: Job, cpuLimitMs: number): Promise<JobEnd> {
    const child = this.#child ?? (await this.#start());
    const end = await answerTo(child, job, cpuLimitMs);
    // A failed integration test can leave gateways running, whose errors would count against the next mutant.
    if (typeof end !== "string" && end.failure !== null && job.file.startsWith("test/integration/"))
      this.stop();
    if (typeof end !== "string") return end;
    this.stop();
    return end === "ready" ? "crash" : end;
  }

  stop(): void {
    this.#child?.kill("SIGKILL");
    this.#child = null;
  }

  async #start(): Promise<ChildProcess> {
    const stdio = ["ignore", "ignore", "ignore", "ipc"] as const;
    const child = fork(this.#program, { ...this.#options, execArgv: NODE_FLAGS, stdio: [...stdio] });
    this.#child = child;
    if ((await answerTo(child, this.#bundle, Number.POSITIVE_INFINITY)) !== "ready")
      throw new Error("the test process could not load the bundle");
    return child;
  }
}

async function answerTo(
  child: ChildProcess,
  message: Job | MutantBundle,
  cpuLimitMs: number,
): Promise<WorkerMessage | JobEnd> {
  const startCpuMs = cpuMsOf(child);
  let lastCpuMs = startCpuMs;
  let idleMs = 0;
  let poll: NodeJS.Timeout | undefined;
  try {
    return await new Promise((resolve, reject) => {
      child.once("message", (answer: WorkerMessage) => resolve(answer));
      child.once("exit", (code) => resolve(code === 0 ? "hang" : "crash"));
      child.removeAllListeners("error").on("error", reject);
      poll = setInterval(() => {
        const cpuMs = cpuMsOf(child);
        [lastCpuMs, idleMs] = [cpuMs, cpuMs === lastCpuMs ? idleMs + POLL_MS : 0];
        if (cpuMs - startCpuMs > cpuLimitMs || idleMs > MOST_IDLE_MS) resolve("hang");
      }, POLL_MS);
      child.send(message);
    });
  } finally {
    clearInterval(poll);
    child.removeAllListeners("message").removeAllListeners("exit");
  }
}

/** Returns the CPU time of a process. @source proc_pid_stat(5), fields 14 and 15, in ticks of 10 ms */
function cpuMsOf({ pid }: ChildProcess): number {
  try {
    const stat = readFileSync(`/proc/${pid}/stat`, "utf8");
    const fromThirdField = stat.slice(stat.lastIndexOf(")") + 2).split(" ");
    return 10 * (Number(fromThirdField[11]) + Number(fromThirdField[12]));
  } catch {
    return 0;
  }
}
