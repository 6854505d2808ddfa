/** Which members count as reachable without a direct connection. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { unixMs } from "../../../../../agent/core/units.ts";
import { heardMembers } from "../../../../../agent/services/network/heardMembers.ts";
import { FakeClock } from "../../../../support/fakes/fakeClock.ts";

const test = suite("heard members");
const INTERVAL_MS = 900_000;

test("hears a member until an interval and its block are over", async () => {
  const clock = new FakeClock(unixMs(5_000_000));
  const heard = heardMembers(clock, INTERVAL_MS);
  assert.is(heard.isHeard("anna"), false);
  heard.note("anna", clock.nowMs());
  await clock.advance(INTERVAL_MS);
  assert.is(heard.isHeard("anna"), true);
  await clock.advance(60_000);
  assert.is(heard.isHeard("anna"), false);
});

test("uses the time when a message was made, not when it was fetched", () => {
  const clock = new FakeClock(unixMs(5_000_000));
  const heard = heardMembers(clock, INTERVAL_MS);
  heard.note("bert", clock.nowMs());
  heard.note("bert", unixMs(clock.nowMs() - 3 * INTERVAL_MS));
  heard.note("cleo", unixMs(clock.nowMs() - 3 * INTERVAL_MS));
  assert.equal([heard.isHeard("bert"), heard.isHeard("cleo")], [true, false]);
});

test.run();
