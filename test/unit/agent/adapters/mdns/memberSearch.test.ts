/** Members search for each other on a fake network that is a list of listeners. */
import { EventEmitter } from "node:events";
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { MemberSearch, type SearchSocket } from "../../../../../agent/adapters/mdns/memberSearch.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("member search");

function network() {
  const clock = new FakeClock();
  const wire = new EventEmitter();
  const found: string[] = [];
  const sent: string[] = [];
  const join = (selfPeerId: string, first: string, wanted: readonly string[] = []) => {
    let address = first;
    const send = (event: string) => (packet: unknown) => {
      sent.push(event);
      wire.emit(event, packet, { address });
    };
    const socket: SearchSocket = {
      on: wire.on.bind(wire),
      query: send("query"),
      respond: send("response"),
      destroy: () => {},
    };
    const onFound = (peerId: string, at: string) => void found.push(`${peerId} ${at}`);
    const onMoved = (gone: readonly string[]) => void found.push(`${gone} is gone`);
    const place = { host: "0.0.0.0", port: 4001, ownHosts: () => [address] };
    new MemberSearch({ ...place, selfPeerId, wanted: () => wanted, onFound, onMoved }, socket, clock).start();
    return (to: string) => {
      address = to;
    };
  };
  return { clock, join, found, sent };
}

test("accepts one answer per query, from the wanted member, on the local network", async () => {
  const { clock, join, found } = network();
  join("anna", "192.168.1.10", ["bert"]);
  join("cleo", "192.168.1.12");
  join("bert", "44.128.1.2");
  join("bert", "192.168.1.11");
  join("bert", "192.168.1.13");
  await clock.advance(5_000);
  assert.equal(found, ["bert /ip4/192.168.1.11/tcp/4001"]);
});

test("answers once a second, however many ask", async () => {
  const { clock, join, sent } = network();
  join("bert", "192.168.1.11");
  join("anna", "192.168.1.10", ["bert"]);
  join("cleo", "192.168.1.12", ["bert"]);
  await clock.advance(5_000);
  assert.equal(sent, ["query", "response", "query"]);
});

test("sends nothing while nobody is wanted, and backs off for a member on another network", async () => {
  const { clock, join, sent } = network();
  join("anna", "192.168.1.10");
  await clock.advance(60_000);
  assert.equal(sent, []);
  join("bert", "192.168.1.11", ["cleo"]);
  await clock.advance(3_600_000);
  assert.is(sent.length, 11);
});

test("queries at once on a new network, however long the router was offline", async () => {
  const { clock, join, found } = network();
  const moveAnna = join("anna", "192.168.1.10", ["bert"]);
  await clock.advance(3_600_000);
  moveAnna("10.0.0.10");
  join("bert", "10.0.0.11");
  await clock.advance(4_000);
  assert.equal(found, ["192.168.1.10 is gone", "bert /ip4/10.0.0.11/tcp/4001"]);
});

test.run();
