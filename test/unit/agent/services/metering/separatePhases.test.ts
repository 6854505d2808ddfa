/**
 * A meter that counts each phase separately, against the true flows of a home. The supplier takes 320 µcoin a Wh,
 * and gives 80.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { type Enrolled, type Flows, MeteredStreet } from "../../../../support/streets/meteredStreet.ts";

/** Wh of one interval. The inverter feeds L1 only. */
type Truth = { readonly solar: number; readonly loads: readonly [number, number, number] };

const EVEN: Truth = { solar: 500, loads: [0, 500, 0] };
const SURPLUS: Truth = { solar: 900, loads: [100, 200, 100] };
const SHORTAGE: Truth = { solar: 300, loads: [50, 600, 200] };
const NIGHT: Truth = { solar: 0, loads: [40, 30, 30] };
const ARRANGEMENTS: readonly (readonly Enrolled[])[] = [["grid"], ["solar", "grid"]];

const sum = (values: readonly number[]) => values.reduce((total, value) => total + value, 0);
const netWh = ({ solar, loads }: Truth) => solar - sum(loads);
const coinsOf = (truth: Truth) => netWh(truth) * (netWh(truth) > 0 ? 80 : 320);

const test = suite("a meter that counts each phase separately");

for (const meters of ARRANGEMENTS) {
  const name = meters.join(" + ");

  test(`${name} settles the net energy of each interval`, async () => {
    const street = await new MeteredStreet({ a: meters }).start();
    const day = [NIGHT, SHORTAGE, EVEN, SURPLUS, EVEN, NIGHT];
    for (const [at, truth] of day.entries()) {
      await street.pass(1, { a: flowsOf(meters, truth) });
      assert.is(street.standing("a").coins, sum(day.slice(0, at + 1).map(coinsOf)), `interval ${at}`);
    }
    assert.equal(street.notices("a"), []);
  });

  test(`${name} offers a neighbour only the net surplus`, async () => {
    const street = await new MeteredStreet({ a: meters, b: ["consumption"] }).start();
    for (const truth of [SURPLUS, EVEN]) await street.pass(1, { a: flowsOf(meters, truth), b: [2_000] });
    const totals = street.state.members.get(street.home("a").member.id)?.totals;
    assert.equal([totals?.sold, totals?.bought], [BigInt(netWh(SURPLUS)), 0n]);
  });

  test(`${name} settles the net energy of a short outage`, async () => {
    const street = await new MeteredStreet({ a: meters }).start();
    await passOutage(street, flowsOf(meters, SURPLUS), flowsOf(meters, SURPLUS));
    assert.is(street.standing("a").coins, 12 * coinsOf(SURPLUS));
  });

  test(`${name} cannot net an outage that began while nothing was exported`, async () => {
    const street = await new MeteredStreet({ a: meters }).start();
    await passOutage(street, flowsOf(meters, NIGHT), flowsOf(meters, EVEN));
    // The catch-up reading includes the interval in which the gateway started.
    assert.is(street.standing("a").coins, 2 * coinsOf(NIGHT) + 5 * 500 * (80 - 320));
  });
}

test("with the role consumption, import is charged although another phase's export covers it", async () => {
  const street = await new MeteredStreet({ a: ["consumption"] }).start();
  await street.pass(1, { a: [countersOf(EVEN)[0]] });
  assert.equal([coinsOf(EVEN), street.standing("a").coins], [0, -500 * 320]);
});

test.run();

/** Returns the advances of the import and export counters. */
function countersOf({ solar, loads }: Truth): readonly [number, number] {
  const drawn = loads.map((load, phase) => load - (phase === 0 ? solar : 0));
  return [sum(drawn.map((wh) => Math.max(0, wh))), sum(drawn.map((wh) => Math.max(0, -wh)))];
}

function flowsOf(meters: readonly Enrolled[], truth: Truth): Flows {
  return meters.map((meter) => (meter === "grid" ? countersOf(truth) : truth.solar));
}

/** Passes two intervals, four in which the gateway is off, and six more. */
async function passOutage(street: MeteredStreet, before: Flows, from: Flows): Promise<void> {
  await street.pass(2, { a: before });
  street.switchOff("a");
  await street.pass(4, { a: from });
  street.switchOn("a");
  await street.pass(6, { a: from });
}
