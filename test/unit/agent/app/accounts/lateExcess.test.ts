/** What accounts paid for late energy beyond the supplier's mean prices. Intervals count from the ledger's first. */
import { test } from "uvu";
import * as assert from "uvu/assert";
import { excessesFrom, siteLateExcess } from "../../../../../agent/app/accounts/lateExcess.ts";
import { NO_BYLAWS } from "../../../../../agent/core/council/bylaws.ts";
import { encodeBlock } from "../../../../../agent/core/ledger/blocks/block.ts";
import { FIRST_INTERVAL as FIRST, testEnrolment } from "../../../../support/ledger/chainBuilder.ts";
import { RegisterChain } from "../../../../support/ledger/registerChain.ts";
import { testPolicy, testStep } from "../../../../support/ledger/testPolicy.ts";
import { euroPolicy } from "../../../../support/ledger/testTariff.ts";

const signature = new Uint8Array(64);
const signedPolicy = (from, changes) => ({
  policy: testPolicy(FIRST + from, { carbon: { grams: [], rate: 0n }, ...changes }),
  signature,
});
/** The supplier sells for 0.30 and buys for 0.08, but for 0.40 and 0.06 in interval 2. A trade then costs 0.42. */
const POLICY = signedPolicy(0, {
  prices: [
    testStep(FIRST),
    testStep(FIRST + 2, { trade: 417_000n, supplierSells: 400_000n, supplierBuys: 60_000n }),
    testStep(FIRST + 3),
  ],
});

/** A real block with a late reading for the intervals 1 and 2 is the model of all others. */
const street = new RegisterChain([testEnrolment("dep1", ["consumption"])]);
const MODEL = [[], ["dep1"], ["dep1"], [], []]
  .map((silent) => street.pass({}, { silent }))
  .find(({ body }) => body.late.length > 0);
const [LATE] = MODEL.body.late;
const MEMBER = LATE.correction.member;

/** By default, 1 kWh of consumption costs 0.40. */
function correction({ since = 1, met = 0n, ...more } = {}) {
  const basis = { ...LATE.correction.basis, since: FIRST + since, met };
  return { ...LATE.correction, generated: 0n, consumed: 1_000n, amount: -400_000n, basis, ...more };
}
const late = (more) => ({ late: [{ ...LATE, correction: correction(more) }] });
const adjusted = (interval, more) => ({
  intervals: [{ ...MODEL.body.intervals[0], interval: FIRST + interval, adjustments: [correction(more)] }],
});
const transaction = (content, more = {}, signer = "grid-admin") => ({
  signed: { transaction: { signer, sequence: 1, content }, signature },
  refusal: null,
  ...more,
});
const stateWith = (corrected, removed = []) => ({
  members: new Map([[MEMBER, { totals: { corrected: { generated: 0n, consumed: 0n, ...corrected } } }]]),
  roster: { removed },
});

/** Returns a ledger of six blocks with one interval each. `bodies` has their contents by that interval. */
function ledgerOf(bodies, { head = stateWith({ consumed: 1n }), base = {}, mode = "grid-tied" } = {}) {
  const block = async (height) => {
    const header = { ...MODEL.header, height, from: FIRST + height - 1, to: FIRST + height - 1 };
    const body = { ...MODEL.body, late: [], intervals: [], ...bodies[height - 1] };
    return { height, block: encodeBlock({ header, body }) };
  };
  return {
    source: { block },
    context: { genesis: { intervalMs: 900_000, mode } },
    base: { ...stateWith({}), height: 0, nextInterval: FIRST, policies: [POLICY], ...base },
    head: { height: 6, nextInterval: FIRST + 6, ...head },
  };
}

async function excesses(site, [from, to]) {
  const found = await siteLateExcess(site, { from: FIRST + from, to: FIRST + to });
  const at = (ms) => ms / 900_000 - FIRST;
  return found.map(
    ({ account, fromMs, toMs, microCoins }) => `${account} ${at(fromMs)}-${at(toMs)} ${microCoins}`,
  );
}

/** Returns the excesses that the blocks of a period have booked. */
async function inStreet(bodies, options = {}, [from, to] = [0, 6]) {
  const found = await excessesFrom(ledgerOf(bodies, options), { from: FIRST + from, to: FIRST + to }, 0);
  return found
    .filter(({ member, booked }) => member === MEMBER && FIRST + from <= booked && booked < FIRST + to)
    .map(({ outage }) => `0001 ${outage.from - FIRST}-${outage.to - FIRST} ${outage.amount}`);
}

test("the excess is what a household paid beyond the mean prices of its outage", async () => {
  // The mean prices of the outage are 0.35 and 0.07. With interval 0, the supplier buys for 0.073333.
  const sold = { generated: 1_000n, consumed: 0n, amount: 60_000n };
  for (const [changes, expected] of [
    [{}, 50_000],
    [{ amount: -350_001n }, 1],
    [sold, 10_000],
    [{ ...sold, since: 0 }, 13_333],
    [{ generated: 400n, met: 400n, amount: -240_000n }, 30_000],
    [{ generated: 1_000n, amount: -340_000n, basis: undefined }, 60_000],
  ])
    assert.equal(await inStreet({ 4: late(changes) }), [`0001 1-3 ${expected}`]);
});

test("there is no excess at the mean price, without a policy, or if the house or an own supplier charges", async () => {
  for (const changes of [
    { amount: -350_000n },
    { policyVersion: null },
    { isDirect: true },
    { against: "house" },
  ])
    assert.equal(await inStreet({ 4: late(changes) }), []);
});

