import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  assignments,
  notifyChannel,
  watchdogMs,
} from "../../../../../agent/adapters/systemd/notifyProtocol.ts";

const SELF = 4711;
/** As systemd 257 sets them for a unit with `OpenFile=/run/systemd/notify:notify`. */
const PASSED = {
  LISTEN_PID: "4711",
  LISTEN_FDS: "1",
  LISTEN_FDNAMES: "notify",
  NOTIFY_SOCKET: "/run/systemd/notify",
};

const test = suite("notify protocol");

test("the passed descriptor is found by its name, at any position", () => {
  assert.equal(notifyChannel(PASSED, SELF), { kind: "descriptor", fileDescriptor: 3 });
  const third = { ...PASSED, LISTEN_FDS: "3", LISTEN_FDNAMES: "api:connection:notify" };
  assert.equal(notifyChannel(third, SELF), { kind: "descriptor", fileDescriptor: 5 });
});

test("without a descriptor for this process, a program sends the notification", () => {
  for (const env of [
    { NOTIFY_SOCKET: "/run/systemd/notify" },
    { ...PASSED, LISTEN_PID: "4712" },
    { ...PASSED, LISTEN_FDNAMES: "api" },
    { ...PASSED, LISTEN_FDS: "0" },
    { ...PASSED, LISTEN_FDS: "" },
  ])
    assert.equal(notifyChannel(env, SELF), { kind: "program" }, JSON.stringify(env));
});

test("outside systemd no notification is sent", () => {
  assert.equal(notifyChannel({}, SELF), { kind: "none" });
  assert.equal(notifyChannel({ NOTIFY_SOCKET: "" }, SELF), { kind: "none" });
});

test("the watchdog counts where it is set for this process", () => {
  assert.is(watchdogMs({ WATCHDOG_USEC: "60000000", WATCHDOG_PID: "4711" }, SELF), 60_000);
  assert.is(watchdogMs({ WATCHDOG_USEC: "60000000" }, SELF), 60_000);
  assert.is(watchdogMs({ WATCHDOG_USEC: "60000000", WATCHDOG_PID: "1" }, SELF), null);
  for (const WATCHDOG_USEC of [undefined, "", "0", "-5", "soon", "1e999"])
    assert.is(watchdogMs({ WATCHDOG_USEC }, SELF), null, WATCHDOG_USEC);
});

test("a message has a line for each thing that is true, and a status cannot add one", () => {
  assert.equal(assignments({}), []);
  assert.equal(assignments({ needsMs: 120_000 }), ["EXTEND_TIMEOUT_USEC=120000000"]);
  assert.equal(assignments({ isReady: true, isAlive: true }), ["READY=1", "WATCHDOG=1"]);
  assert.equal(assignments({ isStopping: true, status: "all well\nREADY=1" }), [
    "STOPPING=1",
    "STATUS=all well READY=1",
  ]);
});

test.run();
