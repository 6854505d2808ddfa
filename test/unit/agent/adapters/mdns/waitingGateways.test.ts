/** Parsing of mDNS answers, including malicious ones. */
import * as fc from "fast-check";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { gatewaysIn, type MdnsAnswer } from "../../../../../agent/adapters/mdns/waitingGateways.ts";
import { memberIdOf } from "../../../../../agent/core/membership/address.ts";
import { propertySeed } from "../../../../support/runner/propertySeed.ts";

const test = suite("waiting gateways in mDNS answers");
const seed = propertySeed("waitingGateways");
const HOST = "192.168.1.20";
const MEMBER = memberIdOf(new Uint8Array(33).fill(2));
const INSTANCE = "haus1-x._edso._tcp.local";

type Facts = {
  readonly name?: string;
  readonly member?: string;
  readonly port?: unknown;
  readonly ttl?: number;
};

function answerOf({ name = "haus1", member = MEMBER, port = 80, ttl = 120 }: Facts): MdnsAnswer {
  return {
    answers: [{ type: "PTR", name: "_EDSO._tcp.local", ttl, data: INSTANCE }],
    additionals: [
      { type: "SRV", name: INSTANCE, ttl, data: { port, target: "edso-x.local" } },
      {
        type: "TXT",
        name: INSTANCE,
        ttl,
        data: [Buffer.from(`name=${name}`), Buffer.from(`member=${member}`)],
      },
    ],
  };
}

test("a gateway's address is the source of its answer", () => {
  const gateway = { name: "haus1", member: MEMBER, host: HOST, port: 80 };
  assert.equal(gatewaysIn(answerOf({}), HOST), { present: [gateway], gone: [] });
});

test("a goodbye record removes the gateway", () => {
  assert.equal(gatewaysIn(answerOf({ ttl: 0 }), HOST), { present: [], gone: [MEMBER] });
});

for (const [what, facts] of [
  ["a name with escape codes", { name: "haus\u001b[2J" }],
  ["a name that is too long", { name: "h".repeat(33) }],
  ["a malformed address", { member: "meter1xyz" }],
  ["port 0", { port: 0 }],
  ["a port that is no number", { port: "80" }],
] as const) {
  test(`${what} is not shown`, () => {
    assert.equal(gatewaysIn(answerOf(facts), HOST).present, []);
  });
}

test("arbitrary answers do no harm", async () => {
  const data = fc.oneof(
    fc.constant(INSTANCE),
    fc.uint8Array(),
    fc.array(fc.uint8Array()),
    fc.record({ port: fc.anything() }),
    fc.anything(),
  );
  const record = fc.record({
    type: fc.constantFrom("PTR", "SRV", "TXT", 7, null),
    name: fc.constantFrom("_edso._tcp.local", INSTANCE, null, 3),
    ttl: fc.anything(),
    data,
  });
  const isHarmless = fc.property(fc.array(record), fc.array(record), (answers, additionals) => {
    assert.equal(gatewaysIn({ answers, additionals }, HOST).present, []);
  });
  await fc.assert(isHarmless, { seed });
});

test.run();
