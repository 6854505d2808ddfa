/**
 * When the dispatch service checks its devices, when it signs offers, and what it releases when it starts and stops.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import type { DeviceOffer } from "../../../../../agent/core/grid/deviceOffer.ts";
import { NO_GRID } from "../../../../../agent/core/grid/gridState.ts";
import type { SignedTransaction } from "../../../../../agent/core/ledger/state/transaction.ts";
import type { TransactionContent } from "../../../../../agent/core/ledger/state/transactionKinds.ts";
import { height, intervalIndex } from "../../../../../agent/core/units.ts";
import type { Closers } from "../../../../../agent/services/base/closers.ts";
import { type DispatchModules, DispatchService } from "../../../../../agent/services/grid/dispatch.ts";
import { releaseAll } from "../../../../../agent/services/grid/releaseAll.ts";
import { startDispatch } from "../../../../../agent/services/grid/startDispatch.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import {
  ScriptedHome,
  scriptedBattery,
  scriptedGenerator,
} from "../../../../support/fakes/scriptedDevices.ts";
import { underVersion } from "../../../../support/ledger/paperSettlement.ts";
import { A } from "../../../../support/market/plainFigures.ts";

const test = suite("the checks and offers of the dispatch service");
const GRID: TransactionContent = {
  kind: "grid",
  request: { kind: "condition", condition: { fuels: [], area: null } },
};
const OTHER: TransactionContent = { kind: "roster", change: { kind: "reinstate", member: A } };

/** A service with one generator. Its offers are recorded and never reach the ledger. */
function serving(changes: Partial<DispatchModules> = {}, generator = scriptedGenerator()) {
  const home = new ScriptedHome();
  const waiting: SignedTransaction[] = [];
  const offered: DeviceOffer[] = [];
  const lookedAtMs: number[] = [];
  const signed = (content: TransactionContent, sequence = 1) => ({
    transaction: { signer: home.self, sequence, content },
    signature: new Uint8Array(64),
  });
  const submit = async (content: TransactionContent) => {
    if (content.kind === "grid" && content.request.kind === "offer") offered.push(content.request.offer);
    return signed(content);
  };
  generator.driver.isOn = async () => lookedAtMs.push(home.clock.monotonicMs()) > 0 && generator.driver.on;
  const modules = {
    ...home,
    dispatchables: [generator],
    isBehind: () => false,
    own: { waiting: () => waiting, submit },
    ...changes,
  };
  const service = new DispatchService(modules);
  const commit = (blocks = 1) => {
    home.change({ height: height(home.ledger.state.height + blocks) });
    for (const listener of home.listeners) listener(null as never);
  };
  const start = () => {
    service.start();
    return home.clock.advance(0);
  };
  return {
    home,
    modules,
    service,
    start,
    commit,
    signed,
    waiting,
    offered,
    lookedAtMs,
    driver: generator.driver,
  };
}

async function offersWith(
  prepare: (parts: ReturnType<typeof serving>) => unknown,
  ...args: Parameters<typeof serving>
) {
  const parts = serving(...args);
  prepare(parts);
  await parts.start();
  assert.equal(parts.home.logged, []);
  return parts.offered.map(({ wh }) => wh);
}

test("an idle device is checked once for each block, and once for blocks that arrive together", async () => {
  const { home, start, commit, lookedAtMs } = serving();
  await start();
  await home.clock.advance(100_000);
  for (let block = 0; block < 3; block += 1) commit();
  await home.clock.advance(100_000);
  assert.equal(lookedAtMs, [0, 100_000]);
});

test("a busy device is checked on every half minute of the clock, also after a block in between", async () => {
  const { home, start, commit, lookedAtMs } = serving();
  home.ask("run", 600, 1);
  await start();
  await home.clock.advance(40_000);
  commit();
  await home.clock.advance(0);
  assert.is(home.clock.pendingCount(), 1);
  await home.clock.advance(50_000);
  assert.equal(lookedAtMs, [0, 30_000, 40_000, 60_000, 90_000]);
});

