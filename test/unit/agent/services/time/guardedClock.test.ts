import { suite } from "uvu";
import * as assert from "uvu/assert";
import { GuardedClock } from "../../../../../agent/services/time/guardedClock.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("guarded clock");
const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;

/** A gateway whose ledger ends at the time that its clock shows first. */
function world() {
  const own = new FakeClock();
  const ledgerEndMs = own.nowMs();
  const facts: Record<"vouchedAtMs" | "steppedToMs" | "neighboursMs", number | null> = {
    vouchedAtMs: null,
    steppedToMs: null,
    neighboursMs: null,
  };
  let running: GuardedClock | null = null;
  const start = async () => {
    await running?.stop();
    running = new GuardedClock({
      clock: own,
      clockNotes: {
        confirmedAtMs: async () => facts.vouchedAtMs,
        steppedToMs: async () => facts.steppedToMs,
        noteTrusted: async (atMs) => void Object.assign(facts, { vouchedAtMs: atMs }),
        noteStep: async (toMs) => void Object.assign(facts, { steppedToMs: toMs }),
      },
      ledgerEndMs: () => ledgerEndMs,
      neighboursNowMs: () => facts.neighboursMs,
      logger: eventLog(),
    });
    await running.start();
  };
  const jumpAfter = (stepMs: number) => {
    own.stepWall(stepMs);
    const kind = running?.jump()?.kind ?? null;
    if (kind !== null) assert.is(running?.trust(), "unsynchronised");
    return kind;
  };
  return { own, facts, start, jumpAfter };
}

test("trusts a step of 16 hours, but not a longer one until the clock comes back", async () => {
  const { own, start, jumpAfter } = world();
  await start();
  assert.equal([16 * HOUR_MS, 16 * HOUR_MS + 1].map(jumpAfter), [null, "step"]);
  await own.advance(DAY_MS);
  assert.equal([0, -16 * HOUR_MS].map(jumpAfter), ["step", null]);
});

test("trusts the correction of a clock that was behind", async () => {
  const stepped = world();
  await stepped.start();
  assert.equal([-400 * DAY_MS, 400 * DAY_MS].map(stepped.jumpAfter), [null, null]);
  const started = world();
  started.own.stepWall(-400 * DAY_MS);
  await started.start();
  assert.is(started.jumpAfter(403 * DAY_MS), null);
});

test("takes 21 days after the ledger's end for an outage, at a start and when the clock is first set", async () => {
  for (const [afterMs, expected] of [
    [21 * DAY_MS, null],
    [21 * DAY_MS + 1, "start"],
  ] as const)
    for (const isSetLater of [false, true]) {
      const { own, start, jumpAfter } = world();
      if (isSetLater) own.setTrust("unsynchronised");
      else own.stepWall(afterMs);
      await start();
      own.setTrust("synchronised");
      assert.is(jumpAfter(isSetLater ? afterMs : 0), expected);
    }
});

test("remembers a step of days across a restart, and forgets it once the clock is back", async () => {
  const { own, facts, start, jumpAfter } = world();
  await start();
  jumpAfter(5 * DAY_MS);
  await start();
  assert.is(jumpAfter(0), "step");
  own.stepWall(-3 * DAY_MS);
  await start();
  await own.advance(0);
  assert.equal([jumpAfter(0), facts.steppedToMs], [null, null]);
});

test("follows a jump within 10 s after a person confirms it, and also after a restart", async () => {
  const { own, facts, start, jumpAfter } = world();
  await start();
  jumpAfter(700 * DAY_MS);
  facts.vouchedAtMs = own.nowMs();
  await own.advance(10_000);
  assert.is(jumpAfter(0), null);
  await start();
  assert.equal([0, 2 * DAY_MS].map(jumpAfter), [null, "step"]);
  await start();
  assert.is(jumpAfter(0), "step", "the earlier vouch does not cover the next step");
});

test("a confirmation of a later time has no effect", async () => {
  const { own, facts, start, jumpAfter } = world();
  facts.vouchedAtMs = own.nowMs() + 900 * DAY_MS;
  await start();
  assert.is(jumpAfter(700 * DAY_MS), "step");
});

test("follows a jump when the neighbours have reached that time too", async () => {
  const { own, facts, start, jumpAfter } = world();
  await start();
  facts.neighboursMs = own.nowMs();
  assert.is(jumpAfter(700 * DAY_MS), "step");
  facts.neighboursMs = own.nowMs() - 5_000;
  assert.is(jumpAfter(0), null);
  facts.neighboursMs = null;
  assert.is(jumpAfter(0), null);
});

test.run();
