/** Open gaps across a change of meters. A late Wh costs 320 micro-coins and earns 80. */

import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type EnrolledMeter, enrolledMember } from "../../../../../../agent/core/membership/enrolment.ts";
import { meteringPointIdOf } from "../../../../../../agent/core/membership/meteringPoints.ts";
import type { Coverage } from "../../../../../../agent/core/metering/coverage.ts";
import { coverageForMeters } from "../../../../../../agent/core/metering/coverageForMeters.ts";
import { intervalIndex, wh } from "../../../../../../agent/core/units.ts";
import { testEnrolment } from "../../../../../support/ledger/chainBuilder.ts";
import { type Flows, meterOf, RegisterChain } from "../../../../../support/ledger/registerChain.ts";

const test = suite("a gap across a change of meters");

const ROOF = meterOf("roof", "generation");
const SHED = meterOf("shed", "generation");
const LOAD = meterOf("load", "consumption");
const PUMP = meterOf("pump", "consumption");
const GRID = meterOf("grid", "grid");
const FLOWS: Flows = { roof: -500, shed: -70, load: 1_000, pump: 30, grid: [900, 200] };

/** Returns the balance of a home that is silent for one interval of {@link FLOWS}, and returns with a new key. */
function afterRekey(
  former: readonly EnrolledMeter[],
  next: readonly EnrolledMeter[],
  rules?: number,
): number {
  const before = testEnrolment("home", [], { meters: former });
  const enrolment = testEnrolment("new-key", [], { meters: next });
  const street = new RegisterChain([before], rules);
  street.pass();
  street.pass(FLOWS, { silent: ["home"] });
  street.change({ kind: "rekey", member: enrolledMember(before.body), enrolment }, ["home"]);
  street.pass();
  street.pass();
  assert.equal(
    street.chain.state.members.get(enrolledMember(enrolment.body))?.coverage.gaps.filter((gap) => gap.before),
    [],
  );
  return Number(street.balanceOf(enrolledMember(enrolment.body)));
}

for (const [name, former, next, chargedWh, paidWh] of [
  ["an inverter is added", [ROOF, LOAD], [ROOF, LOAD, SHED], 1_000, 500],
  ["the meters are reordered", [ROOF, LOAD, PUMP], [PUMP, LOAD, ROOF], 1_030, 500],
  ["an inverter is removed", [SHED, ROOF, LOAD], [ROOF, LOAD], 1_000, 500],
  ["an inverter is added behind a grid meter", [GRID], [ROOF, GRID], 900, 200],
  ["the inverter behind a grid meter is removed", [ROOF, GRID], [GRID], 900, 200],
  ["a consumption meter becomes a grid meter", [meterOf("grid", "consumption")], [GRID], 900, 0],
  ["a grid meter becomes a generation meter", [GRID], [meterOf("grid", "generation")], 0, 0],
  ["a generation meter becomes a grid meter", [meterOf("grid", "generation"), LOAD], [GRID], 0, 0],
  ["a grid meter becomes a consumption meter", [ROOF, GRID], [ROOF, meterOf("grid", "consumption")], 900, 0],
  ["a consumption meter is removed", [ROOF, LOAD, PUMP], [ROOF, PUMP], 30, 0],
  ["every meter is replaced", [ROOF, LOAD], [SHED, PUMP], 0, 0],
] as const)
  test(`charges ${chargedWh} Wh and pays ${paidWh} Wh when ${name}`, () =>
    assert.is(afterRekey(former, next), paidWh * 80 - chargedWh * 320));

test("is dropped in protocol version 4", () => {
  assert.is(afterRekey([ROOF, LOAD], [ROOF, LOAD], 4), 500 * 80 - 1_000 * 320);
  assert.is(afterRekey([ROOF, LOAD], [ROOF, LOAD, SHED], 4), 0);
});

test("is settled for a point that is listed again with one more meter", () => {
  const gateway = testEnrolment("gateway", []);
  const listing = (meters: readonly EnrolledMeter[]) =>
    ({
      kind: "points",
      gateway: enrolledMember(gateway.body),
      listed: [{ name: "flat", kind: "flat", meters, ratingW: 11_000 }],
      retired: [],
    }) as const;
  const consumedLate = (rules: number) => {
    const site = new RegisterChain([gateway], rules);
    site.change(listing([LOAD]));
    site.pass();
    site.pass(FLOWS, { silent: ["flat"] });
    site.change(listing([PUMP, LOAD]), ["flat"]);
    site.pass();
    site.pass();
    return site.chain.state.members.get(meteringPointIdOf("flat"))?.totals.corrected.consumed;
  };
  assert.equal([4, 5].map(consumedLate), [0n, 1_000n]);
});

test("keeps swaps with their meter, and the carry and the unread time with a generator", () => {
  const from = intervalIndex(7);
  const to = intervalIndex(9);
  const before = { registers: [[wh(1n)], [wh(2n), wh(3n)]], carry: wh(-4n), met: wh(5n), unreadSince: from };
  const swap = { interval: to, meter: 1, oldEnd: [wh(6n), wh(7n)], newStart: [wh(8n), wh(9n)] };
  const ofRoof = { interval: to, meter: 0, oldEnd: [wh(10n)], newStart: [wh(11n)] };
  const coverage: Coverage = {
    edge: null,
    gaps: [{ from, to, before, after: before, swaps: [ofRoof, swap] }],
    swaps: [swap],
  };
  const reordered = coverageForMeters(coverage, [ROOF, GRID], [GRID, SHED, ROOF]).gaps[0];
  assert.equal(reordered?.after, { ...before, registers: [[2n, 3n], [], [1n]] });
  assert.equal(
    reordered?.swaps.map(({ meter }) => meter),
    [2, 0],
  );
  const edge = { registers: [[2n]], carry: 0n, met: 5n };
  const swaps = [{ interval: to, meter: 0, oldEnd: [6n], newStart: [8n] }];
  assert.equal(coverageForMeters(coverage, [ROOF, GRID], [meterOf("grid", "consumption")]), {
    edge: null,
    gaps: [{ from, to, before: edge, after: edge, swaps }],
    swaps,
  });
});

test.run();
