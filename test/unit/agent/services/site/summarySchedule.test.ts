import { suite } from "uvu";
import * as assert from "uvu/assert";
import { HOUR_MS, intervalIndex } from "../../../../../agent/core/units.ts";
import type { Logger } from "../../../../../agent/ports/logger.ts";
import {
  SummarySchedule,
  type SummaryScheduleModules,
} from "../../../../../agent/services/site/summarySchedule.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("the schedule of a site's summaries");

/** Settles the hours from 5 to `last`, and returns the schedule and the events that were logged in each hour. */
async function settled(
  last: number,
  run: (hour: number, signal: AbortSignal) => ReturnType<SummaryScheduleModules["run"]>,
) {
  const clock = new FakeClock();
  const events = [] as string[];
  const state = { nextInterval: intervalIndex(0) };
  const log = (event: string) => void events.push(`${state.nextInterval - 1} ${event}`);
  const schedule = new SummarySchedule({
    ledger: { state },
    clock,
    logger: { info: log, warn: log } as unknown as Logger,
    run: (signal) => run(state.nextInterval - 1, signal),
  });
  for (let hour = 5; hour <= last; hour += 1) {
    state.nextInterval = intervalIndex(hour + 1);
    schedule.runIfDue();
    await clock.advance(HOUR_MS);
  }
  return { schedule, events };
}

test("a job runs after the start, and after the first block of each day", async () => {
  const { events } = await settled(60, async (hour) => ({ days: 1, dayEnd: hour - (hour % 24) + 24 }));
  assert.equal(events, ["5 summaries.updated", "24 summaries.updated", "48 summaries.updated"]);
});

test("a failed job is reported, and repeated after growing pauses", async () => {
  const { events } = await settled(15, () => Promise.reject(new Error("disk full")));
  assert.equal(
    events,
    [5, 5, 5, 6, 12].map((hour) => `${hour} summaries.not-updated`),
  );
});

test("only one job runs at a time, and a stop aborts it without a warning", async () => {
  let jobs = 0;
  const { schedule, events } = await settled(30, (_, signal) => {
    jobs += 1;
    return new Promise((_, reject) => signal.addEventListener("abort", reject));
  });
  await schedule.stop();
  assert.equal([jobs, events], [1, []]);
});

test.run();
