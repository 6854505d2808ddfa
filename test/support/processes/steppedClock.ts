/**
 * A clock that a test shares with the Node processes that it starts. It runs at real speed, and the test can step it
 * forward. Only the preloaded file `followClock.cjs` puts a process on this clock, so the product needs no support.
 */
import { once } from "node:events";
import { renameSync, writeFileSync } from "node:fs";
import { createServer, type Socket } from "node:net";
import { join } from "node:path";
import { DAY_MS, type UnixMs, unixMs } from "../../../agent/core/units.ts";
import { QUARTER_MS } from "../base/quarterMs.ts";
import { withTemporaryDirectory } from "../base/temporaryDirectory.ts";

/** The flags for Node that put a process on the clock, for a launcher that does not pass `NODE_OPTIONS` on. */
export const FOLLOW_CLOCK = ["--require", join(import.meta.dirname, "followClock.cjs")] as const;

/** At 08:01 UTC, the next interval boundary is 14 minutes away, and midnight in Europe is more than 50 intervals away. */
const START_OF_DAY_MS = (8 * 60 + 1) * 60_000;

/** Owns the file and the socket through which the processes learn the time. */
export class SteppedClock {
  /** The environment that puts a process, and every process that it starts, on this clock. */
  readonly env: Readonly<Record<string, string>>;
  readonly #directory: string;
  readonly #server = createServer((socket) => this.#accept(socket));
  /** The connected processes, each with the functions that wait for its next answers. */
  readonly #processes = new Map<Socket, (() => void)[]>();
  #offsetMs = Number.NEGATIVE_INFINITY;

  private constructor(directory: string) {
    this.#directory = directory;
    this.env = {
      NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} ${FOLLOW_CLOCK[0]} ${JSON.stringify(FOLLOW_CLOCK[1])}`,
      STEPPED_CLOCK_DIRECTORY: directory,
    };
  }

  /** Starts a clock at `startMs`. It keeps the files `offset` and `socket` in the directory. */
  static async start(directory: string, startMs: number): Promise<SteppedClock> {
    const clock = new SteppedClock(directory);
    await clock.stepTo(startMs);
    await once(clock.#server.listen(join(directory, "socket")), "listening");
    return clock;
  }

  readonly nowMs = (): UnixMs => unixMs(Date.now() + this.#offsetMs);

  /** Returns the start of the current quarter hour. Simulated meters on this time count only at a step. */
  readonly lastBoundaryMs = (): UnixMs => unixMs(Math.floor(this.nowMs() / QUARTER_MS) * QUARTER_MS);

  /** Waits until each process has had a moment without a file operation in progress. */
  finishWrites(): Promise<void> {
    return this.#askAll("finish-writes");
  }

  /** Advances the clock, and returns when every process has taken the step. A time that has passed is ignored. */
  async stepTo(toMs: number): Promise<void> {
    // A gateway sets its timer for the next boundary only after it has stored the results of the last one.
    await this.finishWrites();
    this.#offsetMs = Math.max(this.#offsetMs, toMs - Date.now());
    const file = join(this.#directory, "offset");
    writeFileSync(`${file}.new`, `${this.#offsetMs}`);
    renameSync(`${file}.new`, file);
    // Every process has the new time before any timer fires, so that none receives a message from its future.
    await this.#askAll(`${this.#offsetMs}`);
    await this.#askAll("move-timers");
  }

  async stop(): Promise<void> {
    for (const socket of this.#processes.keys()) socket.destroy();
    await once(this.#server.close(), "close");
  }

  #accept(socket: Socket): void {
    const waiting: (() => void)[] = [];
    this.#processes.set(socket, waiting);
    socket.on("data", (answers) => {
      for (const resolve of waiting.splice(0, answers.length)) resolve();
    });
    // An error means that the process has ended, and the socket then closes.
    socket.on("error", () => {});
    socket.on("close", () => {
      this.#processes.delete(socket);
      for (const resolve of waiting) resolve();
    });
    // The clock may have been stepped since the process read the file.
    for (const request of [`${this.#offsetMs}`, "move-timers"]) void this.#ask(socket, request);
  }

  async #askAll(request: string): Promise<void> {
    await Promise.all([...this.#processes.keys()].map((socket) => this.#ask(socket, request)));
  }

  #ask(socket: Socket, request: string): Promise<void> {
    return new Promise((resolve) => {
      this.#processes.get(socket)?.push(resolve);
      socket.write(`${request}\n`);
    });
  }
}

/** Returns 08:01 UTC tomorrow, which is later than anything that the test has created on the real clock. */
export function startOfTestMs(): number {
  return (Math.floor(Date.now() / DAY_MS) + 1) * DAY_MS + START_OF_DAY_MS;
}

/**
 * Puts every Node process that starts during `use` on a new clock. The test's own process keeps the real time, so it
 * asks `clock.nowMs`.
 */
export function withSteppedClock<Result>(
  use: (clock: SteppedClock) => Promise<Result>,
  startMs = startOfTestMs(),
): Promise<Result> {
  return withTemporaryDirectory(async (directory) => {
    const clock = await SteppedClock.start(directory, startMs);
    const { NODE_OPTIONS = "" } = process.env;
    Object.assign(process.env, clock.env);
    try {
      return await use(clock);
    } finally {
      Object.assign(process.env, { NODE_OPTIONS });
      await clock.stop();
    }
  });
}

/** Runs a test with a new clock and a new directory. */
export function withSteppedDirectory<Result>(
  use: (clock: SteppedClock, directory: string) => Promise<Result>,
): Promise<Result> {
  return withSteppedClock((clock) => withTemporaryDirectory((directory) => use(clock, directory)));
}
