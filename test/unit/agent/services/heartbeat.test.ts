import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { StatusView } from "../../../../agent/api/status.ts";
import { noteChange } from "../../../../agent/base/ticks.ts";
import type { ServiceNotification } from "../../../../agent/ports/serviceManager.ts";
import { Heartbeat } from "../../../../agent/services/heartbeat.ts";
import { healthWith } from "../../../support/fakes/fakeAgentView.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../support/fakes/idleProcess.ts";

const SILENCE_MS = 60_000;
const STATUS = {
  observesBecause: null,
  ledger: { height: 12 },
  voters: { connected: 3, total: 4 },
  clock: "synchronised",
} as StatusView;
const LINE = "height 12, 3 of 4 voters online, clock synchronised, voting";

/** Returns a process whose runs end on request, and everything that its service manager received. */
function manage(silenceMs: number | null, clock = new FakeClock()) {
  const heard: ServiceNotification[] = [];
  const signs = new Heartbeat({ silenceMs, notify: (news) => void heard.push(news) }, clock);
  let end: (failure?: Error) => void = () => {};
  const done = new Promise<void>((resolve, reject) => {
    end = (failure) => (failure === undefined ? resolve() : reject(failure));
  });
  const accompany = () => signs.accompany({ done, stop: async () => end() });
  return { heard, clock, signs, end, accompany };
}

const test = suite("heartbeat");

test("reports ready once, and then sends three heartbeats per watchdog timeout", async () => {
  const { heard, clock, accompany } = manage(SILENCE_MS);
  assert.equal(heard, []);
  accompany();
  assert.equal(heard, [{ isReady: true }, { isAlive: true }]);
  await clock.advance(SILENCE_MS);
  assert.equal(heard.slice(2), [{ isAlive: true }, { isAlive: true }, { isAlive: true }]);
});

test("an agent that does not answer a status request delays no heartbeat", async () => {
  const { heard, clock, signs, accompany } = manage(SILENCE_MS);
  signs.follow({ status: () => new Promise(() => {}) });
  accompany();
  await clock.advance(SILENCE_MS);
  assert.is(heard.filter(({ isAlive }) => isAlive).length, 4);
});

test("the status line comes from the running agent, and heartbeats continue without it between two runs", async () => {
  const { heard, clock, signs, accompany } = manage(SILENCE_MS);
  const unfollow = signs.follow({ status: async () => STATUS });
  accompany();
  await clock.advance(0);
  assert.equal(heard.at(-1), { status: LINE });
  await clock.advance(SILENCE_MS / 3);
  assert.equal(heard.at(-1), { isAlive: true }, "the same line is not told again");
  await unfollow();
  await clock.advance(SILENCE_MS / 3);
  assert.equal(heard.at(-1), { isAlive: true });
  signs.follow({ status: async () => Promise.reject(new Error("the store is closed")) });
  await clock.advance(SILENCE_MS / 3);
  assert.equal(heard.at(-1), { isAlive: true });
});

test("the status line says why a gateway only observes", async () => {
  const { heard, clock, signs, accompany } = manage(SILENCE_MS);
  signs.follow({ status: async () => ({ ...STATUS, observesBecause: "a guest of the street" }) });
  accompany();
  await clock.advance(0);
  assert.match(heard.at(-1)?.status ?? "", /, not voting: a guest of the street$/);
});

test("the status line begins with the worst fault, and does not count notes", async () => {
  const { heard, clock, signs, accompany } = manage(SILENCE_MS);
  const health = healthWith(["error", "METER_UNREADABLE"], ["warning", "PEER_OFFLINE"], ["info", "VOTE_DUE"]);
  const faults = health.faults.map((one) => ({ ...one, says: `${one.code} is found.` }));
  signs.follow({ status: async () => ({ ...STATUS, health: { ...health, faults } }) });
  accompany();
  await clock.advance(0);
  assert.equal(heard.at(-1), { status: `error: METER_UNREADABLE is found (and 1 more); ${LINE}` });
});

test("an idle process builds no status, and reports a change however long the watchdog's timeout is", () =>
  withIdleProcess(async (clock) => {
    const { heard, signs, accompany } = manage(5 * SILENCE_MS, clock);
    signs.follow({ status: async () => STATUS });
    accompany();
    await clock.advance(5 * SILENCE_MS + 1_000);
    assert.not.ok(heard.some(({ status }) => status));

    noteChange();
    await clock.advance(5 * SILENCE_MS);
    assert.is(heard.findLast(({ status }) => status)?.status, LINE);
  }));

test("the status line of an idle process follows a fault that becomes less severe, which is not logged", () =>
  withIdleProcess(async (clock) => {
    const { heard, signs, accompany } = manage(SILENCE_MS, clock);
    let health = healthWith(["error", "METER_UNREADABLE"]);
    signs.follow({ status: async () => ({ ...STATUS, health }) });
    noteChange();
    accompany();
    await clock.advance(SILENCE_MS);

    health = healthWith(["warning", "METER_UNREADABLE"]);
    await clock.advance(SILENCE_MS);
    assert.match(heard.findLast(({ status }) => status)?.status ?? "", /^warning: /);
  }));

test("stopping is reported at once, and nothing wakes up afterwards", async () => {
  const { heard, clock, accompany } = manage(SILENCE_MS);
  const runs = accompany();
  const stopped = runs.stop();
  assert.equal(heard.at(-1), { isStopping: true });
  await stopped;
  await runs.done;
  assert.is(heard.filter(({ isStopping }) => isStopping).length, 1);
  assert.is(clock.pendingCount(), 0);
});

test("a failure that ends the agent stops the heartbeats, and is passed on", async () => {
  const { heard, clock, end, accompany } = manage(SILENCE_MS);
  const { done } = accompany();
  end(new Error("disk"));
  assert.is(await done.catch(({ message }) => message), "disk");
  assert.equal(heard.at(-1), { isStopping: true });
  assert.is(clock.pendingCount(), 0);
});

test("a manager without a watchdog is notified only of the start and the stop", async () => {
  const { heard, clock, accompany } = manage(null);
  const runs = accompany();
  await clock.advance(SILENCE_MS);
  assert.equal(heard, [{ isReady: true }]);
  await runs.stop();
  assert.equal(heard.at(-1), { isStopping: true });
});

test.run();
