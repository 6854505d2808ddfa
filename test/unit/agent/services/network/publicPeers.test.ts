/** Gateways announce their public addresses to each other, while the test changes those addresses. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import {
  Libp2pPublicPeerChannel,
  type PublicPeerChannelOptions,
} from "../../../../../agent/adapters/transport/links/libp2pPublicPeerChannel.ts";
import { Libp2pRequestChannel } from "../../../../../agent/adapters/transport/requests/libp2pRequestChannel.ts";
import { isIdle } from "../../../../../agent/base/ticks.ts";
import { publicPeerSignBytes } from "../../../../../agent/core/membership/publicPeerRecord.ts";
import { unixMs } from "../../../../../agent/core/units.ts";
import {
  encodePublicPeerUpdate,
  type PublicPeerUpdate,
} from "../../../../../agent/core/wire/publicPeerUpdate.ts";
import type { PeerRequest, RequestHandler, Transport } from "../../../../../agent/ports/transport.ts";
import { AddressBook } from "../../../../../agent/services/network/addressBook.ts";
import { heardMembers } from "../../../../../agent/services/network/heardMembers.ts";
import { PeerPresence } from "../../../../../agent/services/network/peerPresence.ts";
import {
  type PublicPeerModules,
  PublicPeerService,
} from "../../../../../agent/services/network/publicPeers.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { withIdleProcess } from "../../../../support/fakes/idleProcess.ts";
import { memberNamed, testContext, verify } from "../../../../support/ledger/chainBuilder.ts";
import { signMessage } from "../../../../support/ledger/fixtureSignatures.ts";
import { secretKeyOf } from "../../../../support/streets/memoryStreet.ts";

const test = suite("publicly reachable gateways");
const context = testContext(3);

type Line = { host: string; isOpen: boolean; isRelayed?: boolean };
type Gateway = {
  readonly peerId: string;
  readonly line: Line;
  readonly book: AddressBook;
  readonly presence: PublicPeerModules["presence"];
  readonly refused: string[];
  handler: RequestHandler | null;
  service?: PublicPeerService;
};

/**
 * Builds a street of gateways on the given lines.
 * @param calls which gateway has dialled which, by name
 */
function street(
  lines: Readonly<Record<string, Line>>,
  calls: readonly (readonly [string, string])[],
  clock = new FakeClock(),
) {
  const gateways = new Map<string, Gateway>();
  const nameOf = (peerId: string) => peerId.replace("peer-", "");
  const tried: string[] = [];
  const linked = (one: string, other: string) =>
    calls.find((call) => call.includes(one) && call.includes(other) && one !== other);
  for (const [name, line] of Object.entries(lines)) {
    const peerId = `peer-${name}`;
    const book = new AddressBook({ clock, roster: () => context.roster, verify, onNotKept: () => {} });
    const presence = heardMembers(clock, context.genesis.intervalMs);
    const gateway: Gateway = { peerId, line, book, presence, refused: [], handler: null };
    gateways.set(name, gateway);
    const doors: NonNullable<Transport["publicPeerChannel"]> = {
      port: 4001,
      serve: (handler) => {
        gateway.handler = handler;
      },
      ask: async (asked, bytes) => {
        const request: PeerRequest = { peerId, bytes };
        return (await gateways.get(nameOf(asked))?.handler?.(request)) ?? new Uint8Array();
      },
      seen: (other) => {
        if (line.isRelayed || lines[nameOf(other)]?.isRelayed) return null;
        const host = lines[nameOf(other)]?.host ?? "";
        return { host, dialledPort: linked(name, nameOf(other))?.[0] === name ? 4001 : 0 };
      },
      outsideHosts: () => (line.isRelayed ? [line.host] : []),
      tryDial: async (other, address) => {
        tried.push(`${nameOf(other)} at ${address}`);
        const called = lines[nameOf(other)];
        return called?.isOpen === true && address === `/ip4/${called.host}/tcp/4001`;
      },
    };
    const peers = () =>
      Object.keys(lines).flatMap((other) => {
        const call = linked(name, other);
        if (call === undefined) return [];
        const direction = call[0] === name ? ("outbound" as const) : ("inbound" as const);
        const link = { direction, isOnLan: false, isRelayed: false };
        return [{ peerId: `peer-${other}`, connected: true, addresses: [], link }];
      });
    const shared = {
      self: memberNamed(context, name).id,
      ledger: { next: context },
      transport: { peers, publicPeerChannel: doors },
      presence,
      clock,
    };
    gateway.service = new PublicPeerService({
      ...shared,
      peerPresence: new PeerPresence(shared),
      addressBook: book,
      signer: { publicKey: new Uint8Array(), sign: async (bytes) => signMessage(secretKeyOf(name), bytes) },
      openPort: { opened: null },
      logger: eventLog(),
      refusals: { note: (code) => void gateway.refused.push(code), counts: () => [] },
      onFault: (error) => assert.unreachable(String(error)),
    });
    gateway.service.start();
  }
  const at = (name: string) => gateways.get(name) ?? assert.unreachable();
  const seenFrom = (name: string, other: string) =>
    (at(name) as Gateway).book.addressesOf(memberNamed(context, other).id);
  return { clock, tried, at: (name: string) => at(name) as Gateway, seenFrom };
}

