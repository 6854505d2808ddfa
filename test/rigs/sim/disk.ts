/**
 * A file on a simulated disk with a volatile cache. Appended records are durable only after a sync. A power cut keeps a
 * random prefix of the others, and may tear the last one. Records have checksums, so a torn or corrupt record is always
 * detected.
 */
import type { Draw } from "./draw.ts";

/** The content of a file after a start. */
export type FileContent<T> = {
  readonly records: readonly T[];
  /** True if a record before the last is damaged, so that acknowledged data may be lost. */
  readonly isDamaged: boolean;
};

/** One append-only file. */
export class SimFile<T> {
  #durable: T[] = [];
  #cached: T[] = [];
  #isDamaged = false;
  readonly #hasFsync: boolean;
  /** The number of sync calls. */
  syncs = 0;

  /** Setting `hasFsync` to false plants a bug: the disk acknowledges data that it has only cached. */
  constructor(hasFsync = true) {
    this.#hasFsync = hasFsync;
  }

  append(record: T): void {
    this.#cached.push(record);
  }

  sync(): void {
    this.syncs += 1;
    if (!this.#hasFsync) return;
    this.#durable.push(...this.#cached);
    this.#cached = [];
  }

  read(): FileContent<T> {
    return { records: [...this.#durable, ...this.#cached], isDamaged: this.#isDamaged };
  }

  /** Returns the synced records, which are the only ones that may leave the gateway. */
  acknowledged(): readonly T[] {
    return this.#hasFsync ? this.#durable : this.#cached;
  }

  /** Keeps the unsynced records up to a random position. The record at that position is torn, and reading drops it. */
  cutPower(draw: Draw): void {
    const survivors = this.#cached.length === 0 ? 0 : draw.integer(0, this.#cached.length);
    this.#durable.push(...this.#cached.slice(0, survivors));
    this.#cached = [];
  }

  /** Corrupts one acknowledged record, so that it no longer matches its checksum. */
  rot(): void {
    if (this.#durable.length > 0) this.#isDamaged = true;
  }

  /** Keeps only the records that are still needed, as a rewritten file would. */
  prune(isNeeded: (record: T) => boolean): void {
    this.#durable = this.#durable.filter(isNeeded);
    this.#cached = this.#cached.filter(isNeeded);
  }

  wipe(): void {
    this.#durable = [];
    this.#cached = [];
    this.#isDamaged = false;
  }
}
