/** Tests what the log and the status say about a clock, an admission or a neighbour that needs attention. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { STATUS_METRICS } from "../../../agent/adapters/metrics/statusMetrics.ts";
import { agentFindingsOf } from "../../../agent/app/doctor/checks/street.ts";
import { statusText } from "../../../agent/cli/gateway/status.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { MemoryStreet } from "../../support/streets/memoryStreet.ts";

const test = suite("notices");

const codesOf = async (street: MemoryStreet, name: string) =>
  (await street.gateway(name).agent.status()).notices
    ?.map(({ code }) => code)
    .filter((code) => code !== "PRICES_NOT_SET");
const logged = (street: MemoryStreet, name: string, prefix: string) =>
  street
    .gateway(name)
    .log.events.filter(({ event, fields }) => event.startsWith(prefix) && fields.code !== "PRICES_NOT_SET");

test("a street without prices is reported by status, doctor, the log and the metrics", async () => {
  const street = new MemoryStreet({ gateways: 1 });
  await street.start();
  const { agent, log } = street.gateway("dep1");
  const status = await agent.status();
  assert.match(statusText(status, false), /has no prices.*edso tariff set/s);
  assert.equal(
    agentFindingsOf(status).map(({ check, state, code }) => `${check} ${state} ${code}`),
    ["ledger warn PRICES_NOT_SET"],
  );
  assert.is(log.events.find(({ event }) => event === "notice.begun")?.fields.code, "PRICES_NOT_SET");
  assert.equal(STATUS_METRICS.edso_notice?.samples(status), [[1, "PRICES_NOT_SET"]]);
  await street.stop();
});

test("a clock that is not set is reported once at the start, with what to do", async () => {
  const street = new MemoryStreet({ gateways: 1 });
  street.clock.setTrust("unsynchronised");
  await street.start();
  assert.is(logged(street, "dep1", "notice.")[0]?.fields?.code, "CLOCK_NOT_SET");
  assert.match(
    statusText(await street.gateway("dep1").agent.status(), false),
    /is not signing readings.*edso clock confirm/s,
  );
  await street.pass(7, {});
  street.clock.setTrust("synchronised");
  await street.pass(6, {});
  assert.equal(
    logged(street, "dep1", "notice.").flatMap(({ event, fields }) =>
      fields.code === "CLOCK_NOT_SET" ? event : [],
    ),
    ["notice.begun", "notice.ended"],
  );
  await street.stop();
});

test("a clock that jumps by days is reported by status, doctor and the log, with the command that confirms it", async () => {
  const street = new MemoryStreet({ gateways: 1 });
  await street.start();
  await street.pass(3, {});
  street.clock.stepWall(3 * 86_400_000);
  await street.pass(7, {});
  const status = await street.gateway("dep1").agent.status();
  assert.match(statusText(status, false), /has jumped 3 days ahead.*edso clock confirm/s);
  assert.equal(
    agentFindingsOf(status).map(({ state, code }) => `${state} ${code}`),
    ["fail CLOCK_JUMPED", "fail LEDGER_STANDS", "warn PRICES_NOT_SET"],
  );
  assert.is(logged(street, "dep1", "notice.")[0]?.fields?.code, "CLOCK_JUMPED");
  await street.stop();
});

test("a wrong clock is reported only in its own home", async () => {
  const clockAheadMs = { dep1: 0 };
  const street = new MemoryStreet({ gateways: 3, clockAheadMs });
  await street.start();
  clockAheadMs.dep1 = 3_600_000;
  await street.pass(4, {});
  assert.equal([await codesOf(street, "dep1"), await codesOf(street, "dep2")], [["CLOCK_APART"], []]);
  assert.is((await street.gateway("dep1").agent.status()).clockAheadMs, 3_600_000);
  clockAheadMs.dep1 = -3_600_000;
  assert.equal(await codesOf(street, "dep1"), ["CLOCK_BEFORE_LEDGER"]);
  await street.stop();
});

test("a gateway that is not admitted is told so, and is not called a voter", async () => {
  const street = new MemoryStreet({ gateways: 2, newcomers: ["dep2"] });
  await street.start();
  assert.equal(await codesOf(street, "dep2"), ["NOT_ADMITTED"]);
  assert.is(logged(street, "dep2", "agent.started")[0]?.fields?.participation, "observer");
  await street.stop();
});

test("an invalid enrolled address is reported with its household, as plain text", async () => {
  const peers = () => [{ peerId: "dep2", connected: false, addresses: [], unusable: ["\u001b[2J:4001"] }];
  const street = new MemoryStreet({
    gateways: 2,
    wrapTransport: (_, inner) => wrappedTransport(inner, { peers }),
  });
  await street.start(["dep2"]);
  const [notice] = (await street.gateway("dep1").agent.status()).notices ?? [];
  assert.is(notice?.code, "NEIGHBOUR_ADDRESS");
  assert.match(notice?.says ?? "", /^dep2 .*: \?\[2J:4001\.$/);
  await street.stop();
});

test.run();
