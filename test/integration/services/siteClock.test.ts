/** A lone site is its own quorum, so no neighbour stops it from closing intervals by a wrong clock. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { tenantSite } from "../../support/streets/tenantSite.ts";

const test = suite("the clock of a lone site");
const DAY_MS = 86_400_000;

const undisturbed = await tenantSite();
await undisturbed.pass(8);

const COURSES = {
  "an untrusted clock that starts 10 days ahead": { aheadMs: 10 * DAY_MS, isTrusted: false, restarts: true },
  "a trusted clock that steps two years ahead": { aheadMs: 730 * DAY_MS, isTrusted: true, restarts: false },
  "a trusted clock that starts two years ahead": { aheadMs: 730 * DAY_MS, isTrusted: true, restarts: true },
};

for (const [title, { aheadMs, isTrusted, restarts }] of Object.entries(COURSES))
  test(`${title} closes nothing, and costs the tenant nothing`, async () => {
    const { site, pass, state, balance, intervalsAhead } = await tenantSite();
    const { height } = state();
    if (restarts) site.cutPower("gateway");
    if (!isTrusted) site.clock.setTrust("unsynchronised");
    site.clock.stepWall(aheadMs);
    if (restarts) await site.start("gateway");
    await pass(4);
    assert.is(state().height, height);
    site.clock.stepWall(-aheadMs);
    site.clock.setTrust("synchronised");
    await pass(4);
    assert.equal([intervalsAhead(), balance(), site.faults], [0, undisturbed.balance(), []]);
  });

test("an outage of three days is closed automatically", async () => {
  const { site, pass, intervalsAhead } = await tenantSite();
  site.cutPower("gateway");
  site.clock.stepWall(3 * DAY_MS);
  await site.start("gateway");
  await pass(1);
  assert.is(intervalsAhead(), 0);
});

test.run();
