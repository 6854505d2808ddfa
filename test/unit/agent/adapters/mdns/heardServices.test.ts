/** Assembling announced services from untrusted mDNS responses. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { HeardServices } from "../../../../../agent/adapters/mdns/heardServices.ts";

const test = suite("services heard by mDNS");
const SERVICE = "_hwenergy._tcp";
const ADDRESS = "192.168.1.20";

function recordsOf(instance: string, address = ADDRESS) {
  const name = `${instance}.${SERVICE}.local`;
  return [
    { type: "PTR", name: `${SERVICE}.local`, ttl: 120, data: name },
    { type: "SRV", name, ttl: 120, data: { port: 80, target: "p1meter-334455.local" } },
    { type: "TXT", name, ttl: 120, data: [Buffer.from("api_enabled=1")] },
    { type: "A", name: "p1meter-334455.local", ttl: 120, data: address },
  ] as const;
}

test("asks for the records that did not come with a name, and joins the responses", () => {
  const heard = new HeardServices([SERVICE]);
  const [pointer, ...others] = recordsOf("p1meter-334455");
  const asked = () => heard.questions().map(({ type }) => type);
  heard.add({ answers: [pointer] }, ADDRESS);
  assert.equal([heard.services(), asked()], [[], ["PTR", "SRV", "TXT"]]);
  for (const record of others) heard.add({ answers: [record] }, ADDRESS);
  const named = { service: SERVICE, instance: "p1meter-334455", hostName: "p1meter-334455.local" };
  assert.equal(heard.services(), [{ ...named, address: ADDRESS, port: 80, facts: { api_enabled: "1" } }]);
  assert.equal(asked(), ["PTR"]);
});

test("a goodbye withdraws only the sender's own service", () => {
  const heard = new HeardServices([SERVICE]);
  const answers = recordsOf("meter");
  heard.add({ answers }, ADDRESS);
  const goodbye = { answers: answers.map((one) => ({ ...one, ttl: 0 })) };
  heard.add(goodbye, "192.168.1.66");
  assert.is(heard.services().length, 1);
  heard.add(goodbye, ADDRESS);
  assert.is(heard.services().length, 0);
});

test("ignores another host's address, other services, overlong names and malformed records", () => {
  const heard = new HeardServices([SERVICE]);
  heard.add({ answers: recordsOf("elsewhere", "192.168.7.7") }, ADDRESS);
  heard.add({ answers: recordsOf("x".repeat(64)) }, ADDRESS);
  heard.add({ answers: [{ ...recordsOf("")[1], name: "printer._ipp._tcp.local" }] }, ADDRESS);
  for (const data of [null, 7, "text", { port: 0, target: "a.local" }, { port: 80, target: 7 }])
    heard.add({ answers: recordsOf("broken").map((one) => ({ ...one, data })) }, ADDRESS);
  assert.equal(heard.services(), []);
});

test("a flood is bounded for each sender and in all", () => {
  const heard = new HeardServices([SERVICE]);
  for (let at = 0; at < 100; at++) heard.add({ answers: recordsOf(`meter-${at}`) }, ADDRESS);
  assert.is(heard.services().length, 8);
  for (let at = 0; at < 1_000; at++) {
    const address = `10.0.${at >> 8}.${at & 255}`;
    heard.add({ answers: recordsOf("meter", address) }, address);
  }
  assert.is(heard.services().length, 512);
});

test.run();
