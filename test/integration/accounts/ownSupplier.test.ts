/**
 * A real agent in a building with two tenants, a plant and a flat with its own supplier. The expected amounts come from
 * the meters alone, with the flat's meter deducted from the main meter as a grid operator does it.
 */
import { suite } from "uvu";
import * as assert from "uvu/assert";
import { figuresOf } from "../../../agent/app/accounts/bills/figures.ts";
import { crossCheck, invoiceBookings } from "../../../agent/app/accounts/bills/invoice.ts";
import { ownSupplierBookings } from "../../../agent/app/accounts/site/balances.ts";
import { Bookkeeper } from "../../../agent/app/accounts/site/bookkeeper.ts";
import { withSteps } from "../../../agent/app/accounts/site/siteAccounts.ts";
import { usageOf } from "../../../agent/app/accounts/site/usage.ts";
import { planMeteringPoints } from "../../../agent/app/site/meteringPointsChange.ts";
import { parseBillSettings } from "../../../agent/config/policy/billSettings.ts";
import { LocalTime } from "../../../agent/input/localTime.ts";
import { ledgerHistory } from "../../../agent/services/ledger/ledgerHistory.ts";
import { MemorySite, roleOf, signedByRegulator } from "../../rigs/site/memorySite.ts";
import { withTemporaryDirectory } from "../../support/base/temporaryDirectory.ts";
import { memoryStore } from "../../support/fakes/memoryStore.ts";
import { FIRST_INTERVAL } from "../../support/ledger/chainBuilder.ts";
import { testPolicy, testStep } from "../../support/ledger/testPolicy.ts";
import { moveOf, steps } from "../../support/streets/prepaidSite.ts";

const test = suite("a flat with its own supplier");
const SETTINGS = { ...parseBillSettings("currency: EUR", "bill.yaml", null), digits: 2 };
const ACCOUNTS = ["0001", "0002", "house"];
/** Cents per Wh. */
const SUPPLIER = 0.032;
const TRADE = 0.022;
const FEED_IN = 0.008;

/** The Wh of the roof, the two tenants and the third flat in an interval: at night, with little sun and with much. */
const USES = [
  [0, 900, 300, 1_200],
  [600, 900, 300, 1_800],
  [1_500, 600, 300, 1_800],
  [2_500, 1_500, 500, 200],
  [4_000, 100, 700, 0],
  [1_000, 1_500, 500, 2_400],
];

async function building(dataDirectory, carbonRate = 0n) {
  const kinds = { main: "main", roof: "plant", "flat-1": "flat", "flat-2": "flat", "flat-3": "common" };
  const places = Object.entries(kinds).map(([name, kind]) => {
    return { name, kind, serial: `${name}-meter`, importWh: 0, exportWh: 0, isSilent: false };
  });
  const [main, roof, ...flats] = places;
  flats[2].ownSupplier = true;
  const prices = [
    testStep(FIRST_INTERVAL, { trade: 220_000n, supplierSells: 320_000n, supplierBuys: 80_000n }),
  ];
  const carbon = { grams: [["grid-mix", 400]], rate: carbonRate };
  const policy = testPolicy(FIRST_INTERVAL, { prices, fee: 0n, carbon, mixTarget: [] });
  const site = new MemorySite(places, { mode: "grid-tied", policies: [signedByRegulator(policy)] });
  const pass = async (count) => {
    for (let at = 0; at < count; at += 1) await site.pass();
  };
  const list = (some) => {
    const listed = some.map((place) => ({
      ...place,
      ratingW: 40_000,
      meters: [{ serial: place.serial, role: roleOf(place), fuel: place === roof ? "solar" : null }],
    }));
    const change = { kind: "points", gateway: site.gateways.gateway.id, listed, retired: [] };
    return site.submit({ kind: "roster", change });
  };
  await site.start("gateway");
  await pass(2);
  await list(places);
  await pass(3);
  await site.submit(steps(moveOf("flat-1", 1, FIRST_INTERVAL), moveOf("flat-2", 2, FIRST_INTERVAL)));
  await pass(1);

  const use = async ([sun, ...used]) => {
    const net = used.reduce((sum, wh) => sum + wh, -sun);
    main[net > 0 ? "importWh" : "exportWh"] += Math.abs(net);
    roof.exportWh += sun;
    for (const [at, wh] of used.entries()) flats[at].importWh += wh;
    await site.pass();
  };
  const read = async () => {
    const store = memoryStore(site.gateways.gateway.disks.store);
    const { state, next: context } = site.agent.ledger;
    const head = async () => ({ height: state.height, base: store.base });
    const ledger = { head, block: (at) => store.block(at), history: ledgerHistory(store) };
    const accounts = await new Bookkeeper(ledger, {
      context,
      dataDirectory,
      time: new LocalTime("UTC"),
    }).read();
    assert.equal(site.faults, []);
    return { accounts, period: { from: FIRST_INTERVAL, to: state.nextInterval } };
  };
  return { site, third: flats[2], pass, list, use, read };
}

