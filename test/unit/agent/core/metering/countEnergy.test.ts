/** Readings that would cause energy to be paid twice. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { rewindsRegisters } from "../../../../../agent/core/metering/countEnergy.ts";
import { wh } from "../../../../../agent/core/units.ts";
import {
  FIRST_INTERVAL,
  measured,
  memberNamed,
  testContext,
  testReading,
} from "../../../../support/ledger/chainBuilder.ts";

const test = suite("core/metering/countEnergy");
const context = testContext(1);

test("a generator that was read may start below its closing register only from version 5 on", () => {
  const meters = [
    { meter: 0, start: [wh(100n)], end: [wh(100n)], resolutionMilliWh: 1_000 },
    { meter: 1, start: [wh(7n)], end: [wh(7n)], resolutionMilliWh: 1_000 },
  ];
  const { reading } = testReading(context, "dep1", measured([0, 0], { meters }), {
    interval: FIRST_INTERVAL,
  });
  const before = { registers: [[wh(5_000n)], [wh(7n)]], carry: wh(0n), isClosing: true } as const;
  const gap = { from: FIRST_INTERVAL, to: FIRST_INTERVAL, before, after: null, swaps: [] };
  const settled = { coverage: { edge: null, gaps: [gap], swaps: [] }, sequence: reading.sequence - 1 };
  const rewinds = (followsGrid: boolean) =>
    rewindsRegisters(reading, memberNamed(context, "dep1"), { ...settled, followsGrid });
  assert.equal([rewinds(false), rewinds(true)], [true, false]);
});

test.run();
