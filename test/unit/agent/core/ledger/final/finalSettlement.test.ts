/** The rules of the final settlement, with amounts that are calculated by hand or come from a punctual twin. */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { awaitedReadings } from "../../../../../../agent/core/ledger/final/awaitedReadings.ts";
import { finalLines } from "../../../../../../agent/core/ledger/reports/difference.ts";
import { statementOf } from "../../../../../../agent/core/ledger/reports/statement.ts";
import { FIRST_INTERVAL, testEnrolment } from "../../../../../support/ledger/chainBuilder.ts";
import { byAdmin } from "../../../../../support/ledger/governedChain.ts";
import { LateChain } from "../../../../../support/ledger/lateChain.ts";
import { signPolicy, testPolicy, testStep } from "../../../../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../../../../support/ledger/testTariff.ts";

const test = suite("final settlement");
const HOMES = { ann: ["generation", "consumption"], ben: ["consumption"] };
/** A day has four intervals, so that months take few blocks. */
const SIX_HOURS = { intervalMs: 21_600_000 };
const DAY = 4;
/** Neighbours trade at 0.20, and the supplier sells at 0.30 and buys at 0.08. */
const PLAIN = { fee: 0n, carbon: { grams: [], rate: 0n }, mixTarget: [] };
const policy = (changes = {}, from = FIRST_INTERVAL) => testPolicy(from, { ...PLAIN, ...changes });
const SALE = { ann: [1_000, 0], ben: [0, 1_000] };
/** Ann uses 1 kWh in every interval, and generates 3 kWh in the second of each day. */
const habit = (place) => ({ ann: [place % DAY === 1 ? 3_000 : 0, 1_000] });

function streetOf(changes = {}, genesis = {}, homes = HOMES) {
  const street = new LateChain(homes, [policy(changes)], genesis);
  street.pass([{}]);
  return street;
}

function repeat(street, count, flowAt, absent = {}) {
  for (let place = 0; place < count; place++) street.pass([flowAt(place)], absent);
}

async function balancesOf(street) {
  while (street.hasWaiting) street.pass([{}]);
  const balances = await street.finalBalances();
  return Object.fromEntries(Object.keys(HOMES).map((name) => [name, balances[street.idOf(name)] ?? 0n]));
}

function changePrices(street, next) {
  street.pass([{}], { ann: "off" }, [
    byAdmin(street.chain.context, 1, { kind: "policy", signed: signPolicy(next) }),
  ]);
}

test("a late seller gets its trade, and the buyer gets the supplier's price back", async () => {
  const street = streetOf();
  street.pass([SALE], { ann: "offline" });
  assert.equal(awaitedReadings(street.chain.state, 900_000), [
    { member: street.idOf("ann"), from: 1_001, to: 1_001 },
  ]);

  assert.equal(await balancesOf(street), { ann: 200_000n, ben: -200_000n });
  assert.equal(awaitedReadings(street.chain.state, 900_000), []);
  const { differences } = (await street.finalBlocks()).at(-1).final;
  assert.equal(
    differences.map(({ cause, kind, amount }) => [cause, kind, amount]),
    [
      ["reversal", "correction", -80_000n],
      ["neighbour-reading", "bought", -200_000n],
      ["own-reading", "sold", 200_000n],
      ["neighbour-reading", "supplier-bought", 300_000n],
    ],
  );
});

test("an island trades a late reading too", async () => {
  const street = streetOf({}, { mode: "islanded" });
  street.pass([{ ann: [1_500, 0], ben: [0, 1_000] }], { ben: "offline" });
  assert.equal(await balancesOf(street), { ann: 200_000n, ben: -200_000n });
});

test("a catch-up reading of an hour trades, and a longer one does not", async () => {
  for (const [intervals, expected] of [
    [4, { ann: 800_000n, ben: -800_000n }],
    [5, { ann: 400_000n, ben: -1_500_000n }],
  ]) {
    const street = streetOf();
    repeat(street, intervals, () => SALE, { ann: "off" });
    assert.equal(await balancesOf(street), expected);
  }
});

