import { suite } from "uvu";
import * as assert from "uvu/assert";
import { intervalAt } from "../../../../../agent/core/metering/interval.ts";
import { steadyClock } from "../../../../../agent/services/consensus/steadyClock.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("steady clock");
const INTERVAL_MS = 900_000;
const DAY_MS = 86_400_000;

function world() {
  const own = new FakeClock();
  const next = intervalAt(own.nowMs(), INTERVAL_MS);
  const steady = steadyClock(own, INTERVAL_MS, () => next);
  const lagAfter = (stepMs: number) => {
    own.stepWall(stepMs);
    return own.nowMs() - steady.nowMs();
  };
  return { own, lagAfter };
}

test("follows a step forward once it has stood for ten minutes", async () => {
  const { own, lagAfter } = world();
  assert.equal([0, DAY_MS].map(lagAfter), [0, DAY_MS]);
  await own.advance(599_999);
  assert.is(lagAfter(0), DAY_MS);
  await own.advance(1);
  assert.is(lagAfter(0), 0);
});

test("follows at once a short step, one back, one from before the ledger's end, and the first setting", () => {
  assert.equal([0, INTERVAL_MS, -DAY_MS, DAY_MS].map(world().lagAfter), [0, 0, 0, 0]);
  const { own, lagAfter } = world();
  own.setTrust("unsynchronised");
  lagAfter(0);
  own.setTrust("synchronised");
  assert.is(lagAfter(DAY_MS), 0);
});

test.run();
