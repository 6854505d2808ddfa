import { suite } from "uvu";
import * as assert from "uvu/assert";
import { after } from "../../../../agent/base/timers.ts";
import { until } from "../../../support/base/until.ts";

const realNow = performance.now;
let nowMs = 0;

const armedTimers = () => process.getActiveResourcesInfo().filter((kind) => kind === "Timeout").length;

const test = suite("timers");

test.before.each(() => {
  nowMs = 0;
  performance.now = () => nowMs;
});

test.after.each(() => {
  performance.now = realNow;
});

test("callbacks that are due in the same millisecond share a timer, and run in the order of asking", async () => {
  const before = armedTimers();
  const calls = [] as string[];
  const again = () => calls.push("again");
  after(1.2, () => calls.push("first"));
  after(1.9, again);
  after(2, again);
  assert.is(armedTimers() - before, 1);
  nowMs = 2;
  await until("the timer has fired", () => calls.length > 0);
  assert.equal(calls, ["first", "again", "again"]);
});

test("cancelling one callback keeps the others, and cancelling the last frees the timer", () => {
  const before = armedTimers();
  const one = after(5, () => {});
  const other = after(5, () => {});
  one();
  assert.is(armedTimers() - before, 1);
  other();
  assert.is(armedTimers() - before, 0);
});

test("a callback can cancel a later one of the same millisecond, and ask for a new one", async () => {
  const calls: string[] = [];
  after(1, () => {
    after(0, () => calls.push("new"));
    cancel();
  });
  const cancel = after(1, () => calls.push("cancelled"));
  nowMs = 1;
  await until("a callback has run", () => calls.length > 0);
  assert.equal(calls, ["new"]);
});

test.run();