test("stopping releases the devices, and leaves no timer and no listener", async () => {
  const { home, service, start, driver } = serving();
  home.ask("run", 600);
  await start();
  await service.stop();
  assert.equal([driver.taken(), home.clock.pendingCount(), home.listeners.size], ["start, release", 0, 0]);
});

test("a check that is still waiting at the stop reads, offers and schedules nothing", async () => {
  const { home, service, lookedAtMs, offered } = serving();
  home.ask("run", 600);
  service.start();
  await service.stop();
  assert.equal([lookedAtMs, offered, home.clock.pendingCount()], [[], [], 0]);
});

test("stopping waits for a check that is starting the generator, and then stops the generator", async () => {
  const { home, service, start, driver } = serving();
  driver.isOn = () => new Promise((resolve) => home.clock.after(50, () => resolve(false)));
  home.ask("run", 600);
  await start();
  await Promise.all([service.stop(), home.clock.advance(50)]);
  assert.is(driver.taken(), "start, release");
});

test("an offer is signed once for each height", async () => {
  const { home, start, commit, offered } = serving();
  await start();
  for (const blocks of [0, 1]) {
    commit(blocks);
    await home.clock.advance(0);
  }
  assert.is(offered.length, 2);
});

test("an offer is limited to what the connection carries, and is not signed when the ledger would refuse it", async () => {
  assert.equal(await offersWith(() => {}, {}, scriptedGenerator({ ratedW: 20_000 })), [2_750n]);
  const barred = (home: ScriptedHome) => ({
    grid: { ...NO_GRID, misses: [{ member: home.self, count: 3, last: intervalIndex(999) }] },
  });
  assert.equal(await offersWith(({ home }) => home.change(barred(home))), []);
});

test("a generator is offered without a grid meter, but neither offered nor started without a price", async () => {
  assert.equal(await offersWith(({ home }) => home.meters.pop()), [1_500n]);
  const { home, start, driver, offered } = serving({}, scriptedGenerator({ prices: { run: null } }));
  home.ask("run", 600);
  await start();
  assert.equal([driver.taken(), offered], ["", []]);
});

test("nothing is offered by a gateway that is behind or no member, or before protocol version 4", async () => {
  assert.equal(await offersWith(() => {}, { isBehind: () => true }), []);
  assert.equal(await offersWith(() => {}, { self: A }), []);
  assert.equal(await offersWith(({ home }) => home.change(underVersion(3))), []);
});

test("no offer is signed while an earlier one waits, or when it would take the last place for transactions", async () => {
  const whileWaiting = (contents: readonly TransactionContent[], sequence = 1) =>
    offersWith(({ waiting, signed }) =>
      waiting.push(...contents.map((content) => signed(content, sequence))),
    );
  assert.equal([await whileWaiting([GRID]), await whileWaiting([GRID], 0)], [[], [1_500n]]);
  assert.equal(
    [await whileWaiting([OTHER, OTHER, OTHER]), await whileWaiting([OTHER, OTHER])],
    [[], [1_500n]],
  );
});

test("held devices are released with the generators first, and one failure stops no other release", async () => {
  const battery = scriptedBattery();
  const generator = scriptedGenerator();
  const idle = scriptedGenerator();
  const logger = eventLog();
  for (const { driver } of [battery, generator])
    Object.assign(driver, { held: true, calls: idle.driver.calls });
  generator.driver.release = async () => Promise.reject(idle.driver.calls.push("refused"));
  await releaseAll({ dispatchables: [battery, idle, generator], logger });
  assert.equal(
    [idle.driver.taken(), logger.events.map(({ event }) => event)],
    ["refused, release", ["dispatch.not-released"]],
  );
});

test("the service is started and closed with the agent, but only where there is a device", async () => {
  const { home, modules } = serving();
  const closers: Closers = [];
  assert.equal([await startDispatch({ ...modules, dispatchables: [] }, closers), closers.length], [null, 0]);
  assert.equal([(await startDispatch(modules, closers))?.views().length, home.listeners.size], [1, 1]);
  await closers[0]?.();
  assert.is(home.listeners.size, 0);
});

test.run();
