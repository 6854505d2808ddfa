import { appendFile, mkdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { idleBetweenChanges } from "../../../../agent/adapters/machine/outsideChanges.ts";
import { isIdle } from "../../../../agent/base/ticks.ts";
import { replaceDurably } from "../../../../agent/files/durableFile.ts";
import { withTemporaryDirectory } from "../../../support/base/temporaryDirectory.ts";
import { until } from "../../../support/base/until.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../support/fakes/idleProcess.ts";
import { fetchBare, withServer } from "../../../support/web/apiWorld.ts";

async function withWatch(
  folders: readonly string[],
  use: (scene: { clock: FakeClock; network: { addresses: string }; warnings: string[] }) => Promise<void>,
): Promise<void> {
  const scene = { clock: new FakeClock(), network: { addresses: "10.0.0.1" }, warnings: [] as string[] };
  const logger = { warn: (event: string) => void scene.warnings.push(event) };
  const stop = idleBetweenChanges(folders, { ...scene, logger, addresses: () => scene.network.addresses });
  await use(scene).finally(stop);
  assert.is(scene.clock.pendingCount(), 0);
}

/** Advances the clock until the events of earlier writes have arrived and have had their effect. */
async function untilIdle(clock: FakeClock): Promise<void> {
  for (let turn = 0; turn < 3; turn += 1) await clock.advance(30_000);
  assert.ok(isIdle());
}

const test = suite("changes from outside the process");

test("a replaced file ends the idle time, also in a folder that was created later", () =>
  withTemporaryDirectory(async (data) => {
    const inner = join(data, "outer/inner");
    await withWatch([data, join(data, "outer"), inner], async ({ clock }) => {
      for (const change of [
        () => replaceDurably(join(data, "request"), ""),
        () => mkdir(inner, { recursive: true }),
        () => replaceDurably(join(inner, "invitation"), ""),
      ]) {
        await untilIdle(clock);
        await change();
        await until("the change is noticed", () => !isIdle());
      }
    });
  }));

test("a log that grows in a watched folder does not", () =>
  withTemporaryDirectory(async (data) => {
    await writeFile(join(data, "log"), "");
    await withWatch([data], async ({ clock }) => {
      await untilIdle(clock);
      await appendFile(join(data, "log"), "line\n");
      await clock.advance(10_000);
      assert.ok(isIdle());
    });
  }));

test("a new address, a step of the clock and a suspension each end it within four seconds", () =>
  withTemporaryDirectory((data) =>
    withWatch([data], async ({ clock, network }) => {
      for (const change of [
        () => Object.assign(network, { addresses: "" }),
        () => clock.stepWall(-5_000),
        () => clock.leapTo(clock.nowMs() + 60_000),
      ]) {
        await untilIdle(clock);
        change();
        await clock.advance(4_000);
        assert.not.ok(isIdle());
      }
    }),
  ));

test("a process that cannot watch its folder says so, and is never idle", () =>
  withTemporaryDirectory((data) =>
    withWatch([join(data, "missing")], async ({ clock, warnings }) => {
      await clock.advance(120_000);
      assert.equal([isIdle(), warnings], [false, ["files.not-watched"]]);
    }),
  ));

test("a request that only reads leaves the process idle, and any other request does not", () =>
  withTemporaryDirectory((data) =>
    withIdleProcess(() =>
      withServer(data, { head: 1 }, async ({ socketPath }) => {
        await fetchBare(socketPath, "GET", "/api/v1/status");
        assert.ok(isIdle());
        await fetchBare(socketPath, "POST", "/api/v1/status");
        await until("the request is noticed", () => !isIdle());
      }),
    ),
  ));

test.run();
