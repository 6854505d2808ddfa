/**
 * Waits for the first evidence that the wall clock has been set, and then trusts the clock until the next
 * boot. The trust remains if NTP stops answering, its daemon is upgraded or the agent restarts, because a
 * crystal drifts by seconds a day and not by whole intervals.
 */

import { type ChildProcess, execFile } from "node:child_process";
import { open, readFile, rm, stat } from "node:fs/promises";
import { dirname } from "node:path";
import { noteChange } from "../../base/ticks.ts";
import type { ClockTrust } from "../../ports/clock.ts";
import {
  CLOCK_MARKERS,
  CLOCK_QUERIES,
  type ClockQuery,
  isSetByRtc,
  wasSetInThisBoot,
} from "./clockEvidence.ts";

export const BOOT_ID_FILE = "/proc/sys/kernel/random/boot_id";
/** Time between two checks of the marker files. */
const CHECK_EVERY_MS = 10_000;
/** Querying a daemon starts a process, so only one in this many checks does it. */
const CHECKS_PER_QUERY = 3;
/** A local daemon answers either immediately or not at all. */
const ANSWER_LIMIT_MS = 5_000;
/** Debian installs ntpwait in a directory that is only in root's PATH. */
const QUERY_ENV = { PATH: "/usr/sbin:/usr/bin:/sbin:/bin", LC_ALL: "C" };

/** The files to check and the daemons to query. */
export type ClockWatchOptions = {
  /** The file that records in which boot the clock was seen to be set. It survives restarts of the agent. */
  readonly memoryFile: string;
  readonly markers?: readonly string[];
  readonly questions?: readonly ClockQuery[];
  /** The file with the time of the real-time clock, if that clock is trusted. */
  readonly rtcFile?: string | null;
  readonly bootIdFile?: string;
  readonly lookEveryMs?: number;
};

/** Watches whether the wall clock has been set. */
export class ClockWatch {
  readonly #options: Required<ClockWatchOptions>;
  readonly #asked = new Set<ChildProcess>();
  #isStopped = false;
  #trust: ClockTrust = "unsynchronised";
  #timer: NodeJS.Timeout | undefined;
  #checks = 0;
  #remembered: Promise<void> = Promise.resolve();

  constructor(options: ClockWatchOptions) {
    this.#options = {
      markers: CLOCK_MARKERS,
      questions: CLOCK_QUERIES,
      rtcFile: null,
      bootIdFile: BOOT_ID_FILE,
      lookEveryMs: CHECK_EVERY_MS,
      ...options,
    };
  }

  /** Resolves after the first check. A queried daemon may answer later. */
  async start(): Promise<void> {
    await this.#check();
  }

  /** Stops checking, and resolves once any pending write has finished. */
  async stop(): Promise<void> {
    this.#isStopped = true;
    for (const child of this.#asked) child.kill("SIGKILL");
    clearTimeout(this.#timer);
    await this.#remembered;
  }

  /** Returns `synchronised` once there is evidence that the clock has been set. */
  trust(): ClockTrust {
    return this.#trust;
  }

  async #check(): Promise<void> {
    const { memoryFile, bootIdFile, rtcFile, markers, lookEveryMs } = this.#options;
    if (wasSetInThisBoot(await textOf(memoryFile), await textOf(bootIdFile))) this.#trust = "synchronised";
    if (rtcFile !== null && isSetByRtc(await textOf(rtcFile), Date.now())) this.#markSynchronised();
    if ((await Promise.all(markers.map(isFile))).includes(true)) this.#markSynchronised();
    if (!this.#isWatching()) return;
    if (this.#checks % CHECKS_PER_QUERY === 0) void this.#ask();
    this.#checks += 1;
    this.#timer = setTimeout(() => void this.#check(), lookEveryMs);
  }

  async #ask(): Promise<void> {
    const answers = this.#options.questions.map((question) => querySucceeds(question, this.#asked));
    if ((await Promise.all(answers)).includes(true)) this.#markSynchronised();
  }

  #isWatching(): boolean {
    return this.#trust === "unsynchronised" && !this.#isStopped;
  }

  #markSynchronised(): void {
    if (!this.#isWatching()) return;
    this.#trust = "synchronised";
    clearTimeout(this.#timer);
    noteChange();
    // If the write fails, the clock is still trusted. The next start only has to check again.
    this.#remembered = rememberSet(this.#options).catch(() => {});
  }
}

/**
 * Records that the clock is set in this boot, for a running or future {@link ClockWatch}. File system errors
 * are passed on.
 */
export async function rememberSet({
  memoryFile,
  bootIdFile = BOOT_ID_FILE,
}: ClockWatchOptions): Promise<void> {
  const bootId = await readFile(bootIdFile, "utf8");
  const { uid, gid } = await stat(dirname(memoryFile));
  // Root may write this file in the agent's directory, so never follow a symbolic link, and give the file to
  // the agent's user.
  await rm(memoryFile, { force: true });
  const file = await open(memoryFile, "wx", 0o600);
  try {
    if (process.getuid?.() === 0) await file.chown(uid, gid);
    await file.writeFile(bootId);
  } finally {
    await file.close();
  }
}

async function textOf(path: string): Promise<string | null> {
  return readFile(path, "utf8").catch(() => null);
}

async function isFile(path: string): Promise<boolean> {
  return stat(path).then(
    (found) => found.isFile(),
    () => false,
  );
}

/** Runs one query. Resolves to false also if the program is missing, hangs, fails or cannot be started. */
function querySucceeds({ program, args }: ClockQuery, asked: Set<ChildProcess>): Promise<boolean> {
  const options = { env: QUERY_ENV, timeout: ANSWER_LIMIT_MS, killSignal: "SIGKILL" } as const;
  const exited = new Promise<boolean>((resolve) => {
    const child = execFile(program, args, options, (error) => {
      asked.delete(child);
      resolve(error === null);
    });
    asked.add(child);
  });
  return exited.catch(() => false);
}
