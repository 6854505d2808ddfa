/** What the agent learns of its last update. */
import { mkdir, stat, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { updateReport } from "../../../../agent/adapters/systemd/updateReport.ts";
import { HealthMonitor } from "../../../../agent/services/health/healthMonitor.ts";
import {
  systemUpdateFaults,
  undoneUpdateFaults,
} from "../../../../agent/services/health/systemUpdateFaults.ts";
import { followLastUpdate } from "../../../../agent/services/views/followLastUpdate.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";

const LAST = {
  state: "returned",
  from: "0.1.0",
  to: "0.2.0",
  at: "2026-12-24T15:00:00.000Z",
  code: "UPDATE_UNHEALTHY",
  what: "edso 0.1.0 is back",
  why: "no meter was read",
  next: "try again",
};

const test = suite("report of the updater");

test("a version is proved unless it is on trial", () =>
  withTemporaryDirectory(async (folder) => {
    const report = updateReport(folder);
    assert.is(await report.isProved(), true);
    await writeFile(join(folder, "on-trial"), "0.2.0\n");
    assert.is(await report.isProved(), false);
    assert.is(
      await updateReport(join(folder, "on-trial")).isProved(),
      false,
      "what cannot be known is not proved",
    );
  }));

test("the last update is reported as it was recorded, and a malformed report is ignored", () =>
  withTemporaryDirectory(async (folder) => {
    const path = join(folder, "result.json");
    const report = updateReport(folder);
    assert.is(await report.last(), null);
    await writeFile(path, JSON.stringify({ schema: "edso.update/1", ...LAST }));
    assert.equal(await report.last(), LAST);
    for (const text of ["", "null", "{}", JSON.stringify({ ...LAST, state: "odd" }), "x".repeat(100_000)]) {
      await writeFile(path, text);
      assert.is(await report.last(), null, text.slice(0, 40));
    }
  }));

for (const [code, cause] of [
  ["UPDATE_NO_KEYS", "etc/edso/update-keys/mine.pub"],
  ["UPDATE_KEY_FILE", "etc/edso/update-keys/mine.pub"],
  ["UPDATE_UNSIGNED", "etc/edso/update-keys/mine.pub"],
  ["UPDATE_FETCH", "etc/edso/update.conf"],
  ["UPDATE_DPKG_LOCKED", "var/lib/dpkg/status"],
] as const)
  test(`${code} ends when ${cause} is written afterwards`, () =>
    withTemporaryDirectory(async (root) => {
      const shown = async (atMs: number) => (await reportOf(root, { state: "refused", code }, atMs))?.code;
      assert.is(await shown(Date.now()), code);
      await mkdir(dirname(join(root, cause)), { recursive: true });
      await writeFile(join(root, cause), "");
      const { ctimeMs } = await stat(join(root, cause));
      assert.is(await shown(ctimeMs - 1_000), undefined);
      if (code !== "UPDATE_NO_KEYS") assert.is(await shown(ctimeMs + 1_000), code);
    }));

test("a refusal that no daily update repeats ends, but a rollback does not", () =>
  withTemporaryDirectory(async (root) => {
    const shown = async (state: string, hours: number) =>
      (await reportOf(root, { state }, Date.now() - hours * 3_600_000)) !== null;
    assert.equal(
      [await shown("refused", 29), await shown("refused", 37), await shown("returned", 900)],
      [true, false, true],
    );
  }));

test("the agent notices a new result within a minute, without a request for its status", async () => {
  const clock = new FakeClock();
  const closers: (() => Promise<unknown>)[] = [];
  const results = [null, { ...LAST, state: "returned" } as const, null];
  const update = await followLastUpdate({ clock, lastUpdate: async () => results.shift() ?? null }, closers);
  await clock.advance(60_000);
  assert.equal(update.last, LAST);
  await clock.advance(60_000);
  assert.is(update.last, null);
  for (const close of closers) await close();
  assert.is(clock.pendingCount(), 0);
});

test("reads why the operating system's update failed, and ignores an invalid report", () =>
  withTemporaryDirectory(async (folder) => {
    const { systemFailure } = updateReport(folder);
    assert.is(await systemFailure(), null);
    const failure = {
      what: "The updates could not be downloaded.",
      why: "no route",
      next: "check the network",
    };
    await writeFile(join(folder, "system.json"), JSON.stringify(failure));
    assert.equal(await systemFailure(), failure);
    for (const text of ["{", "null", '{"what":7}']) {
      await writeFile(join(folder, "system.json"), text);
      assert.is(await systemFailure(), null);
    }
  }));

test("a failed update of the operating system is a warning after two days without a good run", async () => {
  const clock = new FakeClock();
  const failure = {
    what: "The updates could not be downloaded.",
    why: "no route",
    next: "check the network",
  };
  let isFailing = true;
  const systemUpdateFailure = async () => (isFailing ? failure : null);
  const update = await followLastUpdate({ clock, lastUpdate: async () => null, systemUpdateFailure }, []);
  const logger = { info() {}, warn() {}, error() {} };
  const monitor = new HealthMonitor({ find: () => systemUpdateFaults(update.system), clock, logger });
  const shownAfter = async (hours: number) => {
    await clock.advance(hours * 3_600_000);
    return monitor.check().faults.map(({ severity, code, says, next }) => [severity, code, says, next]);
  };
  assert.equal([await shownAfter(0), await shownAfter(47)], [[], []]);
  assert.equal(await shownAfter(1), [
    ["warning", "UPDATE_SYSTEM_FAILED", "The updates could not be downloaded. No route.", failure.next],
  ]);
  isFailing = false;
  assert.equal(await shownAfter(1), []);
});

test("an update of the operating system that was undone is a warning at once", () =>
  withTemporaryDirectory(async (folder) => {
    const clock = new FakeClock();
    const { last, systemUndone } = updateReport(folder);
    const update = await followLastUpdate({ clock, lastUpdate: last, undoneSystemUpdate: systemUndone }, []);
    assert.equal(undoneUpdateFaults(update.undone), []);

    const undone = { at: "2027-01-04T22:40:00Z", what: "It was undone.", why: "no network", next: "tell us" };
    await writeFile(join(folder, "system-undone.json"), JSON.stringify(undone));
    const read = await followLastUpdate({ clock, lastUpdate: last, undoneSystemUpdate: systemUndone }, []);
    const logger = { info() {}, warn() {}, error() {} };
    const { faults } = new HealthMonitor({
      find: () => undoneUpdateFaults(read.undone),
      clock,
      logger,
    }).check();
    assert.equal(
      faults.map(({ code, says }) => [code, says]),
      [["UPDATE_SYSTEM_UNDONE", "It was undone. No network."]],
    );
  }));

test.run();

async function reportOf(root: string, changed: object, atMs: number) {
  await writeFile(join(root, "result.json"), JSON.stringify({ ...LAST, ...changed, at: new Date(atMs) }));
  return updateReport(root, root).last();
}