/** Returns the cents of the two tenants, the plant's earnings and the supplier's invoice. */
function byHand(uses) {
  const cents = { first: 0, second: 0, plant: 0, invoice: 0 };
  for (const [sun, first, second, own] of uses) {
    const deducted = first + second + own - sun - own;
    const fromSun = Math.min(1, sun / (first + second));
    const price = fromSun * TRADE + (1 - fromSun) * SUPPLIER;
    cents.first += first * price;
    cents.second += second * price;
    cents.plant += fromSun * (first + second) * TRADE + Math.max(0, -deducted) * FEED_IN;
    cents.invoice += deducted * (deducted > 0 ? SUPPLIER : FEED_IN);
  }
  return cents;
}

const billsOf = (usage) => ACCOUNTS.map((account) => figuresOf(usage, account, SETTINGS));
const exactCents = ({ dueMicroCoins }) => Number(dueMicroCoins) / 10_000;

function assertCents(bills, expected) {
  const actual = bills.map(exactCents);
  assert.ok(
    actual.every((cents, at) => Math.abs(cents - expected[at]) < 0.01),
    `${actual} instead of ${expected}`,
  );
}

test("the bills and the supplier's invoice leave the flat out, also after its meter was silent", () =>
  withTemporaryDirectory(async (directory) => {
    const { site, third, use, pass, read } = await building(directory);
    const night = [0, 400, 200, 2_000];
    for (const one of USES) await use(one);
    third.isSilent = true;
    await use(night);
    await use(night);
    third.isSilent = false;
    await use(night);
    await pass(3);

    const uses = [...USES, night, night, night];
    const { first, second, plant, invoice } = byHand(uses);
    const { accounts, period } = await read();
    const usage = usageOf(accounts, period);
    const bills = billsOf(usage);
    assertCents(bills, [first, second, -plant]);
    assert.equal(
      bills.map(({ meters }) => [...new Set(meters.map(({ point }) => point))]),
      [["flat-1"], ["flat-2"], ["roof"]],
    );
    const { ownSupplierWh, unbilledWh, supplierCents, elsewhereCents } = crossCheck(usage, bills, SETTINGS);
    assert.equal(
      [ownSupplierWh, unbilledWh, supplierCents, elsewhereCents],
      [13_400, 0, Math.round(invoice), 0],
    );

    // The supplier adds 9.90 of fixed charges, and the tenants have used 6,700 and 3,200 Wh.
    const postings = invoiceBookings(usage, BigInt(Math.round((invoice + 990) * 10_000)), "consumption", []);
    assertCents(billsOf(usageOf(withSteps(accounts, postings), period)), [first + 670, second + 320, -plant]);

    // A run of bills takes the flat out of the ledger's own balances, once.
    await site.submit(steps(...ownSupplierBookings(accounts)));
    await pass(1);
    const after = (await read()).accounts;
    const balances = ["house", "supplier"].map((one) => ({
      dueMicroCoins: after.state.money.accounts.get(one),
    }));
    assertCents(balances, [plant, invoice]);
    assert.equal(ownSupplierBookings(after), []);
  }));

test("a flat that gives up its own supplier shares the plant's energy from then on", () =>
  withTemporaryDirectory(async (directory) => {
    const { third, use, pass, list, read } = await building(directory, 50_000n);
    await use([1_000, 500, 500, 1_000]);
    third.kind = "flat";
    await list([third]);
    await pass(5);
    await use([1_000, 500, 500, 1_000]);

    // The flat is vacant, so the house pays for it. In the second interval, the plant covers half of all use.
    const { accounts, period } = await read();
    const carbon = 0.002;
    const mixed = (TRADE + SUPPLIER + carbon) / 2;
    const tenant = 500 * TRADE + 500 * mixed;
    const usage = usageOf(accounts, period);
    assertCents(billsOf(usage), [tenant, tenant, 1_000 * mixed - 2_000 * TRADE]);
    const { supplierCents, leviesCents } = crossCheck(usage, billsOf(usage), SETTINGS);
    assert.equal([supplierCents, leviesCents], [32, 2]);
  }));

test("a flat cannot get its own supplier while a tenant's account pays for it", () =>
  withTemporaryDirectory(async (directory) => {
    const { site } = await building(directory);
    const { state, next: context } = site.agent.ledger;
    const meter = { serial: "flat-2", role: "consumption", ownSupplier: true };
    const listed = { name: "flat-2", kind: "common", ratingW: 40_000, fuel: null, line: 0, meter };
    assert.throws(
      () =>
        planMeteringPoints({ context, state, gateway: site.gateways.gateway.id, sequence: 3 }, [listed], []),
      ({ code, detail }) => code === "SITE_REFUSED" && /account 0002 pays/.test(detail.why),
    );
  }));

test.run();
