/** Random values from a seed. Each purpose has its own stream, so that a new fault does not change the others. */
import { seeded } from "./schedule.ts";

/** Draws values from one random stream. */
export type Draw = {
  /** Returns a number in [from, to). */
  readonly within: (from: number, to: number) => number;
  /** Returns an integer in [from, to]. */
  readonly integer: (from: number, to: number) => number;
  /** Returns true with the given probability. */
  readonly chance: (share: number) => boolean;
  /** Returns one of the items. */
  readonly one: <T>(items: readonly T[]) => T;
  /** Returns `count` of the items in random order. */
  readonly some: <T>(items: readonly T[], count: number) => readonly T[];
};

/** Returns the stream named `purpose`, which is the same for the same seed. */
export function drawFor(seed: number, purpose: string): Draw {
  const random = seeded(mixed(seed, purpose));
  const integer = (from: number, to: number): number => from + Math.floor(random() * (to - from + 1));
  return {
    within: (from, to) => from + random() * (to - from),
    integer,
    chance: (share) => random() < share,
    one: (items) => items[integer(0, items.length - 1)]!,
    some: (items, count) => {
      const left = [...items];
      const taken: (typeof left)[number][] = [];
      while (taken.length < count && left.length > 0)
        taken.push(...left.splice(integer(0, left.length - 1), 1));
      return taken;
    },
  };
}

/** Mixes the name of a stream into the seed with the 32-bit FNV-1a hash. */
function mixed(seed: number, purpose: string): number {
  let state = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(`${seed}/${purpose}`))
    state = Math.imul(state ^ byte, 0x01000193) >>> 0;
  return state;
}
