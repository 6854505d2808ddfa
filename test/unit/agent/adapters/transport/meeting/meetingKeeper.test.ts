/** Tests when a gateway listens and dials, on a fake clock and with a connector that only records its calls. */
import { peerIdFromString } from "@libp2p/peer-id";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MeetingFailed } from "../../../../../../agent/adapters/transport/meeting/meetingFailed.ts";
import {
  MeetingKeeper,
  type MeetingKeeperOptions,
} from "../../../../../../agent/adapters/transport/meeting/meetingKeeper.ts";
import { peerIdOf } from "../../../../../../agent/adapters/transport/peerId.ts";
import { toHex } from "../../../../../../agent/core/bytes.ts";
import { listenerSecretOf } from "../../../../../../agent/core/membership/meetingSecrets.ts";
import type { MeetingFailure } from "../../../../../../agent/ports/transport.ts";
import { eventLog } from "../../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../../support/fakes/fakeClock.ts";

const test = suite("meeting keeper");
const MINUTE_MS = 60_000;
const SECRET = new Uint8Array(32).fill(7);
const seedAt = (index: number) => new Uint8Array(32).fill(index + 1);
const peerIdAt = (index: number) => peerIdOf(seedAt(index));

function home(index: number, neighbours: readonly number[], streetSecret: Uint8Array | null = SECRET) {
  const clock = new FakeClock();
  const peerIds = new Map(neighbours.map((other) => [peerIdAt(other), peerIdFromString(peerIdAt(other))]));
  const world = {
    streetSecret,
    linked: new Map<string, "tcp" | "punched" | "without gossip">(),
    listening: new Set<string>(),
    dials: [] as { atMs: number; secret: string; signal: AbortSignal; onPunched: () => void }[],
    announcements: 0,
    result: "failed" as MeetingFailure | "pending",
  };
  const connector = {
    renewals: 0,
    announce: () => void world.announcements++,
    listen: (_: unknown, secret: Uint8Array) => {
      world.listening.add(toHex(secret));
      return () => world.listening.delete(toHex(secret));
    },
    dial: (
      _: unknown,
      secret: Uint8Array,
      { signal, onPunched }: { signal: AbortSignal; onPunched: () => void },
    ) => {
      world.dials.push({ atMs: clock.monotonicMs(), secret: toHex(secret), signal, onPunched });
      return world.result === "pending"
        ? new Promise(() => {})
        : Promise.reject(new MeetingFailed(world.result));
    },
  };
  const keeper = new MeetingKeeper({
    connector,
    streetSecret: () => world.streetSecret,
    restoredSecret: () => SECRET,
    node: { peerId: peerIdAt(index) },
    secretKey: seedAt(index),
    members: { peerIds },
    links: {
      isDirect: (peerId: string) => world.linked.has(peerId),
      hasStreams: (peerId: string) => world.linked.get(peerId) !== "without gossip",
      connections: () => [],
      linkWith: (peerId: string) => ({ isPunched: world.linked.get(peerId) === "punched" }),
    },
    clock,
    logger: eventLog(),
  } as unknown as MeetingKeeperOptions);
  keeper.start();
  return Object.assign(world, { clock, keeper, connector, peerIds });
}

test("a neighbour that TCP reaches in time causes no listening and no dial", async () => {
  const anna = home(1, [2]);
  await anna.clock.advance(7_000);
  assert.is(anna.listening.size, 0);

  anna.linked.set(peerIdAt(2), "tcp");
  await anna.clock.advance(MINUTE_MS);
  assert.equal([anna.listening.size, anna.dials.length], [0, 0]);
});

test("a gateway is findable under one key, and only while a member is missing", async () => {
  const anna = home(1, [2, 3]);
  await anna.clock.advance(9_000);
  assert.is(anna.listening.size, 1);

  anna.linked.set(peerIdAt(2), "punched");
  await anna.clock.advance(2_000);
  assert.is(anna.listening.size, 1);

  anna.peerIds.delete(peerIdAt(3));
  await anna.clock.advance(2_000);
  assert.is(anna.listening.size, 0);
});

test("the end of a punched link makes the gateway announce itself at once", async () => {
  const anna = home(1, [2]);
  anna.linked.set(peerIdAt(2), "punched");
  await anna.clock.advance(2_000);

  anna.linked.clear();
  await anna.clock.advance(1_000);
  assert.equal([anna.listening.size, anna.announcements], [1, 1]);
});

