/** When the agent works on the daily totals, and what a failure or a stop does. */
import { writeFile } from "node:fs/promises";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { isAgentError } from "../../../agent/core/errors.ts";
import { height } from "../../../agent/core/units.ts";
import { PASS_DELAY_MS, TotalsUpdater } from "../../../agent/history/totals/totalsUpdater.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { eventLog } from "../../support/fakes/eventLog.ts";
import { headStateOf } from "../../support/streets/agedStreet.ts";
import { randomLedger, TotalsGateway } from "../../support/streets/totalsStreet.ts";

const LEDGER = await randomLedger({ seed: 3, intervalMs: 3_600_000, blocks: 19, longestBlock: 16 });
const HEAD = headStateOf(LEDGER.disk);
const BLOCK_MS = 15;

const test = suite("the keeper of the daily totals");

test("pauses nine times as long as it works, and has no timer until the next day closes", () =>
  withTemporaryDirectory(async (data) => {
    const world = keeperIn(data);
    world.ledger.state = { ...HEAD, nextInterval: (HEAD.nextInterval - 24) as never };
    world.keeper.start();
    assert.is(world.gateway.blocksRead, 0);
    await world.runUntilLogged(1);
    const [delay, ...pauses] = world.delays;
    // The pass ends by reading the first block of the unfinished day, which may follow half a slice of work.
    const unpausedBlocks =
      world.gateway.blocksRead - pauses.reduce((sum, pause) => sum + pause) / (9 * BLOCK_MS);
    assert.equal([delay, Math.min(...pauses)], [PASS_DELAY_MS, 9 * 2 * BLOCK_MS]);
    assert.ok([1, 2].includes(unpausedBlocks), `${unpausedBlocks} blocks had no pause`);
    world.commit();
    assert.is(world.timers.size, 0);
    world.ledger.state = HEAD;
    world.commit();
    await world.runUntilLogged(2);
    const { event, fields } = world.logger.events[1]!;
    assert.equal([event, fields.written, fields.removed, world.timers.size], ["totals.updated", 2, 0, 0]);
    await world.keeper.stop();
  }));

test("stops within a pause, and the next pass continues with the days that are left", () =>
  withTemporaryDirectory(async (data) => {
    const world = keeperIn(data);
    world.keeper.start();
    while ((await world.gateway.files.names()).length < 4) await world.fire();
    await world.keeper.stop();
    assert.equal([world.timers.size, world.logger.events], [0, []]);
    const before = (await world.gateway.files.names()).length;
    const { files, written } = await world.gateway.update();
    assert.ok(written > 0);
    assert.is(written, files - before);
  }));

test("logs a directory that cannot be written, and writes nothing onto a full disk", () =>
  withTemporaryDirectory(async (data) => {
    const full = keeperIn(data, 100_000_000);
    full.keeper.start();
    await full.runUntilLogged(1);
    assert.equal([full.logger.events[0]?.event, await full.gateway.files.names()], ["totals.postponed", []]);
    const blocked = keeperIn(data);
    await writeFile(blocked.gateway.files.directory, "");
    blocked.keeper.start();
    await blocked.runUntilLogged(1);
    const { event, error } = blocked.logger.events[0]!;
    assert.equal([event, isAgentError(error) && error.code], ["totals.not-updated", "TOTALS_WRITE"]);
    assert.equal([blocked.timers.size, blocked.failures], [0, [error]]);
  }));

test.run();

/** Time passes only while a block is read, and a timer fires when the test says so. */
function keeperIn(data: string, freeBytes = 2 ** 32) {
  const gateway = new TotalsGateway(LEDGER, data);
  const { block, ...source } = gateway.source();
  const timers = new Set<() => void>();
  const delays = [] as number[];
  const listeners = new Set<() => void>();
  const ledger = { state: HEAD };
  const logger = eventLog();
  const failures: unknown[] = [];
  const after = (delayMs: number, callback: () => void) => {
    delays.push(delayMs);
    timers.add(callback);
    return () => void timers.delete(callback);
  };
  const keeper = new TotalsUpdater({
    ...source,
    store: { base: height(0), block, blocks: async (at) => [(await block(at))!] },
    ledger,
    onCommit: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    disk: { status: async () => ({ freeBytes, isWritable: true }) },
    clock: { after, monotonicMs: () => gateway.blocksRead * BLOCK_MS },
    logger,
    onFailure: (error) => failures.push(error),
  });
  const turn = () => new Promise((resolve) => setTimeout(resolve, 1));
  const fire = async () => {
    for (const callback of [...timers]) if (timers.delete(callback)) callback();
    await turn();
  };
  const runUntilLogged = async (count: number) => {
    while (logger.events.length < count) await fire();
  };
  const commit = () => {
    for (const listener of listeners) listener();
  };
  return { gateway, keeper, ledger, logger, failures, timers, delays, fire, runUntilLogged, commit };
}
