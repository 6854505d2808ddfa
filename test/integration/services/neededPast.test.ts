/** Tests who holds a street's past: a new home has none of it, and the treasurer and the deputy have all of it. */

import { test } from "uvu";
import * as assert from "uvu/assert";
import { billingKeepers, deputyOf } from "../../../agent/core/ledger/chain/billingKeepers.ts";
import { NO_REVISION } from "../../../agent/core/ledger/state/treasurer.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../agent/core/membership/contracts.ts";
import { enrolledMember } from "../../../agent/core/membership/enrolment.ts";
import { height, intervalIndex, round } from "../../../agent/core/units.ts";
import { encodeSnapshotRequest } from "../../../agent/core/wire/snapshotRequest.ts";
import { LONGEST_ANSWER_BYTES, readSyncAnswer } from "../../../agent/core/wire/syncAnswer.ts";
import { encodeSyncRequest, NOTHING_HELD } from "../../../agent/core/wire/syncRequest.ts";
import { KEEPER_CHECK_MS, LedgerKeeper } from "../../../agent/services/duties/ledgerKeeper.ts";
import { NeededPast } from "../../../agent/services/duties/neededPast.ts";
import { PAST_FREE_BYTES } from "../../../agent/services/network/backfill.ts";
import { isServedTo } from "../../../agent/services/network/servedPast.ts";
import { syncPeers } from "../../../agent/services/network/syncPeers.ts";
import { FakeClock } from "../../support/fakes/fakeClock.ts";
import { memoryStatements } from "../../support/fakes/memoryStatements.ts";
import { emptyStoreDisk, memoryStore } from "../../support/fakes/memoryStore.ts";
import { commitPaper, paperLedger, type Wish } from "../../support/ledger/paperLedger.ts";
import { AGED_BLOCKS, agedStreet, FAST_AGEING, withArchives } from "../../support/streets/agedStreet.ts";
import { enrolmentOf, type MemoryStreet } from "../../support/streets/memoryStreet.ts";

const OPTIONS = { gateways: 6, newcomers: ["dep5", "dep6"], blocksBeforeSnapshot: null };
/** The blocks count as young by the ledger, and a gateway with a community's accounts does not go by the clock. */
const NO_AGEING = { keepsCommunity: () => true };
const newStreet = () => agedStreet(OPTIONS);
const idOf = (name: string) => enrolledMember(enrolmentOf(name).body);
const admission = (name: string): Wish => ({
  content: { kind: "roster", change: { kind: "admit", enrolment: enrolmentOf(name), isVoter: true } },
});
const handover = (name: string, number: number): Wish => ({
  content: { kind: "treasurer", gateway: idOf(name), revision: { ...NO_REVISION, number } },
});

/**
 * Builds a ledger in which dep1 is the treasurer, dep5 joins between the two snapshots, and dep6 joins after them. Its
 * first 512 blocks are older than the 60 days that the policy keeps.
 */
async function buildLedger() {
  const disk = emptyStoreDisk();
  const ledger = await paperLedger(newStreet().context, memoryStore(disk));
  const wishes = { 2: handover("dep1", 1), 300: admission("dep5"), 520: admission("dep6") };
  for (let at = 1; at <= AGED_BLOCKS; at += 1)
    await commitPaper(ledger, { intervals: Array(at > 512 ? 96 : 1).fill([]), wish: wishes[at] });
  return { disk, ledger };
}

const { disk: whole, ledger } = await buildLedger();
const { context } = newStreet();

/** Starts the gateways that have the whole ledger, and then those that have an empty one. */
async function started(holders: readonly string[], empty: readonly string[], street = newStreet()) {
  for (const name of holders)
    Object.assign(street.gateway(name).storeDisk, withArchives(whole), { isSound: true });
  await street.clock.advance(ledger.state.nextInterval * context.genesis.intervalMs - street.clock.nowMs());
  for (const name of [...holders, ...empty]) await street.restart(name);
  return street;
}

const lowestBlock = (street: MemoryStreet, name: string) =>
  memoryStore(street.gateway(name).storeDisk).blockAbove(height(0));

