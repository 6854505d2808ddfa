/** The basis of a simulation: an event queue on a simulated clock, and a seeded random number generator. */

type Event = { readonly atMs: number; readonly number: number; readonly run: () => void };

/**
 * Runs events in order of time, and ties in order of insertion. It uses a binary heap, because a large street has
 * 100,000 pending events.
 */
export class SimSchedule {
  readonly #heap: Event[] = [];
  #nowMs = 0;
  #events = 0;

  /** The simulated time in ms, starting at 0. */
  get nowMs(): number {
    return this.#nowMs;
  }

  /** Schedules `run` after a delay, which must not be negative. */
  after(delayMs: number, run: () => void): void {
    const heap = this.#heap;
    const event = { atMs: this.#nowMs + delayMs, number: this.#events, run };
    this.#events += 1;
    let place = heap.length;
    while (place > 0) {
      const parent = (place - 1) >> 1;
      if (isBefore(heap[parent]!, event)) break;
      heap[place] = heap[parent]!;
      place = parent;
    }
    heap[place] = event;
  }

  /** Runs the next event, or returns false if there is none. */
  step(): boolean {
    const [next] = this.#heap;
    const last = this.#heap.pop();
    if (next === undefined || last === undefined) return false;
    if (this.#heap.length > 0) this.#sink(last);
    this.#nowMs = next.atMs;
    next.run();
    return true;
  }

  /** Puts an event at the vacant root of the heap and sifts it down. */
  #sink(event: Event): void {
    const heap = this.#heap;
    let place = 0;
    for (;;) {
      const left = 2 * place + 1;
      if (left >= heap.length) break;
      const right = left + 1;
      const child = right < heap.length && isBefore(heap[right]!, heap[left]!) ? right : left;
      if (isBefore(event, heap[child]!)) break;
      heap[place] = heap[child]!;
      place = child;
    }
    heap[place] = event;
  }
}

function isBefore(left: Event, right: Event): boolean {
  return left.atMs < right.atMs || (left.atMs === right.atMs && left.number < right.number);
}

/**
 * Returns a generator of numbers in [0, 1) that depends only on the integer seed.
 * @source mulberry32 by Tommy Ettinger
 */
export function seeded(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}
