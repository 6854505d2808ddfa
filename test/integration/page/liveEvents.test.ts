/** Tests the way of a change from the agent to an open page. */
import { EventEmitter } from "node:events";
import type { ServerResponse } from "node:http";
import { test } from "uvu";
import * as assert from "uvu/assert";
import { eventsOf } from "../../../agent/adapters/http/serverSentEvents.ts";
import { followStatus, streamStatus } from "../../../agent/adapters/http/statusStream.ts";
import type { NowView } from "../../../agent/api/household/now.ts";
import { allowIdle } from "../../../agent/base/ticks.ts";
import type { HouseholdDependencies } from "../../../agent/web/householdModules.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { FakeAgentView, statusAt, TARIFF } from "../../support/fakes/fakeAgentView.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";
import { makeServer, type World } from "../../support/web/apiWorld.ts";
import { householdIn, withPage } from "../../support/web/pageWorld.ts";

const QUARTER_MS = 900_000;
const { context } = new MemoryStreet({ gateways: 4, intervalMs: QUARTER_MS });

type Event = Partial<NowView>;
type Page = {
  /** Returns the next event that is wanted, or null if the stream ends first. */
  next(isWanted?: (event: Event) => unknown): Promise<Event | null>;
  close(): void;
};
type Gateway = {
  readonly agent: World;
  readonly household: ReturnType<typeof householdIn>;
  open(query: string): Promise<Page>;
};

test("the agent sends its status after a change or a new fault, and otherwise only every 30 s", async () => {
  const clock = new FakeClock();
  const written: string[] = [];
  const response = Object.assign(new EventEmitter(), { writeHead() {}, write: written.push.bind(written) });
  let digest = { samples: "1", rest: "1" };
  let onFault = () => {};
  const view = {
    status: async () => statusAt(1),
    statusDigest: async () => digest,
    meterStatus: () => ({ meters: [] }),
    onHealthChange: (listener: () => void) => {
      onFault = listener;
      return () => {};
    },
  };
  const during = async (ms: number) => {
    await clock.advance(ms);
    const events = written.splice(0).map((event) => JSON.parse(event.slice("data:".length)));
    return events.map((event) => (event === null ? "same" : event.schema ? "status" : "meters"));
  };

  streamStatus({ view, clock, onError: assert.unreachable }, response as unknown as ServerResponse);
  assert.equal(await during(0), ["status"]);
  assert.equal(await during(30_000), [...Array(29).fill("same"), "status"]);
  digest = { samples: "2", rest: "1" };
  assert.equal(await during(1_000), ["meters"]);
  digest = { samples: "2", rest: "2" };
  assert.equal(await during(1_000), ["status"]);
  onFault();
  assert.equal(await during(1_000), ["status"]);

  const endIdle = allowIdle(clock);
  await during(30_000);
  assert.equal(await during(10_000), Array(5).fill("same"), "an idle agent checks half as often");
  endIdle();

  response.writableNeedDrain = true;
  digest = { samples: "2", rest: "3" };
  assert.equal(await during(20_000), []);
  response.writableNeedDrain = false;
  assert.equal(await during(1_000), ["status"]);

  response.emit("close");
  assert.is(clock.pendingCount(), 0);
});

test("the digest of a real agent changes with a sample, a block and a neighbour, and not with time alone", async () => {
  const street = new MemoryStreet({ gateways: 4, intervalMs: QUARTER_MS });
  await street.start();
  const view = street.gateway("dep1").agent;
  const read = async () => {
    const { ledger, neighbours, confirmedBy, meters } = await view.status();
    const shown = [
      ledger,
      confirmedBy,
      neighbours.map(({ state }) => state),
      meters.map(({ importWh }) => importWh),
    ];
    assert.equal(view.meterStatus().meters, meters);
    return { shown: JSON.stringify(shown), digest: JSON.stringify(await view.statusDigest()) };
  };
  /** Returns the number of seconds in which the digest has changed. */
  const changesIn = async (seconds: number, since?: Awaited<ReturnType<typeof read>>) => {
    let changes = 0;
    let before = since ?? (await read());
    for (let passed = 0; passed < seconds; passed += 1) {
      await street.clock.advance(1_000);
      const after = await read();
      if (after.digest !== before.digest) changes += 1;
      else assert.is(after.shown, before.shown);
      before = after;
    }
    return changes;
  };

  street.clock.leapTo(street.genesis.body.firstInterval * QUARTER_MS + QUARTER_MS - 10_000);
  street.gateway("dep1").consumption.add(100);
  await changesIn(45);
  assert.is((await view.status()).ledger.height, 1);
  assert.is(await changesIn(5), 0);

  const linked = await read();
  street.hub.partition(["dep1", "dep2", "dep3"]);
  await changesIn(30, linked);
  assert.is.not((await read()).shown, linked.shown);
  await street.stop();
});