test("a short gap does not net energy that flowed in and out at different times", async () => {
  const street = streetOf();
  repeat(street, 2, (place) => ({ ann: place === 0 ? [1_000, 0] : [0, 1_000] }), { ann: "off" });
  assert.is((await balancesOf(street)).ann, 80_000n - 300_000n);
});

test("a reading that is more than 35 days late gets the supplier's prices of its interval", async () => {
  const street = streetOf({}, SIX_HOURS);
  street.pass([SALE], { ann: "offline" });
  street.pass([SALE], { ann: "offline" });
  repeat(street, 35 * DAY - 1, () => ({}), { ann: "offline" });
  assert.equal(await balancesOf(street), { ann: 80_000n + 200_000n, ben: -300_000n - 200_000n });
});

test("a long gap with unchanged habits costs what it would have cost, also across a change of prices", async () => {
  const street = streetOf({}, SIX_HOURS);
  repeat(street, 7 * DAY, habit);
  repeat(street, 2 * DAY - 1, habit, { ann: "off" });
  const from = street.chain.state.nextInterval + 1 + DAY;
  const next = policy(
    { version: 2, prices: [testStep(from, { supplierSells: 400_000n, supplierBuys: 70_000n })] },
    from,
  );
  street.pass([habit(3)], { ann: "off" }, [
    byAdmin(street.chain.context, 1, { kind: "policy", signed: signPolicy(next) }),
  ]);
  repeat(street, 38 * DAY, habit, { ann: "off" });

  // Each day, Ann feeds in 2 kWh and buys 3.
  const expected = 10n * (2n * 80_000n - 3n * 300_000n) + 37n * (2n * 70_000n - 3n * 400_000n);
  assert.equal(await balancesOf(street), { ann: expected, ben: 0n });
});

test("an estimate is scaled down but never up", async () => {
  for (const [factor, week] of [
    // Half of every flow keeps the habit's shape.
    [0.5, 7n * (80_000n - 450_000n)],
    // The second half of double flows is neither netted nor timed.
    [2, 7n * (160_000n - 900_000n + 240_000n - 1_200_000n)],
  ]) {
    const street = streetOf({}, SIX_HOURS);
    repeat(street, 7 * DAY, habit);
    repeat(street, 7 * DAY, (place) => ({ ann: habit(place).ann.map((amount) => amount * factor) }), {
      ann: "off",
    });
    assert.is((await balancesOf(street)).ann, 7n * (160_000n - 900_000n) + week);
  }
});

test("a home that has measured only one day repeats that day", async () => {
  const street = streetOf({}, SIX_HOURS);
  repeat(street, DAY, habit);
  repeat(street, 9 * DAY, habit, { ann: "off" });
  assert.is((await balancesOf(street)).ann, 10n * (160_000n - 900_000n));
});

test("energy without an estimate gets the worst price of its time, although the ledger has forgotten that", async () => {
  const street = streetOf({}, SIX_HOURS);
  const from = street.chain.state.nextInterval + 3 * DAY;
  changePrices(street, policy({ version: 2, prices: [testStep(from, { supplierBuys: 90_000n })] }, from));
  repeat(street, 40 * DAY, () => ({ ann: [1_000, 0] }), { ann: "off" });

  assert.is((await balancesOf(street)).ann, 160n * 80_000n);
  assert.is(street.ledgerBalances()[street.idOf("ann")], undefined);
});