test("a home has every block from its admission on, and none from before it", async () => {
  // The blocks count as young here, so that only the admission can stop a home from fetching them.
  const young = agedStreet({ ...OPTIONS, moreModules: () => NO_AGEING });
  for (const name of ["dep4", "dep5", "dep6"]) young.gateway(name).storeDisk.statements = memoryStatements();
  const street = await started(["dep1", "dep2", "dep3"], ["dep4", "dep5", "dep6"], young);
  await street.clock.advance(16 * KEEPER_CHECK_MS);
  const { room, ledger: own } = await street.gateway("dep6").agent.status();
  await street.stop();

  assert.equal(
    {
      founder: await lowestBlock(street, "dep4"),
      joinedAt300: await lowestBlock(street, "dep5"),
      joinedAt520: await lowestBlock(street, "dep6"),
    },
    { founder: 1, joinedAt300: 300, joinedAt520: 520 },
  );
  assert.equal([own.height, room?.beginsBeforeAdmission], [AGED_BLOCKS, true]);
});

test("a home that could not fetch its own past later does not start from a newer snapshot", async () => {
  const young = agedStreet({ ...OPTIONS, moreModules: () => NO_AGEING });
  young.gateway("dep5").space.freeBytes = PAST_FREE_BYTES - 1;
  const street = await started(["dep1", "dep2", "dep3"], ["dep5"], young);
  await street.clock.advance(KEEPER_CHECK_MS);
  await street.stop();

  assert.is(await lowestBlock(street, "dep5"), 1);
});

test("a home that has fetched the street from its first block also begins with its admission", async () => {
  const young = agedStreet({ ...OPTIONS, moreModules: () => NO_AGEING });
  const street = await started(["dep1", "dep2", "dep3", "dep5"], [], young);
  await street.clock.advance(16 * KEEPER_CHECK_MS);
  await street.restart("dep5");
  const { health } = await street.gateway("dep5").agent.status();
  await street.stop();

  assert.equal([await lowestBlock(street, "dep3"), await lowestBlock(street, "dep5")], [1, 300]);
  assert.not.match(JSON.stringify(health.faults), "LEDGER_DAMAGED");
});

test("only the deputy keeps the old blocks, and gives them to the treasurer's new SD card", async () => {
  const street = await started(["dep2", "dep3", "dep4", "dep5", "dep6"], ["dep1"]);
  await street.clock.advance(16 * KEEPER_CHECK_MS);
  const bases = street.gateways.map(({ name, storeDisk }) => [name, storeDisk.base ?? 0]);
  await street.stop();

  assert.equal(Object.fromEntries(bases), { dep1: 0, dep2: 0, dep3: 512, dep4: 512, dep5: 512, dep6: 520 });
  assert.equal(street.gateway("dep1").storeDisk.blocks.slice(0, 512), whole.blocks.slice(0, 512));
});

test("the treasurer serves blocks and snapshots beyond the retention only from around a home's admission", async () => {
  const street = await started(["dep1", "dep2", "dep3", "dep5", "dep6"], []);
  await street.clock.advance(1_000);
  const servedTo = async (name: string) => {
    const ask = async (request: Uint8Array) => {
      const limits = { timeoutMs: 1_000, maxAnswerBytes: LONGEST_ANSWER_BYTES };
      const { transport } = street.gateway(name).power.modules;
      const answer = transport.request("dep1", request, limits).catch(() => null);
      await street.clock.advance(1_000);
      return answer;
    };
    const answerAbove = async (head: number) => {
      const blank = { ...NOTHING_HELD, round: round(0), nextInterval: intervalIndex(0) };
      const summary = { ...blank, knows: NEWEST_PROTOCOL_VERSION, head: height(head) };
      const answer = await ask(encodeSyncRequest(summary, context.roster));
      const read = readSyncAnswer(answer!, context.roster.chainId, LONGEST_ANSWER_BYTES);
      if (read.kind !== "accept") throw new Error(read.code);
      return read.value;
    };

    const blocks: number[] = [];
    for (const at of [1, 255, 256, 511, 512])
      if ((await answerAbove(at - 1)).blocks.length > 0) blocks.push(at);
    const snapshots: number[] = [];
    for (const at of [256, 512].map(height))
      if (await ask(encodeSnapshotRequest({ kind: "piece", height: at, offset: 0 }, context.roster)))
        snapshots.push(at);

    // A former deputy that joined late relies on this claim before it prunes.
    return { blocks, snapshots, lowest: (await answerAbove(AGED_BLOCKS - 1)).lowest };
  };
  const served = [await servedTo("dep3"), await servedTo("dep5"), await servedTo("dep6")];
  await street.stop();

  assert.equal(served, [
    { blocks: [1, 255, 256, 511, 512], snapshots: [256, 512], lowest: 1 },
    { blocks: [256, 511, 512], snapshots: [256, 512], lowest: 1 },
    { blocks: [512], snapshots: [512], lowest: 1 },
  ]);
});

