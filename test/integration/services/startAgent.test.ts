/** An agent starts its background work, and a stop or a failed start ends everything that it had begun. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../agent/core/units.ts";
import { passStepMs } from "../../../agent/services/ledger/ledgerAudit.ts";
import { type FakeActuator, fakeActuator } from "../../support/fakes/fakeActuator.ts";
import { wrappedTransport } from "../../support/fakes/wrappedTransport.ts";
import { INTERVAL_MS, MemoryStreet, type StreetOptions } from "../../support/streets/memoryStreet.ts";

const test = suite("a start that fails");

const refuse = () => Promise.reject(new Error("refused"));

const FAILURES: readonly (readonly [string, Pick<StreetOptions, "wrapStore" | "wrapTransport">])[] = [
  ["at the ledger", { wrapStore: (_, store) => ({ ...store, head: refuse }) }],
  ["at the gossip", { wrapTransport: (_, transport) => wrappedTransport(transport, { start: refuse }) }],
];

for (const [where, options] of FAILURES) {
  test(`${where} leaves nothing running, and lifts the limits of an earlier run`, async () => {
    const actuators: FakeActuator[] = [];
    const street = new MemoryStreet({
      ...options,
      gateways: 1,
      actuators: (_, clock) => {
        const endsAtMs = unixMs(clock.nowMs() + 900_000);
        const actuator = fakeActuator(clock, { before: [1000], endsAtMs, liftsItself: false });
        actuators.push(actuator);
        return [{ definition: "fake", unitId: 3, limits: "consumption", ratedW: 11_000, actuator }];
      },
    });
    const failure = await street.start().catch((error: unknown) => error);
    assert.is((failure as Error).message, "refused");
    assert.is(street.clock.pendingCount(), 0);
    assert.equal(
      actuators.map(({ limitPermille }) => limitPermille),
      [1000],
    );
    const events = street.gateway("dep1").log.events.map(({ event }) => event);
    assert.equal([events.includes("agent.started"), events.at(-1)], [false, "agent.stopped"]);
  });
}

test.run();

const started = suite("a started agent");

started("audits its ledger, and leaves no timer when it stops", async () => {
  const street = new MemoryStreet({ gateways: 1 });
  await street.start();
  await street.clock.advance(passStepMs(INTERVAL_MS) + INTERVAL_MS);
  await street.stop();
  assert.ok(street.gateway("dep1").log.events.some(({ event }) => event === "ledger.audit-pass"));
  assert.is(street.clock.pendingCount(), 0);
});

started.run();
