import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { RoundWork } from "../../../../../agent/core/consensus/roundWork.ts";
import {
  answerTimeoutMs,
  graceExtensionMs,
  graceMs,
  roundTimeoutMs,
} from "../../../../../agent/core/consensus/timing.ts";
import { round } from "../../../../../agent/core/units.ts";
import { failsWith } from "../../../../support/base/failure.ts";

const timing = suite("timing");

const lasts = (intervalMs: number, atRound: number, recentProposalDelaysMs: readonly number[] = []): number =>
  roundTimeoutMs({ intervalMs, round: round(atRound), recentProposalDelaysMs });

/** Returns the duration of a round when every member votes and the last block is old. */
function lastsWith(
  members: number,
  work: Partial<RoundWork> = {},
  atRound = 0,
  intervalMs = 900_000,
): number {
  const usual = { gateways: members, voters: members, entries: members, sinceParentMs: intervalMs };
  const timing = { intervalMs, round: round(atRound), recentProposalDelaysMs: [] };
  return roundTimeoutMs({ ...timing, work: { ...usual, proposedBytes: null, ...work } });
}

timing("the grace period is a tenth of the interval, between half a second and half a minute", () => {
  assert.is(graceMs(1_000), 500);
  assert.is(graceMs(5_000), 500);
  assert.is(graceMs(60_000), 6_000);
  assert.is(graceMs(900_000), 30_000);
});

timing("the first round lasts a fifth of the interval, between one and three seconds", () => {
  assert.is(lasts(4_000, 0), 1_000);
  assert.is(lasts(10_000, 0), 2_000);
  assert.is(lasts(900_000, 0), 3_000);
});

timing("each round lasts 50 % longer than the previous one", () => {
  assert.equal(
    [0, 1, 2, 3, 4].map((atRound) => lasts(900_000, atRound)),
    [3_000, 4_500, 6_750, 10_125, 15_188],
  );
});

timing("never lasts longer than a minute or an interval, in any round", () => {
  assert.is(lasts(900_000, 8), 60_000);
  assert.is(lasts(900_000, 5_000), 60_000);
  assert.is(lasts(5_000, 4), 5_000);
  assert.is(lasts(500, 0), 500);
});

timing("waits four times the slow end of recent proposals when that is longer", () => {
  assert.is(lasts(900_000, 0, [100, 200]), 3_000);
  assert.is(lasts(900_000, 0, [2_000, 100]), 8_000);
});

timing("ignores the slowest of a hundred proposals, but not the second slowest", () => {
  const quick = Array.from({ length: 99 }, () => 10);
  assert.is(lasts(900_000, 0, [...quick, 9_000]), 3_000);
  assert.is(lasts(900_000, 0, [...quick.slice(1), 9_000, 9_000]), 36_000);
});

timing(
  "waits 120 ms per member for a proposal, so up to 25 members no longer than the shortest round",
  () => {
    assert.equal(
      [4, 25, 26, 100, 200].map((members) => lastsWith(members)),
      [3_000, 3_000, 3_120, 12_000, 24_000],
    );
    assert.is(lastsWith(25, {}, 0, 300_000), 3_000);
    assert.is(lastsWith(11, {}, 0, 5_000), 1_000);
  },
);

timing("adds the time to validate and to vote once there is a proposal", () => {
  assert.is(lastsWith(100, { proposedBytes: 32_000 }), 12_000 + 1_600 + 30_000);
  assert.is(lastsWith(100, { proposedBytes: 32_000, voters: 4 }), 12_000 + 1_600 + 15_600);
});

timing("allows for the messages that a slow DSO still has to read", () => {
  assert.is(lastsWith(100, { sinceParentMs: 10_000 }), 20_000 + 12_000);
  assert.is(lastsWith(100, {}, 0, 60_000), 9_000 + 12_000);
  assert.is(lastsWith(100, {}, 1), (15_000 + 12_000) * 1.5);
});

timing("counts no more waiting entries than fit a block", () => {
  assert.is(lastsWith(4, { entries: 1_000_000 }), 512 * 45 + 300);
});

timing("caps the rounds of a large street at a second per gateway, and at an interval", () => {
  const largest = { entries: 512, sinceParentMs: 0, proposedBytes: 1_048_576 };
  assert.equal(
    [4, 60, 100, 200].map((members) => lastsWith(members, largest, 5_000)),
    [60_000, 60_000, 100_000, 200_000],
  );
  assert.is(lastsWith(200, largest, 0, 30_000), 30_000);
});

timing("lets late proposals stretch the wait for the next one to a minute at most, in any street", () => {
  const work = { gateways: 200, voters: 200, entries: 200, sinceParentMs: 900_000, proposedBytes: null };
  const delayed = { intervalMs: 900_000, round: round(0), recentProposalDelaysMs: [59_000], work };
  assert.is(roundTimeoutMs(delayed), 60_000);
});

timing(
  "extends the grace only where slow boards need more, by a quarter of the longest round at most",
  () => {
    assert.equal([graceExtensionMs(300_000, 200), graceExtensionMs(1_000, 10)], [0, 0]);
    assert.equal([graceExtensionMs(60_000, 100), graceExtensionMs(60_000, 200)], [9_000, 15_000]);
  },
);

timing("waits ten seconds for an answer, and longer in streets of more than 66", () => {
  assert.equal([4, 66, 100, 200].map(answerTimeoutMs), [10_000, 10_000, 15_000, 30_000]);
});

timing("refuses an invalid duration", async () => {
  for (const wrong of [0, -1, Number.NaN, Number.POSITIVE_INFINITY]) {
    await failsWith(() => graceMs(wrong), "CONSENSUS_OUT_OF_RANGE");
    await failsWith(() => lasts(wrong, 0), "CONSENSUS_OUT_OF_RANGE");
  }
  await failsWith(() => lasts(1_000, 0, [-1]), "CONSENSUS_OUT_OF_RANGE");
});

timing.run();
