/** How long an item must be held, and how a slow voter, a Byzantine voter and clock skew affect that. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  holdingAgeMs,
  isCompletenessEnforceable,
  MAX_ROUND_TRIP_MS,
  roundTripMs,
} from "../../../../../agent/core/consensus/roundTrip.ts";

const roundTrip = suite("round trip");

/** Each row has a title, the longest round trips to the peers, the number of voters, and the estimate. */
const ESTIMATES: readonly (readonly [string, readonly (number | null)[], number, number])[] = [
  ["nobody else", [], 1, 0],
  ["the only other", [40], 2, 40],
  ["the longest when no fault is tolerated", [10, 30], 3, 30],
  ["the longest but one of four", [10, 900, 30], 4, 30],
  ["the longest but two of seven", [1, 2, 3, 4, 800, 900], 7, 4],
  ["one never measured, as the longest", [10, null, 30], 4, 30],
  ["two never measured", [10, null, null], 4, MAX_ROUND_TRIP_MS],
  ["one beyond the bound", [10, 60_000, 60_000], 4, MAX_ROUND_TRIP_MS],
  ["one below zero", [-5, -5, -5], 4, 0],
];
for (const [what, longest, voters, estimate] of ESTIMATES)
  roundTrip(`is estimated with ${what}`, () => {
    assert.is(roundTripMs(longest, voters), estimate);
  });

/** Each row has the grace period, the round trip, and how long an item must be held. */
const AGES: readonly (readonly [number, number, number])[] = [
  [30_000, 0, 15_000],
  [30_000, 14_000, 15_000],
  [30_000, 16_000, 16_000],
  [500, 40, 250],
  [500, 250, 250],
  [500, 600, 600],
  [600, 290, 300],
  [1_500, 700, 750],
  [1_500, 760, 760],
];
for (const [graceMs, tripMs, ageMs] of AGES)
  roundTrip(
    `requires an item age of ${ageMs} ms for a grace period of ${graceMs} ms and a round trip of ${tripMs} ms`,
    () => {
      assert.is(holdingAgeMs(graceMs, tripMs), ageMs);
    },
  );

roundTrip("gives a DSO whose clock is ahead by a quarter of the grace period time to receive an item", () => {
  for (const graceMs of [500, 1_000, 30_000])
    for (const tripMs of [0, 50, 200, 1_000]) {
      const skewMs = Math.min(500, graceMs / 4);
      assert.ok(holdingAgeMs(graceMs, tripMs) >= skewMs + tripMs / 2);
    }
});

roundTrip("is too long when even an item that is published at once cannot reach the required age", () => {
  assert.ok(isCompletenessEnforceable(30_000, 500));
  assert.ok(isCompletenessEnforceable(500, 250));
  assert.not.ok(isCompletenessEnforceable(500, 400));
  assert.not.ok(isCompletenessEnforceable(30_000, 25_000));
});

roundTrip.run();