test("a home that joined late gets every block once it is the treasurer, and a new key keeps its household's", async () => {
  const store = memoryStore(withArchives(whole));
  const later = await paperLedger(context, store);
  const sources = { context, store, ledger: later, ...FAST_AGEING };
  const servedTo = (name: string) => Promise.all([1, 256].map((at) => isServedTo(sources, name, height(at))));
  assert.equal(await servedTo("dep6"), [false, false]);

  const change = { kind: "rekey", member: idOf("dep5"), enrolment: enrolmentOf("dep7") } as const;
  const rekey: Wish = { content: { kind: "roster", change } };
  for (const wish of [handover("dep6", 2), rekey, undefined, undefined, undefined])
    await commitPaper(later, { intervals: [[]], wish });

  assert.equal(await servedTo("dep6"), [true, true]);
  assert.equal(await servedTo("dep7"), [false, true]);
  assert.equal(await servedTo("dep5"), [false, false], "the replaced key is not on the roster");
});

test("a home that is refused the first blocks catches up from a snapshot, and does not blame its peers", async () => {
  const street = newStreet();
  street.gateway("dep5").space.freeBytes = PAST_FREE_BYTES - 1;
  await started(["dep1", "dep2"], ["dep5"], street);
  await street.clock.advance(KEEPER_CHECK_MS);
  const { agent, log } = street.gateway("dep5");
  const { ledger: own } = await agent.status();
  await street.stop();

  assert.equal([own.base, own.height], [512, AGED_BLOCKS]);
  assert.not(log.events.some(({ event }) => event === "sync.peer-avoided"));
});

test("the treasurer and the deputy both report that one of them lacks blocks, until it has fetched them", async () => {
  const street = newStreet();
  const { space } = street.gateway("dep2");
  const { freeBytes } = space;
  await started(["dep1", "dep3", "dep4", "dep5", "dep6"], ["dep2"], street);
  await street.clock.advance(KEEPER_CHECK_MS);
  const reportsAfter = async (checks: number) => {
    await street.clock.advance(checks * KEEPER_CHECK_MS);
    const reports: string[] = [];
    for (const { name, agent } of street.gateways)
      for (const { code, says } of (await agent.status()).health.faults)
        if (code.startsWith("BILLING_")) reports.push(`${name} ${code}: ${says.split(",")[0]}`);
    return reports;
  };

  space.freeBytes = PAST_FREE_BYTES - 1;
  const whileFull = await reportsAfter(64);
  space.freeBytes = freeBytes;
  const afterwards = await reportsAfter(15);
  await street.stop();

  assert.equal(whileFull, [
    "dep1 BILLING_BLOCKS_MISSING: The gateway of dep2 is the deputy",
    "dep2 BILLING_BLOCKS_MISSING: This gateway is the deputy",
  ]);
  assert.equal(afterwards, []);
});

test("the deputy does not report blocks once it has heard that the treasurer lacks them too", async () => {
  const lackingWhenTreasurerBeginsAt = async (lowest: number | null) => {
    const clock = new FakeClock();
    const peers = syncPeers(clock, Math.random);
    const { peerId } = ledger.next.roster.byId.get(idOf("dep1"))!;
    if (lowest !== null) peers.claim(peerId, ledger.state.height, height(lowest));
    const keeper = new LedgerKeeper({
      context,
      clock,
      ledger,
      peers,
      enrolled: { name: "dep2", id: idOf("dep2") },
      store: { ...memoryStore(whole), base: 512 },
      disk: { status: async () => ({ freeBytes: 0 }) },
    } as never);
    await keeper.start();
    keeper.stop();
    return keeper.lacking;
  };

  assert.is(await lackingWhenTreasurerBeginsAt(256), idOf("dep2"));
  assert.is(await lackingWhenTreasurerBeginsAt(512), null);
  assert.is(await lackingWhenTreasurerBeginsAt(null), idOf("dep2"));
});