test("a page that follows the changes gets the whole state once, and then only the changed fields", () =>
  withGateway({}, async ({ agent, open }) => {
    const page = await open("?changes");
    assert.equal(Object.keys((await page.next())!), ["schema", "nowMs", "street", "home", "power", "health"]);

    agent.view.commit();
    const changed = await page.next(({ home }) => home?.height === 4);
    assert.equal([changed?.street, changed?.health], [undefined, undefined]);
    assert.is((await page.next())?.home, undefined);
  }));

test("a new sample reaches the page without a whole status", () =>
  withGateway({}, async ({ agent, open }) => {
    const page = await open("?changes");
    await page.next();
    agent.view.commit();
    await page.next(({ home }) => home?.height === 4);

    agent.view.sampled = [{ ...statusAt(4).meters[0]!, role: "grid", activePowerW: -1_234, importWh: 77 }];
    const changed = await page.next(({ power }) => power?.spareW === 1_234);
    assert.equal([changed?.home?.height, changed?.home?.counters], [4, [{ role: "grid", wh: 77 }]]);
  }));

test("without the query, every event has the whole state", () =>
  withGateway({}, async ({ open }) => {
    const page = await open("");
    assert.equal(Object.keys((await page.next())!), Object.keys((await page.next())!));
  }));

test("a page shows that the agent has stopped, and that it is back", () =>
  withGateway({}, async ({ agent, open }) => {
    const page = await open("?changes");
    await page.next();
    await agent.server.stop();
    assert.ok(await page.next(({ health }) => health?.[0]?.part === "agent"));

    const again = makeServer(agent.directory, new FakeAgentView(7), {});
    await again.server.start();
    const back = await page.next(({ home }) => home?.height === 7).finally(() => again.server.stop());
    assert.is.not(back?.health?.[0]?.part ?? "agent", "agent");
  }));

test("a page stays current beside an agent that has no stream", () =>
  withGateway({ followStatus: (signal) => followStatus("/absent", signal) }, async ({ agent, open }) => {
    const page = await open("?changes");
    await page.next();
    agent.view.commit();
    assert.ok(await page.next(({ home }) => home?.height === 4));
  }));

test("a guest of a site gets no surplus signal, and no change once viewing is closed", () =>
  withGateway({}, async ({ agent, household, open }) => {
    const page = await open("?changes");
    assert.ok((await page.next())?.home?.surplus);

    agent.view.money.tariff = async () => ({ ...TARIFF, isSite: true });
    agent.view.commit();
    assert.is((await page.next(({ home }) => home?.height === 4))?.home?.surplus, undefined);

    await household.files.choose({ isOpen: false });
    agent.view.commit();
    assert.is(await page.next(({ home }) => home?.height === 5), null);
  }));

test("all pages share one stream from the agent, which ends with the last page", async () => {
  const signals: AbortSignal[] = [];
  const ended = Promise.withResolvers<void>();
  async function* followed(signal: AbortSignal) {
    signals.push(signal);
    signal.addEventListener("abort", () => ended.resolve());
    yield statusAt(3);
    await ended.promise;
  }

  await withGateway({ followStatus: followed }, async ({ open }) => {
    const first = await open("?changes");
    const second = await open("?changes");
    await Promise.all([first.next(), second.next()]);
    first.close();
    await second.next();
    assert.equal(
      signals.map(({ aborted }) => aborted),
      [false],
    );
    second.close();
    await ended.promise;
  });
});

function withGateway(ground: Partial<HouseholdDependencies>, use: (gateway: Gateway) => Promise<void>) {
  return withTemporaryDirectory(async (directory) => {
    const agent = makeServer(directory, new FakeAgentView(3), {});
    const household = householdIn(directory, { street: async () => context, ...ground });
    await household.files.choose({ isOpen: true });
    await agent.server.start();
    await withPage({ directory, household }, ({ url }) =>
      use({ agent, household, open: (query) => openPage(`${url}/api/v1/household/events${query}`) }),
    ).finally(() => agent.server.stop());
  });
}

async function openPage(url: string): Promise<Page> {
  const closing = new AbortController();
  const events = eventsOf((await fetch(url, { signal: closing.signal })).body!);
  const next: Page["next"] = async (isWanted = () => true) => {
    const { value, done } = await events.next();
    if (done) return null;
    const event = JSON.parse(value.data);
    return isWanted(event) ? event : next(isWanted);
  };
  return { next, close: () => closing.abort() };
}

test.run();
