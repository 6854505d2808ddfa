/** Runs asynchronous tasks one at a time. It uses promises, so it cannot be part of the core. */

/**
 * A queue of tasks. A failed task does not affect the following ones. The queue has no limit, so the caller
 * must bound it.
 */
export class Turns {
  #last: Promise<unknown> = Promise.resolve();

  /** Runs `act` after all earlier tasks have finished, and returns its result. */
  take<Result>(act: () => Promise<Result>): Promise<Result> {
    const done = this.#last.then(act);
    this.#last = done.catch(() => {});
    return done;
  }

  /** Resolves once all tasks that are currently queued have finished. */
  async ended(): Promise<void> {
    await this.#last;
  }
}
