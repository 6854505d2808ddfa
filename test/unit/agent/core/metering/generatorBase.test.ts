/** A generator's own base, in a home without a grid meter: there its register is money. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { NOT_READ } from "../../../../../agent/core/metering/energy.ts";
import { NEVER_READ } from "../../../../../agent/core/metering/generatorBase.ts";
import { pendingCatchUps } from "../../../../../agent/core/metering/pendingCatchUps.ts";
import { validateContinuity } from "../../../../../agent/core/metering/validate.ts";
import { intervalIndex, wh } from "../../../../../agent/core/units.ts";
import {
  FIRST_INTERVAL,
  measured,
  memberNamed,
  testContext,
  testReading,
} from "../../../../support/ledger/chainBuilder.ts";

const test = suite("a generator's own base");
const context = testContext(1);
const member = memberNamed(context, "dep1");
const edge = (generator: readonly bigint[], loads: bigint) => ({
  registers: [generator.map(wh), [wh(loads)]],
  carry: wh(0n),
});

test("may begin elsewhere only in version 5, unread, and without an advance", () => {
  const verdict = (endWh: bigint, resolutionMilliWh: number, followsGrid: boolean) => {
    const meters = [
      { meter: 0, start: [wh(100n)], end: [wh(endWh)], resolutionMilliWh },
      { meter: 1, start: [wh(7n)], end: [wh(7n)], resolutionMilliWh: 1_000 },
    ];
    const signed = testReading(context, "dep1", measured([Number(endWh - 100n), 0], { meters }), {
      interval: FIRST_INTERVAL,
    });
    const coverage = { edge: edge([5_000n], 7n), gaps: [], swaps: [] };
    return validateContinuity(signed, member, { nextInterval: FIRST_INTERVAL, coverage, followsGrid }).kind;
  };
  assert.is(verdict(100n, NOT_READ, true), "accept");
  const others = [
    verdict(100n, NOT_READ, false),
    verdict(100n, 1_000, true),
    verdict(5_000n, NOT_READ, true),
  ];
  assert.equal(others, ["ignore", "ignore", "ignore"]);
});

test("a gap that ends at a generator never read states no generation", () => {
  const from = FIRST_INTERVAL;
  const to = intervalIndex(FIRST_INTERVAL + 3);
  const gaps = [{ from, to, before: edge([5_000n], 7n), after: edge(NEVER_READ, 57n), swaps: [] }];
  const [span] = pendingCatchUps(member, { edge: null, gaps, swaps: [] }, [], { believedWh: wh(25_000n) });
  assert.equal(
    span?.content.meters.map(({ start, end }) => end[0]! - start[0]!),
    [0n, 50n],
  );
});

test.run();