test("timely arrears of more than 35 days get a known price too", async () => {
  const street = streetOf({}, SIX_HOURS);
  const from = street.chain.state.nextInterval + 3 * DAY;
  const next = policy({ version: 2, prices: [testStep(from, { supplierBuys: 90_000n })] }, from);
  street.pass([{}], { ann: "unread" }, [
    byAdmin(street.chain.context, 1, { kind: "policy", signed: signPolicy(next) }),
  ]);
  repeat(street, 40 * DAY, () => ({ ann: [1_000, 0] }), { ann: "unread" });
  street.pass([{}]);
  assert.is((await balancesOf(street)).ann, 160n * 80_000n);
});

/** Ann generates 5 kW and uses 2 kW. Ben and Cal together draw more than she has left. */
const NOON = { ann: [1_250, 500], ben: [0, 600], cal: [0, 400] };

/** Plays one interval of `NOON` for each entry of `absences`, which says how Ann is absent. */
function noonWith(absences, changes = {}, genesis = {}) {
  const street = streetOf(changes, genesis, { ...HOMES, cal: ["consumption"] });
  for (const ann of absences) street.pass([NOON], { ann });
  while (street.hasWaiting) street.pass([{}]);
  return street;
}

/** Returns the energy on Ann's statement for the whole chain. */
async function energyOfAnn(street) {
  const keys = new Set([street.idOf("ann")]);
  const blocks = await street.finalBlocks();
  return statementOf({
    period: { from: FIRST_INTERVAL, to: street.chain.state.nextInterval },
    found: 0n,
    lines: blocks.flatMap((block) => finalLines(block, keys)),
    intervals: blocks.flatMap(({ body }) => body.intervals),
    placed: blocks.flatMap(({ final }) => final?.positions ?? []),
    keys,
  }).energy;
}

const CARBON = { fee: 10_000n, carbon: testPolicy(FIRST_INTERVAL).carbon };

// biome-ignore format: a row a case
for (const [what, absences, changes, genesis] of [
  ["misses one sample", ["unread", undefined]],
  ["misses every second sample", ["unread", undefined, "unread", undefined]],
  ["is unread for an hour", ["unread", "unread", "unread", undefined]],
  ["misses one sample in a street with fees and a carbon premium", ["unread", undefined], CARBON],
  ["misses one sample on an island", ["unread", undefined], {}, { mode: "islanded" }],
  ["misses the sample before a late reading", ["unread", "offline"]],
  ["misses the sample before its gateway is off", ["unread", "off", "off"]],
])
  test(`if an inverter ${what}, all amounts and the home's energy are as if it had been read`, async () => {
    const street = noonWith(absences, changes, genesis);
    const twin = noonWith(absences.map(() => undefined), changes, genesis);
    assert.equal(await street.finalBalances(), twin.ledgerBalances());
    assert.equal(await energyOfAnn(street), await energyOfAnn(twin));
  });

test("two homes whose inverters miss the same sample trade as if both had been read", async () => {
  const homes = { ...HOMES, cal: ["generation", "consumption"] };
  const flows = { ...NOON, cal: [300, 400] };
  const [street, twin] = [{ ann: "unread", cal: "unread" }, {}].map((absent) => {
    const one = streetOf({}, {}, homes);
    one.pass([flows], absent);
    one.pass([flows]);
    return one;
  });
  assert.equal(await street.finalBalances(), twin.ledgerBalances());
});

test("arrears of more than an hour are not traded, whether their reading is timely or late", async () => {
  for (const last of [undefined, "offline"])
    assert.equal(await balancesOf(noonWith([...Array(4).fill("unread"), last])), {
      ann: 5n * (100_000n - 150_000n),
      ben: 5n * -180_000n,
    });
});

test("arrears do not trade in an interval in which the neighbours were curtailed", async () => {
  const street = streetOf({ feedInLimit: 100n }, {}, { ...HOMES, cal: ["generation", "consumption"] });
  const flows = { cal: [2_000, 0], ben: [0, 1_000] };
  repeat(street, 2, () => flows);
  street.pass([{ ...flows, ...SALE }], { ann: "unread" });
  street.pass([{ ...flows, ...SALE }]);
  assert.is((await balancesOf(street)).ann, 2n * 80_000n);
});

