/** The target mix by time of day. @source docs/reference/protocol/allocation.md, "Target mix" */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { mixOrder } from "../../../../../agent/core/grid/mix.ts";
import { openStreetHistory } from "../../../../../agent/core/ledger/reports/streetHistory.ts";
import { streetReport } from "../../../../../agent/core/ledger/reports/streetReport.ts";
import { policyInForce } from "../../../../../agent/core/ledger/state/policyInForce.ts";
import { encodeState, readState } from "../../../../../agent/core/ledger/state/state.ts";
import type { DailyMix } from "../../../../../agent/core/membership/tariff.ts";
import { intervalIndex } from "../../../../../agent/core/units.ts";
import {
  ChainBuilder,
  FIRST_INTERVAL as FIRST,
  testContext,
} from "../../../../support/ledger/chainBuilder.ts";
import { signPolicy } from "../../../../support/ledger/testPolicy.ts";
import { weeklyPolicy } from "../../../../support/ledger/weeklyPolicy.ts";

const NIGHT: DailyMix["target"] = [
  ["solar", 100],
  ["grid-mix", 900],
];
const DAY: DailyMix["target"] = [
  ["solar", 800],
  ["grid-mix", 200],
];
/** The first interval starts at 10:00 UTC, which is 11:00 local time. Only the second one has the day's target. */
const POLICY = weeklyPolicy(
  FIRST,
  {
    offsets: [{ from: FIRST, minutes: 60 }],
    mix: [
      { minute: 0, target: NIGHT },
      { minute: 675, target: DAY },
      { minute: 690, target: NIGHT },
    ],
  },
  { reachMix: true },
);

const context = testContext(2, { mode: "grid-tied", policies: [signPolicy(POLICY)] });
const chain = new ChainBuilder(context);
chain.settle([
  { dep1: [200, 0], dep2: [0, 1_000] },
  { dep1: [1_500, 0], dep2: [0, 2_000] },
  { dep1: [300, 0], dep2: [0, 1_000] },
]);
const { state } = chain;

const byTime = suite("a mix by time");

byTime("has one tally for each target, which a snapshot keeps", () => {
  const expected = {
    policyVersion: 1,
    fuels: [
      ["solar", 500n],
      ["grid-mix", 1_500n],
    ],
    later: [
      [
        ["solar", 1_500n],
        ["grid-mix", 500n],
      ],
      [],
    ],
  };
  assert.equal(state.grid?.mix, expected);
  const read = readState(encodeState(state));
  assert.equal(read.kind === "accept" && read.value.grid?.mix, expected);
});

byTime("steers each time of the next day by its own target and tally", () => {
  const behindAt = (k: number) => {
    const policy = policyInForce(context.genesis, state, intervalIndex(FIRST + 96 + k));
    return [...(mixOrder(policy, state.grid?.mix ?? null)?.behind ?? [])];
  };
  // Solar has 25 % of the night, which is above its 10 %, and 75 % of the day, which is below its 80 %.
  assert.equal([0, 1, 2].map(behindAt), [["grid-mix"], ["solar"], ["grid-mix"]]);
});

byTime("is reported as the mean of its targets, weighted by energy", () => {
  const { intervals } = chain.blocks[0]!.block.body;
  const history = openStreetHistory(context.genesis, state);
  const targetsOf = (count: number) =>
    streetReport(intervals.slice(0, count), history, 900_000).mix.map((share) => share.targetPermille);
  assert.equal([1, 2, 3].map(targetsOf), [
    [100, 900],
    [566, 433],
    [450, 550],
  ]);
});

byTime.run();