test("a home whose requests for old blocks have failed asks again as soon as it is the treasurer", async () => {
  const clock = new FakeClock();
  const store = memoryStore(withArchives(whole));
  const later = await paperLedger(context, store);
  let requests = 0;
  const keeper = new LedgerKeeper({
    context,
    clock,
    ledger: later,
    peers: syncPeers(clock, Math.random),
    enrolled: { name: "dep6", id: idOf("dep6") },
    store: { ...store, base: 512 },
    disk: { status: async () => ({ freeBytes: PAST_FREE_BYTES }) },
    transport: {
      maxAnswerBytes: LONGEST_ANSWER_BYTES,
      peers: () => [{ peerId: "dep1", connected: true }],
      request: async () => {
        requests += 1;
        return null;
      },
    },
    releases: { own: NEWEST_PROTOCOL_VERSION },
    leastKeptDays: () => 800,
    random: () => 0,
    isBehind: () => false,
    onFault: (error) => assert.unreachable(error.stack),
  } as never);
  const requestsIn = async (minutes: number) => {
    requests = 0;
    await clock.advance(minutes * KEEPER_CHECK_MS);
    return requests;
  };

  await keeper.start();
  assert.ok(await requestsIn(100));
  assert.is(await requestsIn(5), 0, "the wait has grown");
  await commitPaper(later, { intervals: [[]], wish: handover("dep6", 2) });
  assert.ok(await requestsIn(5));
  keeper.stop();
});

test("the deputy is a founder that votes, and another voter only if there is none", () => {
  const { state } = ledger;
  const deputyWithout = (...names: string[]) =>
    deputyOf(context, {
      ...state,
      roster: { ...state.roster, suspended: names.map(idOf), awaitingVote: [] },
    });
  assert.is(deputyWithout(), idOf("dep2"));
  assert.is(deputyWithout("dep2"), idOf("dep3"));
  assert.is(deputyWithout("dep2", "dep3", "dep4", "dep6"), idOf("dep5"));
  assert.is(deputyWithout("dep2", "dep3", "dep4", "dep5", "dep6"), null);
  assert.is(deputyOf(context, { ...state, treasurer: undefined }), null);
});

test("a former deputy keeps its blocks until both successors have them, and fetches no more", async () => {
  const store = memoryStore(withArchives(whole));
  const later = await paperLedger(context, store);
  await commitPaper(later, { intervals: [[]], wish: handover("dep6", 2) });
  const peers = syncPeers(new FakeClock(), Math.random);
  const offline = new Set<string>();
  const transport = {
    peers: () =>
      ["dep1", "dep6"].map((peerId) => ({ peerId, connected: !offline.has(peerId), addresses: [] })),
  };
  const needOf = async (name: string, of = later, base = 0) => {
    const enrolled = { name, id: idOf(name) };
    const from = { ...store, base: height(base) };
    const needed = new NeededPast({ context, store: from, ledger: of, enrolled, peers, transport });
    await needed.refresh();
    return needed;
  };
  const former = await needOf("dep2");
  const daysOnce = (name: string, lowest: number, head: number = later.state.height) => {
    peers.claim(name, height(head), height(lowest));
    return former.leastKeptDays();
  };

  assert.equal([former.keepersToReach(), former.leastFetchedDays()], [["dep6", "dep1"], 0]);
  assert.is(daysOnce("dep1", 1), 800, "the new treasurer has not answered");
  assert.is(daysOnce("dep6", 1, 10), 800, "a new card has not reached the present");
  assert.is(daysOnce("dep6", 256), 800, "it still lacks the oldest blocks");
  assert.is(daysOnce("dep6", 1), 0);
  offline.add("dep1");
  assert.is(former.leastKeptDays(), 800, "the new deputy's card may have died");

  const other = await needOf("dep3");
  assert.equal([other.leastKeptDays(), other.keepersToReach()], [0, []]);
  assert.is((await needOf("dep6", ledger, 512)).isComplete, true);
  assert.is((await needOf("dep6", later, 512)).isComplete, false, "a treasurer that joined late fetches");
});