test("a neighbour that is switched off is dialled every five to ten minutes, until the own address changes", async () => {
  const anna = home(1, [2]);
  await anna.clock.advance(2 * MINUTE_MS);
  assert.ok(anna.dials.length >= 12, `only ${anna.dials.length} dials in the first two minutes`);

  await anna.clock.advance(110 * MINUTE_MS);
  const [before = 0, last = 0] = anna.dials.slice(-2).map(({ atMs }) => atMs);
  assert.ok(last - before >= 5 * MINUTE_MS && last - before <= 10 * MINUTE_MS + 1_000);

  anna.dials.length = 0;
  anna.connector.renewals += 1;
  await anna.clock.advance(30_000);
  assert.ok(anna.dials.length >= 4);
});

test("a connection that never carries gossip does not end the back-off", async () => {
  const former = home(1, [2]);
  await former.clock.advance(90 * MINUTE_MS);
  former.linked.set(peerIdAt(2), "without gossip");
  await former.clock.advance(2_000);
  former.linked.clear();

  former.dials.length = 0;
  await former.clock.advance(4 * MINUTE_MS);
  assert.ok(former.dials.length <= 1);
});

test("failures are counted while their reason stays the same, and forgotten with a link", async () => {
  const anna = home(1, [2]);
  await anna.clock.advance(MINUTE_MS);
  assert.equal(anna.keeper.failures(), [
    { peerId: peerIdAt(2), reason: "failed", attempts: anna.dials.length },
  ]);

  anna.dials.length = 0;
  anna.result = "both-symmetric";
  await anna.clock.advance(MINUTE_MS);
  assert.equal(anna.keeper.failures(), [
    { peerId: peerIdAt(2), reason: "both-symmetric", attempts: anna.dials.length },
  ]);

  anna.linked.set(peerIdAt(2), "tcp");
  await anna.clock.advance(2_000);
  assert.equal(anna.keeper.failures(), []);
});

test("a punch is given up if the neighbour's own dial has been faster", async () => {
  const anna = home(1, [2]);
  anna.result = "pending";
  await anna.clock.advance(20_000);
  anna.dials[0]?.onPunched();
  assert.is(anna.dials[0]?.signal.aborted, false);

  anna.linked.set(peerIdAt(2), "without gossip");
  anna.dials[0]?.onPunched();
  assert.is(anna.dials[0]?.signal.aborted, true);
});

test("at most four dials run at once, and stopping aborts them", async () => {
  const anna = home(1, [2, 3, 4, 5, 6, 7]);
  anna.result = "pending";
  await anna.clock.advance(MINUTE_MS);
  anna.keeper.stop();

  assert.equal(
    anna.dials.map(({ signal }) => signal.aborted),
    [true, true, true, true],
  );
  assert.is(anna.listening.size, 0);
});

test("a gateway without the street's secret listens for single neighbours, until it has learnt the secret", async () => {
  const anna = home(1, [2]);
  const bert = home(2, [1, 3, 4, 5, 6, 7, 8, 9, 10, 11], null);
  const outsider = home(12, [2]);
  for (const one of [anna, bert, outsider]) {
    one.result = "not-found";
    await one.clock.advance(20_000);
  }
  const reaches = ({ dials }: typeof anna) =>
    dials.slice(0, 2).map(({ secret }) => bert.listening.has(secret));
  assert.is(bert.listening.size, 8);
  assert.equal(reaches(anna), [false, true]);
  assert.equal(reaches(outsider), [false, false]);

  bert.streetSecret = SECRET;
  await bert.clock.advance(2_000);
  assert.is(bert.listening.size, 1);
  assert.equal(reaches(anna), [true, false]);
});

test("without the street's secret, every one of many missing neighbours finds the gateway within an hour", async () => {
  const neighbours = Array.from({ length: 20 }, (_, at) => at + 2);
  const anna = home(1, neighbours, null);
  const callers = neighbours.map((index) => home(index, [1]));
  const found = new Set();
  for (const one of [anna, ...callers]) one.result = "not-found";

  for (let minute = 0; minute < 60; minute += 1) {
    for (const one of [anna, ...callers]) await one.clock.advance(MINUTE_MS);
    assert.ok(anna.listening.size <= 8);
    for (const caller of callers)
      if (caller.dials.splice(0).some(({ secret }) => anna.listening.has(secret))) found.add(caller);
  }
  assert.is(found.size, 20);
});

test("after a removal, the street's secret is used only to call a neighbour that may have been restored", async () => {
  const anna = home(1, [2], null);
  const underStreetSecret = (index: number) => toHex(listenerSecretOf(SECRET, peerIdAt(index)));
  const hasCalled = () => anna.dials.some(({ secret }) => secret === underStreetSecret(2));
  anna.result = "not-found";

  await anna.clock.advance(59 * MINUTE_MS);
  assert.is(hasCalled(), false);
  await anna.clock.advance(12 * MINUTE_MS);
  assert.equal([hasCalled(), anna.listening.has(underStreetSecret(1))], [true, false]);
});

test.run();
