/** Records the output of a guest's serial console, with the time of each piece. */

/** Waits for a text on the console, and reports the last lines if it does not appear. */
export class Console {
  readonly #startedMs = performance.now();
  readonly #waiting = new Set<() => void>();
  #text = "";
  #end: string | null = null;

  /** All output so far. */
  get text(): string {
    return this.#text;
  }

  /** Appends a piece of output. */
  take(piece: string): void {
    this.#text += piece;
    this.#tell();
  }

  /** Marks the end of the output, for the given reason. */
  end(why: string): void {
    this.#end = why;
    this.#tell();
  }

  /**
   * Waits for a pattern at or after the offset `from`, and returns the seconds from power-on until it appeared.
   *
   * @throws Error with the last lines, after `limitMs`
   */
  async says(pattern: RegExp, limitMs: number, from = 0): Promise<number> {
    const deadlineMs = performance.now() + limitMs;
    while (!pattern.test(this.#text.slice(from))) {
      const leftMs = deadlineMs - performance.now();
      if (this.#end !== null || leftMs <= 0) {
        const why = this.#end ?? `not within ${Math.round(limitMs / 1000)} s`;
        throw new Error(`the console never said ${pattern}: ${why}\n${lastLines(this.#text)}`);
      }
      await this.#next(leftMs);
    }
    return (performance.now() - this.#startedMs) / 1000;
  }

  #next(limitMs: number): Promise<void> {
    return new Promise((resolve) => {
      const done = () => {
        clearTimeout(timer);
        this.#waiting.delete(done);
        resolve();
      };
      const timer = setTimeout(done, limitMs);
      this.#waiting.add(done);
    });
  }

  #tell(): void {
    for (const done of [...this.#waiting]) done();
  }
}

const LAST_LINES = 15;

/** Returns the last lines of console output, without colour codes. */
export function lastLines(text: string, count = LAST_LINES): string {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: terminal sequences begin with escape
  const plain = text.replace(/\u001b\[[0-9;?]*[A-Za-z]/g, "").replace(/\r/g, "");
  return plain.trimEnd().split("\n").slice(-count).join("\n");
}
