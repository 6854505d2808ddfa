/** Which meters count as having changed adapters. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { misplacedAmong, ownValuesAfter } from "../../../../../agent/core/metering/misplacedMeter.ts";

/** Shows each row of counters, in kWh, at the places. Returns the places that are misplaced after each row. */
function misplacedAfter(rows: readonly (readonly number[])[]): readonly number[][] {
  const places = rows[0]!.map(() => ({ evidence: { last: null as never }, own: undefined as never }));
  return rows.map((row, atMs) => {
    for (const [at, place] of places.entries()) {
      const last = { atMs, powerW: 0, importWh: 1_000 * row[at]!, exportWh: null, stepWh: 1 };
      Object.assign(place, { own: ownValuesAfter(place, last, places), evidence: { last } });
    }
    return misplacedAmong(places).map((place) => places.indexOf(place));
  });
}

test("two meters that continue each other's counters are misplaced, however much they count", () => {
  const counting = Array.from({ length: 4 }, (_, step) => [40, 2_500 + 60 * step, 3_000 + 60 * step]);
  assert.equal(misplacedAfter([[40, 3_000, 2_500], ...counting]), [[], ...counting.map(() => [1, 2])]);
});

test("two meters that were reset beside a small counter are not misplaced", () => {
  const rows = [
    [40, 3_000, 2_500],
    [40, 38, 2_500],
    [41, 90, 39],
    [42, 150, 100],
  ];
  assert.equal(misplacedAfter(rows), [[], [], [], []]);
});

test.run();
