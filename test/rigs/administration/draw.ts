/** Random choices that follow from a seed. */
import { seededRandom } from "../../../drivers/simulator/seededRandom.ts";

export type Draw = ReturnType<typeof drawFrom>;

export function drawFrom(seed: number) {
  const random = seededRandom(seed);
  const whole = (least: number, most: number) => least + Math.floor(random() * (most - least + 1));
  const one = <T>(items: readonly T[]): T | undefined => items[whole(0, items.length - 1)];
  let last = 0;
  return {
    whole,
    one,
    fraction: random,
    chance: (probability: number) => random() < probability,
    /** Keeps each item with a probability of one half. */
    some: <T>(items: Iterable<T>): T[] => [...items].filter(() => random() < 0.5),
    /** Chooses a row of a table by its weight. */
    row: <Row extends { readonly weight: number }>(rows: readonly Row[]) =>
      one(rows.flatMap((row) => Array<Row>(row.weight).fill(row))) as Row,
    /** Returns a positive number that it has not returned before. */
    unused: () => ++last,
  };
}
