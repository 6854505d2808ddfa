/** Runs work that may take longer than a request, and keeps its progress and its result for the browser. */
import { randomBytes } from "node:crypto";
import type { NamedFile, Progress } from "../../app/accounts/accounting.ts";
import { LruCache } from "../../base/lruCache.ts";
import { isAgentError } from "../../core/errors.ts";
import type { Logger } from "../../ports/logger.ts";
import { AccountsError, refusalOf } from "./accountsError.ts";
import type { JobView } from "./accountsViews.ts";

/** A request waits this long for its job, so that most jobs need a single request. */
const HOLD_MS = 1_000;
/** Enough for a few open tabs. */
const MAX_RUNNING = 16;
const MAX_FINISHED = 16;
/** A browser fetches a file as soon as it is ready, so only the newest files are kept. */
const MAX_FILE_BYTES = 16 * 1_048_576;
const ID_BYTES = 16;

export type Report = (progress: Progress) => void;
export type Work = (report: Report, id: string) => Promise<unknown>;

/** Returns a callback that reports the finished units of a stage as a percentage. */
export function inPercent(report: Report, stage: Progress["stage"]): (done: number, total: number) => void {
  return (done, total) => report({ stage, percent: Math.floor((100 * done) / total) });
}

export class Jobs {
  /** The files that jobs have written, by the id of their job. */
  readonly files = new LruCache<string, NamedFile>(MAX_FILE_BYTES);
  readonly #running = new Map<string, { progress: Progress; ended: Promise<void> }>();
  readonly #finished = new LruCache<string, JobView>(MAX_FINISHED);
  readonly #logger: Logger;

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /**
   * Starts a job, unless one with this id is known, and returns its state.
   *
   * @throws AccountsError `PAGE_BUSY`
   */
  start(work: Work, id = randomBytes(ID_BYTES).toString("hex")): Promise<JobView> {
    if (this.#running.has(id) || this.#finished.get(id) !== undefined) return this.view(id);
    if (this.#running.size >= MAX_RUNNING) throw new AccountsError("PAGE_BUSY");
    const job = { progress: { stage: "reading", percent: null } as Progress, ended: Promise.resolve() };
    this.#running.set(id, job);
    job.ended = this.#run(id, () => work((progress) => void Object.assign(job, { progress }), id));
    return this.view(id);
  }

  /**
   * Returns a job's state once it has ended, or after a moment.
   *
   * @throws AccountsError `PAGE_JOB_GONE`
   */
  async view(id: string): Promise<JobView> {
    const job = this.#running.get(id);
    let timer: NodeJS.Timeout | undefined;
    const held = new Promise((done) => {
      timer = setTimeout(done, HOLD_MS);
    });
    await Promise.race([job?.ended, held]);
    clearTimeout(timer);
    const view = this.#finished.get(id) ?? (job && { id, kind: "running" as const, progress: job.progress });
    if (view === undefined) throw new AccountsError("PAGE_JOB_GONE");
    return view;
  }

  async #run(id: string, work: () => Promise<unknown>): Promise<void> {
    try {
      this.#finished.set(id, { id, kind: "done", result: (await work()) ?? null });
    } catch (error) {
      if (!isAgentError(error)) this.#logger.error("page.request.failed", error, { path: "accounts" });
      this.#finished.set(id, { id, kind: "failed", refusal: refusalOf(error) });
    }
    this.#running.delete(id);
  }
}