const behindRouters = () => ({
  dep1: { host: "44.128.1.2", isOpen: true },
  dep2: { host: "44.128.2.2", isOpen: false },
  dep3: { host: "44.128.3.2", isOpen: false },
});

test("a gateway that was dialled announces its address to all", async () => {
  const { clock, seenFrom } = street(behindRouters(), [
    ["dep2", "dep1"],
    ["dep3", "dep1"],
  ]);
  await clock.advance(10_000);
  for (const name of ["dep1", "dep2", "dep3"])
    assert.equal(seenFrom(name, "dep1"), ["/ip4/44.128.1.2/tcp/4001"]);
  assert.equal(seenFrom("dep1", "dep2"), []);
});

test("a gateway that dialled out is dialled back before it counts as publicly reachable", async () => {
  const lines = { ...behindRouters(), dep2: { host: "44.128.2.2", isOpen: true } };
  const { clock, seenFrom, tried } = street(lines, [
    ["dep2", "dep1"],
    ["dep3", "dep1"],
  ]);
  await clock.advance(10_000);
  assert.equal(tried.sort(), ["dep2 at /ip4/44.128.2.2/tcp/4001", "dep3 at /ip4/44.128.3.2/tcp/4001"]);
  assert.equal(seenFrom("dep3", "dep2"), ["/ip4/44.128.2.2/tcp/4001"]);
  assert.equal(seenFrom("dep2", "dep3"), []);
});

test("a new address is known to all after the next exchange", async () => {
  const lines = { ...behindRouters(), dep2: { host: "44.128.2.2", isOpen: true } };
  const { clock, seenFrom } = street(lines, [
    ["dep2", "dep1"],
    ["dep3", "dep1"],
  ]);
  await clock.advance(10_000);
  lines.dep2.host = "44.128.2.3";
  await clock.advance(620_000);
  assert.equal(seenFrom("dep3", "dep2"), ["/ip4/44.128.2.3/tcp/4001"]);
});

test("never dials a private address", async () => {
  const lines = { ...behindRouters(), dep2: { host: "192.168.1.10", isOpen: true } };
  const { clock, tried, seenFrom } = street(lines, [["dep2", "dep1"]]);
  await clock.advance(10_000);
  assert.equal([tried, seenFrom("dep1", "dep2")], [[], []]);
});

test("reports its connections, so that a home behind NAT knows that its neighbours are online", async () => {
  const { clock, at } = street(behindRouters(), [
    ["dep2", "dep1"],
    ["dep3", "dep1"],
  ]);
  await clock.advance(10_000);
  assert.ok(at("dep2").presence.isHeard(memberNamed(context, "dep3").id));
  at("dep2").presence.note("nobody", unixMs(0));
});

test("refuses an invalid message with its code", async () => {
  const { clock, at } = street(behindRouters(), []);
  await clock.advance(0);
  assert.is(await at("dep1").handler?.({ peerId: "peer-dep2", bytes: Uint8Array.of(0xff) }), null);
  assert.equal(at("dep1").refused, ["NOT_CBOR"]);
});

