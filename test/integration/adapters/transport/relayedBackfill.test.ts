/** A treasurer's new SD card gets the old blocks back through a real relay, on loopback. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { createTransport } from "../../../../agent/adapters/transport/libp2pTransport.ts";
import { peerIdOf } from "../../../../agent/adapters/transport/peerId.ts";
import { startRelay } from "../../../../agent/adapters/transport/relay/relayServer.ts";
import { NO_REVISION } from "../../../../agent/core/ledger/state/treasurer.ts";
import { NEWEST_PROTOCOL_VERSION } from "../../../../agent/core/membership/contracts.ts";
import { enrolledMember, enrolmentSignBytes } from "../../../../agent/core/membership/enrolment.ts";
import { DAY_MS, height } from "../../../../agent/core/units.ts";
import { accept } from "../../../../agent/core/verdict.ts";
import { KEEPER_CHECK_MS, LedgerKeeper } from "../../../../agent/services/duties/ledgerKeeper.ts";
import { PAST_FREE_BYTES } from "../../../../agent/services/network/backfill.ts";
import { syncPeers } from "../../../../agent/services/network/syncPeers.ts";
import { liveClock } from "../../../support/base/liveClock.ts";
import { until } from "../../../support/base/until.ts";
import { eventLog } from "../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../support/fakes/fakeClock.ts";
import { emptyStoreDisk, memoryStore } from "../../../support/fakes/memoryStore.ts";
import { wrappedTransport } from "../../../support/fakes/wrappedTransport.ts";
import { signMessage } from "../../../support/ledger/fixtureSignatures.ts";
import { commitPaper, paperLedger } from "../../../support/ledger/paperLedger.ts";
import { seedOf } from "../../../support/network/transportStreet.ts";
import { withoutPasses } from "../../../support/network/withoutPasses.ts";
import { agedStreet, withArchives } from "../../../support/streets/agedStreet.ts";
import { askerOf } from "../../../support/streets/askerOf.ts";
import { enrolmentOf, secretKeyOf } from "../../../support/streets/memoryStreet.ts";

/** The treasurer dep1 and the deputy dep2 have the highest peer ids, so neither needs the other as a route. */
const SEEDS = [1, 2, 3, 4].map(seedOf).sort((one, other) => (peerIdOf(one) < peerIdOf(other) ? 1 : -1));
const PEER_IDS = SEEDS.map(peerIdOf);
const BLOCKS_AN_ANSWER = 64;
const RELAYED_BYTES_A_DAY = 100_000_000;

function enrolment(name: string) {
  const body = { ...enrolmentOf(name).body, peerId: PEER_IDS[Number(name.at(-1)) - 1]! };
  return { body, signature: signMessage(secretKeyOf(name), enrolmentSignBytes(body)) };
}

const { context } = agedStreet({ gateways: 4, newcomers: [], enrolment });
const treasurer = enrolledMember(enrolment("dep1").body);
const whole = emptyStoreDisk();
const ledger = await paperLedger(context, memoryStore(whole));
const naming = { kind: "treasurer", gateway: treasurer, revision: { ...NO_REVISION, number: 1 } } as const;
for (let at = 1; at <= 513; at += 1)
  await commitPaper(ledger, { intervals: [[]], wish: at === 2 ? { content: naming } : undefined });

/** Starts a relay and four gateways that have no other way to each other. Only the deputy answers requests. */
async function relayedStreet() {
  const logger = eventLog();
  const relay = await startRelay({
    secretKey: seedOf(0),
    listen: ["/ip4/127.0.0.1/tcp/0"],
    ...withoutPasses([{ name: "our-street", members: PEER_IDS }]),
    bytesADay: RELAYED_BYTES_A_DAY,
    clock: liveClock,
    logger,
  });
  const transports = SEEDS.map((secretKey, index) =>
    createTransport({
      secretKey,
      listen: [],
      relays: relay.addresses(),
      roster: PEER_IDS.toSpliced(index, 1).map((peerId) => ({ peerId, addresses: [] })),
      topicPrefix: "edso/1/test",
      logger,
      clock: liveClock,
      onFault: (error) => assert.unreachable(String(error)),
    }),
  );
  const deputy = askerOf(context, memoryStore(whole), BLOCKS_AN_ANSWER);
  transports[1]!.serve(({ bytes }) => deputy.ask(bytes));

  // Each gateway finds the preferred two at the relay, and so does not try the others.
  for (const transport of transports.toReversed()) {
    await transport.start(() => accept(null));
    await until("it has a reservation", () => transport.relays()[0]?.hasPlace === true);
  }
  const stop = () => Promise.all(transports.map((one) => one.stop())).then(() => relay.stop());
  return { transport: transports[0]!, stop };
}

test("a restored treasurer links with the deputy, and fetches every block at the relay's pace", async () => {
  const clock = new FakeClock();
  const disk = withArchives(whole);
  const store = memoryStore(disk);
  await store.dropBelow(height(512), (await store.snapshot(height(512)))!.state);
  const peers = syncPeers(clock, Math.random);
  for (const peerId of PEER_IDS.slice(2)) peers.claim(peerId, ledger.state.height, height(512));

  const { transport, stop } = await relayedStreet();
  const answers: { atMs: number; bytes: number; base: number }[] = [];
  const faults: unknown[] = [];
  const keeper = new LedgerKeeper({
    context,
    clock,
    ledger,
    store,
    peers,
    enrolled: { name: "dep1", id: treasurer },
    transport: wrappedTransport(transport, {
      keepLinksWith: transport.keepLinksWith,
      request: async (...asked) => {
        const answer = await clock.hold(transport.request(...asked));
        answers.push({ atMs: clock.monotonicMs(), bytes: answer.length, base: store.base });
        return answer;
      },
    }),
    disk: { status: async () => ({ freeBytes: PAST_FREE_BYTES }) },
    releases: { own: NEWEST_PROTOCOL_VERSION },
    isBehind: () => false,
    random: Math.random,
    logger: eventLog(),
    onFault: (error: unknown) => faults.push(error),
  } as never);
  const deputy = () => transport.peers().find(({ peerId }) => peerId === PEER_IDS[1])!;

  try {
    await keeper.start();
    await clock.advance(KEEPER_CHECK_MS);
    await until("the treasurer has a link with the deputy", () => deputy().connected);
    assert.is(deputy().link?.isRelayed, true);
    await clock.advance(60 * KEEPER_CHECK_MS);
  } finally {
    keeper.stop();
    await stop();
  }

  assert.equal(faults, []);
  assert.is(store.base, 0);
  assert.equal(disk.blocks, whole.blocks, "it has what the dead card had");

  const first = answers.filter(({ base }) => base === 512);
  const dueMs = (first.reduce((sum, { bytes }) => sum + bytes, 0) / RELAYED_BYTES_A_DAY) * DAY_MS;
  assert.ok(dueMs > 2 * KEEPER_CHECK_MS, `the checks alone would not keep a pause of ${dueMs} ms`);
  assert.ok(answers[first.length]!.atMs - first.at(-1)!.atMs >= dueMs);
});

test.run();
