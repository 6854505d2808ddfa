/** Spaces out the attempts at something that keeps failing. It counts rounds of the caller's work, and no time. */

import { backOff } from "../../base/backOff.ts";

/** The copies have this many rounds in a day of quarter hours. */
const MAX_REST_ROUNDS = 384;

export class Rests<Key> {
  readonly #failures = new Map<Key, { readonly count: number; readonly untilRound: number }>();
  #round = 0;

  nextRound(): void {
    this.#round += 1;
  }

  isResting(key: Key): boolean {
    return (this.#failures.get(key)?.untilRound ?? 0) > this.#round;
  }

  /** Returns the number of failures in a row. */
  fail(key: Key): number {
    const before = this.#failures.get(key)?.count ?? 0;
    this.#failures.set(key, {
      count: before + 1,
      untilRound: this.#round + backOff(before, 1, MAX_REST_ROUNDS),
    });
    return before + 1;
  }

  succeed(key: Key): void {
    this.#failures.delete(key);
  }
}