test("a former deputy prunes only after a late treasurer has fetched the blocks", async () => {
  const disk = withArchives(whole);
  const later = await paperLedger(context, memoryStore(disk));
  await commitPaper(later, { intervals: [[]], wish: handover("dep4", 2) });
  const street = newStreet();
  const { space } = street.gateway("dep4");
  const { freeBytes } = space;
  for (const { storeDisk } of street.gateways)
    Object.assign(storeDisk, withArchives(disk), { isSound: true });
  const pruned = memoryStore(street.gateway("dep4").storeDisk);
  await pruned.dropBelow(height(512), (await pruned.snapshot(height(512)))!.state);
  await street.clock.advance(later.state.nextInterval * context.genesis.intervalMs - street.clock.nowMs());
  for (const { name } of street.gateways) await street.restart(name);
  const basesAfter = async (checks: number) => {
    await street.clock.advance(checks * KEEPER_CHECK_MS);
    return ["dep1", "dep2", "dep4"].map((name) => street.gateway(name).storeDisk.base ?? 0);
  };

  space.freeBytes = PAST_FREE_BYTES - 1;
  const whileFull = await basesAfter(12);
  space.freeBytes = freeBytes;
  const afterwards = await basesAfter(40);
  await street.stop();

  assert.equal({ whileFull, afterwards }, { whileFull: [0, 0, 512], afterwards: [0, 512, 0] });
});

test("two voters keep the blocks while the treasurer's key is replaced and nobody has taken over", async () => {
  const later = await paperLedger(context, memoryStore(withArchives(whole)));
  const change = { kind: "rekey", member: idOf("dep1"), enrolment: enrolmentOf("dep7") } as const;
  for (const wish of [{ content: { kind: "roster", change } } as const, undefined, undefined, undefined])
    await commitPaper(later, { intervals: [[]], wish });

  assert.is(later.state.treasurer?.gateway, idOf("dep1"));
  assert.equal(billingKeepers(context, later.state), [idOf("dep2"), idOf("dep3")]);
  assert.is(deputyOf(context, later.state), idOf("dep2"));
});

test("a home that joined late keeps the blocks from before its admission if it has the accounts", async () => {
  const baseWith = async (days: number) => {
    const store = memoryStore(withArchives(whole));
    const enrolled = { name: "dep5", id: idOf("dep5") };
    const modules = { context, store, ledger, enrolled, statements: memoryStatements() };
    await new NeededPast({ ...modules, leastKeptDays: () => days }).refresh();
    return store.base;
  };

  assert.equal([await baseWith(800), await baseWith(0)], [0, 300]);
});

test("a keeper that moves out keeps its blocks unless the treasurer and a copy stay, also before the first bill", async () => {
  const daysAfter = async (leavers: readonly string[], successor?: string) => {
    const store = memoryStore(withArchives(whole));
    const later = await paperLedger(context, store);
    if (successor) await commitPaper(later, { intervals: [[]], wish: handover(successor, 2) });
    for (const member of leavers.map(idOf)) {
      const wish: Wish = { content: { kind: "roster", change: { kind: "revoke", member } } };
      for (const one of [wish, undefined, undefined, undefined])
        await commitPaper(later, { intervals: [[]], wish: one });
    }

    const days = leavers.map(async (name) => {
      const needed = new NeededPast({ context, store, ledger: later, enrolled: { name, id: idOf(name) } });
      await needed.refresh();
      return needed.leastKeptDays();
    });
    return Promise.all(days);
  };

  assert.equal(await daysAfter(["dep1"]), [800]);
  assert.equal(await daysAfter(["dep2"]), [0]);
  assert.equal(await daysAfter(["dep1", "dep2"]), [800, 800]);
  assert.equal(await daysAfter(["dep1"], "dep4"), [0]);
  assert.equal(await daysAfter(["dep1", "dep2"], "dep4"), [800, 800]);
});

test.run();
