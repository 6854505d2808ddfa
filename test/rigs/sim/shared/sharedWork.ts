/**
 * A cache for work that every gateway of a street does on the same bytes. A shared function must be pure, and its
 * results must never be modified. When it is called again with identical objects and with byte arrays of equal content,
 * it returns its earlier result. No work is skipped that could give a different result.
 *
 * When the simulator is bundled, `sharedWorkPlugin.ts` substitutes the files of this folder for those with the same
 * path in `agent/core`. One seed in a hundred runs without the cache, as does all unbundled code.
 */
import { bytesAsText } from "./quickDigest.ts";

type Place = Map<unknown, Place | unknown>;

/** The cache is cleared at this size. The limit bounds memory, and is far above what a typical seed needs. */
const MOST_RESULTS = 100_000;

let isShared = true;
let results = 0;
let places = new Map<unknown, Place>();

/**
 * Memoizes a pure function.
 * @param keyOf returns what the result depends on, by default the declared parameters; objects are compared by identity
 * and byte arrays by content
 */
export function shared<Args extends readonly unknown[], Result>(
  work: (...args: Args) => Result,
  keyOf: (...args: Args) => readonly unknown[] = (...args) => args.slice(0, work.length),
): (...args: Args) => Result {
  return (...args) => {
    if (!isShared) return work(...args);
    const key = keyOf(...args);
    let place = placeIn(places, work);
    for (let index = 0; index < key.length - 1; index += 1) place = placeIn(place, keyed(key[index]));
    const last = keyed(key.at(-1));
    if (place.has(last)) return place.get(last) as Result;
    const result = work(...args);
    place.set(last, result);
    results += 1;
    if (results > MOST_RESULTS) forgetSharedWork();
    return result;
  };
}

/**
 * Clears the cache for a new street.
 * @param willShare false disables the cache
 */
export function forgetSharedWork(willShare = isShared): void {
  isShared = willShare;
  results = 0;
  places = new Map();
}

/** Returns false while the cache is disabled. */
export function isWorkShared(): boolean {
  return isShared;
}

function placeIn(place: Place, key: unknown): Place {
  const known = place.get(key) as Place | undefined;
  if (known !== undefined) return known;
  const made: Place = new Map();
  place.set(key, made);
  return made;
}

function keyed(part: unknown): unknown {
  return part instanceof Uint8Array ? bytesAsText(part) : part;
}
