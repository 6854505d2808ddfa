import { suite } from "uvu";
import * as assert from "uvu/assert";
import { votingBlockers } from "../../../../../agent/services/voting/votingBlockers.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("votingBlockers");

const hindrance = (code: string) => ({ code, because: () => `${code} text`, next: "do" });

function voter() {
  const clock = new FakeClock();
  const changes: boolean[] = [];
  return { clock, changes, right: votingBlockers(clock, (isVoter) => changes.push(isVoter)) };
}

test("a gateway votes while nothing blocks it", () => {
  const { right, changes } = voter();
  assert.is(right.isVoter(), true);
  right.block("ledger", hindrance("A"));
  right.block("disk", hindrance("B"));
  assert.is(right.isVoter(), false);
  right.lift("ledger");
  assert.is(right.isVoter(), false, "the disk still hinders");
  right.lift("disk");
  right.lift("disk");
  assert.is(right.isVoter(), true);
  assert.equal(changes, [false, true], "told once each way");
});

test("reports the worst blocker first: doubt, then the disk, then the ledger", () => {
  const { right } = voter();
  for (const [cause, code] of [
    ["ledger", "C"],
    ["doubt", "A"],
    ["disk", "B"],
  ] as const)
    right.block(cause, hindrance(code));
  assert.equal(
    right.blockers().map(({ code }) => code),
    ["A", "B", "C"],
  );
});

test("the first doubt stays, while any other blocker replaces the previous one and keeps its time while it is unchanged", async () => {
  const { right, clock, changes } = voter();
  assert.is(right.block("doubt", hindrance("A")), true);
  assert.is(right.block("doubt", hindrance("B")), false);
  right.block("disk", hindrance("LOW"));
  const [, low] = right.blockers();
  await clock.advance(5_000);
  assert.is(right.block("disk", hindrance("LOW")), false);
  assert.is(right.blockers()[1]?.sinceMs, low?.sinceMs);
  assert.is(right.block("disk", hindrance("GONE")), true);
  assert.is(right.blockers()[1]?.sinceMs, clock.nowMs());
  assert.is(right.blockers()[0]?.code, "A");
  assert.equal(changes, [false]);
});

test.run();
