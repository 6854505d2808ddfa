/** Display names travel between gateways that are not all connected, and cause no traffic afterwards. */
import { p256 } from "@noble/curves/nist.js";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { nodeVerifier } from "../../../../../agent/adapters/signer/nodeVerifier.ts";
import { hashOf } from "../../../../../agent/core/hash.ts";
import { memberIdOf } from "../../../../../agent/core/membership/address.ts";
import { signMessage } from "../../../../../agent/core/signature.ts";
import {
  displayNameSignBytes,
  encodeDisplayNameRecords,
} from "../../../../../agent/core/wire/displayNameRecords.ts";
import type { RequestHandler } from "../../../../../agent/ports/transport.ts";
import { DisplayNameSharing } from "../../../../../agent/services/network/displayNameSharing.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("sharing of display names");
const MINUTE = 60_000;
const HOUR = 3_600_000;
const chainId = hashOf(Uint8Array.of(1));
const { verify } = nodeVerifier();
const logger = { debug: () => {}, info: () => {}, warn: assert.unreachable, error: () => {} };

function memberOf(name: string) {
  const secret = new Uint8Array(32).fill(name.charCodeAt(0));
  const publicKey = p256.getPublicKey(secret);
  return { name, secret, publicKey, id: memberIdOf(publicKey) };
}
const MEMBERS = { a: memberOf("a"), b: memberOf("b"), c: memberOf("c") };
type Name = keyof typeof MEMBERS;

/** Three gateways, of which a and c reach each other only through b. */
class Street {
  readonly clock = new FakeClock();
  readonly own: Partial<Record<Name, string>> = {};
  readonly disks: Partial<Record<Name, Uint8Array>> = {};
  readonly handlers = new Map<string, RequestHandler>();
  readonly refused: string[] = [];
  links = ["ab", "bc"];
  members = Object.values(MEMBERS);
  requests = 0;
  writes = 0;

  start(name: Name): DisplayNameSharing {
    const linked = () =>
      this.links.filter((link) => link.includes(name)).map((link) => link.replace(name, ""));
    const sharing = new DisplayNameSharing({
      chainId,
      verify,
      logger,
      clock: this.clock,
      self: MEMBERS[name].id,
      members: () => this.members,
      signer: { sign: async (message) => signMessage(MEMBERS[name].secret, message) },
      refusals: { note: (code) => void this.refused.push(code) },
      displayNameStore: {
        own: () => this.own[name] ?? null,
        records: () => this.disks[name] ?? null,
        keep: async (records) => {
          this.writes += 1;
          this.disks[name] = records;
        },
      },
      transport: {
        peers: () => linked().map((peerId) => ({ peerId, connected: true, addresses: [] })),
        displayNameChannel: {
          serve: (handler) => void this.handlers.set(name, handler),
          ask: async (peerId, bytes) => {
            this.requests += 1;
            return (
              (await this.handlers.get(peerId)?.({ peerId: name, bytes })) ?? Promise.reject(new Error())
            );
          },
        },
      },
    });
    sharing.start();
    return sharing;
  }
}

test("a name, its change and its removal reach a home without a direct link, and then all is quiet", async () => {
  const street = new Street();
  street.start("a");
  street.start("b");
  const c = street.start("c");
  await street.clock.advance(MINUTE);
  assert.equal([street.requests, street.writes], [0, 0]);
  for (const name of ["No. 1 Oak Road", "Дом 1", ""]) {
    street.own.a = name;
    await street.clock.advance(20_000);
    assert.equal(c.all(), name === "" ? {} : { a: name });
  }
  await street.clock.advance(MINUTE);
  const before = [street.requests, street.writes];
  await street.clock.advance(HOUR);
  assert.equal([street.requests, street.writes], before);
});

test("names outlast a restart without neighbours, and a lost disk, but not a home's removal", async () => {
  const street = new Street();
  Object.assign(street.own, { a: "Mill", b: "Forge" });
  const a = street.start("a");
  const b = street.start("b");
  await street.clock.advance(MINUTE);
  street.own.a = "Old Mill";
  await street.clock.advance(MINUTE);
  await Promise.all([a.stop(), b.stop()]);
  assert.equal(street.start("b").all(), { a: "Old Mill", b: "Forge" });
  delete street.disks.a;
  delete street.own.a;
  const restored = street.start("a");
  await street.clock.advance(MINUTE);
  assert.equal(restored.all(), { a: "Old Mill", b: "Forge" });
  street.members = [MEMBERS.a, MEMBERS.c];
  assert.equal(restored.all(), { a: "Old Mill" });
});

test("a home that lost its records can still change its name", async () => {
  const street = new Street();
  const a = street.start("a");
  const b = street.start("b");
  for (const name of ["One", "Two"]) {
    street.own.a = name;
    await street.clock.advance(MINUTE);
  }
  await a.stop();
  delete street.disks.a;
  street.own.a = "Three";
  street.start("a");
  await street.clock.advance(MINUTE);
  assert.equal(b.all(), { a: "Three" });
});

test("a neighbour cannot name another home, or send control characters", async () => {
  for (const [member, displayName] of [
    [MEMBERS.c.id, "Debtor"],
    [MEMBERS.b.id, "b\u001b[2J"],
  ] as const) {
    const street = new Street();
    street.own.a = "Mill";
    const claim = { member, counter: 1, displayName };
    const signature = signMessage(MEMBERS.b.secret, displayNameSignBytes(claim, chainId));
    street.handlers.set("b", async () => encodeDisplayNameRecords([{ ...claim, signature }]));
    const a = street.start("a");
    await street.clock.advance(MINUTE);
    assert.equal([a.all(), street.refused], [{ a: "Mill" }, ["DISPLAY_NAME_REFUSED"]]);
  }
});

test("a release without the protocol is asked three times, and then left alone", async () => {
  const street = new Street();
  street.own.a = "Mill";
  street.start("a");
  await street.clock.advance(HOUR);
  assert.is(street.requests, 3);
});

test("a neighbour that renames itself all the time causes a bounded number of writes", async () => {
  const street = new Street();
  street.start("a");
  let counter = 0;
  street.own.a = "Mill";
  street.handlers.set("b", async () => {
    const claim = { member: MEMBERS.b.id, counter: ++counter, displayName: `Forge ${counter}` };
    const signature = signMessage(MEMBERS.b.secret, displayNameSignBytes(claim, chainId));
    return encodeDisplayNameRecords([{ ...claim, signature }]);
  });
  await street.clock.advance(HOUR);
  assert.ok(street.writes > 30 && street.writes <= 37, String(street.writes));
});

test.run();
