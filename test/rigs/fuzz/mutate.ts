/** Changes valid input at random, in the ways that break parsers: lengths, types, nesting and repetition. */
import type { Random } from "../../../drivers/simulator/seededRandom.ts";

/** The most that a receiver holds of one telegram. */
const LONGEST_BYTES = 16_384;
const MOST_CHANGES = 4;
const LONGEST_SLICE = 24;
/** Lengths at the edges of their encodings, and the delimiters of the formats. */
const SPECIAL = Buffer.from(
  "\0\x01\x02\x03\x09\x0f\x1b\x1f\x68\x7e\x7f\x80\x81\x82\x84\xdb\xe0\xff\t\n\r !()*-./09",
  "latin1",
);

/** Returns a whole number below `count`. */
export function below(random: Random, count: number): number {
  return Math.floor(random() * count);
}

/** Returns one of `items`, of which there is at least one. */
export function oneOfThese<Item>(random: Random, items: readonly Item[]): Item {
  return items[below(random, items.length)] as Item;
}

/** Returns a copy of `bytes` with one to four changes. Some of them insert a part of `other`. */
export function mutate(random: Random, bytes: Buffer, other: Buffer): Buffer {
  let changed: Buffer = Buffer.from(bytes);
  for (let left = 1 + Math.floor(random() ** 2 * MOST_CHANGES); left > 0; left--)
    changed = changeOnce(random, changed, other);
  return changed;
}

/** Repeats a slice until the input has the longest length, which exposes work that grows faster than the input. */
export function inflate(random: Random, bytes: Buffer): Buffer {
  const at = below(random, bytes.length);
  const slice = bytes.subarray(at, at + 1 + below(random, LONGEST_SLICE));
  if (slice.length === 0) return bytes;
  return Buffer.concat([
    bytes.subarray(0, at),
    Buffer.alloc(LONGEST_BYTES - bytes.length, slice),
    bytes.subarray(at),
  ]);
}

function changeOnce(random: Random, bytes: Buffer, other: Buffer): Buffer {
  const at = below(random, bytes.length);
  const length = 1 + below(random, LONGEST_SLICE);
  const kind = below(random, 16);
  const byte = bytes[at] ?? 0;
  if (kind < 3) bytes[at] = byte ^ (1 << below(random, 8));
  else if (kind < 6) bytes[at] = below(random, 256);
  else if (kind < 9) bytes[at] = SPECIAL[below(random, SPECIAL.length)] ?? 0;
  else if (kind < 11) bytes[at] = byte + (random() < 0.5 ? 1 : -1);
  else if (kind < 12) return bytes.subarray(0, at);
  else if (kind < 13) return Buffer.concat([bytes.subarray(0, at), bytes.subarray(at + length)]);
  else if (kind < 14) return Buffer.concat([bytes.subarray(0, at + length), bytes.subarray(at)]);
  else {
    const from = below(random, other.length);
    const rest = bytes.subarray(kind < 15 ? at : at + length);
    return Buffer.concat([bytes.subarray(0, at), other.subarray(from, from + length), rest]);
  }
  return bytes;
}
