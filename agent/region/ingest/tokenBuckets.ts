/** Token buckets for a bounded number of keys. */
import { LruCache } from "../../base/lruCache.ts";

/** A key that is forgotten starts with a full bucket. Keys that are in use are forgotten last. */
const MAX_KEYS = 50_000;

/** The size of a bucket, and the tokens that it gains in a second. */
export type Rate = { readonly burst: number; readonly perSecond: number };

export class TokenBuckets<Key> {
  readonly #rate: Rate;
  readonly #now: () => number;
  readonly #buckets = new LruCache<Key, { readonly used: number; readonly atMs: number }>(MAX_KEYS);

  constructor(rate: Rate, now: () => number) {
    this.#rate = rate;
    this.#now = now;
  }

  /** Returns the tokens that a key has taken and not yet regained. */
  used(key: Key): number {
    const bucket = this.#buckets.get(key);
    if (bucket === undefined) return 0;
    // A clock that was set back must not stop the refill until it has caught up.
    const seconds = Math.abs(this.#now() - bucket.atMs) / 1_000;
    return Math.max(0, bucket.used - seconds * this.#rate.perSecond);
  }

  /** Returns the seconds until a key has a token again, or 0 if it has one. */
  waitSeconds(key: Key): number {
    return Math.max(0, Math.ceil((this.used(key) + 1 - this.#rate.burst) / this.#rate.perSecond));
  }

  /** Takes tokens even if the bucket has too few. A negative number returns tokens. */
  take(key: Key, tokens = 1): void {
    this.#buckets.set(key, { used: Math.max(0, this.used(key) + tokens), atMs: this.#now() });
  }
}
