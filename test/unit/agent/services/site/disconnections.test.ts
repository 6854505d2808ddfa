/** The disconnection service alone, on the ledger of a site whose first flat is being disconnected. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { DisconnectionService } from "../../../../../agent/services/site/disconnections.ts";
import { MemoryRelay } from "../../../../rigs/site/disconnectionChecks.ts";
import { QUARTER_MS } from "../../../../rigs/site/memorySite.ts";
import { eventLog } from "../../../../support/fakes/eventLog.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";
import { prepaidSite } from "../../../../support/streets/prepaidSite.ts";

const test = suite("disconnection service");

test("a disconnection ends within 10 s when the ledger falls behind, and resumes when it has caught up", async () => {
  const { site, pass } = await prepaidSite();
  await pass(10);
  const { state, next } = site.agent!.ledger;
  // The service starts an interval earlier, because it disconnects nobody in its first interval.
  const clock = new FakeClock(site.clock.nowMs() - QUARTER_MS);
  const relay = new MemoryRelay("flat-1");
  let isBehind = false;
  new DisconnectionService({
    self: site.gateways.gateway.id,
    clock,
    logger: eventLog(),
    ledger: { state, next, onCommit: () => () => {} },
    transactionPool: { next: () => [], onAdded: () => {} },
    own: {
      waiting: () => [],
      submit: () => Promise.reject(new Error("no block, so nothing to acknowledge")),
    },
    isBehind: () => isBehind,
    switches: [relay],
  }).start();
  await clock.advance(QUARTER_MS);
  const seen = [relay.isOff];
  for (isBehind of [true, false]) {
    await clock.advance(10_000);
    seen.push(relay.isOff);
  }
  assert.equal(seen, [true, false, true]);
});

test.run();
