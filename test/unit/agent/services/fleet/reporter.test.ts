/** When a gateway reports to its installer, and what it leaves out. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { Reporter } from "../../../../../agent/services/fleet/reporter.ts";
import { statusAt } from "../../../../support/fakes/fakeAgentView.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const PLANTED = {
  subject: "the Okafors",
  says: "The Okafors owe 48.15.",
  energy: "1.623 kWh",
  next: "",
  since: "",
};
const STATUS = {
  ...statusAt(3),
  settlement: { ...statusAt(3).settlement, unsettledIntervals: 2 },
  update: { state: "returned", from: "0.5.0", to: "0.6.0", what: PLANTED.says, why: PLANTED.says },
  health: {
    faults: [
      { ...PLANTED, code: "PEER_OFFLINE", severity: "warning", part: "neighbours" },
      { ...PLANTED, code: "METER_ASLEEP", severity: "info", part: "meters" },
    ],
  },
};

function started() {
  const clock = new FakeClock(0);
  const world = { isAllowed: true, failure: null, sent: [], logged: [] };
  const reporter = new Reporter({
    sender: { gateway: "oak-1", street: "oak-road" },
    status: async () => STATUS,
    isAllowed: () => world.isAllowed,
    send: async (report) => {
      world.sent.push(report);
      return world.failure;
    },
    clock,
    logger: { warn: (event) => world.logged.push(event), error: (event) => world.logged.push(event) },
  });
  reporter.start();
  return { world, reporter, pass: (minutes) => clock.advance(minutes * 60_000) };
}

test("a report has codes and counts, and no name, amount, reading or note", async () => {
  const { world, pass } = started();
  await pass(1);
  assert.equal(world.sent, [
    {
      gateway: "oak-1",
      street: "oak-road",
      version: STATUS.version,
      faults: [{ code: "PEER_OFFLINE", severity: "warning", part: "neighbours" }],
      unsettledIntervals: 2,
      update: { state: "returned", to: "0.6.0" },
    },
  ]);
});

test("a report goes out every five minutes, except while the household has ended them, and none after a stop", async () => {
  const { world, reporter, pass } = started();
  const counts = [];
  for (const isAllowed of [true, false, true]) {
    world.isAllowed = isAllowed;
    await pass(60);
    counts.push(world.sent.length);
  }
  await reporter.stop();
  await pass(60);
  assert.equal([...counts, world.sent.length], [12, 12, 24, 24]);
});

test("a day of failures is one fault and one line in the log, and leaves nothing to send later", async () => {
  const { world, reporter, pass } = started();
  world.failure = { code: "REPORTS_REFUSED", why: "" };
  await pass(1);
  assert.is(reporter.fault(), null);

  await pass(1_439);
  assert.equal([reporter.fault(), world.logged], ["REPORTS_REFUSED", ["reports.failed"]]);

  world.failure = null;
  await pass(5);
  assert.equal([reporter.fault(), world.sent.length], [null, 289]);
});

test.run();
