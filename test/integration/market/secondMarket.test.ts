/**
 * The product and a second implementation in Python, written from docs/reference/protocol/market.md, must settle the
 * same intervals to the same bytes.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { equalBytes, toHex } from "../../../agent/core/bytes.ts";
import { encode } from "../../../agent/core/codec.ts";
import { wh } from "../../../agent/core/units.ts";
import {
  type Case,
  caseOf,
  caseOfLate,
  claimCases,
  compare,
  drawIntervals,
  drawLate,
  readable,
  tariffCases,
} from "../../rigs/secondMarket/compare.ts";
import { claimsOfFirst, type DrawnClaims, lineOfClaims } from "../../rigs/secondMarket/drawClaims.ts";
import { drawGridIntervals } from "../../rigs/secondMarket/drawGrid.ts";
import { encodedExample, exampleInterval } from "../../rigs/secondMarket/exampleInterval.ts";
import { encodedLateExample, exampleLate } from "../../rigs/secondMarket/exampleLate.ts";
import { lineOf, lineOfLate } from "../../rigs/secondMarket/line.ts";
import { settleFirst } from "../../rigs/secondMarket/settleFirst.ts";
import { settleLateFirst } from "../../rigs/secondMarket/settleLateFirst.ts";
import {
  GRID_FAULTS,
  lackingForSecond,
  PLANTED_FAULTS,
  type PlantedFault,
  settleSecond,
  TARIFF_FAULTS,
} from "../../rigs/secondMarket/settleSecond.ts";
import { whatWasSeen, whatWasSeenLate } from "../../rigs/secondMarket/whatWasSeen.ts";
import { leaveOut } from "../../support/runner/leaveOut.ts";
import { propertySeed } from "../../support/runner/propertySeed.ts";
import { HAND_LATE } from "../../vectors/lateReadings.ts";
import { HAND_INTERVALS } from "../../vectors/marketIntervals.ts";
import { HAND_TERMS } from "../../vectors/marketTerms.ts";

/**
 * These intervals have a fixed seed, because some required cases are rare. `npm run rig -- second-market` compares
 * more.
 */
const FIXED = { count: 400, seed: 1 } as const;
/** The number of intervals that are drawn from this run's seed. */
const FRESH = 400;
/** The search for a planted fault divides the cases into this many samples. The first shows most faults. */
const SAMPLES = 10;

/** All intervals that were worked out from the specification. */
const BY_HAND = [...HAND_INTERVALS, ...HAND_TERMS];

const seed = propertySeed("secondMarket.test.ts");
const second = suite("second market");
const lacking = lackingForSecond();

second("the product settles five late readings as worked out from the specification", () => {
  assert.is(HAND_LATE.length, 5);
  for (const hand of HAND_LATE)
    assert.is(readable(settleLateFirst(exampleLate(hand))), readable(encodedLateExample(hand)), hand.name);
});

second("the product settles seventeen intervals as worked out from the specification", () => {
  assert.is(BY_HAND.length, 17);
  for (const hand of BY_HAND) {
    const encoded = settleFirst(exampleInterval(hand));
    assert.is(readable(encoded), readable(encodedExample(hand)), hand.name);
    assert.ok(equalBytes(encoded, encodedExample(hand)), hand.name);
    if (hand.encodedAfterReadings !== undefined)
      assert.ok(toHex(encoded).includes(hand.encodedAfterReadings), hand.name);
  }
});

if (lacking === null) {
  const intervals = drawIntervals(FIXED.count, FIXED.seed);
  const late = drawLate(2 * FIXED.count, FIXED.seed);
  const cases = [...intervals.map(caseOf), ...late.map(caseOfLate)];
  const withGrid = drawGridIntervals(FIXED.count / 2, FIXED.seed).map(caseOf);
  const withTariffs = tariffCases(FIXED.count / 4, FIXED.seed);

  second("the second market settles them the same", () => {
    const settled = settleSecond(BY_HAND.map(exampleInterval).map(lineOf));
    for (const [index, hand] of BY_HAND.entries())
      assert.is(readable(settled[index]!), readable(encodedExample(hand)), hand.name);
    const corrected = settleSecond(HAND_LATE.map(exampleLate).map(lineOfLate));
    for (const [index, hand] of HAND_LATE.entries())
      assert.is(readable(corrected[index]!), readable(encodedLateExample(hand)), hand.name);
  });

  second("both split a seller's fuels as worked out from the specification", () => {
    // The seller generated 6 Wh of solar and 4 of diesel, and consumed 3. Its excess of 7 splits into 4.2 and 2.8, so 4
    // and 3. The first trade of 3 splits into 1.71 and 1.29, so 2 and 1. That leaves 2 and 2, of which the trade of 2
    // takes 1 and 1. The last 1 and 1 are fed in.
    const byHand: DrawnClaims = {
      generated: [
        ["solar", wh(6n)],
        ["diesel", wh(4n)],
      ],
      excess: wh(7n),
      trades: [wh(3n), wh(2n)],
      fedIn: wh(2n),
    };
    const fuels = (solar: number, diesel: number) => [
      ["solar", solar],
      ["diesel", diesel],
    ];
    const expected = toHex(encode([[fuels(4, 3), [fuels(2, 1), fuels(1, 1)]], [fuels(1, 1)]]));
    assert.is(toHex(claimsOfFirst(byHand)), expected);
    assert.equal(settleSecond([lineOfClaims(byHand)]).map(toHex), [expected]);
  });

  second("both produce the same bytes on random intervals that cover every case", () => {
    const fresh = [...drawIntervals(FRESH, seed).map(caseOf), ...drawLate(FRESH, seed).map(caseOfLate)];
    assert.equal(
      compare([...cases, ...withGrid, ...withTariffs, ...fresh, ...claimCases(2 * FRESH, seed)]),
      [],
    );
    const seen = [...whatWasSeen(intervals), ...whatWasSeenLate(late)];
    assert.equal(
      seen.filter(([, times]) => times === 0),
      [],
      "each occurs",
    );
  });

  for (const fault of PLANTED_FAULTS) {
    second(`a second market with ${fault} is found`, () => {
      const isIn = (faults: readonly string[]) => faults.includes(fault);
      const detecting = isIn(TARIFF_FAULTS) ? withTariffs : isIn(GRID_FAULTS) ? withGrid : cases;
      assert.ok(firstDisagreement(detecting, fault));
    });
  }

  second("a disagreement shows the interval and both results", () => {
    const found = firstDisagreement(cases, "unrotated-ties");
    const [interval, edso, python] = found!.split("\n");
    assert.match(interval!, /^case {4}\{"interval":/);
    assert.match(edso!, /^edso/);
    assert.match(python!, /^second/);
    assert.is.not(edso!.replace(/^edso +/, ""), python!.replace(/^second +/, ""));
  });
} else {
  leaveOut("the second market", lacking);
}

second.run();

function firstDisagreement(cases: readonly Case[], fault: PlantedFault): string | undefined {
  for (let sample = 0; sample < SAMPLES; sample += 1) {
    const sampled = cases.filter((_, index) => index % SAMPLES === sample);
    const [found] = compare(sampled, fault);
    if (found !== undefined) return found;
  }
  return undefined;
}
