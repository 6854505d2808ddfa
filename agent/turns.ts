/** One thing at a time. It needs promises, so core cannot have it. */

/** A line of tasks; one that fails does not stop those behind it. Whoever fills it bounds it. */
export class Turns {
  #last: Promise<unknown> = Promise.resolve();

  /** @param act begun once all before it have ended @returns its result */
  take<Result>(act: () => Promise<Result>): Promise<Result> {
    const done = this.#last.then(act);
    this.#last = done.catch(() => {});
    return done;
  }

  /** @returns once all that are in line now have ended */
  async ended(): Promise<void> {
    await this.#last;
  }
}
