/**
 * Stores the quarter hours of a day in one value. A row for each would multiply the size of the sums, which are kept
 * for ever, and the time of the supplier's report. The numbers follow each other as unsigned LEB128.
 */

/**
 * The place of each number within a quarter hour. `covered` and `withheld` are in thousandths of a street's quarter
 * hour. Only areas have the two counts of streets.
 */
export const LOAD = {
  baseLoad: 0,
  fedIn: 1,
  covered: 2,
  withheld: 3,
  streets: 4,
  withheldStreets: 5,
} as const;
/** How many numbers a quarter hour has. */
export const LOAD_WIDTH = { street: 4, area: 6 } as const;

/** A byte holds seven bits of a number. Its highest bit says that more follow. */
const BASE = 128;

/** Encodes whole numbers from 0 to 2⁵³. */
export function packed(numbers: Iterable<number>): Uint8Array {
  const bytes: number[] = [];
  for (let rest of numbers) {
    for (; rest >= BASE; rest = Math.floor(rest / BASE)) bytes.push(BASE + (rest % BASE));
    bytes.push(rest);
  }
  return Uint8Array.from(bytes);
}

/** Adds the encoded numbers to `sums`, place by place. */
export function addPacked(sums: Float64Array, bytes: Uint8Array): void {
  let place = 0;
  let value = 0;
  let scale = 1;
  for (let at = 0; at < bytes.length; at++) {
    const byte = bytes[at] ?? 0;
    if (byte >= BASE) {
      value += (byte - BASE) * scale;
      scale *= BASE;
    } else {
      sums[place] = (sums[place] ?? 0) + value + byte * scale;
      place += 1;
      value = 0;
      scale = 1;
    }
  }
}

/**
 * Adds up the quarter hours of streets to those of their area. `alone` has the places of the streets that are the
 * only one with totals in some quarter hour.
 */
export function areaLoadOf(
  streets: readonly Uint8Array[],
  quarterHours: number,
): { readonly load: Float64Array; readonly alone: ReadonlySet<number> } {
  const area = new Float64Array(quarterHours * LOAD_WIDTH.area);
  const street = new Float64Array(quarterHours * LOAD_WIDTH.street);
  const lastCovering = new Map<number, number>();
  for (const [streetPlace, bytes] of streets.entries()) {
    addPacked(street.fill(0), bytes);
    for (let quarter = 0; quarter < quarterHours; quarter++) {
      const from = quarter * LOAD_WIDTH.street;
      const to = quarter * LOAD_WIDTH.area;
      for (let place = 0; place < LOAD_WIDTH.street; place++)
        addAt(area, to + place, street[from + place] ?? 0);
      addAt(area, to + LOAD.streets, Math.sign(street[from + LOAD.covered] ?? 0));
      addAt(area, to + LOAD.withheldStreets, Math.sign(street[from + LOAD.withheld] ?? 0));
      if (street[from + LOAD.covered] !== 0) lastCovering.set(to, streetPlace);
    }
  }
  const alone = [...lastCovering].flatMap(([at, place]) => (area[at + LOAD.streets] === 1 ? [place] : []));
  return { load: area, alone: new Set(alone) };
}

/** Adds to one of the numbers. */
export function addAt(numbers: Float64Array, place: number, amount: number): void {
  numbers[place] = (numbers[place] ?? 0) + amount;
}