test("on an island, the mean is that of the highest prices, and late generation is worth nothing", async () => {
  const bodies = { 4: late({ generated: 1_000n, basis: undefined }) };
  assert.equal(await inStreet(bodies, { mode: "islanded" }), ["0001 1-3 40000"]);
  // The council's price of 0.20 makes the supplier's price the highest in both intervals.
  const council = { bylaws: [{ from: FIRST, bylaws: { ...NO_BYLAWS, price: 200_000n } }] };
  const head = { ...stateWith({ consumed: 1n }), council };
  assert.equal(await inStreet(bodies, { mode: "islanded", head }), ["0001 1-3 50000"]);
});

test("an adjustment covers its own interval and the arrears before it", async () => {
  assert.equal(await inStreet({ 2: adjusted(2) }), ["0001 1-3 50000"]);
});

test("before protocol version 3, generation meets consumption only within a single interval", async () => {
  const { reading } = LATE.signed;
  const signed = { signature, reading: { ...reading, content: { ...reading.content, from: FIRST + 2 } } };
  // The other 0.6 kWh cost 0.24.
  const entry = {
    ...LATE,
    signed,
    correction: correction({ basis: undefined, generated: 400n, amount: -260_000n }),
  };
  assert.equal(await inStreet({ 4: { late: [entry] } }), ["0001 2-3 20000"]);
});

test("a gap that the GridAdmin has closed counts like a late reading", async () => {
  const { content: catchUp, interval: to } = LATE.signed.reading;
  const closing = { kind: "closing", member: MEMBER, to, meters: [] };
  const transactions = [transaction(closing, { closed: { catchUp, correction: correction() } })];
  assert.equal(await inStreet({ 4: { transactions } }), ["0001 1-3 50000"]);
});

test("the excess is booked with its block", async () => {
  const counts = [];
  for (const period of [
    [0, 4],
    [4, 5],
    [5, 9],
  ])
    counts.push((await inStreet({ 4: late() }, {}, period)).length);
  assert.equal(counts, [0, 1, 0]);
  assert.equal(await inStreet({ 5: late() }), ["0001 1-3 50000"]);
  assert.equal(await inStreet({ 0: adjusted(0, { since: 0 }) }, {}, [0, 1]), ["0001 0-1 100000"]);
});

test("a policy that a block deploys counts, unless it was refused", async () => {
  const signed = signedPolicy(1, { version: 2, prices: [testStep(FIRST + 1, { supplierSells: 320_000n })] });
  const deployed = (more) => ({
    0: { transactions: [transaction({ kind: "policy", signed }, more)] },
    4: late(),
  });
  assert.equal(await inStreet(deployed()), ["0001 1-3 80000"]);
  assert.equal(await inStreet(deployed({ refusal: "POLICY_VERSION" })), ["0001 1-3 50000"]);
});

test("market prices that a block publishes count", async () => {
  const supplierSells = { permille: 1_000, markup: 0n };
  const dated = { publisher: MEMBER, zone: null, trade: null, supplierBuys: null, supplierSells };
  const offsets = [{ ...euroPolicy().tariff.offsets[0], from: FIRST }];
  const tariff = { ...euroPolicy().tariff, offsets, dated };
  const series = { from: FIRST, step: 1, prices: [100_000n, 360_000n, 380_000n] };
  const bodies = { 0: { transactions: [transaction({ kind: "prices", series }, {}, MEMBER)] }, 4: late() };
  assert.equal(await inStreet(bodies, { base: { policies: [signedPolicy(0, { tariff })] } }), [
    "0001 1-3 30000",
  ]);
});

test("the blocks of a later period are not read", async () => {
  const unreadable = { intervals: Array(97).fill(MODEL.body.intervals[0]) };
  assert.equal(await inStreet({ 5: unreadable }, {}, [0, 4]), []);
});

test("the blocks are read only if late energy was settled or a member has left", async () => {
  const count = async (head, base) => (await inStreet({ 4: late() }, { head, base })).length;
  const joined = { members: new Map() };
  assert.equal([await count(stateWith({})), await count(stateWith({}), joined)], [0, 0]);
  assert.equal([await count(stateWith({ generated: 1n })), await count(stateWith({}, ["other"]))], [1, 1]);
});

test("a site bills the excess to the tenant, with the period in which the outage ended", async () => {
  const inSite = (period, more = {}) => {
    const ledger = ledgerOf({ 4: late() });
    const siteAccounts = {
      genesis: ledger.context.genesis,
      points: new Map([[MEMBER, {}]]),
      tenancies: [{ point: MEMBER, account: "0007", from: 0 }],
      supplierChanges: [],
      events: [
        { kind: "late", point: MEMBER, from: FIRST + 1, to: FIRST + 3, height: 5, start: [], end: [] },
      ],
      ...more,
    };
    return excesses({ keeper: { states: async () => ledger }, siteAccounts }, period);
  };
  assert.equal(await inSite([2, 3]), ["0007 1-3 50000"]);
  assert.equal([await inSite([0, 2]), await inSite([3, 6])], [[], []]);
  assert.equal(await inSite([0, 6], { points: new Map() }), []);
  // The meter did not count before this move, so the house has no share.
  const [register] = LATE.signed.reading.content.meters[0].start;
  const moved = { point: MEMBER, account: "0008", from: FIRST + 2, register };
  assert.equal(await inSite([0, 6], { tenancies: [moved] }), ["0008 2-3 50000"]);
});

test.run();
