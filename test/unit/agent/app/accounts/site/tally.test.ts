/** How settled intervals add up for each metering point. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { addToTallies, MAX_PRICES, soldPartOf } from "../../../../../../agent/app/accounts/site/tally.ts";
import { MAIN_METERING_POINT as MAIN } from "../../../../../../agent/core/membership/meteringPoints.ts";

const sum = (wh, amount) => ({ wh: BigInt(wh), amount: BigInt(amount) });

function talliesOf(...intervals) {
  const tallies = {};
  for (const { trades = [], residuals = [], ...more } of intervals)
    addToTallies(tallies, {
      outcome: { trades, residuals },
      settlement: { trades, residuals },
      readings: [],
      ...more,
    });
  return tallies;
}

const trade = (price, more = {}) => ({
  from: "roof",
  to: "flat",
  wh: 10n,
  price,
  paid: 30n,
  received: 29n,
  fee: 0n,
  carbon: 0n,
  ...more,
});
const reading = (member, interval, ...meters) => ({
  reading: {
    member,
    interval,
    content: {
      kind: "measured",
      position: -7n,
      meters: meters.map(([start, end]) => ({ start: [start], end: [end] })),
    },
  },
});

test("a trade charges the buyer its price, fee and carbon charge, and pays the seller", () => {
  const { flat, roof } = talliesOf(
    { trades: [trade(3n, { fee: 2n, carbon: 1n }), trade(4n)] },
    { trades: [trade(3n)] },
  );
  assert.equal(flat.sums, { local: sum(30, -93) });
  assert.equal(flat.prices, {
    local: { 3: sum(20, -60), 4: sum(10, -30), fee: sum(0, -2), carbon: sum(0, -1) },
  });
  assert.equal(
    [roof.sums, roof.prices],
    [{ sold: sum(-30, 87) }, { sold: { 3: sum(-20, 58), 4: sum(-10, 29) } }],
  );
});

test("the supplier's energy and a reward count in their direction", () => {
  const residuals = [
    { member: "flat", kind: "supplied", wh: 5n, price: 6n, amount: 30n, carbon: 2n },
    { member: "roof", kind: "fed-in", wh: 4n, price: 2n, amount: 8n, carbon: 0n },
  ];
  const { flat, roof } = talliesOf({ residuals, grid: { rewards: [{ member: "roof", amount: 3n }] } });
  assert.equal(
    [flat.sums, flat.prices],
    [{ supplier: sum(5, -32) }, { supplier: { 6: sum(5, -30), carbon: sum(0, -2) } }],
  );
  assert.equal(
    [roof.sums, roof.prices],
    [{ "fed-in": sum(-4, 11) }, { "fed-in": { 2: sum(-4, 8), reward: sum(0, 3) } }],
  );
});

test("an interval without prices counts only energy", () => {
  const { flat } = talliesOf({
    trades: [trade(3n)],
    residuals: [{ member: "flat", wh: 5n }],
    settlement: null,
  });
  assert.equal(flat, { sums: { local: sum(10, 0), supplier: sum(5, 0) }, runs: [] });
});

test("many prices do not grow a tally, and leave room for the fee", () => {
  const trades = Array.from({ length: 40 }, (_, at) => trade(BigInt(at)));
  const { prices, sums } = talliesOf({ trades: [...trades, trade(0n, { fee: 1n })] }).flat;
  assert.equal(
    [Object.keys(prices.local).length, prices.local.fee, sums.local.wh],
    [MAX_PRICES + 4, sum(0, -1), 410n],
  );
});

test("late energy and the metering difference have their other side at the main meter", () => {
  const late = (against) => ({
    member: "flat",
    against,
    consumed: 5_000n,
    generated: 2_000n,
    amount: -13n,
    prices: { consumed: 3n, generated: 1n },
  });
  const tallies = talliesOf({
    adjustments: [late("house"), late("supplier")],
    main: { house: 2n, shares: [{ member: "flat", wh: 3n }] },
  });
  assert.equal(tallies.flat.sums, { late: sum(6_000, -26), gap: sum(3, 0) });
  assert.equal(tallies.flat.prices, { late: { sold: sum(-4_000, 4) } });
  assert.equal(tallies[MAIN].sums, { late: sum(-3_000, 13), gap: sum(2, 0) });
});

test("a standing charge counts the intervals in which it is posted", () => {
  const { flat } = talliesOf(...[4n, 0n, 5n].map((standing) => ({ charges: [{ point: "flat", standing }] })));
  assert.equal([flat.sums, flat.standingIntervals], [{ standing: sum(0, -9) }, 2]);
});

test("readings form one run while their times and all registers continue", () => {
  const readings = [
    reading("flat", 1, [0n, 1n], [10n, 11n]),
    reading("flat", 2, [1n, 2n], [11n, 12n]),
    reading("flat", 3, [2n, 3n], [20n, 21n]),
    { reading: { member: "flat", interval: 4, content: { kind: "missing" } } },
    reading("flat", 5, [3n, 4n], [21n, 22n]),
    reading(MAIN, 5, [3n, 4n]),
  ];
  const { flat, [MAIN]: main } = talliesOf({ readings });
  assert.equal(
    flat.runs.map(({ from, to, start, end }) => `${from}-${to} ${start}>${end}`),
    ["1-3 0,10>2,12", "3-4 2,20>3,21", "5-6 3,21>4,22"],
  );
  assert.equal(
    [flat.sums, main],
    [{ metered: sum(28, 0) }, { sums: {}, runs: [{ from: 5, start: [3n], to: 6, end: [4n] }] }],
  );
});

test("the sold part of late energy leaves out what was used at home", () => {
  const prices = { consumed: 3_000n, generated: 1_000n };
  for (const [generated, consumed, amount, basis, sold] of [
    [5n, 2n, -1n, undefined, sum(-5, 5)],
    [5n, 2n, 4n, undefined, sum(-3, 4)],
    [2n, 5n, -9n, undefined, sum(0, 0)],
    [2n, 2n, -1n, undefined, sum(0, 0)],
    [5n, 2n, 1n, { met: 1n }, sum(-4, 4)],
  ])
    assert.equal(soldPartOf({ generated, consumed, prices, amount, basis }), sold);
});

test.run();
