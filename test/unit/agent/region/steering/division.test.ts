/** The estimate of a street, and the division of an area's energy. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { intervalIndex, wh } from "../../../../../agent/core/units.ts";
import {
  divide,
  estimate,
  NO_HISTORY,
  shareWithinDeficit,
  spread,
} from "../../../../../agent/region/steering/division.ts";
import { seededRandom } from "../../../../../drivers/simulator/seededRandom.ts";

const period = (from: number, to: number) => ({ from: intervalIndex(from), to: intervalIndex(to) });

test("the estimate follows the usual feed-in and the earlier requests", () => {
  const usual = { ...NO_HISTORY, usualIntervals: 10, usualWh: 3_000 };
  const asked = (deliveredWh: number) => ({ ...usual, askedIntervals: 2, askedWh: 2_000, deliveredWh });
  assert.equal(
    [NO_HISTORY, usual, asked(1_800), asked(1_799), asked(0)].map((history) =>
      Object.values(estimate(history, 10_000, 4)),
    ),
    [
      [2_000, 0],
      [1_200, 2_000],
      [3_600, 2_000],
      [3_598, 0],
      [0, 0],
    ],
  );
});

test("the example of the manual is divided as it says", () => {
  const abilities = [
    { expectedWh: 30_000, trialWh: 8_000, limitWh: 160_000 },
    { expectedWh: 10_000, trialWh: 8_000, limitWh: 12_000 },
    { expectedWh: 0, trialWh: 8_000, limitWh: 160_000 },
  ];
  assert.equal(
    [20_000, 49_000, 70_000].map((energy) => divide(energy, abilities, false).map((share) => share.wh)),
    [
      [15_000, 5_000, 0],
      [34_000, 11_000, 4_000],
      [38_000, 12_000, 8_000],
    ],
  );
});

test("shares add up exactly, and stay within every limit", () => {
  for (let seed = 0; seed < 200; seed++) {
    const random = seededRandom(seed);
    const below = (limit: number) => Math.floor(random() * limit);
    const abilities = Array.from({ length: below(9) }, () => ({
      expectedWh: below(50),
      trialWh: below(20),
      limitWh: below(80),
    }));
    const energy = below(400);
    const isDeficit = seed % 2 === 0;
    const most = abilities.map((one) =>
      isDeficit ? one.limitWh : Math.min(one.limitWh, one.expectedWh + one.trialWh),
    );
    const shares = divide(energy, abilities, isDeficit).map((share) => share.wh);
    const sum = (values: readonly number[]) => values.reduce((all, one) => all + one, 0);
    assert.is(sum(shares), Math.min(energy, sum(most)), `seed ${seed}`);
    assert.ok(
      shares.every((share, place) => share >= 0 && share <= most[place]!),
      `seed ${seed}`,
    );
  }
});

test("the share within a deficit is the largest whose every interval is covered", () => {
  for (let seed = 0; seed < 200; seed++) {
    const random = seededRandom(seed);
    const deficits = Array.from({ length: 6 }, () => 2 + Math.floor(random() * 3));
    const supply = deficits.map((deficit, at) => ({
      ...period(2 * at, 2 * at + 2),
      deficit: wh(BigInt(deficit)),
      sells: null,
      buys: null,
    }));
    const asked = period(1 + (seed % 3), 5 + (seed % 7));
    const isCovered = (share: number) =>
      spread(share, asked).every((span) =>
        supply.every((one) => one.to <= span.from || span.to <= one.from || one.deficit >= span.wh),
      );
    const share = shareWithinDeficit(supply, asked);
    assert.equal([isCovered(share), isCovered(share + 1)], [true, false], `seed ${seed}`);
    assert.is(shareWithinDeficit(supply, period(10, 13)), 0);
  }
});

test.run();