test("a publicly reachable gateway that is linked only through a relay is found, and found again when it moves", async () => {
  const lines = { ...behindRouters(), dep1: { host: "44.128.1.2", isOpen: true, isRelayed: true } };
  const { clock, seenFrom } = street(lines, [["dep1", "dep2"]]);
  for (const host of ["44.128.1.2", "44.128.1.3"]) {
    lines.dep1.host = host;
    await clock.advance(10_000);
    assert.equal(seenFrom("dep2", "dep1"), [`/ip4/${host}/tcp/4001`]);
  }
});

test("a gateway counts as publicly reachable only while its port is open", async () => {
  const lines = behindRouters();
  const { clock, at } = street(lines, [["dep1", "dep2"]]);
  for (const isOpen of [true, false]) {
    lines.dep1.isOpen = isOpen;
    await clock.advance(3_600_000);
    assert.is(at("dep1").service?.isPublicPeer, isOpen);
  }
});

test("dials back a few times, and never a private address", async () => {
  const { at, tried } = street(behindRouters(), []);
  await tell(at("dep1"), { dialBackAddress: "/ip4/192.168.1.1/tcp/80" });
  assert.equal([tried, at("dep1").refused], [[], ["DOOR_ADDRESS_PRIVATE"]]);
  for (let port = 1; port < 20; port += 1)
    await tell(at("dep1"), { dialBackAddress: `/ip4/44.128.2.2/tcp/${port}` });
  assert.is(tried.length, 6);
});

test("counts records with another member's key, a private address or an excessive rate for the status", async () => {
  const { at } = street(behindRouters(), []);
  const signed = (counter: number, host = "44.128.2.2", signer = "dep2") => {
    const record = { member: memberNamed(context, "dep2").id, counter, addresses: [`/ip4/${host}/tcp/4001`] };
    return {
      record,
      signature: signMessage(secretKeyOf(signer), publicPeerSignBytes(record, context.roster)),
    };
  };
  const often = [1, 1, 2, 3, 4].map((counter) => signed(counter));
  await tell(at("dep1"), { records: [signed(1, "44.128.3.2", "dep3"), signed(1, "10.0.0.1"), ...often] });
  assert.equal(at("dep1").refused, ["DOOR_RECORD_FORGED", "DOOR_ADDRESS_PRIVATE", "DOOR_RECORD_TOO_OFTEN"]);
});

test("repeated round trips leave the process idle, and a neighbour's new link does not", () =>
  withIdleProcess(async (clock) => {
    const { at } = street(behindRouters(), [["dep2", "dep1"]], clock);
    await clock.advance(700_000);
    await clock.advance(1_300_000, () => !isIdle());
    assert.ok(isIdle());

    await tell(at("dep1"), { connected: [memberNamed(context, "dep3").id] });
    assert.not.ok(isIdle());
  }));

test("the channel of public addresses reports no message as a change, and any other channel reports each", () =>
  withIdleProcess(async (clock) => {
    const bytes = new Uint8Array();
    const links = { connections: () => [{}] };
    const options = { clock, links, listen: [] } as unknown as PublicPeerChannelOptions;
    const idleAfterMessages = async (channel: Libp2pRequestChannel) => {
      const served: RequestHandler[] = [];
      Object.assign(channel.streams, { request: async () => bytes, serve: served.push.bind(served) });
      channel.serve(async () => bytes);

      const idle: boolean[] = [];
      for (const exchange of [
        () => channel.ask("peer", bytes, { timeoutMs: 1, maxAnswerBytes: 1 }),
        () => served[0]?.({ peerId: "peer", bytes }),
      ]) {
        await clock.advance(30_000);
        await exchange();
        idle.push(isIdle());
      }
      return idle;
    };

    assert.equal(await idleAfterMessages(new Libp2pPublicPeerChannel(options)), [true, true]);
    assert.equal(await idleAfterMessages(new Libp2pRequestChannel(options, options.links)), [false, false]);
  }));

async function tell({ handler }: Gateway, news: Partial<PublicPeerUpdate>): Promise<void> {
  const none = {
    records: [],
    known: new Map(),
    connected: [],
    seenHost: "",
    dialledPort: 0,
    dialBackAddress: "",
  };
  await handler?.({
    peerId: "peer-dep2",
    bytes: encodePublicPeerUpdate({ ...none, ...news }, context.roster),
  });
}

test.run();
