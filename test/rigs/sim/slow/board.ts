/**
 * The single processor of a simulated gateway. Like Node's event loop, it alternates between the timers that are due
 * and all the input that has arrived so far, and it does one thing at a time.
 */
import type { SimSchedule } from "../schedule.ts";

type Task = () => void;

/** One processor on the simulated clock. */
export class Board {
  /** How many times longer work takes here than on a server core. */
  readonly slowdown: number;
  /** The longest time that received input has waited for the processor. */
  longestWaitMs = 0;
  readonly #schedule: SimSchedule;
  readonly #timers: Task[] = [];
  readonly #input: Task[] = [];
  #turn: Task[] = [];
  #isInputNext = false;
  #isBusy = false;
  #isOff = false;
  #busyUntilMs = 0;

  constructor(schedule: SimSchedule, slowdown: number) {
    this.#schedule = schedule;
    this.slowdown = slowdown;
  }

  /** The simulated time, including the work that the running task has done so far. */
  get nowMs(): number {
    return Math.max(this.#schedule.nowMs, this.#busyUntilMs);
  }

  get isOff(): boolean {
    return this.#isOff;
  }

  /** Spends the time that the running task's work takes, given as its duration on a server core. */
  spend(serverMs: number): void {
    this.#busyUntilMs = this.nowMs + serverMs * this.slowdown;
  }

  /** Runs a task once the delay from {@link nowMs} has passed and the processor is free. */
  after(delayMs: number, task: Task): void {
    this.#schedule.after(this.nowMs - this.#schedule.nowMs + delayMs, () => {
      this.#timers.push(task);
      this.#wake();
    });
  }

  /** Queues a task that handles input which has just arrived. */
  receive(task: Task): void {
    const arrivedMs = this.#schedule.nowMs;
    this.#input.push(() => {
      this.longestWaitMs = Math.max(this.longestWaitMs, this.nowMs - arrivedMs);
      task();
    });
    this.#wake();
  }

  /** Stops the processor, so that no further task runs. */
  switchOff(): void {
    this.#isOff = true;
  }

  #wake(): void {
    if (!this.#isBusy) this.#runNext();
  }

  #runNext(): void {
    const task = this.#isOff ? undefined : (this.#turn.pop() ?? this.#nextTurn() ?? this.#nextTurn());
    this.#isBusy = task !== undefined;
    if (task === undefined) return;
    task();
    this.#schedule.after(this.nowMs - this.#schedule.nowMs, () => this.#runNext());
  }

  /** Returns the first task of the next turn, or undefined if that turn has none. */
  #nextTurn(): Task | undefined {
    this.#turn = (this.#isInputNext ? this.#input : this.#timers).splice(0).reverse();
    this.#isInputNext = !this.#isInputNext;
    return this.#turn.pop();
  }
}
