/** A cache that evicts the least recently used entries. */
export class LruCache<Key, Value> {
  readonly #held = new Map<Key, { readonly value: Value; readonly weight: number }>();
  #capacity: number;

  /**
   * Creates an empty cache.
   *
   * @param capacity the maximum total weight of all values; the newest value is kept even if it exceeds this
   */
  constructor(capacity: number) {
    this.#capacity = capacity;
  }

  get(key: Key): Value | undefined {
    const found = this.#held.get(key);
    if (found !== undefined) this.set(key, found.value, found.weight);
    return found?.value;
  }

  set(key: Key, value: Value, weight = 1): void {
    this.#forget(key);
    for (const oldest of this.#held.keys()) {
      if (this.#capacity >= weight) break;
      this.#forget(oldest);
    }
    this.#held.set(key, { value, weight });
    this.#capacity -= weight;
  }

  /** Returns all entries, least recently used first. */
  entries(): [Key, Value][] {
    return [...this.#held].map(([key, { value }]) => [key, value]);
  }

  #forget(key: Key): void {
    this.#capacity += this.#held.get(key)?.weight ?? 0;
    this.#held.delete(key);
  }
}