test("a home does not evade its credit limit by being late", async () => {
  const street = streetOf({ creditLimit: 500_000n });
  repeat(street, 4, () => SALE, { ben: "offline" });
  // Two corrections of 0.30 take Ben beyond the limit.
  assert.equal(await balancesOf(street), {
    ann: 2n * 200_000n + 2n * 80_000n,
    ben: -2n * 200_000n - 2n * 300_000n,
  });
});

test("a late seller does not trade in an interval in which its neighbours were curtailed", async () => {
  const homes = { ...HOMES, cal: ["generation", "consumption"] };
  const street = streetOf({ feedInLimit: 100n }, {}, homes);
  repeat(street, 2, () => ({ cal: [2_000, 0], ben: [0, 1_000] }));
  street.pass([{ ...SALE, cal: [1_000, 0] }], { ann: "offline" });
  assert.is((await balancesOf(street)).ann, 80_000n);
});

test("a home that has a new key gets the trades of its old one", async () => {
  const street = streetOf();
  const oldKey = street.idOf("ann");
  const { meters } = street.chain.context.roster.byId.get(oldKey);
  const { publicKey, peerId } = testEnrolment("ann2").body;
  const enrolment = testEnrolment("ann", HOMES.ann, { publicKey, peerId, meters });
  const change = { kind: "rekey", member: oldKey, enrolment };
  street.pass([SALE], { ann: "offline" }, [byAdmin(street.chain.context, 1, { kind: "roster", change })]);
  repeat(street, 2, () => SALE, { ann: "offline" });

  assert.is((await balancesOf(street)).ben, -600_000n);
  const balances = await street.finalBalances();
  assert.is(balances[oldKey] + balances[street.idOf("ann")], 600_000n);
});

test("each part of a gap is settled with whoever paid the supplier at the time", async () => {
  const terms = (request, earliest, deployed) =>
    euroPolicy(request, { microgridId: "test-street", ...SIX_HOURS, earliest, deployed });
  const first = terms({ supplierPaidBy: "street", timeZone: "UTC" }, FIRST_INTERVAL, []);
  const street = new LateChain(HOMES, [first], SIX_HOURS);
  street.pass([{}]);
  const next = terms({ supplierPaidBy: "homes", timeZone: "UTC" }, FIRST_INTERVAL + 11, [first]);
  changePrices(street, next);
  repeat(street, 19, () => ({ ann: [0, 1_000] }), { ann: "off" });

  // Ten of the gap's 20 intervals were the street's, so it pays for half of 19 kWh.
  assert.is(next.from, FIRST_INTERVAL + 11);
  assert.is((await balancesOf(street)).ann, -9_500n * 320n);
});

test("late energy whose blocks are pruned keeps the ledger's correction, and is named", async () => {
  const street = streetOf();
  repeat(street, 3, () => SALE, { ann: "offline" });
  street.pass([{}]);

  const { differences, unchecked } = (await street.finalBlocks(2)).at(-1).final;
  assert.equal(unchecked, [{ member: street.idOf("ann"), from: 1_001, to: 1_001 }]);
  assert.equal([...new Set(differences.map(({ interval }) => interval))], [1_002, 1_003]);
});

test("a replay that starts at a snapshot gives what a replay from the genesis gives", async () => {
  const street = streetOf();
  street.pass([SALE], { ben: "offline" });
  repeat(street, 260, () => ({}));
  street.pass([SALE], { ann: "offline", ben: "offline" });
  street.pass([{}], { ann: "offline" });
  street.pass([{}]);

  const last = (blocks) => blocks.slice(-2).map(({ final }) => final);
  assert.equal(last(await street.finalBlocks(256)), last(await street.finalBlocks()));
  assert.equal(await balancesOf(street), { ann: 400_000n, ben: -400_000n });
});

test.run();
